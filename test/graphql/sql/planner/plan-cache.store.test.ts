import { parse } from 'graphql';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createSchema } from '../../../../src/graphql/schema/index.ts';
import { createPlanCache, CachedOperation } from '../../../../src/graphql/sql/planner/planner.ts';
import { startHub, type StartedHub } from '../../../server/start-hub.ts';

const schema = createSchema();
let hub: StartedHub;
beforeAll(async () => {
  hub = await startHub({ empty: true });
});
afterAll(() => hub.close());

const query = 'query ($where: TemplateWhere) { templates(where: $where) { totalCount } }';
/** Builds a filter with one VMID list of each given length. */
const filterBy = (...counts: number[]) => ({
  where: {
    OR: counts.map((length) => ({ vmid: { in: Array.from({ length }, (_, index) => 100 + index) } })),
  },
});

test('the SQL planner reuses a query plan only for the same operation with variables of the same shape', () => {
  const plans = createPlanCache();
  const reader = { target: hub.store, unlimited: true };
  const operations = [1, 2].map(() => new CachedOperation(parse(query), { schema, plans }));
  const [first, second] = operations.map((operation) => operation.prepare(filterBy(2), reader)?.plan);
  expect(operations[0]?.prepare({ where: { OR: [{ vmid: { in: [7, 8] } }] } }, reader)?.plan).toBe(first);
  expect(second).not.toBe(first);
  expect(plans.size).toBe(2);
});

test('the SQL planner does not cache plans for filters with thousands of values', () => {
  const plans = createPlanCache();
  const operation = new CachedOperation(parse(query), { schema, plans });
  const lists = Array.from({ length: 15 }, () => 1000);
  for (let last = 990; last < 1000; last += 1)
    expect(
      operation.prepare(filterBy(...lists, last), { target: hub.store, unlimited: true })?.plan,
    ).toBeDefined();
  expect(plans.size).toBe(0);
});
