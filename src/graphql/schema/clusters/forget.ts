import type { ImportedRecord } from '../../../inventory/unmatched-records.ts';
import { digest } from '../../../lib/digest.ts';
import { HubError } from '../../../lib/hub-error.ts';
import { builder, defineEnum } from '../builder.ts';
import { digestField, expectedDigestField } from '../confirmations.ts';
import { defineInput, dryRunField, inputArgument } from '../inputs.ts';
import { defineMutation, definePayload, MutationError, requireService } from '../payloads.ts';

const ImportedRecordKind = defineEnum('ImportedRecordKind', {
  description: 'What an imported record describes.',
  values: {
    CLUSTER: 'A cluster of the legacy application.',
    TEMPLATE: 'An original, a replica or a class template.',
    CLASS: 'A class of the legacy application.',
    VM: 'A student or teacher VM of a class.',
  },
});

const ImportedRecordRef = builder.objectRef<ImportedRecord>('ImportedRecord').implement({
  description: 'A record from the legacy database that matches no configured cluster.',
  fields: (t) => ({
    kind: t.expose('kind', { type: ImportedRecordKind, description: 'What the record describes.' }),
    name: t.exposeString('name', {
      nullable: true,
      description: 'Name, or the ID of a cluster. Null if unknown.',
    }),
    vmid: t.exposeInt('vmid', { nullable: true, description: 'VMID. Null for a cluster or class.' }),
    node: t.exposeString('node', {
      nullable: true,
      description: 'Node of a template or VM. Null if unknown.',
    }),
  }),
});

const ForgetInput = defineInput('forgetCluster', (t) => ({
  cluster: t.string({ required: true, description: 'Cluster ID or address of the imported records.' }),
  dryRun: dryRunField(t, 'Lists the records without deleting them.'),
  confirm: t.string({ description: 'Must repeat `cluster`, except in a dry run.' }),
  expectedDigest: expectedDigestField(t),
}));

const ForgetPayload = definePayload<ImportedRecord[]>('ForgetClusterPayload', {
  fields: (t) => ({
    records: t.field({
      type: [ImportedRecordRef],
      description: 'The records that were deleted, or would be. Empty if the mutation failed.',
      resolve: ({ result }) => result ?? [],
    }),
    digest: t.field({ ...digestField, resolve: ({ result }) => result && digest(result) }),
  }),
});

defineMutation('forgetCluster', {
  authScopes: { hubAdmin: true },
  type: ForgetPayload,
  args: inputArgument(ForgetInput, 'The imported records to delete.'),
  description:
    'Deletes the imported records of a cluster that is not configured and was never scanned. Does not contact Proxmox.',
  run: ({ input }, context) =>
    requireService(context, 'importedRecords')
      .forget(input)
      .catch((error: unknown) => {
        // Other mutations report this code at `clusterId`.
        const isUnknown = error instanceof HubError && error.code === 'CLUSTER_NOT_FOUND';
        throw isUnknown ? new MutationError('CLUSTER_NOT_FOUND', error.message, ['input', 'cluster']) : error;
      }),
});
