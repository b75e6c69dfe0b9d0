import * as fc from 'fast-check';
import type { FilterOperators } from '../../../src/graphql/reads/filters.ts';

const texts = [
  'pve1',
  'pve2',
  'node-b',
  'ubuntu-22.04-template',
  'PVE',
  'replica',
  '',
  'Ü',
  '%',
  '_',
  'pve_',
  '\\',
];
const numbers = [0, 1, 2, 111, 112, 201, 999, -1];
const times = ['2024-01-15T10:30:00Z', '2024-02-01T00:00:00Z', '2023-12-31T23:59:59.999Z'].map(
  (time) => new Date(time),
);

function operators<Value>(values: readonly Value[], ordered: boolean): fc.Arbitrary<FilterOperators<Value>> {
  const value = fc.constantFrom(...values);
  const list = fc.array(value, { maxLength: 3 });
  const equal = { eq: value, ne: value, in: list, notIn: list, isNull: fc.boolean() };
  const order = { gt: value, gte: value, lt: value, lte: value };
  return ordered
    ? fc.record({ ...equal, ...order }, { requiredKeys: [] })
    : fc.record(equal, { requiredKeys: [] });
}

const text = fc.oneof(
  operators(texts, false),
  fc.record(
    { contains: fc.constantFrom(...texts), startsWith: fc.constantFrom(...texts) },
    { requiredKeys: [] },
  ),
);
const truth = fc.record({ eq: fc.boolean(), ne: fc.boolean() }, { requiredKeys: [] });

const fields = {
  name: text,
  node: text,
  clusterId: text,
  vmid: operators(numbers, true),
  sourceVmid: operators(numbers, true),
  classId: operators(numbers, true),
  isReplica: truth,
  isClassTemplate: truth,
  lastVerifiedAt: operators(times, true).map(({ in: _in, notIn: _notIn, ...rest }) => rest),
};

/** The subset of `TemplateWhere` that `filters` generates. */
export interface GeneratedWhere {
  readonly name?: FilterOperators<string>;
  readonly node?: FilterOperators<string>;
  readonly clusterId?: FilterOperators<string>;
  readonly vmid?: FilterOperators<number>;
  readonly sourceVmid?: FilterOperators<number>;
  readonly classId?: FilterOperators<number>;
  readonly isReplica?: FilterOperators<boolean>;
  readonly isClassTemplate?: FilterOperators<boolean>;
  readonly lastVerifiedAt?: FilterOperators<Date>;
  readonly AND?: readonly GeneratedWhere[];
  readonly OR?: readonly GeneratedWhere[];
  readonly NOT?: GeneratedWhere;
}

/** Generates template filters up to the given depth, using values from the sample database. */
export const filters = fc.memo((depth): fc.Arbitrary<GeneratedWhere> => {
  if (depth <= 1) return fc.record(fields, { requiredKeys: [] });
  const parts = fc.array(filters(), { maxLength: 2 });
  return fc.record({ ...fields, AND: parts, OR: parts, NOT: filters() }, { requiredKeys: [] });
});
