/** Continues from the three previous images that 0.9.0 has kept in `record-previous-images.ts`. */
import { expect, test } from 'vitest';
import { z } from 'zod';
import { querySql } from '../store/support/release-databases.ts';
import { loadRelease } from './support/load-release.ts';
import { upgradeSite } from './support/upgrade-site.ts';

const release = 'previous-images-0.9.0';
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
