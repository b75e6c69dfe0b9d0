import { readEvaluation } from '../../../features/placements/index.ts';
import {
  explainRecoveryBlocker,
  findRecoveryBlocker,
  type RecoveryPlan,
  type RecoveryResult,
} from '../../../features/replication/index.ts';
import { readKeptImages, type KeptImage } from '../../../inventory/kept-images.ts';
import { readLostName } from '../../../inventory/lineage/adoption.ts';
import { expensiveFieldCost } from '../../execution/limits.ts';
import { isDefined } from '../../reads/filters.ts';
import { builder } from '../builder.ts';
import { digestField, expectedDigestField } from '../confirmations.ts';
import { defineInput, dropNulls, dryRunField, inputArgument } from '../inputs.ts';
import { defineMutation, definePayload, requireService } from '../payloads.ts';
import { ReplicationRunRef } from '../runs/types.ts';
import { TemplateRef } from './types.ts';

interface ListedImage extends KeptImage {
  readonly unrecoverableReason?: string;
}

const KeptImageRef = builder.objectRef<ListedImage>('KeptImage').implement({
  description: 'An image that only copies still hold: a previous image, or that of a deleted original.',
  fields: (t) => ({
    name: t.string({ description: 'Name of its original.', resolve: ({ original }) => original.name }),
    copy: t.expose('copy', {
      type: TemplateRef,
      description: 'A copy that holds it. Pass its VMID to `recoverTemplate` as `from`.',
    }),
    since: t.expose('since', {
      type: 'DateTime',
      nullable: true,
      description: 'When it came into use. Null if unknown.',
    }),
    until: t.expose('until', {
      type: 'DateTime',
      nullable: true,
      description: 'When it was replaced, or its original was found deleted. Null if unknown.',
    }),
    isDeletedBuild: t.exposeBoolean('isDeletedBuild', {
      description:
        'Whether its original was deleted and no rebuild followed, or only after a recovery, as happens to a bad build.',
    }),
    keptUntil: t.expose('keptUntil', {
      type: 'DateTime',
      nullable: true,
      description: 'When a previous image expires. Null for the image of a deleted original.',
    }),
    unrecoverableReason: t.exposeString('unrecoverableReason', {
      nullable: true,
      description:
        'Why a previous image cannot be recovered. Null if the last scan found nothing that prevents it.',
    }),
  }),
});

builder.queryField('keptImages', (t) =>
  t.field({
    type: [KeptImageRef],
    complexity: expensiveFieldCost,
    args: {
      clusterId: t.arg.string({ required: true, description: 'Cluster ID.' }),
      name: t.arg.string({ description: 'Lists only the images of originals with this name.' }),
      vmid: t.arg.int({
        description: 'Lists only the images with the name of this template or, for a copy, of its original.',
      }),
    },
    description:
      'Lists the images from which `recoverTemplate` can make an original again, the newest first. Deleted builds come last. A previous image that cannot be recovered is listed with its `unrecoverableReason`.',
    resolve: async (_parent, { clusterId, name, vmid }, context) => {
      const { prisma } = context;
      const evaluation = await readEvaluation(context);
      const images = (await readKeptImages(prisma, clusterId))
        .flatMap((image): ListedImage | [] => {
          const blocker = findRecoveryBlocker(image, evaluation);
          if (!blocker) return image;
          if (image.keptUntil === null) return [];
          return { ...image, unrecoverableReason: explainRecoveryBlocker(blocker, image) };
        })
        .filter(({ original }) => !isDefined(name) || original.name === name);
      if (!isDefined(vmid)) return images;
      const rows = await prisma.template.findMany({ where: { clusterId, vmid } });
      const names = new Set(rows.map((row) => (row.isReplica ? readLostName(row) : row.name)));
      return images.filter(({ original }) => names.has(original.name));
    },
  }),
);

const RecoveryPlanRef = builder.objectRef<RecoveryPlan>('RecoveryPlan').implement({
  description: 'Which copy a recovery clones, and the original that it makes.',
  fields: (t) => ({
    image: t.expose('image', { type: KeptImageRef, description: 'The image that is recovered.' }),
    source: t.expose('source', { type: TemplateRef, description: 'The copy that is cloned.' }),
    name: t.exposeString('name', { description: 'Name of the new original.' }),
    vmid: t.exposeInt('vmid', { description: 'VMID of the new original.' }),
    node: t.exposeString('node', { description: 'Node of the new original.' }),
    pool: t.exposeString('pool', { nullable: true, description: 'Pool of the new original, if any.' }),
    tags: t.exposeStringList('tags', { description: 'Tags of the new original.' }),
    storages: t.exposeStringList('storages', { description: "Storages of the new original's disks." }),
    warnings: t.exposeStringList('warnings', { description: 'What to know before confirming.' }),
  }),
});

const RecoverInput = defineInput('recoverTemplate', (t) => ({
  clusterId: t.string({ required: true, description: 'Cluster ID.' }),
  name: t.string({ required: true, description: 'Name of the original.' }),
  from: t.int({ description: 'VMID of a kept copy. Required if `keptImages` lists several for the name.' }),
  vmid: t.int({ description: 'A free VMID. Defaults to that of the former original.' }),
  node: t.string({ description: 'Defaults to the node of the former original.' }),
  pool: t.string({ description: 'Defaults to the pool of the former original. An empty string means none.' }),
  dryRun: dryRunField(t, 'Returns the plan without queuing a run.'),
  expectedDigest: expectedDigestField(t),
}));

const RecoverPayload = definePayload<RecoveryResult>('RecoverTemplatePayload', {
  fields: (t) => ({
    plan: t.field({
      type: RecoveryPlanRef,
      nullable: true,
      description: 'What the recovery does. Null on error.',
      resolve: ({ result }) => result?.plan,
    }),
    digest: t.field(digestField),
    run: t.field({
      type: ReplicationRunRef,
      nullable: true,
      description: 'The queued run. Null on error, and for a dry run.',
      resolve: ({ result }) => result?.run,
    }),
  }),
});

defineMutation('recoverTemplate', {
  type: RecoverPayload,
  authScopes: { admin: true },
  args: inputArgument(RecoverInput, 'The original to recover.'),
  description:
    'Makes an original again from a previous image, or from a replica if it was deleted. It deletes nothing. The nodes follow the result as they follow any rebuild.',
  run: async ({ input }, context) =>
    requireService(context, 'replicator').recoverTemplate({ ...dropNulls(input), trigger: context.trigger }),
});
