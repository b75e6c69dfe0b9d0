import { expect, test } from 'vitest';
import { openScenario } from '../support/environment/scenario.ts';

const familiesWith = (cloudConfig: object) => [
  { name: 'linux', source: { cluster: 'lab', image: 'debian-13', cloudConfig } },
];

test('`template-hub config check` names the entries of a cloud-config that clones undo or that end the build', async () => {
  const scenario = await openScenario('one-template', { families: familiesWith({ hostname: 'a' }) });
  expect(await scenario.hub('config', 'check')).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('source.cloudConfig.hostname'),
  });

  scenario.configure({}, { families: familiesWith({ runcmd: ['apt-get update', 'reboot'] }) });
  const refused = await scenario.hub('config', 'check');
  expect(refused.code).not.toBe(0);
  expect(refused.stderr).toContain('families[0].source.cloudConfig.runcmd');
});
