/**
 * Decides which configurations the scan for a request must read again. Most templates in a cluster are replicas, so a
 * request about one image would otherwise cost as much as the whole cluster.
 */
import type { Template } from '../../../prisma/types.ts';
import { actsAsOriginal, getTemplateRole } from '../../domain/template-role.ts';
import type { Database } from '../../store/database.ts';

/** The templates that a request concerns. */
export interface ScanSubject {
  /** VMIDs of originals or of their replicas. */
  readonly vmids?: readonly number[];
  /** The name of a family, which stands for the originals of all its versions. */
  readonly family?: string;
}

const select = {
  vmid: true,
  name: true,
  state: true,
  integrity: true,
  isReplica: true,
  isClassTemplate: true,
  sourceVmid: true,
  sourceClusterId: true,
} as const;

export type SubjectRow = Pick<Template, keyof typeof select>;

/** Returns the result of `listUnrelatedReplicas` for a cluster. Without a subject, every template is related. */
export async function readUnrelatedReplicas(
  database: Pick<Database, 'template'>,
  clusterId: string,
  subject?: ScanSubject,
): Promise<number[]> {
  if (subject === undefined) return [];
  const { vmids = [], family } = subject;
  const rows = await database.template.findMany({ where: { clusterId }, select });
  const versions =
    family === undefined
      ? []
      : await database.template.findMany({
          where: { clusterId, version: { family: { name: family } } },
          select,
        });
  return listUnrelatedReplicas(rows, [...vmids, ...versions.map(({ vmid }) => vmid)]);
}

/**
 * Lists the VMIDs of the up-to-date, verified replicas whose original has none of the names that `vmids` stand for.
 * A request cannot use them, whereas it may use any other kind of template, such as a previous image.
 */
export function listUnrelatedReplicas(rows: readonly SubjectRow[], vmids: readonly number[]): number[] {
  const named = new Set(vmids);
  const sources = named.union(
    new Set(rows.flatMap((row) => (named.has(row.vmid) ? (row.sourceVmid ?? []) : []))),
  );
  const originals = rows.filter(actsAsOriginal);
  const names = new Set(originals.filter(({ vmid }) => sources.has(vmid)).map(({ name }) => name));
  const related = sources.union(
    new Set(originals.filter(({ name }) => names.has(name)).map(({ vmid }) => vmid)),
  );
  return rows
    .filter(
      (row) => getTemplateRole(row) === 'replica' && row.state === 'PRESENT' && row.integrity === 'VERIFIED',
    )
    .filter(({ sourceVmid }) => sourceVmid !== null && !related.has(sourceVmid))
    .map(({ vmid }) => vmid);
}
