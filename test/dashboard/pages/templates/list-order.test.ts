import { expect, test } from 'vitest';
import { nestReplicas } from '../../../../src/dashboard/pages/templates/list-order.ts';

function row(id: string, sourceId?: string) {
  const role = { isReplica: sourceId !== undefined, isClassTemplate: false, sourceClusterId: null };
  return { ...role, id, source: sourceId ? { id: sourceId } : null };
}

test('only a replica that follows its original is nested, and the order is kept', () => {
  const rows = [
    row('rest', 'previous page'),
    row('web'),
    row('first', 'web'),
    row('second', 'web'),
    { ...row('base', 'web'), isClassTemplate: true },
  ];
  expect(nestReplicas(rows).map(({ id, isNested }) => (isNested ? `  ${id}` : id))).toEqual([
    'rest',
    'web',
    '  first',
    '  second',
    'base',
  ]);
});
