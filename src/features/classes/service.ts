import { isProxmoxError } from '../../proxmox/errors.ts';
import type { ClassContext, ClassServiceOptions } from './context.ts';
import { ClassError } from './errors.ts';
import type {
  AddStudentsInput,
  AttachMachineInput,
  CreateClassInput,
  DeleteClassInput,
  DeployClassInput,
  RegisterClassTemplateInput,
  ResetStudentInput,
} from './input.ts';
import type { ClassRow, MachineRow, TemplateRow } from './model.ts';
import { attachMachine } from './operations/attachment.ts';
import { createClass, previewClass } from './operations/creation.ts';
import { deleteClass } from './operations/deletion.ts';
import { addStudents, deployClass, resetStudent } from './operations/deployment.ts';
import { registerClassTemplate } from './operations/registration.ts';
import type { ClassResult } from './operations/submission.ts';
import type { ClassPlan } from './plan/types.ts';

/**
 * Classes and their machines. Whatever changes Proxmox is a durable run of the replicator; the answer comes once it is
 * queued. Refusals are ClassErrors, and nothing was begun then.
 */
export interface ClassService {
  /** Books a class; nothing is made in Proxmox yet. Gives it a range of ids. */
  createClass(input: CreateClassInput): Promise<ClassRow>;
  /** What would be made for such a class; it is not booked. */
  previewClass(input: CreateClassInput): Promise<ClassPlan>;
  /** Makes what is missing: bases, the teacher's machine, students' machines. Asking again mends a class. */
  deployClass(input: DeployClassInput): Promise<ClassResult>;
  /** The same with so many students more. */
  addStudents(input: AddStudentsInput): Promise<ClassResult>;
  /** Replaces students' machines by fresh ones, without touching the others. */
  resetStudent(input: ResetStudentInput): Promise<ClassResult>;
  /** Removes what was made for the class; everything else stays and is named in `plan.keep`. */
  deleteClass(input: DeleteClassInput): Promise<ClassResult>;
  /**
   * Records a template that exists as a base of the class, once Proxmox has confirmed it; a server that is offline
   * believes the caller. Deleting the class leaves it. Null when only checked (`dryRun`).
   */
  registerClassTemplate(input: RegisterClassTemplateInput): Promise<TemplateRow | null>;
  /** Books a machine that somebody else made for a class. Deleting the class leaves it. */
  attachMachine(input: AttachMachineInput): Promise<MachineRow>;
}

/**
 * The class service over a store, the replicator and the clusters' clients. Without a replicator the server is offline:
 * then only `registerClassTemplate` works, everything else is refused with OFFLINE.
 */
export function createClassService(context: ClassServiceOptions): ClassService {
  return {
    createClass: (input) => mapProxmoxErrors(() => createClass(requireOnline(context), input)),
    previewClass: (input) => mapProxmoxErrors(() => previewClass(requireOnline(context), input)),
    deployClass: (input) => mapProxmoxErrors(() => deployClass(requireOnline(context), input)),
    addStudents: (input) => mapProxmoxErrors(() => addStudents(requireOnline(context), input)),
    resetStudent: (input) => mapProxmoxErrors(() => resetStudent(requireOnline(context), input)),
    deleteClass: (input) => mapProxmoxErrors(() => deleteClass(requireOnline(context), input)),
    registerClassTemplate: (input) => mapProxmoxErrors(() => registerClassTemplate(context, input)),
    attachMachine: (input) => mapProxmoxErrors(() => attachMachine(requireOnline(context), input)),
  };
}

/** @throws ClassError OFFLINE */
function requireOnline(context: ClassServiceOptions): ClassContext {
  const { replicator } = context;
  if (replicator !== undefined) return { ...context, replicator };
  throw new ClassError('OFFLINE', 'This server is offline and does not contact Proxmox.');
}

/** Proxmox is only asked before anything is begun, so its failures are refusals as well. */
async function mapProxmoxErrors<Result>(work: () => Promise<Result>): Promise<Result> {
  try {
    return await work();
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    throw new ClassError('PROXMOX_FAILURE', `Nothing was begun. ${error.message}`, { cause: error });
  }
}
