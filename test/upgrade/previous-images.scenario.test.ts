/** Continues from the three previous images that 0.10.0 has kept in `record-previous-images.ts`. */
import { expect, test } from 'vitest';
import { z } from 'zod';
import { querySql } from '../store/support/release-databases.ts';
import { driveUntil } from '../support/environment/drive-until.ts';
import { moveDisks } from '../support/storage-maintenance.ts';
import { loadRelease } from './support/load-release.ts';
import { upgradeSite } from './support/upgrade-site.ts';

const release = 'previous-images-0.10.0';
const date = z.union([z.string(), z.number()]).pipe(z.coerce.date());
const datesSchema = z.array(z.object({ since: date, until: date, keptUntil: date }));

test('previous images keep their dates, and a fourth displaces none', async () => {
  const recorded = datesSchema.parse(
    await querySql(
      (await loadRelease(release)).url,
      `SELECT current_since AS since, replaced_at AS until, kept_until AS keptUntil
       FROM templates WHERE state = 'PREVIOUS' ORDER BY current_since DESC`,
    ),
  );
  const { site } = await upgradeSite(release);
  const listKept = () =>
    new Set(site.listGuests().flatMap(({ name, image }) => (name.startsWith('previous-') ? [image] : [])));
  await site.delete(500);
  await site.make(500, 'night-5', { name: 'nightly' });
  await site.settle(1);

  expect(listKept()).toEqual(new Set(['night-1', 'night-2', 'night-3', 'night-4']));
  const query = '{ result: keptImages(clusterId: "lab") { since until keptUntil } }';
  expect((await site.hub.query(query, {}, datesSchema)).slice(1)).toEqual(recorded);

  await site.settle(4 * 24);
  expect(listKept()).toEqual(new Set(['night-2', 'night-3', 'night-4']));
  expect(await site.listWarnings()).toEqual([]);
});

test('copies that were moved during the upgrade stay intact', async () => {
  const { site, recordedGuests } = await upgradeSite(release, {
    beforeStart: async (simulator, clock) => {
      const control = (step: Parameters<typeof simulator.control>[0]) =>
        driveUntil(clock, [], { promise: simulator.control(step) });
      await control({ do: 'set-storage', storage: { id: 'new', type: 'lvmthin', content: ['images'] } });
      const copies = simulator
        .state()
        .clusters.flatMap(({ guests }) => guests)
        .filter(({ vmid }) => vmid !== 500);
      for (const { vmid } of copies)
        for (const storage of ['new', 'data']) await moveDisks({ simulator, control }, { vmid, storage });
    },
  });
  await site.settle(1);

  const query = '{ result: keptImages(clusterId: "lab") { copy { integrity state } } }';
  const intact = { copy: { integrity: 'VERIFIED', state: 'PREVIOUS' } };
  expect(await site.hub.query(query, {}, z.unknown())).toEqual([intact, intact, intact]);
  expect(site.listGuests()).toHaveLength(recordedGuests.length);
  expect(await site.listWarnings()).toEqual([]);
});
