import { expect, test } from 'vitest';
import { runFuzz } from './run-fuzz.ts';

test('the server responds to 2,000 generated requests without a 5xx error', async () => {
  const findings: string[] = [];
  const report = await runFuzz({
    requests: 2000,
    seed: 7,
    warmUp: 0,
    log: (line) => findings.push(line),
  });
  expect(report, findings.join('\n')).toMatchObject({ errors5xx: 0, unanswered: 0 });
  const { 200: completed = 0, 400: rejected = 0, 404: unknown = 0 } = report.statuses;
  expect(Math.min(completed, rejected, unknown)).toBeGreaterThan(50);
});
