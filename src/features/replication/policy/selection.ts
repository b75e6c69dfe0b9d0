import type { Reason } from '../../../guests/index.ts';
import { matchesAnyGlob } from '../../../lib/glob.ts';
import type { ReplicationPolicy, TemplateSelector } from './policy.ts';

/** What a selector looks at. */
export interface SelectableTemplate {
  vmid: number;
  name: string;
  tags: readonly string[];
  pool?: string;
}

/** Whether any of the selector's lists names the template. */
export function matchesSelector(
  selector: TemplateSelector,
  { vmid, name, tags, pool }: SelectableTemplate,
): boolean {
  return (
    selector.vmids.includes(vmid) ||
    matchesAnyGlob(selector.names, name) ||
    tags.some((tag) => matchesAnyGlob(selector.tags, tag)) ||
    (pool !== undefined && matchesAnyGlob(selector.pools, pool))
  );
}

/** Why the policy does not want a template anywhere; undefined when it does. `asked`: somebody asked for it. */
export function findTemplateExclusion(
  policy: ReplicationPolicy,
  template: SelectableTemplate,
  asked: boolean,
): Reason | undefined {
  const { include, exclude } = policy.templates;
  if (matchesSelector(exclude, template)) {
    return { code: 'EXCLUDED_TEMPLATE', message: `The policy excludes template ${template.vmid}` };
  }
  const included = include ? matchesSelector(include, template) : policy.mode !== 'SELECTED';
  if (!included) {
    return {
      code: 'NOT_SELECTED',
      message: `The policy's templates.include does not name template ${template.vmid}`,
    };
  }
  if (policy.mode !== 'ON_DEMAND' || asked) return undefined;
  return {
    code: 'ON_DEMAND',
    message: 'The policy replicates only on demand: ask for it with the replicate mutation',
  };
}

/** Why the policy wants nothing on a node; undefined when it does. */
export function findNodeExclusion(policy: ReplicationPolicy, node: string): Reason | undefined {
  const { include, exclude } = policy.nodes;
  if (matchesAnyGlob(exclude, node)) {
    return { code: 'EXCLUDED_NODE', message: `The policy excludes node ${node}` };
  }
  if (include === undefined || matchesAnyGlob(include, node)) return undefined;
  return { code: 'EXCLUDED_NODE', message: `The policy's nodes.include does not name node ${node}` };
}

/** The storage the policy names for replicas on a node. */
export function getTargetStorage(policy: ReplicationPolicy, node: string): string | undefined {
  return policy.storage[node] ?? policy.storage['*'];
}
