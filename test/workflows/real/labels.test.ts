import { expect, test } from 'vitest';
import { createTestClient } from '../../proxmox/support/recorded.ts';
import { createSettingLabels } from './labels.ts';

function readLabelOf(config: object): Promise<string> {
  const body = JSON.stringify({ data: { digest: '0'.repeat(40), ...config } });
  const { client } = createTestClient(async () => ({ status: 200, reason: 'OK', body }));
  return createSettingLabels(client).readLabel({ kind: 'lxc', node: 'pve1', vmid: 700 });
}

test('a guest whose memory is no label has an empty one', async () => {
  expect(await readLabelOf({ memory: 512 })).toBe('');
});

test('a guest that is being destroyed cannot be read', async () => {
  await expect(readLabelOf({ lock: 'destroyed' })).rejects.toThrow('700');
});
