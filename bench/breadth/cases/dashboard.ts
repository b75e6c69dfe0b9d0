import { edgeCluster, mainCluster, type Subjects } from '../shape.ts';

export interface PageCase {
  readonly path: string;
  /** Text of the page's main content that comes from the server. */
  readonly expected: string;
}

/** Returns the dashboard's pages by name. */
export function listPages({
  template: { vmid, name },
  node,
  family,
  version,
}: Subjects): Record<string, PageCase> {
  return {
    overview: { path: '/', expected: 'family1' },
    'template list': { path: '/templates', expected: 'family1' },
    template: { path: `/templates/${mainCluster}/${vmid}`, expected: name },
    cluster: { path: `/clusters/${mainCluster}`, expected: node },
    changes: { path: '/changes', expected: 'image-' },
    'replication runs': { path: '/runs', expected: ' to edge' },
    'class list': { path: '/classes', expected: 'Course 1' },
    class: { path: '/classes/1', expected: 'Course 1' },
    'family list': { path: '/families', expected: family },
    family: { path: `/families/${family}`, expected: version },
    'link list': { path: '/links', expected: edgeCluster },
    webhooks: { path: '/settings?view=webhooks', expected: '127.0.0.1' },
    audit: { path: '/settings?view=audit', expected: 'createClass' },
  };
}
