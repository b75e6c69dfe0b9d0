/** What a replica looks like if the policy says nothing. */
import { expect, test } from 'vitest';
import { openScenario } from '../../support/environment/scenario.ts';

test('a replica is named after its original, and inherits no tags', async () => {
  const scenario = await openScenario('one-template');
  await scenario.run();
  expect(scenario.guests().map(({ name, config }) => [name, config['tags']])).toEqual([
    ['debian-1.0.0', 'debian'],
    ['debian-1.0.0-replica', undefined],
  ]);
});

test('a replica joins the pool of its original', async () => {
  const scenario = await openScenario('pool');
  await scenario.run();
  expect(await scenario.admin('GET', '/cluster/resources')).toContainEqual(
    expect.objectContaining({ vmid: 100, pool: 'Templates' }),
  );
});
