import { expect, test } from 'vitest';
import { inspectVmid } from '../../src/guests/inspection.ts';
import type { GuestAddress } from '../../src/proxmox/guests/address.ts';
import { createTestClient } from '../proxmox/support/recorded.ts';
import { drive } from '../support/manual-clock.ts';
import { hidden, openStepLab, unchanged, vmid, type Change } from './support/step-lab.ts';

const address = { kind: 'qemu', node: 'pve2', vmid } as const;
const present = { state: 'present', address };
const off =
  (node: string): Change =>
  (lab) =>
    lab.inject({ kind: 'node-off', node });
const failing =
  (path: string): Change =>
  (lab) =>
    lab.inject({ kind: 'refuse', status: 500, reason: 'Broken', path });

async function inspect(expected: Partial<GuestAddress>, change: Change) {
  const lab = await openStepLab();
  await change(lab);
  return drive(lab.clock, inspectVmid(lab.client, { ...address, ...expected }));
}

test.each<[string, Partial<GuestAddress>, Change, object]>([
  ['a guest at its address without the list', {}, failing('resources'), present],
  ['a free VMID without the list', { vmid: 101 }, failing('resources'), { state: 'absent' }],
  ['a guest that has moved', { node: 'pve1' }, unchanged, present],
  ['a guest that has left an offline node', { node: 'pve1' }, off('pve1'), present],
  ['a guest that has left a removed node', { node: 'pve9' }, unchanged, present],
  ['a guest of the other kind', { kind: 'lxc' }, unchanged, present],
  ['a free VMID despite an offline node', { vmid: 101 }, off('pve2'), { state: 'absent' }],
  ['a guest that the account cannot read', {}, hidden, { state: 'hidden' }],
  [
    'a moved guest that the list omits',
    { node: 'pve1' },
    (lab) => lab.responses.set('/cluster/resources', []),
    { state: 'hidden' },
  ],
])('recognizes %s', async (_name, expected, change, result) => {
  expect(await inspect(expected, change)).toMatchObject(result);
});

test('fails if the guest is on an offline node', async () => {
  await expect(inspect({}, off('pve2'))).rejects.toMatchObject({ code: 'NODE_UNREACHABLE' });
});

test('fails if Proxmox cannot confirm that the VMID is free', async () => {
  await expect(inspect({ vmid: 101 }, failing('nextid'))).rejects.toMatchObject({ code: 'SERVER_ERROR' });
});

test('sends no further request when asked to wait', async () => {
  let requests = 0;
  const { client } = createTestClient(async () => {
    requests += 1;
    return { status: 429, reason: 'Too Many Requests', body: '', retryAfter: '300' };
  });
  await expect(inspectVmid(client, address)).rejects.toMatchObject({ retryAfterMs: 300_000 });
  expect(requests).toBe(1);
});
