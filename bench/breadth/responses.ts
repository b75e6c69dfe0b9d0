/** Rejects responses that would be cheap for the wrong reason: those with errors, and those without content. */
import { z } from 'zod';

const resultSchema = z.object({
  data: z.record(z.string(), z.unknown()).nullish(),
  errors: z.unknown().optional(),
});
const refusalSchema = z.object({ userErrors: z.array(z.unknown()).min(1) });

/** Returns the data of a GraphQL response. @throws {Error} If the response has errors or user errors. */
export function readData(response: unknown): unknown {
  const { data, errors } = resultSchema.parse(response);
  const isRefused = Object.values(data ?? {}).some((payload) => refusalSchema.safeParse(payload).success);
  if (!data || errors !== undefined || isRefused)
    throw new Error(`The request failed: ${JSON.stringify(response).slice(0, 500)}`);
  return data;
}

/** Returns the paths of the fields that are null or an empty list in every row, apart from `userErrors`. */
export function findEmptyFields(value: unknown, path = 'data'): string[] {
  const present = [value].flat(Infinity).filter((item) => item !== null && item !== undefined);
  if (present.length === 0) return [path];
  const fields = present.flatMap((item): [string, unknown][] =>
    typeof item === 'object' ? Object.entries(item) : [],
  );
  return [...Map.groupBy(fields, ([name]) => name)]
    .filter(([name]) => name !== 'userErrors')
    .flatMap(([name, entries]) =>
      findEmptyFields(
        entries.map(([, field]) => field),
        `${path}.${name}`,
      ),
    );
}

/** @throws {Error} If the output lacks the expected text. */
export function requireText(output: string, expected: string): void {
  if (!output.includes(expected)) throw new Error(`Expected "${expected}" in: ${output.slice(0, 500)}`);
}
