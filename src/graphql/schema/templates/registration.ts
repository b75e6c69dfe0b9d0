import type {
  BaseCopyResult,
  ClassTemplateRegistration,
  RegistrationResult,
} from '../../../features/classes/index.ts';
import { builder } from '../builder.ts';
import { ClassPlanRef } from '../classes/plan.ts';
import { classKeyFields } from '../classes/shared.ts';
import { digestField, expectedDigestField } from '../confirmations.ts';
import { dropNulls, dryRunField, inputArgument } from '../inputs.ts';
import { defineMutation, definePayload, requireService } from '../payloads.ts';
import { ReplicationRunRef } from '../runs/types.ts';
import { TemplateRef } from './types.ts';

const RegisterClassTemplateInput = builder.inputType('RegisterClassTemplateInput', {
  description: 'Input for `registerClassTemplate`. The mutation is idempotent.',
  fields: (t) => ({
    ...classKeyFields(t),
    clusterId: t.string({
      description:
        'Cluster ID. Defaults to the cluster of the class or, if it was imported without one, to that of its base with this VMID.',
    }),
    vmid: t.int({ required: true, description: 'VMID of the base template.' }),
    sourceVmid: t.int({
      description:
        'VMID of the template that the base template was cloned from. A replica is recorded as its original, with the build that the replica holds. A repeated call keeps the recorded source, even if that is gone, unless it names another original. May be omitted if the template is already a base of the class, as after an import.',
    }),
    node: t.string({ description: 'Node that hosts the template. By default, the node is looked up.' }),
    name: t.string({
      description:
        'Name of the template in Proxmox. If omitted, a template that is already in the database keeps its name, and a new template is named after the class.',
    }),
    writeMarker: t.boolean({
      defaultValue: false,
      description:
        "Whether to also record the template's origin (the lineage marker) in its Proxmox description, so that the Template Hub database can be rebuilt if it is lost.",
    }),
    replicate: t.boolean({
      defaultValue: false,
      description:
        "Whether to keep the template's disks and current settings on every node of the class, in copies named `<name>-replica`. This is a standing order: the first copies start at once, and replication updates, replaces and adds copies without another call. It ends when the class or the template is deleted, and a later call without `replicate` does not cancel it. The copies are deleted with the class.",
    }),
    dryRun: dryRunField(
      t,
      'Whether to validate the input and return the `registration` without recording it.',
    ),
    expectedDigest: expectedDigestField(t),
  }),
});

const ClassTemplateRegistrationRef = builder
  .objectRef<ClassTemplateRegistration>('ClassTemplateRegistration')
  .implement({
    description: 'A base template with its class and its original, as `registerClassTemplate` records them.',
    fields: (t) => ({
      classId: t.exposeInt('classId', { description: 'Database ID of the class.' }),
      className: t.exposeString('className', { description: 'Name of the class.' }),
      clusterId: t.exposeString('clusterId', { description: 'Cluster of the base template.' }),
      vmid: t.exposeInt('vmid', { description: 'VMID of the base template.' }),
      name: t.exposeString('name', { description: 'Name of the base template.' }),
      node: t.exposeString('node', { description: 'Node that hosts the base template.' }),
      sourceVmid: t.exposeInt('sourceVmid', {
        nullable: true,
        description:
          'VMID of the original. Null if an imported base has none on record, and the input names none.',
      }),
      sourceName: t.exposeString('sourceName', {
        nullable: true,
        description: 'Name of the original. Null if `sourceVmid` is.',
      }),
    }),
  });

const RegisterClassTemplatePayload = definePayload<RegistrationResult & BaseCopyResult>(
  'RegisterClassTemplatePayload',
  {
    errorsDescription:
      'Errors the client can correct. Empty on success. An error for the field `replicate` means that the registration stands, but that some or all of the copies were not started. Replication makes them once it can, unless the template is in another cluster than the class.',
    listPartialErrors: ({ copyErrors = [] }) =>
      copyErrors.map(({ code, field, message }) => ({ code, field: ['input', ...field], message })),
    fields: (t) => ({
      registration: t.field({
        type: ClassTemplateRegistrationRef,
        nullable: true,
        description:
          'What was registered or, in a dry run, would be registered. Null if the registration was refused.',
        resolve: ({ result }) => result?.registration,
      }),
      template: t.field({
        type: TemplateRef,
        nullable: true,
        description: 'The registered template. Null in a dry run, or if the registration was refused.',
        resolve: ({ result }) => result?.template,
      }),
      plan: t.field({
        type: ClassPlanRef,
        nullable: true,
        description:
          'The copies that `replicate` creates, removes and keeps. Null if they cannot be planned, or if a run is already copying the template.',
        resolve: ({ result }) => result?.plan,
      }),
      digest: t.field(digestField),
      run: t.field({
        type: ReplicationRunRef,
        nullable: true,
        description:
          'The run that copies the template, which an earlier call or automatic replication may have started. Null without `replicate`, in a dry run, or if no copy is needed or can start.',
        resolve: ({ result }) => result?.run,
      }),
    }),
  },
);

defineMutation('registerClassTemplate', {
  type: RegisterClassTemplatePayload,
  // Registering hides the template from lookups and gives the class's students clones of it.
  authScopes: { admin: true },
  args: inputArgument(RegisterClassTemplateInput, 'The template to register and its class.'),
  description:
    'Registers an existing, verified template as the base template of a class. In a cluster without a trust rule, that also trusts it. Proxmox is modified only if `writeMarker` or `replicate` is true. To undo a registration, call `adoptTemplate` with `asOriginal`.\n\nUser errors: `INVALID_INPUT` (also if the template belongs to a family, or has a conflicting lineage marker and `writeMarker` is false), `CLASS_NOT_FOUND`, `CLASS_DELETED`, `CLUSTER_NOT_FOUND` and `PROXMOX_FAILURE`. For `vmid`: `GUEST_NOT_FOUND`, `NOT_A_TEMPLATE`, `BELONGS_TO_ANOTHER_CLASS` and `SOURCE_NOT_USABLE` (still being converted, not verified, a copy of a base template, or published from a teacher VM). For `sourceVmid`: `INVALID_INPUT` (omitted for a new base, or unknown with `writeMarker`), `SOURCE_NOT_FOUND` and `CLASS_TEMPLATE_AS_SOURCE`. For `replicate`: `NO_NODE` or `NO_SPACE` for each node that is left out, and `CLASS_BUSY`, `CLUSTER_UNREACHABLE`, `COPY_NOT_POSSIBLE`, `NO_QUORUM`, `OFFLINE`, `POOL_NOT_FOUND`, `PROXMOX_FAILURE`, `SOURCE_NOT_USABLE` or `VMID_RANGE_TOO_SMALL` if no copy can start.',
  run: ({ input }, context) =>
    requireService(context, 'classes').registerClassTemplate({
      ...dropNulls(input),
      trigger: context.trigger,
    }),
});
