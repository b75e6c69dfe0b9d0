import { expect, test } from 'vitest';
import { createProgressReporter } from '../../scripts/progress-reporter.ts';

test('progress is printed after the first file and then every five seconds, with the number of failures', () => {
  const lines: string[] = [];
  let seconds = 0;
  const reporter = createProgressReporter((line) => lines.push(line), { now: () => seconds * 1000 });
  reporter.onTestRunStart(Array.from({ length: 12 }));
  for (; seconds < 12; seconds++) reporter.onTestModuleEnd({ ok: () => seconds !== 7 });
  expect(lines.map((line) => line.match(/\d+/g)?.map(Number))).toEqual([
    [1, 12],
    [6, 12],
    [11, 12, 1],
  ]);
});
