/** The second step of every lookup: which of an image's templates a node clones. */
import {
  findCloneBlocker,
  isWithinReach,
  type Availability,
  type CloneBlocker,
} from '../../../inventory/cloneable.ts';
import type { EvaluatedOriginal } from '../../placements/index.ts';
import type { Candidates, ServableTemplate } from './types.ts';

interface Choice {
  readonly template: ServableTemplate;
  /** Set if none of the candidates can be cloned to the node at present. */
  readonly blocker: CloneBlocker | { readonly code: 'STALE_BASE'; readonly message: string } | undefined;
}

/**
 * Chooses among the templates that are on a node, or on shared storage that it has. Undefined if there are none.
 *
 * @param candidates - Templates of one cluster. Their order decides between those that are equally good.
 * @param node - Without it, each template would be cloned on its own node.
 */
export function chooseForNode(
  { instances, preferredIds = [], sharedIds }: Candidates,
  node: string | null | undefined,
  availability: Availability,
): Choice | undefined {
  let choices = instances.flatMap((template): Choice[] => {
    const target = node ?? template.node;
    if (target === null || !isWithinReach(template, target, availability)) return [];
    if (template.node !== target && sharedIds && !sharedIds.includes(template.id)) return [];
    return [
      {
        template,
        blocker:
          findCloneBlocker(template, target, availability) ?? findStaleBaseBlocker(template, instances),
      },
    ];
  });
  const preferences: ((choice: Choice) => boolean)[] = [
    ({ blocker }) => !blocker,
    ({ template }) => !template.hasStaleBase,
    ({ template }) => preferredIds.includes(template.id),
    ({ template }) => template.node === node,
    // A node whose state is unknown is no blocker, but it may be off.
    ({ template }) =>
      availability.nodes.some(({ name, state }) => name === template.node && state === 'ONLINE'),
    ({ template }) => !template.isReplica && !template.isClassTemplate,
  ];
  for (const isPreferred of preferences) if (choices.some(isPreferred)) choices = choices.filter(isPreferred);
  return choices[0];
}

/**
 * A stale base would give its node another disk than the other nodes get from its copies. It serves only while it has no
 * copies and no standing order, as when the policy excludes it.
 */
function findStaleBaseBlocker(
  { vmid, hasStaleBase, replicate }: ServableTemplate,
  instances: Candidates['instances'],
): Choice['blocker'] {
  if (!hasStaleBase || !(replicate || instances.some(({ sourceVmid }) => sourceVmid === vmid)))
    return undefined;
  return {
    code: 'STALE_BASE',
    message: `The disk of template ${vmid} was resized or written to, which its linked clones would miss, and its node has no copy of it yet`,
  };
}

/** Returns whether the best template for a node is on another node. Otherwise `sharedIds` cannot change the choice. */
export function needsSharedStorage(
  instances: Candidates['instances'],
  node: string | null | undefined,
  availability: Availability,
): boolean {
  const choice = chooseForNode({ instances }, node, availability);
  return typeof node === 'string' && choice !== undefined && choice.template.node !== node;
}

/**
 * Lists the IDs of the originals that a node clones from shared storage (`sharedStorage: skip`). A lookup by name or
 * channel returns no other template from another node. This keeps it consistent with the placements, and supports
 * clients that read only the VMID of the result.
 */
export function listSharedIds(
  originals: readonly EvaluatedOriginal[],
  node: string | null | undefined,
): number[] {
  return originals.flatMap(({ id, placements }) => {
    const placement = placements.find((item) => item.node === node);
    return placement?.exclusion?.code === 'SHARED_STORAGE' && placement.isUsable ? id : [];
  });
}
