import { templateFields, clusterFields, runFields, stepFields } from './fragments.ts';
import { graphql, type ResultOf } from './graphql.ts';

/** What every page is told of, of each thing its newest state. */
export const activityDocument = graphql(
  `
    subscription Activity($after: String) {
      activity(after: $after) {
        cursor
        complete
        at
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

/** What came by the stream at once. */
export type Activity = ResultOf<typeof activityDocument>['activity'];

/** What a question can be about. */
export type ActivityKind = 'clusters' | 'templates' | 'runs' | 'changes' | 'classes' | 'families';

/** What kinds of things an activity tells of. A class changes with its runs. */
export function listActivityKinds({
  clusters,
  templates,
  removedTemplateIds,
  families,
  runs,
  steps,
  changes,
}: Activity): Set<ActivityKind> {
  const kinds = new Set<ActivityKind>();
  if (clusters.length > 0) kinds.add('clusters');
  if (templates.length + removedTemplateIds.length > 0) kinds.add('templates');
  if (families.length > 0) kinds.add('families');
  if (runs.length + steps.length > 0) kinds.add('runs').add('classes');
  if (changes.length > 0) kinds.add('changes').add('templates');
  return kinds;
}
