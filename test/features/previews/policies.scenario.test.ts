/** Tests the preview of a policy, from the command line to the guests in Proxmox. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { z } from 'zod';
import type { ReplicationPolicyInput } from '../../../src/features/placements/index.ts';
import { chunk } from '../../../src/store/chunk.ts';
import { familyOf, openScenario } from '../../support/environment/scenario.ts';
import { withLowVmids } from '../../support/low-vmids.ts';
import { createRandom } from '../replication/support/random.ts';
import {
  effectsSchema,
  passEightDays,
  runHub,
  summarize,
  watchTemplates,
  type Lab,
} from './support/comparison.ts';

const previewSchema = z.object({ effects: effectsSchema, warnings: z.array(z.string()) });

async function preview(lab: Lab, ...changes: string[]) {
  return previewSchema.parse(await lab.hubJson('replicate', 'policy', 'set', 'lab', ...changes, '--dry-run'));
}

test('the preview names the deletion of the last copies, and saves nothing', async () => {
  const lab = await openScenario('one-template');
  await lab.run();
  await lab.delete(9000);
  await lab.run();
  const listChanges = watchTemplates(lab);
  const set = (...changes: string[]) =>
    runHub(lab, 'replicate', 'policy', 'set', 'lab', ...changes, '--dry-run');

  expect(await set('orphans=remove', 'keepPreviousDays=0')).toMatch(
    /\(100\) on pve2 is deleted\..*No copy of its image remains/,
  );
  expect(await set('orphans=remove')).toMatch(
    /\(100\) on pve2 is deleted\..*one replica of its image stays until/,
  );
  expect((await preview(lab, 'bandwidthLimit=51200')).effects).toEqual([]);
  await runHub(lab, 'replicate', 'policy', 'set', 'lab', 'orphans=keep');
  lab.configure({ replication: { orphans: 'remove' } });
  expect(await runHub(lab, 'replicate', 'policy', 'reset', 'lab', '--dry-run')).toContain(
    '(100) on pve2 is deleted',
  );
  await lab.run();
  expect(listChanges()).toEqual([]);
});

test('a pool, storage or exclusion that cannot work is a warning', async () => {
  const lab = await openScenario('one-template');
  await lab.admin('POST', '/pools', { poolid: 'templates' });
  await lab.hub('scan');
  const warn = (...changes: string[]) =>
    runHub(lab, 'replicate', 'policy', 'set', 'lab', ...changes, '--dry-run');

  expect(await warn('pool=tempaltes')).toMatch(/pool "tempaltes", which does not exist.*"templates"/);
  expect(await warn('storage={"*": local}')).toContain(
    '"local", which cannot hold guest disks on pve1, pve2',
  );
  expect(await warn('templates.exclude.names=[debain-*]')).toContain('"debain-*", which matches no template');
  const usable = ['pool=templates', 'storage={"*": local-lvm}', 'templates.exclude.names=[debian-*]'];
  expect((await preview(lab, ...usable)).warnings).toEqual([]);

  await runHub(lab, 'replicate', 'policy', 'set', 'lab', 'pool=gone');
  expect.soft(await warn('outdated=keep')).toContain('pool "gone", which does not exist');
  lab.configure({ replication: { pool: 'gone', storage: { '*': 'local' } } });
  expect(await runHub(lab, 'replicate', 'policy', 'reset', 'lab', '--dry-run')).toMatch(
    /"local", which cannot hold.*pool "gone", which does not exist/s,
  );
});

type Policy = ReplicationPolicyInput;

/** Keeps whatever another setting could delete. */
const cautious: Policy = { outdated: 'keep', sameName: 'separate' };

/** The changes to try for each setting. A new setting fails to compile until it is listed. */
function listChanges(now: number): Record<keyof Policy, Policy[]> {
  const later = new Date(now + 12 * 3_600_000).toISOString().slice(11, 13);
  return {
    paused: [{ paused: false, namePattern: 'resumed-<name>' }],
    mode: [{ mode: 'SELECTED' }, { mode: 'SELECTED', templates: { include: { names: ['debian-*'] } } }],
    templates: [
      { templates: { exclude: { names: ['debian-*'] } } },
      { templates: { exclude: { names: ['web-*'] } } },
    ],
    nodes: [{ nodes: { exclude: ['pve2'] } }, { nodes: { include: ['pve1'] } }],
    storage: [{ storage: { '*': 'local-lvm' } }],
    pool: [{ pool: 'templates' }],
    namePattern: [{ namePattern: '<name>-<node>' }, { namePattern: 'copy-<vmid>-<name>' }],
    tags: [{ tags: { add: ['managed'] } }, { tags: { copy: true, add: ['managed'] } }],
    vmidRange: [{ vmidRange: { first: 5000, last: 5999 } }],
    bandwidthLimit: [{ bandwidthLimit: 10_000_000 }],
    limits: [{ limits: { perCluster: 1 } }],
    schedule: [{ schedule: '0 2 * * *' }],
    quietHours: [{ quietHours: [{ from: `${later}:00`, to: `${later}:30` }] }],
    timezone: [{ timezone: 'Europe/Vienna' }],
    sharedStorage: [{ sharedStorage: 'skip' }],
    fullCloneOnly: [{ fullCloneOnly: 'replicate' }],
    copyFrom: [{ copyFrom: 'originals' }],
    reservePercent: [{ reservePercent: 0 }],
    overcommit: [{ overcommit: 100 }],
    sameName: [{ sameName: 'merge' }],
    outdated: [{ outdated: 'replace' }, { outdated: 'replace', keepPreviousDays: 0 }],
    keepPreviousDays: [
      { keepPreviousDays: 0, orphans: 'remove' },
      { keepPreviousDays: 3, orphans: 'remove' },
    ],
    orphans: [{ orphans: 'remove' }],
  };
}

/** The cluster has a family with an alias, two originals with one name, a deleted original and a rebuilt one. */
async function openCluster(): Promise<Lab> {
  const families = [familyOf('web', { aliases: { latest: 'web' }, channels: 'tags' })];
  const lab = await openScenario('one-template', { policy: cautious, families });
  await lab.admin('POST', '/pools', { poolid: 'templates' });
  await lab.add(9001, 'web-1.0.0');
  await lab.add(9002, 'twin');
  await lab.add(9003, 'twin', { node: 'pve2' });
  await lab.add(9004, 'deleted');
  await lab.add(9005, 'rebuilt');
  await lab.run();
  await lab.delete(9004);
  await lab.delete(9005);
  await lab.add(9006, 'rebuilt');
  await passEightDays(lab);
  return lab;
}

test.each([1])('each setting does what its preview lists, eight days later (seed %i)', async (seed) => {
  const random = createRandom(seed);
  const lab = await openCluster();
  const changes = Object.values(listChanges(lab.clock.now()))
    .map((choices) => ({ change: choices[Math.floor(random() * choices.length)], order: random() }))
    .sort((a, b) => a.order - b.order)
    .map(({ change }) => change);
  const file = join(lab.folder, 'policy.json');
  const seen = new Set<string>();
  // Each policy changes three settings, and undoes the three before them.
  for (const group of chunk(changes, 3)) {
    const policy: Policy = Object.assign({}, cautious, ...group);
    if ('paused' in policy) await runHub(lab, 'replicate', 'policy', 'set', 'lab', 'paused=true');
    writeFileSync(file, JSON.stringify(withLowVmids(policy)));
    const { effects } = await preview(lab, '--file', file);
    const listHappened = watchTemplates(lab);
    await runHub(lab, 'replicate', 'policy', 'set', 'lab', '--file', file);
    await passEightDays(lab);
    expect.soft(summarize(effects), JSON.stringify(policy)).toEqual(listHappened());
    for (const { kind } of effects) seen.add(kind);
  }
  expect(seen).toEqual(new Set(['DELETION', 'RENAME', 'TAGS']));
});
