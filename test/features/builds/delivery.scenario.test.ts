import { expect, test } from 'vitest';
import { openBuildLab } from './support/build-lab.ts';

test.each([
  ['queues the replication of a build before the build ends', 1_800_000, ['BOOT', 'CHANGE']],
  ['with an interval of 0 starts no run after a build', 0, ['BOOT']],
])('a server %s', async (_name, runMs, triggers) => {
  const lab = await openBuildLab({ source: { bootTest: false }, intervals: { runMs } });
  const { jobs } = lab.server();
  const seen = new Set<string>();
  let triggersAtEnd: string[] | undefined;
  jobs.events.on('run', ({ kind, status, trigger }) => {
    if (kind === 'REPLICATION') seen.add(trigger);
    else if (status === 'FINISHED') triggersAtEnd ??= [...seen];
  });
  await lab.environment.drive(jobs.start({ shares: true }));
  expect(await lab.build()).toMatchObject({ outcome: 'SUCCEEDED' });
  expect([triggersAtEnd, [...seen]]).toEqual([triggers, triggers]);
});
