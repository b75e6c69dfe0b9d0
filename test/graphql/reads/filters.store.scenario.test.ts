import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { z } from 'zod';
import type { Template } from '../../../prisma/types.ts';
import type { FilterOperators } from '../../../src/graphql/reads/filters.ts';
import { startHub, type StartedHub } from '../../server/start-hub.ts';
import { propertyRuns } from '../../support/property-runs.ts';
import { filters, type GeneratedWhere } from './filter-arbitrary.ts';

let hub: StartedHub;
let rows: Template[];
beforeAll(async () => {
  hub = await startHub();
  await hub.store.prisma.template.create({ data: { name: 'no cluster, no node', vmid: 999 } });
  await hub.store.prisma.template.create({ data: { name: 'no source', vmid: 998, isReplica: true } });
  await hub.store.prisma.node.create({ data: { clusterId: 'cluster1', name: 'pve2', state: 'ONLINE' } });
  rows = await hub.store.prisma.template.findMany({ orderBy: { id: 'asc' } });
});
afterAll(() => hub.close());

test('random filters match the same rows as an in-memory reference implementation', async () => {
  await fc.assert(
    fc.property(filters(2), async (filter) => {
      const document = `query ($where: TemplateWhere) {
        templates(where: $where, first: 100) { totalCount nodes { databaseId } }
      }`;
      const { data } = await hub.query(document, { where: filter });
      const expected = rows.filter((row) => matches(filter, row));
      expect(data).toEqual({
        templates: { totalCount: expected.length, nodes: expected.map(({ id }) => ({ databaseId: id })) },
      });
    }),
    { numRuns: propertyRuns(100) },
  );
});

test.each([
  [{ class: {} }],
  [{ class: { teacher: { contains: 'a' } } }],
  [{ cluster: { name: { ne: 'Second' } } }],
  [{ source: {} }],
  [{ source: { name: { eq: 'Windows 11 Pro' } } }],
  [{ nodeState: { eq: 'ONLINE' } }],
])('the nested filter %j and its negation together match every row once', async (where) => {
  const count = async (filter: object) => {
    const document = 'query ($filter: TemplateWhere) { templates(where: $filter) { totalCount } }';
    const { data } = await hub.query(document, { filter });
    return z.object({ totalCount: z.int() }).parse(data?.['templates']).totalCount;
  };
  const matching = await count(where);
  expect(matching).toBeGreaterThan(0);
  expect(await count({ NOT: where })).toBe(rows.length - matching);
});

test('a filter with more values than a statement can bind is rejected', async () => {
  const vmids = Array.from({ length: 1000 }, (_, index) => index);
  const groups = '{ vmid: { notIn: $vmids } } '.repeat(33);
  const document = `query ($vmids: [Int!]) { templates(where: { source: { OR: [${groups}] } }) { totalCount } }`;
  const { errors } = await hub.query(document, { vmids });
  expect(errors).toMatchObject([{ extensions: { code: 'BAD_USER_INPUT' } }]);
});

function matches(filter: GeneratedWhere, row: Template): boolean {
  const { AND, OR, NOT, ...columns } = filter;
  if (AND && !AND.every((part) => matches(part, row))) return false;
  if (OR && !OR.some((part) => matches(part, row))) return false;
  if (NOT && matches(NOT, row)) return false;
  const { name, node, clusterId, vmid, sourceVmid, classId, isReplica, isClassTemplate, lastVerifiedAt } =
    columns;
  return (
    matchesOperators(name, row.name) &&
    matchesOperators(node, row.node) &&
    matchesOperators(clusterId, row.clusterId) &&
    matchesOperators(vmid, row.vmid) &&
    matchesOperators(sourceVmid, row.sourceVmid) &&
    matchesOperators(classId, row.classId) &&
    matchesOperators(isReplica, row.isReplica) &&
    matchesOperators(isClassTemplate, row.isClassTemplate) &&
    matchesOperators(lastVerifiedAt, row.lastVerifiedAt)
  );
}

type Comparable = string | number | boolean | Date;

function matchesOperators<Value extends Comparable>(
  filter: FilterOperators<Value> | null | undefined,
  value: Value | null,
): boolean {
  const plain = (operand: Comparable) => (operand instanceof Date ? operand.getTime() : operand);
  const operators: [string, Comparable | readonly Comparable[] | null | undefined][] = Object.entries(
    filter ?? {},
  );
  return operators.every(([operator, argument]) => {
    if (argument === null || argument === undefined) return true;
    if (operator === 'isNull') return (value === null) === argument;
    const list = (
      typeof argument === 'object' && !(argument instanceof Date) ? [...argument] : [argument]
    ).map(plain);
    if (operator === 'ne' || operator === 'notIn') return value === null || !list.includes(plain(value));
    if (value === null) return false;
    if (operator === 'in' || operator === 'eq') return list.includes(plain(value));
    if (operator === 'contains') return foldCase(String(value)).includes(foldCase(String(argument)));
    if (operator === 'startsWith') return foldCase(String(value)).startsWith(foldCase(String(argument)));
    const [left, right = left] = [plain(value), ...list];
    if (operator === 'gt') return left > right;
    if (operator === 'gte') return left >= right;
    return operator === 'lt' ? left < right : left <= right;
  });
}

/** Lowercases ASCII letters only, like SQLite's LIKE operator. */
function foldCase(value: string): string {
  return value.replaceAll(/[A-Z]/g, (letter) => letter.toLowerCase());
}
