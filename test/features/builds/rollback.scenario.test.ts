import { expect, test } from 'vitest';
import { listProblems } from '../../../src/features/status/index.ts';
import { withFirstRemedy } from '../status/support/remedies.ts';
import { openBuildLab } from './support/build-lab.ts';

test('after a rollback, a new login is built from the image in use while the publisher has it', async () => {
  const lab = await openBuildLab({ source: { bootTest: false } });
  const { store, clock } = lab.environment;
  const listFailures = async () =>
    (await listProblems(store, clock)).filter(({ key }) => key.endsWith('BUILD_FAILED'));
  const countLogins = (user: string) =>
    lab.state().guests.filter(({ config }) => config['ciuser'] === user).length;
  await lab.settle();
  await lab.publish('faulty', { daysAgo: 5 });
  await lab.build();
  const version = await lab.newestVersion();
  await lab.families().revoke({ family: 'linux', version, reason: 'broken', actor: 'anna', isAdmin: true });

  await lab.save({ options: { ciuser: 'anna' } });
  expect(await lab.build()).toMatchObject({ errorCode: null, stepsDone: 1 });
  expect(await lab.served()).toEqual(['first', 'first']);
  expect(countLogins('anna')).toBe(2);

  lab.mirror.files.delete(lab.first.paths.image);
  expect(await lab.build()).toMatchObject({ errorCode: null, stepsTotal: 0 });
  await lab.save({ options: { ciuser: 'ben' } });
  await lab.build();
  expect((await listFailures()).map(withFirstRemedy)).toMatchObject([
    { code: 'IMAGE_REVOKED', severity: 'INFO', commands: [] },
  ]);

  await lab.publish('third');
  await lab.build();
  expect(await lab.served()).toEqual(['third', 'third']);
  expect(countLogins('ben')).toBe(2);
  expect(await listFailures()).toEqual([]);
});
