import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { firstSteps } from '../../../../src/dashboard/texts/overview.ts';

const readme = readFileSync('README.md', 'utf8');

test('the dashboard shows the same setup commands as the README', () => {
  for (const command of Object.values(firstSteps)) expect(readme).toContain(command);
});
