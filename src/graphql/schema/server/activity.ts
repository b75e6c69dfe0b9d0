import { encodeGlobalID } from '@pothos/plugin-relay';
import type { GraphqlContext } from '../../context.ts';
import { hasActivity, type Activity } from '../../subscriptions/activity-query.ts';
import { retryDuringOutage } from '../../subscriptions/outages.ts';
import { watch } from '../../subscriptions/watch.ts';
import { builder } from '../builder.ts';

/** How often to check for activity if no change notification arrives, in milliseconds. */
const pollIntervalMs = 60_000;

/** Loads the rows that have the given IDs, sorted by ID. Runs no query if `ids` is empty. */
async function readByIds<Id, Row>(
  ids: readonly Id[],
  read: (rows: { where: { id: { in: Id[] } }; orderBy: { id: 'asc' } }) => Promise<Row[]>,
): Promise<Row[]> {
  return ids.length === 0 ? [] : read({ where: { id: { in: [...ids] } }, orderBy: { id: 'asc' } });
}

const ActivityRef = builder.objectRef<Activity>('Activity').implement({
  description:
    'A message in the activity stream. Contains the current state of each object that changed since the previous message.',
  fields: (t) => ({
    cursor: t.exposeString('cursor', {
      description:
        'Position of this message in the stream. Pass the cursor as `after` to resume. Cursors remain valid across server restarts.',
    }),
    complete: t.exposeBoolean('complete', {
      description:
        'Whether this message lists all changes. False if the `after` cursor is missing or expired, or if there were too many changes to list. If false, the client must reload its data.',
    }),
    at: t.expose('at', { type: 'DateTime', description: 'Server time at which the changes were read.' }),
    classes: t.prismaField({
      type: ['Class'],
      description: 'Classes whose settings, state or students changed.',
      resolve: (query, { classIds }, _args, { prisma }) =>
        readByIds(classIds, (rows) => prisma.class.findMany({ ...query, ...rows })),
    }),
    clusters: t.prismaField({
      type: ['Cluster'],
      description: 'Clusters whose status, nodes, pause state, last scan or policy changed.',
      resolve: (query, { clusterIds }, _args, { prisma }) =>
        readByIds(clusterIds, (rows) => prisma.cluster.findMany({ ...query, ...rows })),
    }),
    families: t.prismaField({
      type: ['Family'],
      description: 'Template families whose rules, versions or release channels changed.',
      resolve: (query, { familyIds }, _args, { prisma }) =>
        readByIds(familyIds, (rows) => prisma.family.findMany({ ...query, ...rows })),
    }),
    templates: t.prismaField({
      type: ['Template'],
      description:
        'Templates that changed. Also includes original templates whose `placements` may have been affected by another change, such as a node or policy update. Copy progress is reported in `steps`.',
      resolve: (query, { templateIds }, _args, { prisma }) =>
        readByIds(templateIds, (rows) => prisma.template.findMany({ ...query, ...rows })),
    }),
    removedTemplateIds: t.idList({
      description: 'Global IDs of the template records that were deleted from the Template Hub database.',
      resolve: ({ removedTemplateIds }) => removedTemplateIds.map((id) => encodeGlobalID('Template', id)),
    }),
    runs: t.prismaField({
      type: ['ReplicationRun'],
      description: 'Runs that were created, updated or finished.',
      resolve: (query, { runIds }, _args, { prisma }) =>
        readByIds(runIds, (rows) => prisma.replicationRun.findMany({ ...query, ...rows })),
    }),
    steps: t.prismaField({
      type: ['ReplicationStep'],
      description: 'Steps that were created, updated or finished.',
      resolve: (query, { stepIds }, _args, { prisma }) =>
        readByIds(stepIds, (rows) => prisma.replicationStep.findMany({ ...query, ...rows })),
    }),
    changes: t.prismaField({
      type: ['TemplateChange'],
      description: 'New entries in the template change history, oldest first.',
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
        description:
          'The `cursor` of the last message received. The stream resumes from there without missing changes.',
      }),
    },
    description:
      'Streams changes to clusters, template families, templates, classes, runs and steps. Emits one message immediately, then at most a few messages per second as changes occur.',
    subscribe: (_root, { after }, context) => watchActivity(after ?? undefined, context),
    resolve: (activity) => activity,
  }),
);

/** Yields activity since the cursor. A slow consumer receives only the latest state of each object. */
async function* watchActivity(after: string | undefined, context: GraphqlContext): AsyncGenerator<Activity> {
  const { clock, signal, caller } = context;
  const { activity } = context.server;
  const listen = (notify: () => void) => activity.listen(notify);
  await retryDuringOutage(context, () => activity.poll());
  let cursor = after;
  let isFirst = true;
  for await (const _ of watch({ clock, interval: pollIntervalMs, signal, listen })) {
    const update = await retryDuringOutage(context, () => activity.read(cursor, caller));
    cursor = update.cursor;
    if (isFirst || hasActivity(update)) yield update;
    isFirst = false;
  }
}
