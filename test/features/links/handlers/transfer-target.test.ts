import { expect, test } from 'vitest';
import { openTransferTarget } from '../../../../src/features/links/handlers/transfer-target.ts';
import { updateGuestConfig } from '../../../../src/proxmox/endpoints/guest-config.ts';
import { openStepLab, vmid } from '../../../guests/support/step-lab.ts';

test('nothing is written to another cluster after the lease was lost', async () => {
  const lab = await openStepLab();
  const step = { ...lab.step, remoteClusterId: 'south', remoteVmid: vmid, remoteNode: 'pve2' };
  const { client } = openTransferTarget(new Map([['south', lab.client]]), lab.context, step).context;
  const { address } = await lab.inspect();
  const lost = new Error('lost');
  lab.context.lease.assertHeld = () => {
    throw lost;
  };

  await expect(lab.run(() => updateGuestConfig(client, address, { set: { cores: '8' } }))).rejects.toBe(lost);
  expect(lab.writes).toEqual([]);
});
