import { expect, test } from 'vitest';
import { limitCores } from '../../../../src/cli/commands/init/vm-defaults.ts';

test.each([
  [[1, 1], 1],
  [[1, undefined], 1],
  [[1, 2], undefined],
  [[undefined], undefined],
])('nodes with %j CPUs limit the cores to %s', (sizes, expected) => {
  expect(limitCores(sizes.map((cpus) => ({ cpus })))).toBe(expected);
});
