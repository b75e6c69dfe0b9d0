import type { Reason } from '../../../domain/reason.ts';
import { matchesSelector, type SelectableTemplate } from '../../../domain/template-selector.ts';
import { choosePool, findExposureBlocker } from '../../../guests/index.ts';
import type { PolicyRules } from '../../../inventory/lineage/lineage.ts';
import { matchesAnyGlob } from '../../../lib/glob.ts';
import type { ReplicationPolicy } from './policy.ts';
import { formatReplicaName } from './replica-name.ts';

/** Returns whether the policy replicates a template, at least on request. */
export function isSelectedTemplate(policy: ReplicationPolicy, template: SelectableTemplate): boolean {
  return findTemplateExclusion(policy, template, true) === undefined;
}

/**
 * Returns what the inventory needs to know about a policy.
 *
 * @param unneeded - See `PlacementRules.unneeded`.
 */
export function toPolicyRules(policy: ReplicationPolicy, unneeded?: ReadonlySet<number>): PolicyRules {
  return {
    keepPreviousDays: policy.keepPreviousDays,
    pool: policy.pool,
    placement: {
      keepsOutdated: policy.outdated === 'keep',
      isDeferred: policy.paused || policy.schedule !== undefined,
      unneeded,
      findSafePlace: ({ guests, permissions }, original) => {
        const facts = { access: guests, permissions, isRoot: false };
        const choice = choosePool(facts, original, policy);
        return 'reason' in choice || findExposureBlocker(facts, original, choice)
          ? undefined
          : { pool: choice.pool };
      },
    },
    isSelected: (original) => isSelectedTemplate(policy, original),
    nameReplica: (original, node) => formatReplicaName(policy.namePattern, { ...original, node }),
  };
}

/**
 * Returns the reason why the policy excludes a template from all nodes, if any. In ON_DEMAND mode, a template
 * is excluded unless `isRequested` is true.
 */
export function findTemplateExclusion(
  policy: ReplicationPolicy,
  template: SelectableTemplate,
  isRequested: boolean,
): Reason | undefined {
  const { include, exclude } = policy.templates;
  if (matchesSelector(exclude, template)) {
    return { code: 'EXCLUDED_TEMPLATE', message: `The policy excludes template ${template.vmid}` };
  }
  const included = include ? matchesSelector(include, template) : policy.mode !== 'SELECTED';
  if (!included) {
    return {
      code: 'NOT_SELECTED',
      message: `Template ${template.vmid} does not match templates.include in the policy`,
    };
  }
  if (policy.mode !== 'ON_DEMAND' || isRequested) return undefined;
  return {
    code: 'ON_DEMAND',
    message: 'The policy copies templates only on demand. Request a copy if you need one',
  };
}

/** Returns the reason the policy excludes a node, if any. */
export function findNodeExclusion(
  policy: Pick<ReplicationPolicy, 'nodes'>,
  node: string,
): Reason | undefined {
  const { include, exclude } = policy.nodes;
  if (matchesAnyGlob(exclude, node)) {
    return { code: 'EXCLUDED_NODE', message: `The policy excludes node ${node}` };
  }
  if (include === undefined || matchesAnyGlob(include, node)) return undefined;
  return { code: 'EXCLUDED_NODE', message: `Node ${node} does not match nodes.include in the policy` };
}

/** Returns the storage that the policy specifies for a node, if any. */
export function getTargetStorage(policy: ReplicationPolicy, node: string): string | undefined {
  return policy.storage[node] ?? policy.storage['*'];
}
