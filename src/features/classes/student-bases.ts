/** Traces students back to the base that they were cloned from, directly or through one of its copies. */
import type { TemplateChange } from '../../../prisma/types.ts';
import { readCloneState } from '../../guests/index.ts';
import { isBaseCopyToken } from '../../inventory/lineage/base-copies.ts';
import { isRegisteredBase, lostBaseSettingsSchema } from '../../inventory/lost-bases.ts';
import type { StepRow } from '../../jobs/index.ts';
import type { Database } from '../../store/database.ts';
import type { TemplateRow } from './model.ts';
import type { ClassFacts, StudentBase, StudentFacts } from './plan/facts.ts';

/** Adds its base to each student, and finds the students that a failed run did not create. */
export async function readStudentBases(
  database: Database,
  classId: number,
  students: readonly StudentFacts[],
): Promise<Pick<ClassFacts, 'students' | 'unfinished' | 'hasRegisteredBase' | 'lostBase'>> {
  // Read anew, because the latest scan may have noticed a loss. The preview of a new class has no row.
  const stored = await database.class.findUnique({ where: { id: classId } });
  const templates = await database.template.findMany({ where: { classId, isClassTemplate: true } });
  const steps = await database.replicationStep.findMany({ where: { classId }, orderBy: { runId: 'asc' } });
  const sources = new Set([...steps, ...templates].flatMap(({ sourceVmid }) => sourceVmid ?? []));
  const changes = await database.templateChange.findMany({
    where: {
      clusterId: stored?.clusterId,
      vmid: { in: [...sources] },
      kind: { in: ['REGISTERED', 'RENAMED'] },
    },
    orderBy: { id: 'asc' },
  });
  const creations = steps.filter(
    ({ kind, token, phase }) => phase === 'DONE' && (kind === 'CLASS_BASE' || isBaseCopyToken(token)),
  );
  const clones = steps.filter(({ kind }) => kind === 'CLASS_STUDENT');
  const records = { templates, creations, changes };
  return {
    hasRegisteredBase: templates.some((row) => isRegisteredBase(row) && row.state !== 'MISSING'),
    lostBase: lostBaseSettingsSchema.parse(JSON.parse(stored?.settings ?? '{}')).lostBase,
    students: students.map((student) => {
      const step = clones.findLast(
        ({ phase, vmid, sourceVmid }) =>
          phase === 'DONE' && vmid === student.vmid && sourceVmid === student.baseVmid,
      );
      return { ...student, ...(step && traceBase(step, records)) };
    }),
    unfinished: clones
      .filter(({ runId, phase }) => runId === clones.at(-1)?.runId && phase !== 'DONE')
      .map((step) => ({ number: readCloneState(step).recipe.student, ...traceBase(step, records) })),
  };
}

interface BaseRecords {
  templates: readonly TemplateRow[];
  /** The steps that made a base or a copy of one, oldest first. */
  creations: readonly StepRow[];
  /** Registrations and renames, oldest first. They expire with the history. */
  changes: readonly TemplateChange[];
}

/** Finds the base behind a student's step. Other guests may have taken the VMIDs and rows of it and its copy since. */
function traceBase({ sourceVmid, finishedAt }: StepRow, records: BaseRecords): StudentBase {
  // The step's own run failed to make the base.
  if (sourceVmid === 0) return { isBaseManaged: true };
  const cloned = findTemplateAt(sourceVmid, Number(finishedAt), records);
  return cloned.copyOf ? findTemplateAt(cloned.copyOf, Number(finishedAt), records) : cloned;
}

/** Describes the base or copy that had a VMID at a time, in epoch milliseconds. */
function findTemplateAt(
  vmid: number,
  time: number,
  { templates, creations, changes }: BaseRecords,
): StudentBase & { copyOf?: number | null } {
  const row = templates.find((other) => other.vmid === vmid && Number(other.discoveredAt) <= time);
  if (row?.isBaseCopy) return { copyOf: row.sourceVmid };
  if (row) return { baseName: row.name, isBaseManaged: !isRegisteredBase(row) };
  const history = changes.filter((change) => change.vmid === vmid);
  const earlier = history.filter(({ at }) => Number(at) <= time);
  const registeredAt = Number(earlier.findLast(({ kind }) => kind === 'REGISTERED')?.at ?? 0);
  // On LVM-thin, a replaced copy is deleted although it has clones. Only the step that made it is left.
  const step = creations.findLast((other) => other.vmid === vmid && Number(other.finishedAt) <= time);
  if (step && Number(step.finishedAt) > registeredAt)
    return isBaseCopyToken(step.token) ? { copyOf: step.sourceVmid } : { isBaseManaged: true };
  // After a later rename, the name that the base had then may stand for other content.
  const wasRenamed = history.some(({ kind, at }) => kind === 'RENAMED' && Number(at) > time);
  return registeredAt > 0 && !wasRenamed ? { baseName: earlier.at(-1)?.name } : {};
}
