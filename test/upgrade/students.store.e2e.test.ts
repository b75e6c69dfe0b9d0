/** Continues the classes that 0.14.0 left in mid-term. `record-students.ts` shows what it had done. */
import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { readImageSummaries } from '../../src/features/classes/index.ts';
import { worldSchema } from '../../src/simulator/world/schema.ts';
import { listDisks, listGuests } from '../campaigns/fault/sweep/world.ts';
import { readReleaseFile } from '../store/support/release-databases.ts';
import { loadRelease } from './support/load-release.ts';
import { openSite } from './support/site.ts';
import { bases, classIds } from './support/students.ts';

const release = 'students-0.14.0';
const stateSchema = z.object({ now: z.number(), clustersFile: z.looseObject({}), world: worldSchema });

type ClassName = keyof typeof classIds;

test('added and reset students get the image of their class, and an uncertain class asks once', async () => {
  const { folder, url, provider } = await loadRelease(release);
  const state = stateSchema.parse(JSON.parse(readReleaseFile(release, `${provider}.json`)));
  const site = await openSite({ ...state, now: state.now + 600_000, folder, databaseUrl: url });
  onTestFinished(() => site.drive(site.hub.stop()));
  const summaries = await readImageSummaries(site.prisma, Object.values(classIds));
  expect(Object.values(classIds).map((id) => summaries.get(id)?.others.size)).toEqual([0, 0, 1, 0, 0]);
  await site.drive(site.hub.start());
  await site.settle();

  const listImages = (name: ClassName) => {
    const now = site.simulator.state();
    return listGuests(now)
      .filter((guest) => new RegExp(`^${name}-\\d$`).test(guest.name ?? ''))
      .toSorted((a, b) => a.vmid - b.vmid)
      .map((guest) => listDisks(now, guest)[0]?.volume?.image);
  };
  const add = (name: ClassName, baseVmid?: number) =>
    site.apply('addStudents', { classId: classIds[name], count: 1, baseVmid });
  const reset = (name: ClassName) => site.apply('resetStudents', { classId: classIds[name], numbers: [2] });

  // The third student is the first on pve3, which needs a base with the image of an earlier build.
  await site.apply('updateClass', { classId: classIds.plain, nodes: [] });
  const images = [
    ['plain', 'ubuntu'],
    ['registered', 'course'],
    ['published', 'published'],
  ] as const;
  for (const [name, image] of images) {
    await add(name);
    await reset(name);
    expect(listImages(name)).toEqual([image, image, image]);
  }
  expect(listGuests(site.simulator.state()).find(({ name }) => name === 'plain-3')?.node).toBe('pve3');

  await expect(add('mixed')).rejects.toMatchObject({ code: 'INVALID_INPUT' });
  expect(new Set(listImages('mixed'))).toEqual(new Set(['single', 'ubuntu']));

  await expect(reset('uncertain')).rejects.toMatchObject({ code: 'INVALID_INPUT' });
  await add('uncertain', bases.second);
  await reset('uncertain');
  expect(listImages('uncertain')).toEqual(['first', 'second', 'second']);
  expect(await site.prisma.replicationRun.count({ where: { outcome: { not: 'SUCCEEDED' } } })).toBe(0);
  expect(site.errors).toEqual([]);
});
