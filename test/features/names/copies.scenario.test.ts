import { expect, test } from 'vitest';
import { familyOf, labToEdge, openScenario } from '../../support/environment/scenario.ts';

const talos = {
  name: 'talos',
  originals: { tags: ['talos_*'] },
  version: { from: 'TAG', pattern: 'talos_(?<version>.+)' },
};

test('a link copy without tags stays in a family that selects by tag', async () => {
  const scenario = await openScenario('link', { families: [talos], links: [labToEdge] });
  await scenario.set(9000, { tags: 'talos_v1' });
  await scenario.run();
  await scenario.run();
  const copies = scenario.guests('edge');
  expect(copies.map(({ config }) => [config['name'], config['tags']])).toEqual([
    ['debian-1.0.0', undefined],
    ['debian-1.0.0-replica', undefined],
  ]);
  const resolve = () =>
    scenario.hubJson('template', 'resolve', 'talos@v1', '--cluster', 'edge', '--node', 'edge1');
  expect(await resolve()).toMatchObject({ vmid: copies[0]?.vmid });
  await scenario.delete(9000);
  await scenario.run();
  expect(await resolve()).toMatchObject({ vmid: copies[0]?.vmid });
});

test('a template that was derived from a family member loses only its channel tags', async () => {
  const scenario = await openScenario('one-template', {
    families: [familyOf('debian', { channels: 'tags' })],
  });
  await scenario.run();
  await scenario.admin('POST', '/nodes/pve1/qemu/9000/clone', { newid: '500', name: 'docker', full: '1' });
  await scenario.admin('POST', '/nodes/pve1/qemu/500/template');
  const readTags = () => scenario.guests().find(({ vmid }) => vmid === 500)?.config['tags'];
  expect(readTags()).toBe('channel-latest;debian');
  await scenario.run();
  expect(readTags()).toBe('debian');
});

test("a link copy keeps only the tags by which its cluster's policy selects templates", async () => {
  const policy = { templates: { include: { tags: ['gold'] } } };
  const scenario = await openScenario('link', { policy, links: [labToEdge] });
  await scenario.set(9000, { tags: 'gold;k8s' });
  await scenario.run();
  await scenario.run();
  expect(scenario.guests('edge').map(({ config }) => config['tags'])).toEqual(['gold', undefined]);
});
