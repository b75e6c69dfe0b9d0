/** Traces students back to the base that they were cloned from, directly or through one of its copies. */
import { readCloneState } from '../../guests/index.ts';
import { isBaseCopyToken } from '../../inventory/lineage/base-copies.ts';
import type { StepRow } from '../../jobs/index.ts';
import type { Database } from '../../store/database.ts';
import type { TemplateRow } from './model.ts';
import type { ClassFacts, StudentFacts } from './plan/facts.ts';

/** Adds the name of its base to each student, and finds the students that a failed run did not create. */
export async function readStudentBases(
  database: Database,
  classId: number,
  students: readonly StudentFacts[],
): Promise<Pick<ClassFacts, 'students' | 'unfinished'>> {
  const templates = await database.template.findMany({ where: { classId, isClassTemplate: true } });
  const steps = await database.replicationStep.findMany({ where: { classId }, orderBy: { runId: 'asc' } });
  const copies = steps.filter(({ token, phase }) => isBaseCopyToken(token) && phase === 'DONE');
  const clones = steps.filter(({ kind }) => kind === 'CLASS_STUDENT');
  return {
    students: students.map((student) => {
      const step = clones.findLast(
        ({ phase, vmid, sourceVmid }) =>
          phase === 'DONE' && vmid === student.vmid && sourceVmid === student.baseVmid,
      );
      return { ...student, baseName: step && findBaseName(step, templates, copies) };
    }),
    unfinished: clones
      .filter(({ runId, phase }) => runId === clones.at(-1)?.runId && phase !== 'DONE')
      .map((step) => ({
        number: readCloneState(step).recipe.student,
        baseName: findBaseName(step, templates, copies),
      })),
  };
}

/** Returns the name of the base behind a student's step, unless another guest has taken that base's VMID since. */
function findBaseName(
  { sourceVmid, finishedAt }: StepRow,
  templates: readonly TemplateRow[],
  copies: readonly StepRow[],
): string | undefined {
  const isEarlier = (time: Date | null) => Number(time) <= Number(finishedAt);
  const findTemplate = (vmid?: number | null) =>
    templates.find((row) => row.vmid === vmid && isEarlier(row.discoveredAt));
  const cloned = findTemplate(sourceVmid);
  if (cloned && !cloned.isBaseCopy) return cloned.name;
  // On LVM-thin, a replaced copy is deleted although it has clones. Only the step that made it is left.
  const copy = cloned ?? copies.findLast((step) => step.vmid === sourceVmid && isEarlier(step.finishedAt));
  return findTemplate(copy?.sourceVmid)?.name;
}
