import type { Database } from '../../../store/database.ts';
import type { Notice } from '../rules/find-leaving.ts';

/** What is to be written of the originals that are to go. */
export interface LeavingChanges {
  /** New ones, and those that are others now. */
  readonly begun: readonly (Notice & { readonly templateId: number })[];
  /** Numbers of the rows of those that stay after all. */
  readonly ended: readonly number[];
}

/** What was settled so far, by the numbers of the originals' rows. */
export async function readNotices(
  database: Pick<Database, 'leavingOriginal'>,
): Promise<ReadonlyMap<number, Notice>> {
  const rows = await database.leavingOriginal.findMany();
  return new Map(rows.map(({ templateId, ...notice }) => [templateId, notice]));
}

/** What has changed. */
export function compareNotices(
  before: ReadonlyMap<number, Notice>,
  after: ReadonlyMap<number, Notice>,
): LeavingChanges {
  return {
    begun: [...after].flatMap(([templateId, notice]) =>
      before.get(templateId) === notice ? [] : [{ templateId, ...notice }],
    ),
    ended: [...before.keys()].filter((id) => !after.has(id)),
  };
}

/** Writes which originals are to go. Those whose family changed its mind are forgotten: their days begin anew. */
export async function writeNotices(
  database: Pick<Database, 'leavingOriginal'>,
  { begun, ended }: LeavingChanges,
): Promise<void> {
  const changed = [...ended, ...begun.map(({ templateId }) => templateId)];
  if (changed.length === 0) return;
  await database.leavingOriginal.deleteMany({ where: { templateId: { in: changed } } });
  if (begun.length > 0) await database.leavingOriginal.createMany({ data: [...begun] });
}
