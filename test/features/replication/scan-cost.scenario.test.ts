import { expect, onTestFinished, test } from 'vitest';
import { createFamilyService } from '../../../src/features/families/service.ts';
import { createTestEnvironment } from '../../support/environment/environment.ts';
import { watchStatements } from '../../support/watch-statements.ts';
import { buildWorld } from './support/small-world.ts';

const scanMs = 60_000;

/** Excludes heartbeats and the no-op write that acquires the SQLite lock. */
const writePattern = /^\s*(?:INSERT|UPDATE|DELETE)(?!.*WHERE 0$)(?!.*["`](?:leases|servers)["`])/is;

const family = {
  name: 'template',
  originals: { names: ['template-*'] },
  version: { pattern: 'template-(?<version>.+)' },
  keep: { versions: 1 },
};

test('families and pending removals add no writes or requests to a scheduled scan without changes', async () => {
  const counts = { requests: 0, writes: 0 };
  // The watch sends its own requests between scans.
  let isScanning = false;
  const lab = await createTestEnvironment({
    world: buildWorld({ nodes: 2, local: 2, shared: 0, bytes: 2 ** 20 }),
    intervals: { scanMs },
    onRequest: ({ path }) => {
      isScanning ||= path.endsWith('/cluster/status');
      if (isScanning) counts.requests += 1;
    },
  });
  onTestFinished(() => lab.close());
  const server = lab.boot();
  server.jobs.events.on('scan', () => (isScanning = false));
  await lab.settle(server);
  await createFamilyService(lab).save({ family });
  await lab.drive(server.replicator.plan({}));
  // No configuration is due for its periodic read in the scan after this.
  await lab.drive(lab.clock.sleep(1.5 * scanMs));
  expect(await lab.store.prisma.pendingRemoval.count()).toBe(1);

  counts.requests = 0;
  onTestFinished(
    watchStatements((text) => {
      if (writePattern.test(text)) counts.writes += 1;
    }),
  );
  await lab.drive(lab.clock.sleep(scanMs));
  // Any scan reads the status, the resources, the version, the permissions and the ACL.
  // This one also probes the disk of an original.
  expect(counts).toEqual({ requests: 6, writes: 2 });
});
