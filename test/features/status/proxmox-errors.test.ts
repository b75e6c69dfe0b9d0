import { expect, test } from 'vitest';
import { locateFailure, quoteProxmox } from '../../../src/features/status/proxmox-errors.ts';
import { addLeftoverVolumes, addSkippedVolumes } from '../../../src/guests/volumes.ts';
import { formatAdvice, type Advice } from '../../../src/jobs/step-state.ts';

const failed = 'The clone on pve1 failed:';

test.each([
  [`${failed} no space`, 'no space', 'pve1'],
  [`${failed} no space (rollback also failed: The removal on pve2 failed: busy)`, 'no space', 'pve1'],
  [
    `${failed} no space. The rollback could not confirm that guest 1 and its disks are gone: x`,
    'no space',
    'pve1',
  ],
  [`${failed} a\n\u001B[31m   b\u202E`, 'a b', 'pve1'],
  ['The migration on pve1 failed: no space', 'no space', undefined],
  ['Cluster lab, PUT /nodes/pve2/qemu/100/config: 500 busy', 'busy', 'pve2'],
  ['Cluster lab, POST /nodes/pve1/qemu/100/migrate: 500 busy', 'busy', undefined],
  ['Cluster lab, GET /version: connect ECONNREFUSED', undefined, undefined],
])('finds the error and the node in %j', (message, error, node) => {
  const { proxmoxError, failedNode } = locateFailure({ message });
  expect([proxmoxError, failedNode]).toEqual([error, node]);
});

test('a long error keeps its start and its end', () => {
  const error = quoteProxmox(`${failed} lvcreate ${'x'.repeat(250)} no space`);
  expect(error).toHaveLength(200);
  expect(error).toMatch(/^lvcreate .* no space$/);
});

test.each<typeof addLeftoverVolumes<{ advice: Advice }>>([addLeftoverVolumes, addSkippedVolumes])(
  'advice on volumes is not quoted (%#)',
  (addVolumes) => {
    const volume = { clusterId: 'lab', node: 'pve1', vmid: 100, volume: 'data:vm-100-disk-0' };
    const { advice } = addVolumes({ advice: {} }, [volume]);
    expect(quoteProxmox(`${failed} no space ${formatAdvice(advice)}`)).toBe('no space');
  },
);
