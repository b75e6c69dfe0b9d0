import { expect, onTestFinished, test } from 'vitest';
import { createTokenService } from '../../../../src/access/token-service.ts';
import { systemClock as clock } from '../../../../src/lib/clock.ts';
import { apiToken } from '../../../server/access/callers.ts';
import { startHub } from '../../../server/start-hub.ts';
import { FakeEngine } from '../../fake-engine.ts';

test("a removal's preview hides the link copies in clusters that the caller may not see", async () => {
  const clusters = [{ clusterId: 'cluster1' }, { clusterId: 'cluster2' }];
  const remaining = clusters.map((cluster) => ({ ...cluster, code: 'LINK_COPY', guests: [] }));
  const replicator = Object.assign(new FakeEngine(), { removeReplicas: async () => ({ remaining }) });
  const hub = await startHub({ settings: { apiToken }, createServices: () => ({ replicator }) });
  onTestFinished(() => hub.close());
  const restricted = await createTokenService({ store: hub.store, clock }).create({
    name: 'restricted',
    role: 'ADMIN',
    clusterIds: ['cluster1'],
    expiresAt: new Date(clock.now() + 3_600_000),
  });
  const document = `mutation {
    removeReplicas(input: { clusterId: "cluster1", all: true, dryRun: true }) { remaining { clusterId } }
  }`;
  const preview = async (token: string) =>
    (await hub.query(document, {}, { authorization: `Bearer ${token}` })).data?.['removeReplicas'];
  expect(await preview(apiToken)).toEqual({ remaining: clusters });
  expect(await preview(restricted.text)).toEqual({ remaining: [{ clusterId: 'cluster1' }] });
});
