import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { firstSteps } from '../../../../src/dashboard/texts/overview.ts';

const readme = readFileSync('README.md', 'utf8');

test('the dashboard shows the same setup commands as the README', () => {
  expect(readme).toContain(firstSteps.role);
  for (const command of firstSteps.start.split('\n')) {
    const [, ...args] = command.split(' ');
    expect(readme).toMatch(new RegExp(`hub (?:-- )?${args.join(' ').replace(' lab', '')}`));
  }
  const entry = firstSteps.file.split('\n').filter((line) => line.includes(':'));
  expect(entry).toHaveLength(4);
  for (const line of entry) expect(readme).toContain(line);
});
