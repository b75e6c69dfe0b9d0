/** Imitates the copies and updates of a run. It is pure. */
import { actsAsOriginal } from '../../../domain/template-role.ts';
import { blankRow } from '../../../inventory/record/blank-row.ts';
import type { TemplateRow } from '../../../inventory/template-rows.ts';
import {
  awaitsRun,
  formatReplicaName,
  needsNewCopy,
  type ClusterEvaluation,
} from '../../placements/index.ts';

/** Above every VMID that Proxmox allows. */
const firstNewVmid = 1_000_000_000;

const maxNewCopies = 1_000_000;

/** Returns a cluster's rows after a run at `now` (epoch milliseconds), or undefined if the run has nothing to do. */
export function predictCopies(
  { rows, replacedVmids }: { rows: readonly TemplateRow[]; replacedVmids: readonly number[] },
  { originals, policy }: ClusterEvaluation,
  now: number,
): TemplateRow[] | undefined {
  const byId = new Map(rows.map((row) => [row.id, row]));
  const updated = new Set<number>();
  const created: TemplateRow[] = [];
  const lastVmid = rows.reduce((last, { vmid }) => Math.max(last, vmid), firstNewVmid);
  for (const { id, placements } of originals.filter(actsAsOriginal)) {
    const original = byId.get(id);
    if (original?.integrity !== 'VERIFIED') continue;
    for (const { node, missingReplica, exclusion } of placements) {
      if (!missingReplica || !awaitsRun(missingReplica, exclusion)) continue;
      const { unusable } = missingReplica;
      const isUpdate = unusable?.integrity === 'OUTDATED' && !needsNewCopy(unusable);
      if (isUpdate && !(policy.outdated === 'replace' && replacedVmids.includes(unusable.vmid))) {
        updated.add(unusable.id);
        continue;
      }
      const vmid = lastVmid + created.length + 1;
      const name = formatReplicaName(policy.namePattern, { ...original, node });
      // Including the original's ID makes the ID unique across clusters. It is negative, like no stored one.
      const own = { id: -(original.id * maxNewCopies + vmid - firstNewVmid), vmid, name, node };
      created.push({ ...toReplica(original, new Date(now)), ...own, pool: policy.pool ?? original.pool });
    }
  }
  if (updated.size + created.length === 0) return undefined;
  const intact = { integrity: 'VERIFIED', integrityCode: null } as const;
  return [...rows.map((row) => (updated.has(row.id) ? { ...row, ...intact } : row)), ...created];
}

function toReplica(original: TemplateRow, now: Date): TemplateRow {
  const { clusterId, kind, buildId, generation, dataDisks } = original;
  return {
    ...blankRow,
    clusterId,
    kind,
    buildId,
    generation,
    dataDisks,
    isReplica: true,
    sourceVmid: original.vmid,
    sourceNode: original.node,
    sourceGeneration: generation,
    createdAt: now,
    discoveredAt: now,
    copiedAt: now,
  };
}
