import { expect, test } from 'vitest';
import type { ChangeRow } from '../../../../src/dashboard/live/fragments.ts';
import { exporters } from '../../../../src/dashboard/pages/changes/export.ts';
import { groupByDay } from '../../../../src/dashboard/pages/changes/history.ts';
import { invalidVmid, readChangeFilter } from '../../../../src/dashboard/pages/changes/query.ts';

const change: ChangeRow = {
  id: 'a',
  at: '2026-12-18T10:00:00.000Z',
  kind: 'RENAMED',
  name: 'debian-12',
  vmid: 9000,
  clusterId: 'lab',
  node: 'lab1',
  fromNode: null,
  detail: 'was "old", before',
  runId: null,
  template: null,
};

test('the changes page reads its filter from URL parameters', () => {
  const nothing = { kinds: null, clusterId: null, vmid: null, since: null };
  expect(readChangeFilter({ vmid: '-3' }, undefined)).toEqual({ ...nothing, vmid: invalidVmid });
  expect(readChangeFilter({ kind: 'constructor', vmid: ' ', since: 'visit' }, undefined)).toEqual(nothing);
  expect(readChangeFilter({ kind: 'MOVED', cluster: 'lab', vmid: '9000', since: 'visit' }, 0)).toEqual({
    kinds: ['MOVED'],
    clusterId: 'lab',
    vmid: 9000,
    since: '1970-01-01T00:00:00.000Z',
  });
});

test('the changes page groups template changes by day in the local time zone', () => {
  const local = (day: number, hour: number) => ({ at: new Date(2026, 11, day, hour).toISOString() });
  const days = groupByDay([local(18, 23), local(18, 0), local(17, 23)]);
  expect(days.map(({ start, rows }) => [new Date(start).getDate(), rows.length])).toEqual([
    [18, 2],
    [17, 1],
  ]);
});

test('the changes page exports template changes as CSV and JSON', () => {
  const [head, line] = exporters.csv([change]).split('\r\n');
  expect(head).toBe('at,kind,name,vmid,clusterId,node,fromNode,detail,runId');
  expect(line).toBe('2026-12-18T10:00:00.000Z,RENAMED,debian-12,9000,lab,lab1,,"was ""old"", before",');
  expect(JSON.parse(exporters.json([change]))).toMatchObject([{ vmid: 9000, detail: change.detail }]);
});

test.each([
  ['=1+1', "'=1+1"],
  ['@SUM(A1)', "'@SUM(A1)"],
  ['a;=1', `"a;'=1"`],
  ['a\n-1', `"a\n'-1"`],
])('the changes page exports the name %j as text', (name, cell) => {
  expect(exporters.csv([{ ...change, name }])).toContain(`,RENAMED,${cell},9000,`);
});
