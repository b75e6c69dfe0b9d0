import { readFileSync } from 'node:fs';
import { z } from 'zod';

/** Maps the screen names in the recording to the names in the result line. */
export const screens = {
  list_filter: 'list',
  list_page2: 'page',
  detail: 'detail',
  distribution: 'distribution',
  overview: 'overview',
  runs: 'runs',
} as const;

const documentSchema = z.object({
  name: z.string(),
  screen: z.literal(['list_filter', 'list_page2', 'detail', 'distribution', 'overview', 'runs']),
  query: z.string(),
  /** Request parameters other than `query` and `variables`. */
  extra: z.record(z.string(), z.unknown()),
  /** May contain placeholders such as `$AFTER` and `$CURSOR`. */
  variables: z.record(z.string(), z.unknown()),
  headers: z.record(z.string(), z.string()),
});

/** A recorded client request. */
export type ClientDocument = z.output<typeof documentSchema>;

/** Reads a file of recorded requests. */
export function readDocuments(file: string): ClientDocument[] {
  return z.array(documentSchema).parse(JSON.parse(readFileSync(file, 'utf8')));
}
