/** Copies whose notes someone overwrites, on a server with default settings. */
import { expect, test } from 'vitest';
import { z } from 'zod';
import { minute, openFollowedCluster, type FollowedCluster } from '../../app/support/followed-cluster.ts';
import { buildTemplate, original, token } from '../../campaigns/fault/sweep/world.ts';
import { adviceFields, adviceSchema } from '../../support/remedies.ts';
import { guardedDestroy, remedySchema } from './support/remedies.ts';

const places = [
  { role: 'replica', id: 'lab', node: 'pve2', link: undefined },
  { role: 'link copy', id: 'edge', node: 'edge1', link: { from: 'lab', to: 'edge', token } },
];
const problemSchema = adviceSchema.extend({ message: z.string(), remedies: z.array(remedySchema) });

async function readLostMarkers(cluster: FollowedCluster) {
  const problems = await cluster.query(
    `{ result: problems { message ${adviceFields} } }`,
    z.array(problemSchema),
  );
  return problems.filter(({ code }) => code === 'MARKER_LOST');
}

async function openWithLostMarker({ id, node, link }: (typeof places)[number]) {
  const cluster = await openFollowedCluster({ link });
  const vmid = cluster.listTemplates(original.name).find((guest) => guest.node === node)?.vmid ?? 0;
  const overwrite = async () => {
    await cluster.change({ do: 'set-guest', cluster: id, vmid, config: { description: 'Host: a' } });
    await cluster.installation.mutate('scanCluster', { clusterId: id });
    await cluster.wait(minute);
  };
  await overwrite();
  return { cluster, vmid, overwrite };
}

async function rebuild(cluster: FollowedCluster, build: number) {
  const guest = buildTemplate(original, { image: `build${build}` });
  const uuid = `00000000-0000-4000-9000-00000000000${build}`;
  const config = { ...guest.config, smbios1: `uuid=${uuid}`, vmgenid: uuid };
  await cluster.change(
    { do: 'remove-guest', vmid: original.vmid, task: true },
    { do: 'add-guest', guest: { ...guest, config } },
  );
  await cluster.wait(4 * minute);
}

async function countLaterRuns(cluster: FollowedCluster) {
  const before = (await cluster.readRuns()).length;
  await cluster.wait(10 * minute);
  return (await cluster.readRuns()).length - before;
}

test.each(places)('a $role without its marker is reported until it is deleted', async (place) => {
  const { cluster, vmid, overwrite } = await openWithLostMarker(place);
  expect(await readLostMarkers(cluster)).toMatchObject([{ commands: [] }]);

  for (const build of [1, 2]) {
    await rebuild(cluster, build);
    await overwrite();
  }
  const problems = await readLostMarkers(cluster);
  expect(problems).toHaveLength(1);
  // A link's target keeps no previous images.
  expect(problems[0]?.remedies.at(-1)).toMatchObject({
    commands: [guardedDestroy(vmid, place.node)],
    deletesLastCopies: place.role === 'link copy',
  });
  expect(problems[0]?.message.match(/outdated-\d+-/g)).toHaveLength(1);
  expect(await countLaterRuns(cluster)).toBe(0);

  await cluster.change({ do: 'remove-guest', cluster: place.id, vmid, task: true });
  await cluster.wait(minute);
  expect(await cluster.readWarnings()).toEqual([]);
});

test.each(places)('an edit reaches the node of a $role without its marker', async (place) => {
  const { cluster } = await openWithLostMarker(place);
  await cluster.change({ do: 'set-guest', vmid: original.vmid, config: { ciuser: 'alice' } });
  await cluster.wait(4 * minute);
  const onNode = cluster.listTemplates(original.name).filter(({ node }) => node === place.node);
  expect(onNode).toMatchObject([{ config: { ciuser: 'alice' } }]);
  expect(await countLaterRuns(cluster)).toBe(0);
});
