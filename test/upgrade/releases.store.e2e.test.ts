import { expect, test } from 'vitest';
import { resumableReleases } from '../store/support/release-databases.ts';
import {
  expectServed,
  expectWorkContinued,
  listGuests,
  middleReleases,
  upgrade,
} from './support/continue-release.ts';

test.each(resumableReleases.filter((release) => !middleReleases.includes(release)))(
  'a server continues the work of version %s',
  expectWorkContinued,
);

test.each([
  // 0.14.0 has reported this warning itself.
  ['0.14.0', [], ['lab/bridge-vmbr1/BRIDGE_MISSING']],
  ['0.10.0', [], []],
  // 0.10.0 has only migrated this database. Its own first run would also turn the old suffix into a prefix.
  ['0.10.0-from-0.3.0', [['debian-20261229.3-revoked-90014', 'revoked-90014-debian-20261229.3']], []],
])('upgrading %s causes no copy, rename or warning of its own', async (release, pendingRenames, known) => {
  const { site } = await upgrade(release);
  // The interrupted run still has to distribute the fourth image, which takes over the alias debian-latest.
  const listOlder = () => listGuests(site).filter(({ image }) => image !== 'image-4');
  const before = listOlder();
  const warnings = (await site.listProblems()).filter(({ severity }) => severity !== 'INFO');
  expect(warnings.map(({ key }) => key)).toEqual(known);

  await site.drive(site.hub.start());
  await site.settle();
  await site.apply('replicate', {});

  const changes = listOlder().flatMap(({ node, vmid, generation, name }) => {
    const old = before.find(
      (guest) => guest.node === node && guest.vmid === vmid && guest.generation === generation,
    );
    const isExpected = old && [name, 'debian-latest'].includes(old.name);
    return isExpected ? [] : [[old?.name, name]];
  });
  expect(changes).toEqual(pendingRenames);
  await expectServed(site, { latest: 4, stable: 2 });
});
