import {
  checkLinkEndpoints,
  type LinkEndpointStatus,
  type LinkPlacement,
  type LinkPlanResult,
} from '../../../features/links/index.ts';
import { builder } from '../builder.ts';
import { runMutation, requireService, definePayload } from '../payloads.ts';
import { PlanState, ReplicationPlanWarning } from '../replication/plan.ts';

const LinkPlanLine = builder.objectRef<LinkPlacement>('LinkPlanLine').implement({
  description: 'One original of the source, and what would be done about it at the target.',
  fields: (t) => ({
    sourceVmid: t.exposeInt('sourceVmid', { description: 'VMID of the original.' }),
    sourceName: t.exposeString('sourceName', { description: 'Name of the original.' }),
    state: t.expose('status', { type: PlanState, description: 'What is the case at the target.' }),
    vmid: t.exposeInt('vmid', {
      nullable: true,
      description: 'VMID of the copy that is there, or would be.',
    }),
    node: t.exposeString('node', { nullable: true, description: 'Its node.' }),
    bytes: t.field({
      type: 'BigInt',
      nullable: true,
      description: 'Bytes to be sent; null where nothing is.',
      resolve: ({ bytes }) => (bytes === undefined ? null : BigInt(bytes)),
    }),
    reasonCode: t.string({
      nullable: true,
      description: 'Why, as a word for programs.',
      resolve: ({ reason }) => reason?.code,
    }),
    reason: t.string({
      nullable: true,
      description: 'Why, in words.',
      resolve: ({ reason }) => reason?.message,
    }),
    warnings: t.field({
      type: [ReplicationPlanWarning],
      description: 'What deserves a look although it is sent.',
      resolve: ({ warnings }) => warnings,
    }),
  }),
});

const LinkEndpointRef = builder.objectRef<LinkEndpointStatus>('LinkEntry').implement({
  description: "A way into the target, tried with the link's own token.",
  fields: (t) => ({
    address: t.exposeString('address', { description: 'Where it is.' }),
    node: t.exposeString('node', { nullable: true, description: 'The node that answers there.' }),
    fault: t.exposeString('fault', {
      nullable: true,
      description: 'What keeps templates from going in there, and what to do; null when nothing does.',
    }),
  }),
});

export const LinkPlanRef = builder.objectRef<LinkPlanResult>('LinkPlan').implement({
  description: 'What the next pass would send over a link.',
  fields: (t) => ({
    fromClusterId: t.string({
      description: 'Id of the cluster that the originals are in.',
      resolve: ({ plan }) => plan.from,
    }),
    toClusterId: t.string({
      description: 'Id of the cluster that gets copies.',
      resolve: ({ plan }) => plan.to,
    }),
    errorCode: t.string({
      nullable: true,
      description: 'Why nothing at all is sent, as a word for programs.',
      resolve: ({ plan }) => plan.blocker?.code,
    }),
    errorMessage: t.string({
      nullable: true,
      description: 'Why nothing at all is sent, in words.',
      resolve: ({ plan }) => plan.blocker?.message,
    }),
    entries: t.field({
      type: [LinkEndpointRef],
      description: 'The ways into the target.',
      resolve: ({ input }) => checkLinkEndpoints(input),
    }),
    lines: t.field({
      type: [LinkPlanLine],
      description: 'Every original of the source, by VMID.',
      resolve: ({ plan }) => plan.lines,
    }),
  }),
});

const PlanLinksPayload = definePayload<readonly LinkPlanResult[]>('PlanLinksPayload', {
  description: 'What would be sent over links.',
  fields: (t) => ({
    plans: t.field({
      type: [LinkPlanRef],
      description: 'One plan a link; empty when there are errors.',
      resolve: ({ result }) => [...(result ?? [])],
    }),
  }),
});

const PlanLinksInput = builder.inputType('PlanLinksInput', {
  description: 'Which links are meant. With nothing given: all.',
  fields: (t) => ({
    fromClusterId: t.string({ description: 'Only links from this cluster.' }),
    toClusterId: t.string({ description: 'Only links to this cluster.' }),
  }),
});

builder.mutationField('planLinks', (t) =>
  t.field({
    type: PlanLinksPayload,
    args: { input: t.arg({ type: PlanLinksInput, required: true, description: 'Which links.' }) },
    description:
      'Looks at both ends of links and answers what the next pass would send, and why not more: rights, storages, bridges and room are looked at before anything is copied. It sends nothing.',
    resolve: (_parent, { input }, context) =>
      runMutation(() =>
        requireService(context, 'links').plan({
          from: input.fromClusterId ?? undefined,
          to: input.toClusterId ?? undefined,
        }),
      ),
  }),
);
