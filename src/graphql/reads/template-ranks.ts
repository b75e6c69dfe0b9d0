/** The orders of templates that follow from several columns or rows. */
import type { Prisma } from '../../../prisma/types.ts';
import { getTemplateRole, roleColumns, type TemplateRole } from '../../domain/template-role.ts';
import { formatAddress, isSourceOf } from '../../inventory/lineage/relatives.ts';
import type { Rank } from './computed-order.ts';

/** Selects the columns that the orders read. */
export const rankedColumns = {
  ...roleColumns,
  id: true,
  proxmoxName: true,
  clusterId: true,
  clusterIp: true,
  node: true,
  vmid: true,
  sourceVmid: true,
  sourceGeneration: true,
  state: true,
  integrity: true,
} as const;

export type RankedTemplate = Prisma.TemplateGetPayload<{ select: typeof rankedColumns }>;

/** Ranks by name. A replica whose original is among the rows follows it, in the order of the nodes. */
function rankByLineage(rows: readonly RankedTemplate[]): Rank[] {
  const byAddress = Map.groupBy(rows, (row) => formatAddress(row, row.vmid));
  return rows.map((row) => {
    const isReplica = getTemplateRole(row) === 'replica';
    const candidates = isReplica ? byAddress.get(formatAddress(row, row.sourceVmid)) : undefined;
    const head = candidates?.find((other) => isSourceOf(other, row)) ?? row;
    return [head.proxmoxName, head.id, Number(head !== row), row.node ?? '', row.id];
  });
}

const roles: readonly TemplateRole[] = ['original', 'link-copy', 'replica', 'class-base'];

function rankByRole(rows: readonly RankedTemplate[]): Rank[] {
  return rows.map((row) => [
    roles.indexOf(getTemplateRole(row)),
    row.state,
    row.integrity,
    row.proxmoxName,
    row.id,
  ]);
}

/** Each order's ranks, and how many of their leading values `DESC` reverses. */
export const templateRanks = {
  LINEAGE: { rank: rankByLineage, reversible: 1 },
  ROLE: { rank: rankByRole, reversible: 3 },
};
