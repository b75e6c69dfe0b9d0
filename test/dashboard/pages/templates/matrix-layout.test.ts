import { expect, test } from 'vitest';
import { chooseLayout } from '../../../../src/dashboard/pages/templates/matrix-layout.ts';

const [phone, laptop, desktop] = [22.75, 62, 69];

test.each([
  { count: 3, prefix: 'pve', width: laptop, columns: 'wide', isStacked: false },
  { count: 8, prefix: 'pve-fra-0', width: laptop, columns: 'wide', isStacked: false },
  { count: 8, prefix: 'proxmox-frankfurt-', width: laptop, columns: 'compact', isStacked: false },
  { count: 32, prefix: 'pve', width: desktop, columns: 'compact', isStacked: false },
  { count: 40, prefix: 'pve', width: laptop, columns: 'compact', isStacked: true },
  { count: 70, prefix: 'pve', width: laptop, columns: 'summarized', isStacked: false },
  { count: 3, prefix: 'pve', width: phone, columns: 'wide', isStacked: true },
  { count: 8, prefix: 'pve-fra-0', width: phone, columns: 'compact', isStacked: true },
  { count: 32, prefix: 'pve', width: phone, columns: 'summarized', isStacked: true },
])('$count nodes named $prefix fit into $width rem as $columns', ({ count, prefix, width, ...expected }) => {
  const nodes = Array.from({ length: count }, (_, index) => `${prefix}${index + 1}`);
  const { nodesWidth, ...layout } = chooseLayout(nodes, [nodes], width);
  expect(layout).toEqual({ ...expected, spareColumns: 0 });
  expect(nodesWidth).toBeLessThan(width);
});

test('a cluster gets the columns of the largest one that has a column per node', () => {
  const [small, large] = [['proxmox-1'], ['pve1', 'pve2', 'pve3']];
  const clusters = [small, large, Array.from({ length: 70 }, (_, index) => `pve${index}`)];
  expect(chooseLayout(small, clusters, laptop)).toEqual({
    ...chooseLayout(large, clusters, laptop),
    spareColumns: 2,
  });
});
