import type {
  InputFieldMap,
  InputShapeFromFields,
  InterfaceRef,
  ObjectFieldsShape,
  OutputRef,
} from '@pothos/core';
import { AccessError } from '../../access/errors.ts';
import { EditConflictError } from '../../domain/edits.ts';
import { ClassError, RosterError } from '../../features/classes/index.ts';
import { FamilyError } from '../../features/families/index.ts';
import { InvalidPolicyError } from '../../features/placements/index.ts';
import { JobError } from '../../jobs/index.ts';
import { HubError } from '../../lib/hub-error.ts';
import { IdempotencyKeyError } from '../../store/idempotency.ts';
import { WebhookError } from '../../webhooks/errors.ts';
import type { GraphqlContext } from '../context.ts';
import type { Services } from '../services.ts';
import { builder, defineEnum } from './builder.ts';

/** User error codes and their schema descriptions. */
const codes = {
  ADOPTION_NOT_POSSIBLE: 'The template cannot be adopted in the requested role (replica or original).',
  CHANNEL_READ_ONLY: 'The `latest` channel cannot be promoted to or removed.',
  CHANNEL_NOT_FOUND: 'The family has no such channel.',
  BELONGS_TO_ANOTHER_CLASS: 'The guest belongs to another class.',
  CLASS_BUSY: 'Another operation on the class is still in progress.',
  CLASS_DELETED: 'The class was deleted.',
  CLASS_NOT_DEPLOYED: 'The class has not been deployed.',
  CLASS_NOT_FOUND: 'The class does not exist.',
  CLASS_TEMPLATE_AS_SOURCE:
    'The base template of one class cannot be used as the source template for another class.',
  CLUSTER_IN_USE: 'The cluster is configured or has been scanned.',
  CLUSTER_NOT_FOUND: 'The cluster does not exist.',
  CLUSTER_UNREACHABLE: 'The cluster is unreachable.',
  CONFIRMATION_NEEDED:
    'The operation can destroy data, so it must be confirmed with the `confirm` input field.',
  FAMILY_HAS_NO_SOURCE: 'The family does not name a cloud image as its source.',
  FAMILY_READ_ONLY: 'The family is defined in the clusters file and must be edited there.',
  FAMILY_NOT_FOUND: 'The family does not exist.',
  GUEST_NOT_FOUND: 'There is no guest with that VMID.',
  IDEMPOTENCY_CONFLICT: 'The idempotency key was already used with a different input.',
  IMAGE_AMBIGUOUS: 'Several images are kept for the name, so `from` must choose one.',
  INVALID_INPUT: 'An input value is invalid.',
  INVALID_RUN_REQUEST: 'The run cannot be queued because the request is invalid.',
  LIMIT_REACHED: 'There are already as many webhooks or valid tokens as there can be.',
  LINKED_CLONES_NOT_POSSIBLE: 'The storage does not support linked clones.',
  NOTHING_TO_ROLL_BACK: 'The channel has no previous version that it can be rolled back to.',
  NOTHING_TO_RETRY:
    'The run has no failed or cancelled steps, its retry succeeded, or its class has a later run.',
  NOT_A_REPLICA: 'The template is not a replica created by Template Hub.',
  NOT_A_TEMPLATE: 'The guest is not a template.',
  NOT_MANAGED: 'Template Hub did not create the guest.',
  NODE_NOT_FOUND: 'There is no node with that name.',
  NO_SPACE: 'The full clones would leave less free space on the storage than the configured reserve.',
  COPY_NOT_POSSIBLE: 'The original template cannot be cloned because Proxmox would reject the request.',
  NO_NODE: 'No node can host the guest.',
  NO_QUORUM: 'The cluster has no quorum.',
  OFFLINE: 'This server is in offline mode and does not contact Proxmox.',
  POOL_NOT_FOUND: 'The resource pool does not exist.',
  PRIVILEGE_MISSING: 'The Proxmox account lacks a privilege. The `commands` of the error grant it.',
  PROBLEM_NOT_FOUND: 'No open problem has that key.',
  PROXMOX_FAILURE: 'A Proxmox request failed or was rejected. No work was started.',
  PUBLISH_BLOCKED: 'The class has no teacher VM, or that VM is locked.',
  RECOVERY_NOT_POSSIBLE:
    'The original cannot be recovered from that image, or under that VMID, node or pool.',
  REMOVAL_NOT_ALLOWED: 'The template cannot currently be removed.',
  RESET_BLOCKED:
    'No VM was reset, because a reset recreates each VM and one of the VMs cannot currently be deleted.',
  RUN_FINISHED: 'The run has already finished.',
  RUN_NOT_FINISHED: 'The run has not finished yet.',
  RUN_NOT_FOUND: 'The run does not exist.',
  SECRET_KEY_MISSING: 'The secret cannot be stored because the server has no encryption key.',
  SOURCE_NOT_FOUND: 'The original template does not exist.',
  SOURCE_NOT_USABLE: 'The source template is revoked, outdated or not verified.',
  SHUTTING_DOWN: 'The server is shutting down.',
  STATE_CHANGED: 'What the input expects has changed. Show the current state, and confirm again.',
  STUDENT_NOT_FOUND: 'The class has no student with that number.',
  TEMPLATE_NOT_FOUND: 'The template does not exist.',
  TOKEN_NOT_FOUND: 'The token does not exist.',
  TOKEN_REVOKED: 'The token was permanently revoked.',
  VERSION_GONE: 'The original templates of the version were deleted.',
  VERSION_NOT_FOUND: 'The family has no such version.',
  VERSION_NOT_READY: 'The version is retired, a copy of it is pending, or no required node can clone it.',
  VERSION_REVOKED: 'The version was revoked.',
  VMID_RANGE_TAKEN: 'The VMID range contains VMIDs that are already in use.',
  TEACHER_LIMIT: 'The request exceeds the pools, storages or number of VMs that teachers may use.',
  VMID_RANGE_TOO_SMALL: 'The VMID range is too small for the number of guests to create.',
  WEBHOOK_NOT_FOUND: 'The webhook does not exist.',
} as const;

export type UserErrorCode = keyof typeof codes;

/** An error that the client can correct, returned in a mutation payload. */
export interface UserErrorShape {
  readonly code: UserErrorCode;
  /** Path to the invalid argument, such as `['input', 'clusterId']`. Null for a general error. */
  readonly field: readonly string[] | null;
  readonly message: string;
  readonly command?: string;
  readonly commands?: readonly string[];
}

const UserErrorCodeRef = defineEnum('UserErrorCode', {
  description: 'Machine-readable error code.',
  values: codes,
});

export const UserError = builder.objectRef<UserErrorShape>('UserError').implement({
  description: 'An error that the client can correct.',
  fields: (t) => ({
    code: t.expose('code', { type: UserErrorCodeRef, description: 'Machine-readable error code.' }),
    field: t.exposeStringList('field', {
      nullable: true,
      description: 'Path to the invalid argument. Null if the error is not specific to one argument.',
    }),
    message: t.exposeString('message', { description: 'Description of the error and how to fix it.' }),
    commands: t.stringList({
      description:
        'Commands that help to find or fix the cause. Run those that do not start with `template-hub` as root on a Proxmox node.',
      resolve: ({ command, commands = [] }) => (command ? [...commands, command] : commands),
    }),
  }),
});

/** An error that a mutation returns in `userErrors`. */
export class MutationError extends HubError {
  declare readonly code: UserErrorCode;
  readonly field: readonly string[] | undefined;

  constructor(code: UserErrorCode, message: string, field?: readonly string[]) {
    super(code, message);
    this.field = field;
  }
}

/** The value that a mutation resolver returns: either a result or a list of user errors. */
export interface MutationResult<Result> {
  readonly result: Result | null;
  readonly userErrors: readonly UserErrorShape[];
  /** For the audit log: the code of a failure that the result reports. */
  readonly failure?: string;
}

interface PayloadOptions<Result> {
  /** Description of the payload type. If omitted, a description is generated from the type name. */
  readonly description?: string;
  readonly fields: ObjectFieldsShape<typeof builder.$inferSchemaTypes, MutationResult<Result>>;
  readonly interfaces?: InterfaceRef<typeof builder.$inferSchemaTypes, MutationResult<Result>>[];
  /** Custom description for the `userErrors` field. */
  readonly errorsDescription?: string;
  /** Returns the errors of a mutation that succeeded only in part. */
  readonly listPartialErrors?: (result: Result) => readonly UserErrorShape[];
}

/** Defines a mutation payload type that has the given fields plus `userErrors`. */
export function definePayload<Result>(
  name: string,
  { description, fields, interfaces = [], errorsDescription, listPartialErrors }: PayloadOptions<Result>,
) {
  const ref = builder.objectRef<MutationResult<Result>>(name);
  const mutation = name.charAt(0).toLowerCase() + name.slice(1).replace(/Payload$/, '');
  builder.objectType(ref, { description: description ?? `Result of \`${mutation}\`.`, fields, interfaces });
  builder.objectField(ref, 'userErrors', (t) =>
    t.field({
      type: [UserError],
      description: errorsDescription ?? 'Errors the client can correct. Empty on success.',
      resolve: ({ result, userErrors }) =>
        result && listPartialErrors ? listPartialErrors(result) : userErrors,
    }),
  );
  return ref;
}

/** Returns the fields of a payload that exposes the whole result as one nullable field. */
export function exposeResult<Shape, Result extends Shape | null>(
  name: string,
  type: OutputRef<Shape>,
  description: string,
): ObjectFieldsShape<typeof builder.$inferSchemaTypes, MutationResult<Result>> {
  return (t) => ({
    [name]: t.field<OutputRef, unknown, unknown, true>({
      type,
      nullable: true,
      description,
      resolve: ({ result }) => result,
    }),
  });
}

interface MutationOptions<Args extends InputFieldMap, Result> {
  /** The required permission. Defaults to the operator role. */
  readonly authScopes?: Partial<typeof builder.$inferSchemaTypes.AuthScopes>;
  /** A type created with `definePayload`. */
  readonly type: OutputRef<MutationResult<Result>>;
  readonly args: Args;
  readonly description: string;
  run(args: InputShapeFromFields<Args>, context: GraphqlContext): Promise<NoInfer<Result>>;
  /** Returns an error code if the result reports a failure, which the audit log then records. */
  readonly findFailure?: (result: NoInfer<Result>) => string | undefined;
  /** Returns the input path of an issue in a policy. Each issue becomes one user error. */
  readonly locateIssue?: (path: readonly string[], args: InputShapeFromFields<Args>) => readonly string[];
}

/** Adds a mutation to the schema. Errors with a `UserErrorCode` are returned in `userErrors`. */
export function defineMutation<Args extends InputFieldMap, Result>(
  name: string,
  { run, findFailure, locateIssue, ...options }: MutationOptions<Args, Result>,
): void {
  builder.mutationField(name, (t) =>
    t.field<OutputRef, unknown, unknown, false, Args>({
      ...options,
      resolve: (_parent, args, context) =>
        runMutation(() => run(args, context), findFailure).catch((error: unknown) => {
          if (!locateIssue || !(error instanceof InvalidPolicyError)) throw error;
          const userErrors = error.issues.map(({ path, message }): UserErrorShape => ({
            code: 'INVALID_INPUT',
            field: locateIssue(path, args),
            message,
          }));
          return { result: null, userErrors };
        }),
    }),
  );
}

/** The input field to report for each error code if the error itself does not specify a field. */
const inputPathsByCode: Partial<Record<UserErrorCode, readonly string[]>> = {
  CLUSTER_IN_USE: ['input', 'cluster'],
  CLUSTER_NOT_FOUND: ['input', 'clusterId'],
  CLUSTER_UNREACHABLE: ['input', 'clusterId'],
  CONFIRMATION_NEEDED: ['input', 'confirm'],
  IDEMPOTENCY_CONFLICT: ['input', 'idempotencyKey'],
  NODE_NOT_FOUND: ['input', 'nodes'],
  NOT_A_REPLICA: ['input', 'vmids'],
  NOTHING_TO_RETRY: ['input', 'id'],
  PROBLEM_NOT_FOUND: ['input', 'key'],
  REMOVAL_NOT_ALLOWED: ['input', 'vmids'],
  RUN_FINISHED: ['input', 'id'],
  RUN_NOT_FINISHED: ['input', 'id'],
  RUN_NOT_FOUND: ['input', 'id'],
  SECRET_KEY_MISSING: ['input', 'secret'],
  TEMPLATE_NOT_FOUND: ['input', 'vmids'],
};

/** Runs a mutation and converts errors with a `UserErrorCode` to `userErrors`. Other errors are rethrown. */
async function runMutation<Result>(
  work: () => Promise<Result>,
  findFailure?: (result: Result) => string | undefined,
): Promise<MutationResult<Result>> {
  try {
    const result = await work();
    return { result, userErrors: [], failure: findFailure?.(result) };
  } catch (error) {
    if (!(error instanceof HubError) || !isUserErrorCode(error.code)) throw error;
    const { code, command, commands } = error;
    const field = findField(error, code);
    const messages = error instanceof RosterError ? error.issues : [error.message];
    return {
      result: null,
      userErrors: messages.map((message) => ({ code, field, message, command, commands })),
    };
  }
}

function findField(error: HubError, code: UserErrorCode): readonly string[] | null {
  if (error instanceof MutationError) return error.field ?? inputPathsByCode[code] ?? null;
  if (
    error instanceof ClassError ||
    error instanceof EditConflictError ||
    error instanceof FamilyError ||
    error instanceof WebhookError ||
    error instanceof AccessError
  )
    return ['input', ...error.field];
  if (error instanceof JobError && error.field) return ['input', ...error.field];
  if (error instanceof IdempotencyKeyError) return ['input', 'idempotencyKey'];
  return inputPathsByCode[code] ?? null;
}

function isUserErrorCode(code: string): code is UserErrorCode {
  return Object.hasOwn(codes, code);
}

/** Returns a service that needs access to Proxmox. @throws {MutationError} `OFFLINE` if the server runs offline. */
export function requireService<Name extends keyof Services>(
  { services }: GraphqlContext,
  name: Name,
): NonNullable<Services[Name]> {
  const service = services[name];
  if (service) return service;
  throw new MutationError('OFFLINE', codes.OFFLINE);
}
