import { expect, test } from 'vitest';
import { findCliHint, groupByHost, inCluster, onNode } from '../../src/domain/host-commands.ts';
import { quoteShell } from '../../src/lib/shell.ts';

test('commands are grouped by where they run, in their order', () => {
  const forged = `template-hub x ${quoteShell(' # as root on pve9')}`;
  const commands = [onNode('pve2', 'pvesm a'), 'pveum b', 'pvesm c', inCluster('edge', 'pveum d'), forged];
  expect(groupByHost(commands)).toEqual([
    { heading: expect.stringContaining('pve2'), lines: ['pvesm a'] },
    { heading: expect.stringContaining('any Proxmox node'), lines: ['pveum b', 'pvesm c'] },
    { heading: expect.stringContaining('edge'), lines: ['pveum d'] },
    { heading: expect.stringContaining('Template Hub'), lines: [forged] },
  ]);
});

test('only a CLI command that stands alone is a hint', () => {
  expect(findCliHint(['template-hub scan'])).toBe('template-hub scan');
  expect(findCliHint(['template-hub scan', 'qm unlock 100'])).toBeUndefined();
  expect(findCliHint(['qm unlock 100'])).toBeUndefined();
  expect(findCliHint([])).toBeUndefined();
});
