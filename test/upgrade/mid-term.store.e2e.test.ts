/** Continues the term in which 0.11.0 was killed. `record-mid-term.ts` shows what it had done. */
import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { worldSchema } from '../../src/simulator/world/schema.ts';
import { listDisks, listGuests } from '../campaigns/fault/sweep/world.ts';
import { readReleaseFile } from '../store/support/release-databases.ts';
import { loadRelease } from './support/load-release.ts';
import { bases, classIds } from './support/mid-term.ts';
import { openSite, type Site } from './support/site.ts';

const release = 'mid-term-0.11.0';
const stateSchema = z.object({ now: z.number(), clustersFile: z.looseObject({}), world: worldSchema });
const mebibyte = 1024 ** 2;

async function upgrade(): Promise<Site> {
  const { folder, url, provider } = await loadRelease(release);
  const state = stateSchema.parse(JSON.parse(readReleaseFile(release, `${provider}.json`)));
  const site = await openSite({ ...state, now: state.now + 600_000, folder, databaseUrl: url });
  onTestFinished(() => site.drive(site.hub.stop()));
  return site;
}

async function start(site: Site): Promise<void> {
  await site.drive(site.hub.start());
  await site.settle();
}

/** Lets a scheduled scan and run pass, without any request. */
async function wait(site: Site): Promise<void> {
  site.clock.skip(31 * 60_000);
  await site.drive(site.clock.sleep(90_000));
  await site.settle();
}

function readGuests({ simulator }: Site) {
  const state = simulator.state();
  return listGuests(state).map((guest) => {
    const { image = '', size = 0 } = listDisks(state, guest)[0]?.volume ?? {};
    return { ...guest, image, diskMiB: size / mebibyte, memory: guest.config['memory'] };
  });
}

/** Returns the template that a student gets on a node, if any. */
async function lookUp(site: Site, name: keyof typeof bases, node = 'pve2') {
  const vmid = await site.resolve(bases[name], node);
  return readGuests(site).find((guest) => guest.vmid === vmid && guest.node === node);
}

async function listWarnings(site: Site) {
  return (await site.listProblems()).filter(({ severity }) => severity !== 'INFO');
}

/** Lists the copies that differed from their bases before the upgrade. Call it before the start. */
function listDiffering(site: Site): number[] {
  return readGuests(site)
    .filter(({ image, node }) => ['corrected', 'tampered'].includes(image) && node === 'pve2')
    .map(({ vmid }) => vmid);
}

test('the migration gives the order to the replicated bases of existing classes', async () => {
  const { prisma } = await upgrade();
  const { single: _single, ended: _ended, ...replicated } = bases;
  const ordered = await prisma.template.findMany({ where: { replicate: true }, orderBy: { vmid: 'asc' } });
  expect(ordered.map(({ vmid }) => vmid)).toEqual(Object.values(replicated));
});

test('only the copies that already differ are withdrawn and reported, and nothing is copied again', async () => {
  const site = await upgrade();
  const differing = listDiffering(site);
  const listOthers = () =>
    readGuests(site).filter(({ image }) => !['corrected', 'tampered', 'unfinished'].includes(image));
  const before = listOthers();
  expect(before.map(({ name }) => name)).toContain('ended-replica');
  expect(before.map(({ config }) => config['boot'])).toContain('order=scsi0;ide2');
  expect(await listWarnings(site)).toEqual([]);

  await start(site);
  await wait(site);

  expect(listOthers()).toEqual(before);
  for (const name of ['autostart', 'iso', 'bootdisk', 'password', 'container', 'unfinished'] as const)
    expect(await lookUp(site, name)).toMatchObject({ image: name });
  expect(await lookUp(site, 'unfinished', 'pve3')).toMatchObject({ image: 'unfinished' });
  expect(
    await site.prisma.replicationStep.findMany({ where: { sourceVmid: bases.unfinished } }),
  ).toMatchObject([
    { kind: 'CLASS_BASE', phase: 'DONE' },
    { kind: 'CLASS_BASE', phase: 'DONE' },
  ]);
  for (const name of ['single', 'ended', 'corrected', 'tampered'] as const)
    expect(await lookUp(site, name), name).toBeUndefined();
  const reported = (await listWarnings(site)).map(({ message }) => message).join();
  expect(differing.filter((vmid) => reported.includes(String(vmid)))).toHaveLength(2);

  for (const vmid of differing) await site.apply('discardTemplateEdits', { vmid });
  await wait(site);
  expect(await lookUp(site, 'corrected')).toMatchObject({ image: 'corrected', memory: '2048' });
  expect(await lookUp(site, 'tampered')).toMatchObject({ image: 'tampered', memory: '512' });
  expect(await listWarnings(site)).toEqual([]);
  expect(listOthers()).toEqual(before);
  expect(site.errors).toEqual([]);
});

test('the bases are then maintained until their classes are deleted', async () => {
  const site = await upgrade();
  const { control } = site.simulator;
  for (const vmid of listDiffering(site)) await control({ do: 'remove-guest', vmid, task: true });
  await start(site);

  const edited = ['autostart', 'iso', 'bootdisk', 'container'] as const;
  for (const name of edited)
    await control({ do: 'set-guest', vmid: bases[name], config: { memory: '1024' } });
  await control({ do: 'set-guest', vmid: bases.password, config: { cipassword: 'second' } });
  await control({ do: 'resize-disk', vmid: bases.unfinished, size: '128M' });
  await wait(site);

  for (const name of edited) expect(await lookUp(site, name)).toMatchObject({ image: name, memory: '1024' });
  expect(await lookUp(site, 'password')).toMatchObject({ config: { cipassword: 'second' } });
  expect(await lookUp(site, 'corrected')).toMatchObject({ image: 'corrected', memory: '2048' });
  for (const node of ['pve2', 'pve3'])
    expect(await lookUp(site, 'unfinished', node)).toMatchObject({ image: 'unfinished', diskMiB: 128 });
  expect(await listWarnings(site)).toEqual([]);

  for (const vmid of [501, 506]) await control({ do: 'remove-guest', vmid, task: true });
  await site.apply('deleteClass', { classId: classIds.allNodes, confirm: 'Networks' });
  await site.apply('deleteClass', { classId: classIds.twoNodes, confirm: 'Linux' });
  await wait(site);
  const copies = readGuests(site).filter(({ node }) => node !== 'pve1');
  expect(copies.map(({ name }) => name)).toEqual(['ubuntu-replica', 'ubuntu-replica']);
  expect(site.errors).toEqual([]);
});

test('a class is reported only once it has lost the last of its bases', async () => {
  const site = await upgrade();
  const listAfterDeleting = async (vmids: readonly number[]) => {
    for (const vmid of vmids) await site.simulator.control({ do: 'remove-guest', vmid, task: true });
    await wait(site);
    site.clock.skip(2 * 3_600_000);
    await wait(site);
    return (await listWarnings(site)).filter(({ key }) => key.includes('CLASS_BASE_MISSING'));
  };
  const readSettings = async () => {
    const { settings } = await site.prisma.class.findUniqueOrThrow({ where: { id: classIds.twoNodes } });
    return z.looseObject({}).parse(JSON.parse(settings));
  };
  const before = await readSettings();
  await start(site);

  const { autostart: _autostart, unfinished: _unfinished, single, ...others } = bases;
  expect(await listAfterDeleting(Object.values(others))).toEqual([]);
  expect(await listAfterDeleting([single])).toMatchObject([
    { message: expect.stringMatching(/"Linux".*single \(405\)/) },
  ]);
  expect(await readSettings()).toEqual({ ...before, lostBase: expect.objectContaining({ vmid: single }) });
  expect(site.errors).toEqual([]);
});
