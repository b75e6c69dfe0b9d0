import { readFileSync } from 'node:fs';
import { buildSchema, parse, validate } from 'graphql';
import { expect, test } from 'vitest';
import { printQuery } from '../../../src/dashboard/live/queries.ts';
import { changesDocument } from '../../../src/dashboard/pages/changes/query.ts';

test('the dashboard formats a page query as valid GraphQL with its variables inlined', () => {
  const filter = { kinds: ['MOVED', 'RENAMED'], clusterId: 'lab "a"', vmid: null, since: null } as const;
  const text = printQuery(changesDocument, { ...filter, kinds: [...filter.kinds], first: 50 });
  expect(text).toContain('$kinds: [ChangeKind!] = [MOVED, RENAMED]');
  expect(text).toContain('$clusterId: String = "lab \\"a\\""');
  expect(text).toMatch(/\n {2}templateChanges\([^)]*\) \{\n {4}totalCount/);
  const schema = buildSchema(readFileSync('schema.graphql', 'utf8'));
  expect(validate(schema, parse(text))).toEqual([]);
});
