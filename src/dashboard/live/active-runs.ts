import { send } from './client.ts';
import { runFields, type RunRow } from './fragments.ts';
import { graphql } from './graphql.ts';
import { patchActiveRuns } from './patch-runs.ts';
import { createLiveQuery } from './queries.ts';

export const activeRunsDocument = graphql(
  `
    query ActiveRuns {
      running: replicationRuns(status: RUNNING, first: 50) {
        nodes {
          ...RunRow
        }
      }
      queued: replicationRuns(status: QUEUED, first: 50) {
        nodes {
          ...RunRow
        }
      }
    }
  `,
  [runFields],
);

/** A live query for running and queued runs, shared by the header and all pages. */
export const activeRuns = createLiveQuery<readonly RunRow[]>({
  kinds: ['runs', 'clusters'],
  isDeferred: true,
  fetch: async () => {
    const { running, queued } = await send(activeRunsDocument, {});
    return [...running.nodes, ...queued.nodes];
  },
  patch: patchActiveRuns,
});
