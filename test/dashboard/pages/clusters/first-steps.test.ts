import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const readme = readFileSync('README.md', 'utf8');
const page = readFileSync('src/dashboard/pages/clusters/first-steps.tsx', 'utf8');

test('the dashboard shows the setup commands of the README', () => {
  const commands = page.match(/(?<=<Snippet text=")[^"]+/g) ?? [];
  expect(commands).toHaveLength(2);
  for (const command of commands) {
    expect(command).toMatch(/^template-hub /);
    expect(readme).toContain(command);
  }
});
