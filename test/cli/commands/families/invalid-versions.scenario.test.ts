import { expect, onTestFinished, test } from 'vitest';
import { openCliEnvironment } from '../../../support/environment/cli-environment.ts';

test('the "family show" and "doctor" commands report versions that are invalid for the family\'s sort order', async () => {
  const family = {
    name: 'ubuntu',
    originals: { names: ['ubuntu--*'] },
    version: { pattern: 'ubuntu--(?<version>.+)', order: 'DATE' },
    keep: { versions: 2 },
  };
  const scenario = await openCliEnvironment('day-first-versions', { families: [family] });
  onTestFinished(() => scenario.close());
  await scenario.hub('scan');
  const warning = expect.stringContaining('07-12-2026');
  expect(await scenario.hubJson('family', 'show', 'ubuntu')).toMatchObject({
    warnings: expect.arrayContaining([warning]),
  });
  expect(await scenario.hubJson('doctor')).toMatchObject([
    {
      checks: expect.arrayContaining([
        {
          level: 'warn',
          subject: 'family ubuntu',
          message: warning,
          commands: ['template-hub family show ubuntu'],
        },
      ]),
    },
  ]);
});
