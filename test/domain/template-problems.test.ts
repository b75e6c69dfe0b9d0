import { expect, test } from 'vitest';
import { selectTemplateProblems } from '../../src/domain/template-problems.ts';

const guest = (vmid: number, state = 'PRESENT') => ({
  clusterId: 'lab',
  vmid,
  state,
  isClassTemplate: false,
});
const template = {
  ...guest(100),
  replicas: [guest(101), guest(102, 'MISSING'), { ...guest(103), isClassTemplate: true }],
};

test.each([
  ['the template among others', 'lab', [99, 100], true],
  ['its replica', 'lab', [101], true],
  ['the VMID of its deleted replica', 'lab', [102], false],
  ['a class base that was made from it', 'lab', [103], false],
  ['its VMID in another cluster', 'edge', [100], false],
  ['no guest', 'lab', [], false],
])('a problem about %s (%s, %j) is shown: %s', (_, clusterId, vmids, isShown) => {
  expect(selectTemplateProblems([{ clusterId, vmids }], template)).toHaveLength(isShown ? 1 : 0);
});
