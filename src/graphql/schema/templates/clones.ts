import type { Clone, ClonedImage, CloneReport } from '../../../features/clones/index.ts';
import { HubError } from '../../../lib/hub-error.ts';
import { isProxmoxError } from '../../../proxmox/errors.ts';
import { RequestError } from '../../errors.ts';
import { expensiveFieldCost } from '../../execution/limits.ts';
import { builder, defineEnum } from '../builder.ts';
import { findClusterOfTemplate } from '../clusters/arguments.ts';
import { TemplateRef } from './types.ts';

const EvidenceRef = defineEnum<Clone['evidence']>('CloneEvidence', {
  description: 'Why a guest is listed as a clone.',
  values: {
    LINKED: 'A disk names a base volume, which prevents the deletion of that template.',
    DESCENDANT: "Its notes have a marker with the image's build.",
    POSSIBLE: 'It has the creation time of an image, or a marker that fits several images.',
  },
});

const KindRef = defineEnum<ClonedImage['kind']>('ClonedImageKind', {
  description: 'What has become of an image.',
  values: {
    CURRENT: 'Its original exists and has the name.',
    OTHER_VERSION: "Its original exists, but its family's `latest` channel points to another version.",
    DISPLACED: 'Its original exists, but another one has taken the name.',
    PREVIOUS: 'It is kept so that a rebuild or deletion can be undone.',
    OUTDATED: 'Its original was rebuilt, and outdated copies still hold it.',
    CLASS_BASE: 'Only class bases hold it.',
    DELETED: 'Its original was deleted. Replicas may remain.',
  },
});

const CloneRef = builder.objectRef<Clone>('TemplateClone').implement({
  description: 'A guest that was, or may have been, cloned from a template.',
  fields: (t) => ({
    vmid: t.exposeInt('vmid', { description: 'VMID of the guest.' }),
    name: t.exposeString('name', { description: 'Name of the guest.' }),
    node: t.exposeString('node', { description: 'Node of the guest.' }),
    status: t.exposeString('status', {
      description: 'Power state, such as `running`, `stopped` or `unknown`.',
    }),
    isTemplate: t.exposeBoolean('isTemplate', { description: 'Whether the guest is a template itself.' }),
    evidence: t.expose('evidence', { type: EvidenceRef, description: 'The first evidence that matches.' }),
    baseVmid: t.exposeInt('baseVmid', {
      nullable: true,
      description: 'VMID of the template that a linked clone depends on. Null for other guests.',
    }),
  }),
});

const ImageRef = builder.objectRef<ClonedImage>('ClonedImage').implement({
  description: 'The disk content that an original shares with its copies, and the guests made from it.',
  fields: (t) => ({
    kind: t.expose('kind', { type: KindRef, description: 'What has become of the image.' }),
    template: t.expose('template', { type: TemplateRef, description: 'Its original, or else a copy of it.' }),
    clones: t.expose('clones', {
      type: [CloneRef],
      description: 'Its clones, sorted by VMID. Those with the evidence `POSSIBLE` are unproven.',
    }),
  }),
});

const ReportRef = builder.objectRef<CloneReport>('TemplateClones').implement({
  description:
    'The clones of the images that share a name and pool, or a family. Read `caveats` before calling one unused.',
  fields: (t) => ({
    clusterId: t.exposeString('clusterId', { description: 'Cluster ID.' }),
    readAt: t.expose('readAt', { type: 'DateTime', description: 'When Proxmox listed the guests.' }),
    images: t.expose('images', { type: [ImageRef], description: 'The images, the current one first.' }),
    possiblyRelated: t.expose('possiblyRelated', {
      type: [CloneRef],
      description: 'The guests that cannot be assigned to one image.',
    }),
    offlineNodes: t.exposeStringList('offlineNodes', {
      description: 'Nodes that are off or did not answer.',
    }),
    unreadableGuests: t.exposeInt('unreadableGuests', {
      description: 'Number of guests that could not be read, including those on offline nodes.',
    }),
    seesAllGuests: t.exposeBoolean('seesAllGuests', {
      description: 'False if the permissions of the Proxmox account may hide guests.',
    }),
    isComplete: t.exposeBoolean('isComplete', { description: 'Whether every guest was checked.' }),
    caveats: t.exposeStringList('caveats', {
      description: 'Sentences that name each gap in this answer. The last says which clones leave no trace.',
    }),
  }),
});

builder.queryField('templateClones', (t) =>
  t.field({
    type: ReportRef,
    nullable: true,
    authScopes: { writer: true },
    complexity: expensiveFieldCost,
    args: {
      vmid: t.arg.int({ required: true, description: 'VMID of an original or of any copy of it.' }),
      clusterId: t.arg.string({
        description: 'Cluster ID. Required only if several clusters have a template with this `vmid`.',
      }),
    },
    description:
      'Lists the guests that were cloned from an original or its replicas, by image. A family counts as one name. It reads every guest from Proxmox, and reuses that reading for a minute. Requires the operator role for the cluster.',
    resolve: async (_parent, args, { prisma, services: { clones } }) => {
      const clusterId = args.clusterId ?? (await findClusterOfTemplate(prisma, args.vmid));
      if (!clusterId) throw new RequestError('TEMPLATE_NOT_FOUND', `No cluster has a template ${args.vmid}.`);
      if (!clones) throw new RequestError('NOT_AVAILABLE', 'Clones cannot be listed in offline mode.');
      return clones.list(clusterId, args.vmid).catch((error: unknown) => {
        throw toRequestError(error, clusterId);
      });
    },
  }),
);

function toRequestError(error: unknown, clusterId: string): unknown {
  if (isProxmoxError(error))
    return new RequestError(
      'CLUSTER_UNREACHABLE',
      `Cannot read the guests of ${clusterId}: ${error.message}`,
    );
  if (!(error instanceof HubError)) return error;
  const { code, message } = error;
  return code === 'CLUSTER_NOT_FOUND' || code === 'TEMPLATE_NOT_FOUND'
    ? new RequestError(code, message)
    : error;
}
