import type { MachineRow } from '../rows.ts';
import type { StudentFacts } from './class-facts.ts';

/** Students' machines that are there, by the rows of a class. Pure. */
export function listStudents(machines: readonly MachineRow[]): StudentFacts[] {
  return machines.filter(isThere).flatMap(({ role, number, vmid, node, name, baseVmid, madeHere }) => {
    if (role !== 'STUDENT' || number === null || vmid === null || node === null) return [];
    return [{ number, vmid, node, name: name ?? String(vmid), baseVmid: baseVmid ?? undefined, madeHere }];
  });
}

/** Whether the teacher's machine is there, by the rows of a class. Pure. */
export function hasTeacher(machines: readonly MachineRow[]): boolean {
  return machines.some((machine) => machine.role === 'TEACHER' && isThere(machine));
}

/** Imported machines that no scan has seen count as there: what is not known is not made again. */
function isThere({ vmid, state }: MachineRow): boolean {
  return vmid !== null && state !== 'MISSING' && state !== 'PLANNED';
}
