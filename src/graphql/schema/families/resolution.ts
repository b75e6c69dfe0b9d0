import {
  collectResolutionFacts,
  findVersionInstance,
  parseResolutionFact,
  readResolutionFacts,
  resolveTemplate,
  selectResolvedVersion,
  type Resolution,
  type ResolutionFact,
  type ResolutionRequest,
} from '../../../features/families/index.ts';
import { RequestError } from '../../errors.ts';
import { describeRoot, plainType, type AggregateRead } from '../../sql/descriptors.ts';
import { alsoReads } from '../../sql/table-dependencies.ts';
import { builder } from '../builder.ts';
import { TemplateRef } from '../templates/types.ts';
import { readTimeForRevocations } from './types.ts';

/** The template to clone from, or why there is none. */
const templateResolution: AggregateRead<ResolutionRequest, ResolutionRequest, ResolutionFact, Resolution> = {
  kind: 'aggregate',
  read: (request) => {
    if (typeof request.node === 'string' || typeof request.clusterId === 'string') return request;
    throw new RequestError('BAD_USER_INPUT', 'say where the clone is to be, by "node" or "clusterId"');
  },
  select: (request, target, { write }) => selectResolvedVersion(request, target, write),
  cacheModels: [
    'Family',
    'FamilyChannel',
    'FamilyVersion',
    'Template',
    'Node',
    'Cluster',
    'ReplicationStep/still',
  ],
  parse: parseResolutionFact,
  // What a revocation means depends on the time, and what is not there wants words: the resolver finds both.
  needsResolver: (facts, request) => {
    const { pointer, instances } = collectResolutionFacts(facts);
    const instance = findVersionInstance(instances, request);
    return !instance?.isCertain || (pointer?.revokedFrom ?? null) !== null;
  },
  aggregate: (facts, request) => {
    const { pointer, instances } = collectResolutionFacts(facts);
    const clusterIds = instances.map(({ clusterId }) => clusterId);
    return resolveTemplate(request, { pointer, instances, clusterIds: clusterIds.slice(0, 1) }, 0);
  },
};

const ResolutionReason = builder.enumType('ResolutionReason', {
  description: 'Why there is no template to clone from.',
  values: {
    FAMILY_NOT_FOUND: { description: 'There is no such family.' },
    CHANNEL_NOT_FOUND: { description: 'The family has neither a channel nor a version of that name.' },
    CHANNEL_EMPTY: { description: 'The channel points to no version yet.' },
    REVOKED: { description: 'The version may not be used.' },
    CLUSTER_NOT_FOUND: { description: 'There is no such cluster.' },
    NODE_NOT_FOUND: { description: 'There is no such node.' },
    NODE_AMBIGUOUS: { description: 'Several clusters have a node of that name.' },
    NOT_IN_CLUSTER: { description: 'The version is not in the cluster.' },
    NOT_ON_NODE: { description: 'The version is not on the node, or only an outdated replica of it.' },
  } as const,
});

const TemplateResolution = builder.objectRef<Resolution>('TemplateResolution').implement({
  description: 'The template to clone from, or why there is none.',
  extensions: plainType,
  fields: (t) => ({
    family: t.exposeString('family', { description: 'Name of the family that was asked for.' }),
    version: t.exposeString('version', {
      nullable: true,
      description: 'The version that the channel points to; null when there is none.',
    }),
    vmid: t.int({
      nullable: true,
      description: 'VMID of the template to clone from; null when there is none.',
      resolve: ({ instance }) => instance?.vmid,
    }),
    node: t.string({
      nullable: true,
      description: 'The node that it is on.',
      resolve: ({ instance }) => instance?.node,
    }),
    clusterId: t.string({
      nullable: true,
      description: 'Id of its cluster.',
      resolve: ({ instance }) => instance?.clusterId,
    }),
    template: t.field({
      type: TemplateRef,
      nullable: true,
      description: 'All that is known of it: storages, whether linked clones are possible, and so on.',
      resolve: ({ instance }) => instance,
    }),
    reasonCode: t.expose('reasonCode', {
      type: ResolutionReason,
      nullable: true,
      description: 'Why there is none, as a word for programs.',
    }),
    reason: t.exposeString('reason', { nullable: true, description: 'Why there is none, in words.' }),
  }),
});

builder.queryField('resolveTemplate', (t) =>
  t.field({
    type: TemplateResolution,
    args: {
      family: t.arg.string({ required: true, description: 'Name of the family.' }),
      channel: t.arg.string({
        defaultValue: 'latest',
        required: true,
        description: 'Name of a channel, or else of a version.',
      }),
      node: t.arg.string({ description: 'Name of the node where the clone is to be.' }),
      clusterId: t.arg.string({
        description:
          'Id of its cluster; needed without a node, and where several clusters have one of that name.',
      }),
    },
    extensions: {
      ...alsoReads(
        ...(['Family', 'FamilyChannel', 'FamilyVersion', 'Template', 'Node', 'Cluster'] as const),
        'ReplicationStep/still',
      ),
      ...describeRoot(templateResolution),
    },
    description:
      'The template to clone from on a node, by family and channel. Never one of another node: where there is none, it says why.',
    resolve: async (_parent, args, context) => {
      const facts = await readResolutionFacts(context.store, templateResolution.read(args));
      return resolveTemplate(
        args,
        facts,
        readTimeForRevocations(context, [facts.pointer?.revokedFrom ?? null]),
      );
    },
  }),
);
