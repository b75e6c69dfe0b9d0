/** The warnings that a policy gets when it is saved or previewed. It is pure. */
import type { Storage, Template } from '../../../../prisma/types.ts';
import { matchesSelector } from '../../../domain/template-selector.ts';
import { splitNames } from '../../../proxmox/lenient-schemas.ts';
import { diskContent } from '../../../proxmox/storage-types.ts';
import { findNodeExclusion, getTargetStorage, type ReplicationPolicy } from '../../placements/index.ts';

export interface PolicyEdit {
  readonly policy: ReplicationPolicy;
  readonly replaced: ReplicationPolicy;
}

/** Warns about each target storage that the cluster has, but that cannot hold disks on a node that should use it. */
export function listUnusableStorages(
  policy: ReplicationPolicy,
  {
    nodes,
    storages,
  }: { nodes: readonly string[]; storages: readonly Pick<Storage, 'node' | 'name' | 'content'>[] },
): string[] {
  const holdsDisks = (content: string) =>
    Object.values(diskContent).some((type) => splitNames(content).includes(type));
  // A node that was off during every scan has no storages on record.
  const targets = nodes.filter(
    (node) => !findNodeExclusion(policy, node) && storages.some((row) => row.node === node),
  );
  return [...Map.groupBy(targets, (node) => getTargetStorage(policy, node))].flatMap(([name, users]) => {
    const rows = storages.filter((row) => row.name === name);
    const unable = users.filter((node) => !rows.some((row) => row.node === node && holdsDisks(row.content)));
    if (rows.length === 0 || unable.length === 0) return [];
    return `The policy's storage refers to storage "${name}", which cannot hold guest disks on ${unable.toSorted().join(', ')}`;
  });
}

const criteria = ['names', 'tags', 'pools', 'vmids'] as const;

/** Warns about each new exclusion that matches no original. An earlier one may be waiting for a template to return. */
export function listIdleExclusions(
  { policy, replaced }: PolicyEdit,
  rows: readonly Pick<Template, 'vmid' | 'name' | 'tags' | 'pool'>[],
): string[] {
  if (rows.length === 0) return [];
  const templates = rows.map((row) => ({ ...row, tags: splitNames(row.tags), pool: row.pool ?? undefined }));
  const none = { names: [], tags: [], pools: [], vmids: [] };
  return criteria.flatMap((key) => {
    const earlier = new Set<string | number>(replaced.templates.exclude[key]);
    return [...policy.templates.exclude[key]]
      .filter((value) => !earlier.has(value))
      .filter(
        (value) => !templates.some((template) => matchesSelector({ ...none, [key]: [value] }, template)),
      )
      .map(
        (value) => `The policy's templates.exclude has "${value}", which matches no template in the cluster`,
      );
  });
}
