import { parse, validate } from 'graphql';
import { expect, test } from 'vitest';
import { createChoice } from './generate/choice.ts';
import { listDeepestQueries, listLongestTexts, type Extreme } from './generate/extreme-requests.ts';
import { createGraphqlRequests } from './generate/graphql-request.ts';
import { readSchema } from './run-fuzz.ts';

const schema = readSchema();
const targets = { classId: 1, runId: 1 };

/** Validates the largest variants. The campaign would mistake an invalid document for one that a limit has rejected. */
function listValidationErrors(extremes: readonly Extreme[]): string[] {
  const queries = new Set(extremes.map(({ variants }) => variants()[0]?.query ?? ''));
  return [...queries].flatMap((query) => validate(schema, parse(query)).map(({ message }) => message));
}

test('the fuzzer builds a valid query for every cycle of the schema', () => {
  const cycles = listDeepestQueries(schema, targets);
  expect(cycles.map(({ kind }) => kind)).toContain('cycle Family.versions.family');
  expect(listValidationErrors(cycles)).toEqual([]);
});

test('the fuzzer builds a valid document for every text input of the schema', () => {
  // The other fillers use the same documents.
  const texts = listLongestTexts(schema, targets).filter(({ kind }) => kind.startsWith('letters'));
  expect(texts.map(({ kind }) => kind)).toContain('letters in family.name');
  expect(listValidationErrors(texts)).toEqual([]);
});

test('the fuzzer builds random operations of each type from the schema', () => {
  const generate = createGraphqlRequests(schema);
  const kinds = Array.from({ length: 200 }, (_, seed) => generate(createChoice(seed)).kind);
  expect(kinds).toEqual(expect.arrayContaining(['query', 'mutation', 'subscription']));
});
