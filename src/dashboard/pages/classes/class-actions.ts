/** The actions on a class that start a run, and the texts of their dialogs. */
import type { ClassPlan, PlannedClass } from './documents.ts';
import { formatVms, nameAssignee } from './labels.ts';

export interface ClassAction {
  readonly kind: 'deploy' | 'deployTeacher' | 'publish' | 'add' | 'reset' | 'remove' | 'delete';
  /** Numbers of the students to reset or remove. */
  readonly numbers?: readonly number[];
  /** Whether the reset is for the whole class. */
  readonly all?: boolean;
  /** Whether to reset the teacher VM. */
  readonly teacher?: boolean;
}

interface DialogTexts {
  readonly title: string;
  readonly start: string;
  readonly warning?: string;
  readonly isDestructive?: boolean;
  readonly success: string;
}

/** @param plan - The result of the dry run, once it has arrived. `planned` must then come from the same answer. */
export function wordClassAction(action: ClassAction, planned: PlannedClass, plan?: ClassPlan): DialogTexts {
  switch (action.kind) {
    case 'deploy':
      return { title: 'Deploy class', start: 'Deploy', success: 'Deployment requested.' };
    case 'deployTeacher':
      return { title: 'Deploy teacher VM', start: 'Deploy', success: 'Deployment requested.' };
    case 'publish':
      return {
        title: `Publish revision ${planned.revision + 1} to students`,
        start: 'Shut down and publish',
        success: 'Publication started.',
      };
    case 'add':
      return { title: 'Add students', start: 'Add students', success: 'Students added.' };
    case 'reset':
      return wordReset(action, planned, plan);
    case 'remove':
      return wordRemoval(nameStudents(planned, action.numbers), plan);
    default:
      return {
        title: 'Delete class',
        start: 'Delete class and VMs',
        warning:
          'The VMs and base templates that Template Hub created for this class will be deleted with all their data. Lookups stop returning the class’s base templates at once.',
        success: 'Deletion requested.',
      };
  }
}

function nameStudents({ students }: PlannedClass, numbers: readonly number[] = []): string[] {
  return students.filter(({ number }) => number !== null && numbers.includes(number)).map(nameAssignee);
}

function wordReset({ numbers, teacher }: ClassAction, planned: PlannedClass, plan?: ClassPlan): DialogTexts {
  const selected = plan?.create.flatMap(({ number }) => number ?? []) ?? numbers;
  const names = [...(teacher ? ['the teacher'] : []), ...nameStudents(planned, selected)];
  // The plan names only the students' image.
  const clone = plan?.image && !teacher ? `a fresh clone of ${plan.image}` : 'a fresh clone';
  return {
    title: names.length === 1 ? `Reset the VM of ${names[0]}` : `Reset ${formatVms(names.length)}`,
    start: `Reset ${formatVms(names.length)}`,
    warning: `The work of ${new Intl.ListFormat('en').format(names)} will be lost. All data on ${names.length === 1 ? 'this VM' : 'these VMs'} will be deleted, including snapshots, and replaced with ${clone}. The MAC address, permissions and power state are kept, and the VMID if Proxmox allows that.`,
    success: 'Reset started.',
  };
}

/** A VM that is kept for any other reason is deleted once that reason has ended. */
const lastingReasons: ReadonlySet<ClassPlan['keep'][number]['reason']> = new Set([
  'NOT_MANAGED',
  'NO_LONGER_MANAGED',
  'ALREADY_GONE',
] as const);

function wordRemoval(names: readonly string[], plan?: ClassPlan): DialogTexts {
  const deleted = plan && [...plan.remove, ...plan.keep.filter(({ reason }) => !lastingReasons.has(reason))];
  const deletesVm = deleted?.some(({ role }) => role === 'STUDENT');
  return {
    title: `Remove ${names.join(', ')}`,
    start: deletesVm ? 'Remove student and delete VM' : 'Remove student',
    warning: deletesVm ? 'The student’s VM and all data on it will be deleted.' : undefined,
    isDestructive: true,
    success: 'Removal requested.',
  };
}
