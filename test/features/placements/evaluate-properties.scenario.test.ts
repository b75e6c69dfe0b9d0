import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { evaluateCluster } from '../../../src/features/placements/evaluate.ts';
import type { SnapshotTemplate } from '../../../src/features/placements/index.ts';
import { propertyRuns } from '../../support/property-runs.ts';
import { shuffles, worlds } from './arbitraries.ts';
import { buildSnapshot, getShownName, traceRenames, type World } from './world.ts';

const runs = { numRuns: propertyRuns(5000) };

const hasAlias = (row: SnapshotTemplate) => /^os(-pve\d)?$/.test(getShownName(row));

function isSafe({ integrity, buildId }: SnapshotTemplate, { revoked = [] }: World): boolean {
  return ['VERIFIED', 'OUTDATED'].includes(integrity) && !revoked.some((id) => buildId === `build-${id}`);
}

test('a node with a safe holder has its alias after every rename', async () => {
  await fc.assert(
    fc.property(worlds, shuffles, (world, shuffle) => {
      const holders = world.templates.filter((row) => row.assignedName !== null && isSafe(row, world));
      // With shared storage, a holder on any node serves an alias that is the same on all of them.
      const isShared =
        world.policy?.sharedStorage === 'skip' &&
        world.templates.some((row) => row.versionId === world.channels?.['stable'] && row.onSharedStorage);
      for (const { templates } of traceRenames(world, shuffle)) {
        const lost = holders.filter(
          ({ node, assignedName }) =>
            !templates.some(
              (row) =>
                row.assignedName === assignedName &&
                isSafe(row, world) &&
                (row.node === node || (isShared && row.onSharedStorage)),
            ),
        );
        expect(lost).toEqual([]);
      }
    }),
    runs,
  );
});

test("only a sound copy of the channel's version is given an alias, and each node ends with at most one holder", async () => {
  await fc.assert(
    fc.property(worlds, shuffles, (world, shuffle) => {
      const states = traceRenames(world, shuffle);
      const given = states
        .slice(1)
        .flatMap(({ templates }, index) =>
          templates.filter((row) => hasAlias(row) && !states[index]?.templates.includes(row)),
        );
      const wanted = {
        buildId: `build-${world.channels?.['stable']}`,
        state: 'PRESENT',
        integrity: 'VERIFIED',
      };
      expect(given).toMatchObject(given.map(() => wanted));
      const holders = (states.at(-1)?.templates ?? []).filter((row) => hasAlias(row) && row.vmid !== 900);
      expect(holders.filter((row) => !isSafe(row, world) || row.assignedName === null)).toEqual([]);
      expect(new Set(holders.map(({ node }) => node)).size).toBe(holders.length);
    }),
    runs,
  );
});

test('the evaluation does not depend on the order of rows', async () => {
  await fc.assert(
    fc.property(worlds, shuffles, (world, shuffle) => {
      const { cluster, catalog } = buildSnapshot(world);
      const shuffled = {
        ...cluster,
        templates: shuffle(cluster.templates),
        nodes: shuffle(cluster.nodes),
        storages: shuffle(cluster.storages),
        blockers: shuffle(cluster.blockers),
      };
      expect(evaluateCluster(shuffled, catalog)).toEqual(evaluateCluster(cluster, catalog));
    }),
    { numRuns: propertyRuns(200) },
  );
});
