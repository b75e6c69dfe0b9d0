/** Continues from the link and the two clusters that 0.12.0 has left in `record-links.ts`. */
import { expect, test } from 'vitest';
import { z } from 'zod';
import type { Simulator } from '../../src/simulator/simulator.ts';
import { listDisks, listGuests } from '../campaigns/fault/sweep/world.ts';
import type { NamesakeSite } from '../features/placements/support/namesake-site.ts';
import { release, rename, sources } from './support/links.ts';
import { upgradeSite } from './support/upgrade-site.ts';

/** The image that each name gives on both nodes of the target, or null for none. */
const expectedImages = {
  debian: 'debian',
  ubuntu: 'ubuntu-2',
  'ubuntu-old': 'ubuntu-1',
  'ubuntu-new': null,
  stable: 'alpine-2',
  testing: 'alpine-1',
  tools: 'tools-1',
  shop: 'own-shop',
  // 0.12.0 has taken this name from the target's own template. The upgrade does not move it again.
  web: 'web-2',
  legacy: 'legacy',
  // Replicas of the target's deleted templates hold these names, so the link's copies keep theirs.
  db: null,
  postgres: 'postgres',
  cache: null,
  redis: 'redis',
};

/** The guests of both clusters with their images, and the tasks that have copied, moved or removed one. */
function readContents(simulator: Simulator) {
  const state = simulator.state();
  const guests = listGuests(state).map((guest) => {
    const image = listDisks(state, guest)[0]?.volume?.image;
    return `${guest.vmid} on ${guest.node}: ${image}`;
  });
  const tasks = state.clusters
    .flatMap((cluster) => cluster.tasks)
    .filter(({ type }) => /clone|migrate|tunnel|destroy/.test(type))
    .map(({ upid }) => upid);
  return { guests, tasks };
}

/** Upgrades, and lets more days pass than any image is kept by default. */
async function upgrade(patch?: 'pause.sql') {
  let recorded: ReturnType<typeof readContents> | undefined;
  let recordedNames: string[] = [];
  const { site } = await upgradeSite(release, {
    moreEdgeNodes: ['edge2'],
    patch,
    beforeStart: async (simulator) => {
      recorded = readContents(simulator);
      recordedNames = listGuests(simulator.state()).map(({ name }) => name);
    },
  });
  await site.settle(10 * 24);
  return { site, recorded, recordedNames };
}

async function expectImages(site: NamesakeSite, images: Record<string, string | null>): Promise<void> {
  for (const [name, image] of Object.entries(images))
    expect.soft(await site.lookUp(name, 'edge'), name).toEqual([image, image]);
}

async function listProblems({ hub }: NamesakeSite) {
  const shape = z.array(
    z.object({ clusterId: z.string(), code: z.string(), severity: z.string(), message: z.string() }),
  );
  return hub.query('{ result: problems { clusterId code severity message } }', {}, shape);
}

function problem(clusterId: string, code: string, severity: string, template: string) {
  const message: unknown = expect.stringMatching(`\\b${template}\\b`);
  return { clusterId, code, severity, message };
}

async function expectProblems(site: NamesakeSite, expected: ReturnType<typeof problem>[]): Promise<void> {
  const problems = await listProblems(site);
  expect.soft(problems).toEqual(expect.arrayContaining(expected));
  expect.soft(problems).toHaveLength(expected.length);
}

const expectedProblems = [
  problem('lab', 'ORIGINAL_MISSING', 'WARNING', 'legacy'),
  problem('edge', 'ORIGINAL_MISSING', 'INFO', 'legacy'),
  problem('edge', 'ORIGINAL_MISSING', 'WARNING', 'db'),
  problem('edge', 'ORIGINAL_MISSING', 'WARNING', 'cache'),
  problem('edge', 'ORIGINAL_MISSING', 'WARNING', 'mail'),
  problem('edge', 'LINK_NAME_DIFFERS', 'WARNING', 'db'),
  problem('edge', 'LINK_NAME_DIFFERS', 'WARNING', 'cache'),
  problem('edge', 'LINK_NAME_DIFFERS', 'WARNING', 'tools'),
  problem('edge', 'LINK_NAME_DIFFERS', 'INFO', 'shop'),
  problem('edge', 'SAME_NAME_OLDER', 'WARNING', 'web'),
];

test('stale names change without a transfer or a removal, and the others are reported', async () => {
  const { site, recorded } = await upgrade();
  expect.soft(readContents(site.simulator)).toEqual(recorded);
  await expectImages(site, expectedImages);
  await expectProblems(site, expectedProblems);

  await site.simulator.control(rename(sources.mail, 'mail'));
  await site.settle(10 * 24);
  expect.soft(readContents(site.simulator)).toEqual(recorded);
  await expectImages(site, { mail: null, postfix: 'postfix' });
  await expectProblems(site, [...expectedProblems, problem('edge', 'LINK_NAME_DIFFERS', 'WARNING', 'mail')]);
});

test('a link that was paused before the upgrade renames no copy until it is resumed', async () => {
  const { site, recorded, recordedNames } = await upgrade('pause.sql');
  expect.soft(readContents(site.simulator)).toEqual(recorded);
  const renamed = site.listGuests().filter(({ name }, index) => name !== recordedNames[index]);
  // The pause does not concern the target's own replicas, which 0.12.0 had wrongly withdrawn as outdated.
  expect.soft(renamed.map(({ name }) => name)).toEqual(['db-replica', 'cache-replica']);

  expect(await site.hub.mutate('resumeLink', { fromClusterId: 'lab', toClusterId: 'edge' })).toBeUndefined();
  await site.settle(1);
  expect.soft(readContents(site.simulator)).toEqual(recorded);
  await expectImages(site, expectedImages);
  await expectProblems(site, expectedProblems);
});
