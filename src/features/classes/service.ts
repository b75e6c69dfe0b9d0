import { JobError } from '../../jobs/index.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import type { ClassContext, ClassServiceOptions } from './context.ts';
import { ClassError } from './errors.ts';
import type {
  AddStudentsInput,
  AttachMachineInput,
  CreateClassInput,
  DeleteClassInput,
  DeployClassInput,
  PublishClassInput,
  RegisterClassTemplateInput,
  RemoveStudentsInput,
  ResetStudentsInput,
  SetPowerInput,
  UpdateClassInput,
  UpdateStudentInput,
} from './input.ts';
import { parseClassInput, registerClassTemplateSchema } from './input.ts';
import { createStatusReader, type ClassStatus } from './live-status.ts';
import type { ClassRow, MachineRow } from './model.ts';
import { attachMachine } from './operations/attachment.ts';
import { copyBase, describeCopyFailure, type BaseCopyResult } from './operations/base-copies.ts';
import { createClass, previewClass } from './operations/creation.ts';
import { deleteClass, removeStudents } from './operations/deletion.ts';
import { addStudents, deployClass, resetStudents } from './operations/deployment.ts';
import { updateClass, updateStudent } from './operations/editing.ts';
import { setPower, type PowerResult } from './operations/power.ts';
import { publishClass } from './operations/publication.ts';
import { registerClassTemplate, type RegistrationResult } from './operations/registration.ts';
import type { ClassResult } from './operations/submission.ts';
import type { ClassPlan } from './plan/types.ts';

/**
 * Manages classes and their guests. Methods that create or remove guests queue a durable run and return
 * without waiting for it. A `ClassError` means that no work was started.
 */
export interface ClassService {
  /** Creates a class and reserves a VMID range for it. Makes no changes in Proxmox. */
  createClass(input: CreateClassInput): Promise<ClassRow>;
  /** Returns the deployment plan for a class without creating the class. */
  previewClass(input: CreateClassInput): Promise<ClassPlan>;
  /** Creates any missing base templates, teacher guest and student guests. Also used to repair a class. */
  deployClass(input: DeployClassInput): Promise<ClassResult>;
  /** Makes new base templates from the teacher's guest, and creates the missing student guests from them. */
  publishClass(input: PublishClassInput): Promise<ClassResult>;
  /** Deploys the class with additional students. */
  addStudents(input: AddStudentsInput): Promise<ClassResult>;
  /** Replaces the guests of the given students with fresh clones. */
  resetStudents(input: ResetStudentsInput): Promise<ClassResult>;
  /** Removes the guests created for the class. All other guests are kept and listed in `plan.keep`. */
  deleteClass(input: DeleteClassInput): Promise<ClassResult>;
  /**
   * Registers an existing template as a class base, after verifying it in Proxmox unless the server is in
   * offline mode. Deleting the class keeps the template.
   *
   * @throws {ClassError} `INVALID_INPUT`, `CLASS_NOT_FOUND`, `CLASS_DELETED`, `CLUSTER_NOT_FOUND`, `GUEST_NOT_FOUND`,
   * `NOT_A_TEMPLATE`, `BELONGS_TO_ANOTHER_CLASS`, `SOURCE_NOT_USABLE`, `SOURCE_NOT_FOUND`, `CLASS_TEMPLATE_AS_SOURCE`,
   * `PROXMOX_FAILURE`
   */
  registerClassTemplate(input: RegisterClassTemplateInput): Promise<RegistrationResult & BaseCopyResult>;
  /** Attaches an existing guest to a class. Deleting the class keeps the guest. */
  attachMachine(input: AttachMachineInput): Promise<MachineRow>;
  /** Changes the settings or the owner of a class. On existing guests, only the teacher's access changes. */
  updateClass(input: UpdateClassInput): Promise<ClassRow>;
  /** Changes a student's name, or transfers access to the guest to another Proxmox user. */
  updateStudent(input: UpdateStudentInput): Promise<MachineRow>;
  /** Removes students and the guests that were created for them. */
  removeStudents(input: RemoveStudentsInput): Promise<ClassResult>;
  /** Starts, shuts down or stops guests, and reports the outcome for each guest. */
  setPower(input: SetPowerInput): Promise<PowerResult[]>;
  /** Reads the live status of a class's guests. The result is empty if Proxmox is unavailable. */
  readStatus(classId: number): Promise<ClassStatus>;
  /** Returns the same service with the clusters' limits for teachers, which fail a request with `TEACHER_LIMIT`. */
  forTeachers(): ClassService;
}

/**
 * Creates the class service. Without a replicator (offline mode), every method except `registerClassTemplate`
 * and `readStatus` fails with `OFFLINE`.
 */
export function createClassService(
  context: ClassServiceOptions,
  status = createStatusReader(context),
): ClassService {
  return {
    forTeachers: () => createClassService({ ...context, isTeacher: true }, status),
    createClass: (input) => mapProxmoxErrors(() => createClass(requireOnline(context), input)),
    previewClass: (input) => mapProxmoxErrors(() => previewClass(requireOnline(context), input)),
    deployClass: (input) => mapProxmoxErrors(() => deployClass(requireOnline(context), input)),
    publishClass: (input) => mapProxmoxErrors(() => publishClass(requireOnline(context), input)),
    addStudents: (input) => mapProxmoxErrors(() => addStudents(requireOnline(context), input)),
    resetStudents: (input) => mapProxmoxErrors(() => resetStudents(requireOnline(context), input)),
    deleteClass: (input) => mapProxmoxErrors(() => deleteClass(requireOnline(context), input)),
    registerClassTemplate: (input) => registerAndCopy(context, input),
    updateClass: (input) => mapProxmoxErrors(() => updateClass(requireOnline(context), input)),
    updateStudent: (input) => mapProxmoxErrors(() => updateStudent(requireOnline(context), input)),
    removeStudents: (input) => mapProxmoxErrors(() => removeStudents(requireOnline(context), input)),
    setPower: (input) =>
      mapProxmoxErrors(() => setPower(requireOnline(context), input)).finally(() => status.invalidate()),
    readStatus: (classId) => status.read(classId),
    attachMachine: (input) => mapProxmoxErrors(() => attachMachine(requireOnline(context), input)),
  };
}

/** The registration stands even if its copies cannot start, so their errors are part of the result. */
async function registerAndCopy(
  context: ClassServiceOptions,
  input: RegisterClassTemplateInput,
): Promise<RegistrationResult & BaseCopyResult> {
  const { replicate, trigger, dryRun } = parseClassInput(registerClassTemplateSchema, input);
  const registered = await mapProxmoxErrors(() => registerClassTemplate(context, input));
  if (!replicate) return registered;
  const request = { ...registered.registration, trigger, dryRun };
  try {
    return { ...registered, ...(await mapProxmoxErrors(() => copyBase(requireOnline(context), request))) };
  } catch (error) {
    if (!(error instanceof ClassError || error instanceof JobError)) throw error;
    return { ...registered, copyErrors: [describeCopyFailure(registered, error)] };
  }
}

function requireOnline(context: ClassServiceOptions): ClassContext {
  const { jobs, replicator } = context;
  if (jobs !== undefined && replicator !== undefined) return { ...context, jobs, replicator };
  throw new ClassError(
    'OFFLINE',
    'This operation requires a connection to Proxmox, but the server is running in offline mode.',
  );
}

/** Converts Proxmox errors to `ClassError`. These errors can only occur before a run is queued. */
async function mapProxmoxErrors<Result>(work: () => Promise<Result>): Promise<Result> {
  try {
    return await work();
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    throw new ClassError('PROXMOX_FAILURE', `The operation was not started. ${error.message}`, {
      cause: error,
    });
  }
}
