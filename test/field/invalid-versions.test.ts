import { expect, onTestFinished, test } from 'vitest';
import { openField } from './support/open-field.ts';

test('the "family show" and "doctor" commands report versions that are invalid for the family\'s sort order', async () => {
  const family = {
    name: 'ubuntu',
    originals: { names: ['ubuntu--*'] },
    version: { pattern: 'ubuntu--(?<version>.+)', order: 'DATE' },
    keep: { versions: 2 },
  };
  const field = await openField('day-first', { families: [family] });
  onTestFinished(() => field.close());
  await field.hub('scan');
  const warning = expect.stringContaining('07-12-2026');
  expect(await field.hubJson('family', 'show', 'ubuntu')).toMatchObject({
    warnings: expect.arrayContaining([warning]),
  });
  expect(await field.hubJson('doctor')).toMatchObject([
    { checks: expect.arrayContaining([{ level: 'warn', subject: 'family ubuntu', message: warning }]) },
  ]);
});
