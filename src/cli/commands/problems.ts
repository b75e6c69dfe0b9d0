import type { Command } from 'commander';
import { z } from 'zod';
import { parseDuration } from '../../config/fields.ts';
import { mutate } from '../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../api/connection.ts';
import { graphql, mutation } from '../api/graphql.ts';
import type { CliContext } from '../context.ts';
import { UsageError } from '../errors.ts';
import { writeBlocks, writeJson } from '../output/writer.ts';

const acknowledgeDocument = graphql(
  mutation('acknowledgeProblem', 'problem { key acknowledged acknowledgedUntil }'),
);

const unacknowledgeDocument = graphql(mutation('unacknowledgeProblem', 'problem { key acknowledged }'));

export function registerProblem(group: Command, context: CliContext): void {
  const define = (name: string, description: string) =>
    group
      .command(name)
      .description(description)
      .argument('<key>', 'problem key, as shown by "template-hub status"');
  const acknowledge = define('acknowledge', 'ignore a problem until it gets worse or is over').option(
    '--until <time>',
    'end at a date (2027-01-31, in UTC), an RFC 3339 time, or after a duration (7d)',
  );
  addApiOptions(acknowledge).action(async (key: string, options: ApiOptions & { until?: string }) => {
    const until = options.until === undefined ? undefined : parseUntil(options.until, context.clock.now());
    const { problem } = await withApi(options, context, (api) =>
      mutate(api, acknowledgeDocument, { key, until }),
    );
    if (options.json) writeJson(context.stdout, problem);
    else writeBlocks(context, [`Acknowledged ${key}${until === undefined ? '' : ` until ${until}`}.`]);
  });
  addApiOptions(define('unacknowledge', 'stop ignoring a problem')).action(
    async (key: string, options: ApiOptions) => {
      const { problem } = await withApi(options, context, (api) =>
        mutate(api, unacknowledgeDocument, { key }),
      );
      if (options.json) writeJson(context.stdout, problem);
      else writeBlocks(context, [`${key} is no longer acknowledged.`]);
    },
  );
}

function parseUntil(text: string, now: number): string {
  const isTime = z.union([z.iso.date(), z.iso.datetime({ offset: true })]).safeParse(text).success;
  const time = new Date(isTime ? text : now + (parseDuration(text) || NaN));
  if (!Number.isNaN(time.getTime())) return time.toISOString();
  throw new UsageError(
    '--until must be a date such as 2027-01-31, an RFC 3339 time, or a duration such as 7d.',
  );
}
