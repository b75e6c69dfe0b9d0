import { expect, test } from 'vitest';
import { nestReplicas } from '../../../../src/dashboard/pages/templates/list-order.ts';

function row(name: string, sourceId?: string) {
  const role = { isReplica: sourceId !== undefined, isClassTemplate: false, sourceClusterId: null };
  return { ...role, id: name, name, node: 'pve1', source: sourceId ? { id: sourceId } : null };
}

test.each([
  ['ASC', ['base', 'orphan', 'Web', '  copy']],
  ['DESC', ['Web', '  copy', 'orphan', 'base']],
] as const)('in %s order, only a replica is nested below its original', (direction, expected) => {
  const rows = [
    row('Web'),
    { ...row('base', 'Web'), isClassTemplate: true },
    row('copy', 'Web'),
    row('orphan', 'gone'),
  ];
  expect(nestReplicas(rows, direction).map(({ name, isNested }) => (isNested ? `  ${name}` : name))).toEqual(
    expected,
  );
});
