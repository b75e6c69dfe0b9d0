import { templateFields, clusterFields, runFields, stepFields } from './fragments.ts';
import { graphql, type ResultOf } from './graphql.ts';

/** The GraphQL subscription for live updates. Events contain the latest state of changed entities. */
export const activityDocument = graphql(
  `
    subscription Activity($after: String) {
      activity(after: $after) {
        cursor
        complete
        at
        classes {
          id
        }
        clusters {
          ...ClusterRow
        }
        templates {
          ...TemplateRow
        }
        removedTemplateIds
        families {
          name
        }
        runs {
          ...RunRow
        }
        steps {
          ...StepRow
        }
        changes {
          id
          databaseId
        }
      }
    }
  `,
  [clusterFields, templateFields, runFields, stepFields],
);

/** One batch of changes from the activity stream. */
export type Activity = ResultOf<typeof activityDocument>['activity'];

/** A category of server data. A live query is updated when data in one of its categories changes. */
export type ActivityKind = 'clusters' | 'templates' | 'runs' | 'changes' | 'classes' | 'families';

/** Returns the entity types that an event affects. A change to a run also affects classes. */
export function listActivityKinds({
  classes,
  clusters,
  templates,
  removedTemplateIds,
  families,
  runs,
  steps,
  changes,
}: Activity): Set<ActivityKind> {
  const kinds = new Set<ActivityKind>();
  if (classes.length > 0) kinds.add('classes');
  if (clusters.length > 0) kinds.add('clusters');
  if (templates.length + removedTemplateIds.length > 0) kinds.add('templates');
  if (families.length > 0) kinds.add('families');
  if (runs.length + steps.length > 0) kinds.add('runs').add('classes');
  if (changes.length > 0) kinds.add('changes').add('templates');
  return kinds;
}
