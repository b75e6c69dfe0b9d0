import type { Evaluation } from '../../placements/index.ts';

interface Move {
  /** The IDs of the versions that the channel leaves. For a new channel, those of the whole family. */
  readonly fromIds: readonly number[];
  readonly to: { readonly id: number; readonly name: string };
}

/** Warns about the nodes on which a channel's lookups will fail after a move, because they lack the new version. */
export function warnOfMissingCopies(
  { clusters }: Pick<Evaluation, 'clusters'>,
  { fromIds, to }: Move,
): string[] {
  return clusters.flatMap(({ id, originals }) => {
    const listNodes = (ids: readonly (number | null)[]) =>
      new Set(
        originals
          .filter(({ versionId }) => ids.includes(versionId))
          .flatMap(({ placements }) => placements.flatMap(({ node, isUsable }) => (isUsable ? node : []))),
      );
    const nodes = [...listNodes(fromIds).difference(listNodes([to.id]))].sort();
    if (nodes.length === 0) return [];
    const subject =
      nodes.length === 1
        ? `Node ${nodes[0]} in cluster ${id} has`
        : `Nodes ${nodes.join(', ')} in cluster ${id} have`;
    return `${subject} no copy of version ${to.name}. Tools cannot clone it there until it has been copied.`;
  });
}
