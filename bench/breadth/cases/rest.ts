import { mainCluster, type Subjects } from '../shape.ts';

export interface RestCase {
  readonly path: string;
  /** Text that the response must contain. */
  readonly expected: string;
}

/** Returns the REST requests by name. */
export function listRequests({ template: { vmid, name }, node, family }: Subjects): Record<string, RestCase> {
  return {
    stats: { path: '/api/templates/stats', expected: node },
    'template list': { path: '/api/templates', expected: name },
    'templates of a node': { path: `/api/templates?node=${node}`, expected: name },
    'class templates': { path: '/api/templates?class_id=1', expected: 'vmid' },
    'lookup by name': { path: `/api/templates/by-name/${name}?cluster_id=${mainCluster}`, expected: name },
    'lookup by channel': { path: `/api/families/${family}/channels/stable?node=${node}`, expected: 'vmid' },
    'lookup distribution': { path: `/api/templates/nodes?vmid=${vmid}`, expected: node },
    metrics: { path: '/metrics', expected: `"${mainCluster}"` },
  };
}
