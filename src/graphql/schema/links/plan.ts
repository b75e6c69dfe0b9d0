import {
  checkLinkEndpoints,
  checkLinkSource,
  type LinkEndpointStatus,
  type LinkPlacement,
  type LinkPlanResult,
} from '../../../features/links/index.ts';
import { builder } from '../builder.ts';
import { inputArgument } from '../inputs.ts';
import { requireService, defineMutation, definePayload } from '../payloads.ts';
import { PlacementStatus } from '../replication/placements.ts';
import { ReplicationPlanWarning } from '../replication/plan.ts';

const LinkPlanLine = builder.objectRef<LinkPlacement>('LinkPlanLine').implement({
  description: 'The plan for transferring one original template to the target cluster.',
  fields: (t) => ({
    sourceVmid: t.exposeInt('sourceVmid', { description: 'VMID of the original template.' }),
    sourceName: t.exposeString('sourceName', { description: 'Name of the original template.' }),
    status: t.expose('status', {
      type: PlacementStatus,
      description: 'Placement status of the original template in the target cluster.',
    }),
    vmid: t.exposeInt('vmid', {
      nullable: true,
      description: 'VMID of the existing or planned copy.',
    }),
    node: t.exposeString('node', {
      nullable: true,
      description: 'Node in the target cluster that hosts or will host the copy.',
    }),
    bytes: t.field({
      type: 'BigInt',
      nullable: true,
      description: 'Bytes to transfer. Null if no transfer is planned.',
      resolve: ({ bytes }) => (bytes === undefined ? null : BigInt(bytes)),
    }),
    reasonCode: t.string({
      nullable: true,
      description: 'Machine-readable code that explains the value of `state`.',
      resolve: ({ reason }) => reason?.code,
    }),
    reason: t.string({
      nullable: true,
      description: 'Human-readable explanation of `state`.',
      resolve: ({ reason }) => reason?.message,
    }),
    warnings: t.expose('warnings', {
      type: [ReplicationPlanWarning],
      description: 'Warnings that do not block the transfer.',
    }),
  }),
});

const LinkEndpointRef = builder.objectRef<LinkEndpointStatus>('LinkEndpoint').implement({
  description: "The result of testing an endpoint of the target cluster with the link's token.",
  fields: (t) => ({
    address: t.exposeString('address', { description: 'Address of the endpoint.' }),
    node: t.exposeString('node', {
      nullable: true,
      description: 'Name of the Proxmox node that responds at this address.',
    }),
    error: t.exposeString('error', {
      nullable: true,
      description:
        'Message that explains why the endpoint cannot receive transfers. Null if the endpoint is usable.',
    }),
    commands: t.exposeStringList('commands', {
      description: 'Commands that grant the missing privileges. Run them on a node of the target cluster.',
    }),
  }),
});

const LinkPlanRef = builder.objectRef<LinkPlanResult>('LinkPlan').implement({
  description:
    'The template transfers that the next replication run would start between two linked clusters.',
  fields: (t) => ({
    fromClusterId: t.string({
      description: 'ID of the source cluster.',
      resolve: ({ plan }) => plan.from,
    }),
    toClusterId: t.string({
      description: 'ID of the target cluster.',
      resolve: ({ plan }) => plan.to,
    }),
    errorCode: t.string({
      nullable: true,
      description: 'Code of the error that blocks all transfers over the link. Null if the link is usable.',
      resolve: ({ plan }) => plan.blocker?.code,
    }),
    errorMessage: t.string({
      nullable: true,
      description:
        'Description of the error that blocks all transfers over the link. Null if the link is usable.',
      resolve: ({ plan }) => plan.blocker?.message,
    }),
    endpoints: t.field({
      type: [LinkEndpointRef],
      description: 'The test result for each API endpoint of the target cluster.',
      resolve: ({ input, plan }) => checkLinkEndpoints(input, plan),
    }),
    sourceError: t.string({
      nullable: true,
      description:
        "The privilege that the source cluster's account lacks for a planned transfer. Null if there is none.",
      resolve: ({ input, plan }) => checkLinkSource(input, plan).error,
    }),
    sourceCommands: t.stringList({
      description:
        'The commands that correct `sourceError`. Run them as root on any node of the source cluster.',
      resolve: ({ input, plan }) => [...checkLinkSource(input, plan).commands],
    }),
    lines: t.field({
      type: [LinkPlanLine],
      description: 'The transfer plan for each original template in the source cluster, sorted by VMID.',
      resolve: ({ plan }) => plan.lines,
    }),
  }),
});

const PlanLinksPayload = definePayload<readonly LinkPlanResult[]>('PlanLinksPayload', {
  fields: (t) => ({
    plans: t.field({
      type: [LinkPlanRef],
      description: 'The transfer plan for each selected cluster link. Empty if the request failed.',
      resolve: ({ result }) => [...(result ?? [])],
    }),
  }),
});

const PlanLinksInput = builder.inputType('PlanLinksInput', {
  description: 'Input for `planLinks`. An empty input selects all links.',
  fields: (t) => ({
    fromClusterId: t.string({ description: 'Filter by source cluster ID.' }),
    toClusterId: t.string({ description: 'Filter by target cluster ID.' }),
  }),
});

defineMutation('planLinks', {
  type: PlanLinksPayload,
  args: inputArgument(PlanLinksInput, 'The links for which to preview transfers.'),
  description:
    'Previews the transfers of the next run and reports anything that blocks them. Checks privileges, storages, bridges and free space in both clusters without copying anything.',
  run: ({ input }, context) =>
    requireService(context, 'links').plan({
      from: input.fromClusterId ?? undefined,
      to: input.toClusterId ?? undefined,
    }),
});
