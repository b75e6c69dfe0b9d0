import { expect, test } from 'vitest';
import { listRows, queryClones } from '../../workflows/support/clones.ts';
import { openSite, settleMs } from './support.ts';

const cloneCount = 2000;
const firstVmid = 20_000;

/** Opens a site with 2,000 descendants of the replica, and records the paths that Proxmox is asked for. */
async function openLargeSite() {
  const paths: string[] = [];
  const site = await openSite({ onRequest: ({ path }) => paths.push(path) });
  const { simulator } = site.lab;
  const listGuests = () => simulator.state().clusters.flatMap(({ guests }) => guests);
  const replica = await site.findReplica();
  const description = listGuests().find(({ vmid }) => vmid === replica.vmid)?.config['description'] ?? '';
  for (let index = 0; index < cloneCount; index += 1) {
    const guest = { vmid: firstVmid + index, node: `pve${1 + (index % 2)}`, config: { description } };
    await simulator.control({ do: 'add-guest', guest });
  }
  await site.lab.sleep(settleMs);
  return { ...site, paths, listGuests };
}

test('an answer for 2,000 guests takes one request per guest and at most ten others', async ({
  annotate,
}) => {
  const { lab, original, paths, listGuests } = await openLargeSite();
  paths.length = 0;
  const startedAt = performance.now();
  const answer = await queryClones(lab, original.vmid);
  await annotate(
    `The answer took ${Math.round(performance.now() - startedAt)} ms and ${paths.length} requests`,
  );
  expect(listRows(answer)).toHaveLength(cloneCount);
  expect(await queryClones(lab, original.vmid)).toEqual(answer);
  const vmids = paths.flatMap((path) => /\/qemu\/(\d+)\//.exec(path)?.[1] ?? []);
  expect(new Set(vmids).size).toBe(vmids.length);
  expect(vmids.length).toBeLessThanOrEqual(listGuests().length);
  expect(paths.length - vmids.length).toBeLessThanOrEqual(10);
});

test('a running copy finishes while 2,000 slow guests are being read', async () => {
  const { lab, admin, original, paths, listGuests } = await openLargeSite();
  const { vmid, label } = await admin.make({ name: 'trixie' });
  const isCloning = () => paths.some((path) => path.endsWith(`/${vmid}/clone`));
  for (let ms = 0; ms < settleMs && !isCloning(); ms += 250) await lab.sleep(250);
  expect(isCloning()).toBe(true);
  const slow = /\/qemu\/2\d{4}\/config/;
  await lab.simulator.control({
    do: 'fault-on',
    fault: { kind: 'slow-answers', ms: 250, path: slow.source },
  });
  paths.length = 0;

  expect(listRows(await queryClones(lab, original.vmid))).toHaveLength(cloneCount);
  // If the copy's requests had waited behind the reading, the conversion would come after it.
  const conversion = paths.findIndex((path) => path.endsWith('/template'));
  expect(conversion).toBeGreaterThan(paths.findIndex((path) => slow.test(path)));
  expect(conversion).toBeLessThan(cloneCount / 2);
  expect(listGuests().filter(({ name }) => name === 'trixie-replica')).toMatchObject([{ template: true }]);
  expect(await lab.readLabel(await admin.resolve('trixie', 'pve2'))).toBe(label);
});
