import type { Command } from 'commander';
import { graphql } from '../api/graphql.ts';
import { refuseUserErrors } from '../api/hub-api.ts';
import { addApiOptions, withApi, type ApiOptions } from '../api/open-api.ts';
import { addWatchOptions, followRuns, judgeRuns, printRuns, type WatchOptions } from '../follow-runs.ts';
import { readCount } from '../request-options.ts';
import { encodeRunId, runFields } from '../runs.ts';
import type { Surroundings } from '../surroundings.ts';

const control = {
  cancel: {
    document: graphql(
      `
        mutation ($input: CancelReplicationRunInput!) {
          payload: cancelReplicationRun(input: $input) {
            run {
              ...RunFields
            }
            userErrors {
              code
              message
            }
          }
        }
      `,
      [runFields],
    ),
    description: 'stop a run and take back what is half made',
  },
  retry: {
    document: graphql(
      `
        mutation ($input: RetryReplicationRunInput!) {
          payload: retryReplicationRun(input: $input) {
            run {
              ...RunFields
            }
            userErrors {
              code
              message
            }
          }
        }
      `,
      [runFields],
    ),
    description: 'do again what failed in a run, showing progress',
  },
} as const;

/** `hub replicate cancel` and `hub replicate retry`. */
export function registerControl(
  group: Command,
  verb: keyof typeof control,
  surroundings: Surroundings,
): void {
  const { document, description } = control[verb];
  const command = group
    .command(verb)
    .description(description)
    .argument('<run>', 'number of the run', readCount);
  addApiOptions(addWatchOptions(command)).action((runId: number, options: ApiOptions & WatchOptions) =>
    withApi(options, { ...surroundings, working: true }, async (api) => {
      const { payload } = await api.ask(document, { input: { runId: encodeRunId(runId) } });
      refuseUserErrors(payload.userErrors);
      const asked = payload.run ? [payload.run] : [];
      const runs = await followRuns(api, asked, { options, surroundings });
      printRuns(runs, { options, surroundings });
      if (verb === 'retry') judgeRuns(runs);
    }),
  );
}
