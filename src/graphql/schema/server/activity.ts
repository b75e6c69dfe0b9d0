import { encodeGlobalID } from '@pothos/plugin-relay';
import { listVisibleFamilies } from '../../../features/families/index.ts';
import type { GraphqlContext } from '../../context.ts';
import { hasActivity, type Activity } from '../../subscriptions/activity-query.ts';
import { watch } from '../../subscriptions/watch.ts';
import { builder } from '../builder.ts';
import { FamilyRef } from '../families/types.ts';

/** Who was not notified looks all the same, milliseconds. */
const pollIntervalMs = 60_000;

/** Reads the rows with these ids, by id. Most lists are empty: then nothing is asked. */
async function readByIds<Id, Row>(
  ids: readonly Id[],
  read: (rows: { where: { id: { in: Id[] } }; orderBy: { id: 'asc' } }) => Promise<Row[]>,
): Promise<Row[]> {
  return ids.length === 0 ? [] : read({ where: { id: { in: [...ids] } }, orderBy: { id: 'asc' } });
}

const ActivityRef = builder.objectRef<Activity>('Activity').implement({
  description: 'What is new since the last message: of each thing its newest state, once.',
  fields: (t) => ({
    cursor: t.exposeString('cursor', {
      description: 'For `after`: where to go on, also after a restart of the server.',
    }),
    complete: t.exposeBoolean('complete', {
      description:
        'False when it can not all be told what happened before: without `after`, after an old one, or when it is too much. Then everything is to be asked for anew.',
    }),
    at: t.expose('at', { type: 'DateTime', description: "When this was found, by this server's clock." }),
    clusters: t.prismaField({
      type: ['Cluster'],
      description: 'Those whose state, nodes, pause, last scan or policy changed.',
      resolve: (query, { clusterIds }, _args, { prisma }) =>
        readByIds(clusterIds, (rows) => prisma.cluster.findMany({ ...query, ...rows })),
    }),
    families: t.field({
      type: [FamilyRef],
      description: 'Those whose rules, versions or channels changed.',
      resolve: ({ familyIds: ids }, _args, { store }) =>
        ids.length === 0 ? [] : listVisibleFamilies(store, { ids }),
    }),
    templates: t.prismaField({
      type: ['Template'],
      description:
        'Those whose rows changed, and originals whose placements may be others: after a change of a replica, of the phase of a step, of the state of a node or cluster, or of the policy. How far a step is stands in `steps`.',
      resolve: (query, { templateIds }, _args, { prisma }) =>
        readByIds(templateIds, (rows) => prisma.template.findMany({ ...query, ...rows })),
    }),
    removedTemplateIds: t.idList({
      description: 'Global ids of templates whose rows are gone.',
      resolve: ({ removedTemplateIds }) => removedTemplateIds.map((id) => encodeGlobalID('Template', id)),
    }),
    runs: t.prismaField({
      type: ['ReplicationRun'],
      description: 'Those that were asked for, changed or ended.',
      resolve: (query, { runIds }, _args, { prisma }) =>
        readByIds(runIds, (rows) => prisma.replicationRun.findMany({ ...query, ...rows })),
    }),
    steps: t.prismaField({
      type: ['ReplicationStep'],
      description: 'Those that were planned, went on or ended.',
      resolve: (query, { stepIds }, _args, { prisma }) =>
        readByIds(stepIds, (rows) => prisma.replicationStep.findMany({ ...query, ...rows })),
    }),
    changes: t.prismaField({
      type: ['TemplateChange'],
      description: 'What happened to templates, in its order.',
      resolve: (query, { changeIds }, _args, { prisma }) =>
        readByIds(changeIds, (rows) => prisma.templateChange.findMany({ ...query, ...rows })),
    }),
  }),
});

builder.subscriptionField('activity', (t) =>
  t.field({
    type: ActivityRef,
    args: {
      after: t.arg.string({
        description: '`cursor` of the last message, so that who connects again misses nothing.',
      }),
    },
    description:
      'Everything that happens, in one stream: the first message comes at once, others when something is new, a few a second at most.',
    subscribe: (_root, { after }, context) => watchActivity(after ?? undefined, context),
    resolve: (activity) => activity,
  }),
);

/** Who reads slowly is told of each thing once, as it is then. */
async function* watchActivity(
  after: string | undefined,
  { clock, signal, caller, server: { activity } }: GraphqlContext,
): AsyncGenerator<Activity> {
  const listen = (notify: () => void) => activity.listen(notify);
  await activity.poll();
  let cursor = after;
  let isFirst = true;
  for await (const _ of watch({ clock, interval: pollIntervalMs, signal, listen })) {
    const news = await activity.read(cursor, caller);
    cursor = news.cursor;
    if (isFirst || hasActivity(news)) yield news;
    isFirst = false;
  }
}
