/** Tests that channels and lookups give the version that someone chose. */
import { expect, test } from 'vitest';
import { familyOf, openScenario } from '../../support/environment/scenario.ts';

/** Opens a family that keeps one version: `stable` is on 1.0.0 (9000), 2.0.0 (9001) is retired, `latest` is on 2.1.0. */
async function openRetired() {
  const scenario = await openScenario('one-template', {
    families: [familyOf('debian', { keep: { versions: 1 } })],
  });
  const family = (command: string, ...args: string[]) => scenario.hub('family', command, 'debian', ...args);
  await scenario.run();
  await family('promote', '1.0.0', 'stable');
  for (const [vmid, version] of [
    [9001, '2.0.0'],
    [9002, '2.1.0'],
  ] as const) {
    await scenario.add(vmid, `debian-${version}`);
    await scenario.run();
  }
  await scenario.run();
  expect(await scenario.resolve('debian@2.0.0', 'pve2')).toBeNull();
  return { ...scenario, family };
}

const lacking = /pve2[^]*no\s+copy\s+of\s+version\s+2\.0\.0/;

test.each([
  ['rollback', 'latest', '--yes'],
  ['revoke', '2.1.0', '--reason', 'Does not boot'],
])(
  'after "family %s", latest serves the retired version that was named, and no other',
  async (command, ...args) => {
    const scenario = await openRetired();
    const { stdout } = await scenario.family(command, ...args);
    expect(stdout).toContain('returns to version 2.0.0');
    expect(await scenario.resolve('debian', 'pve1')).toBe(9001);
    expect(await scenario.resolve('debian', 'pve2')).toBeNull();
    expect(stdout).toMatch(lacking);
    await scenario.run();
    const copy = await scenario.resolve('debian@2.0.0', 'pve2');
    expect([copy, await scenario.resolve('debian', 'pve2')]).toEqual([expect.any(Number), copy]);
  },
);

test('a move to a version names the nodes that lack it', async () => {
  const { family } = await openRetired();
  expect((await family('promote', '2.0.0', 'stable', '--force', '--dry-run')).stdout).toMatch(lacking);
  expect((await family('promote', '2.1.0', 'stable')).stdout).not.toContain('no copy');
  expect((await family('rollback', 'stable')).stdout).not.toContain('no copy');
});
