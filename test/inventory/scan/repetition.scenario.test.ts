/** Tests what the status says after guests have changed during a scan, with the standard role. */
import { expect, test, vi } from 'vitest';
import { z } from 'zod';
import { openScenario } from '../../support/environment/scenario.ts';

type Lab = Awaited<ReturnType<typeof openScenario>>;

const guests = [
  { vmid: 500, type: 'qemu', key: 'scsi0' },
  { vmid: 501, type: 'lxc', key: 'rootfs' },
] as const;
type Guest = (typeof guests)[number];

/** Changes the cluster without letting time pass, which is not possible inside a request. */
function add(lab: Lab, { vmid, type, key }: Guest, size: string, template = true) {
  const disks = [{ key, storage: 'local-lvm', size }];
  const guest = { vmid, type, node: 'pve1', name: `web-${type}`, template, disks };
  return lab.simulator.control({ do: 'add-guest', guest });
}

function remove(lab: Lab, { vmid }: Guest) {
  return lab.simulator.control({ do: 'remove-guest', vmid, task: true });
}

async function openLab(world = 'one-template'): Promise<Lab> {
  const lab = await openScenario(world);
  for (const guest of guests) await add(lab, guest, '1G');
  await lab.control({ do: 'broadcast' });
  return lab;
}

async function listWarnings(lab: Lab): Promise<string[]> {
  const { stdout } = await lab.hub('status', '--json');
  const problems = z.array(z.object({ code: z.string(), severity: z.string() })).parse(JSON.parse(stdout));
  return problems.filter(({ severity }) => severity !== 'INFO').map(({ code }) => code);
}

/** Scans, and changes both guests just before the numbered request. Returns false if the scan ended before it. */
async function scanWithChange(lab: Lab, number: number, change: (guest: Guest) => Promise<unknown>) {
  const handle = lab.simulator.handle.bind(lab.simulator);
  let requests = 0;
  const spy = vi.spyOn(lab.simulator, 'handle').mockImplementation(async (request) => {
    if (requests++ === number) await Promise.all(guests.map(change));
    return handle(request);
  });
  expect(await lab.hub('scan'), `request ${number}`).toMatchObject({ code: 0 });
  spy.mockRestore();
  return requests > number;
}

test.each([
  ['deleted', 'first'],
  ['deleted', 'later'],
  ['migrated', 'first'],
  ['migrated', 'later'],
  ['rebuilt', 'later'],
  ['half rebuilt', 'later'],
] as const)(
  'templates that are %s before any request of a %s scan raise no warning',
  async (change, scan) => {
    for (let number = 0, isReached = true; isReached; number += 1) {
      const lab = await openLab();
      if (scan === 'later') await lab.hub('scan');
      if (change === 'rebuilt') for (const guest of guests) await remove(lab, guest);
      const changes = {
        deleted: (guest: Guest) => remove(lab, guest),
        'half rebuilt': (guest: Guest) => Promise.all([remove(lab, guest), add(lab, guest, '2G', false)]),
        rebuilt: (guest: Guest) => add(lab, guest, '2G'),
        migrated: ({ vmid }: Guest) => lab.simulator.control({ do: 'move-guest', vmid, node: 'pve2' }),
      };
      isReached = await scanWithChange(lab, number, changes[change]);
      expect(await listWarnings(lab), `request ${number}`).toEqual([]);
    }
  },
);

test('a rebuild adds no warning while another node is off', async () => {
  const lab = await openLab('three-nodes');
  await lab.apply({ do: 'fault-on', fault: { kind: 'node-off', node: 'pve3' } });
  await lab.hub('scan');
  const before = await listWarnings(lab);
  await scanWithChange(lab, 0, (guest) => Promise.all([remove(lab, guest), add(lab, guest, '2G', false)]));
  expect(await listWarnings(lab)).toEqual(before);
});

test.each(guests)(
  'a $type template has no lost disk while its deletion is running',
  async ({ vmid, type }) => {
    const lab = await openLab();
    await lab.hub('scan');
    // Proxmox deletes the disks first, and the configuration last.
    const name = `base-${vmid}-disk-0`;
    await lab.apply({ do: 'remove-volume', storage: 'local-lvm', node: 'pve1', name });
    const handle = lab.simulator.handle.bind(lab.simulator);
    const task = { node: 'pve1', type: type === 'qemu' ? 'qmdestroy' : 'vzdestroy', id: String(vmid) };
    const upid = `UPID:pve1:00000001:00000001:00000001:${task.type}:${vmid}:root@pam:`;
    const body = JSON.stringify({ data: [{ ...task, upid, user: 'root@pam', starttime: 1 }] });
    const spy = vi.spyOn(lab.simulator, 'handle').mockImplementation(async (request) => ({
      ...(await handle(request)),
      ...(request.path.includes('/pve1/tasks?source=active') && { body }),
    }));
    await lab.hub('scan');
    expect((await listWarnings(lab)).join()).not.toContain('DISK_MISSING');

    // The task has failed, and left the guest behind.
    spy.mockRestore();
    await lab.hub('scan');
    expect((await listWarnings(lab)).join()).toContain('DISK_MISSING');
  },
);
