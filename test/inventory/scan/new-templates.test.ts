import { expect, test } from 'vitest';
import { lacksTemplates } from '../../../src/inventory/scan/new-templates.ts';
import { FakeCluster } from '../support/fake-cluster.ts';

// A node without quorum still answers, but does not know of a template that the other nodes have made since.
test('a VMID that looks free proves the absence of a template only with quorum', async () => {
  const cluster = new FakeCluster();
  expect(await lacksTemplates(cluster.client, [100])).toBe(true);

  cluster.quorate = 0;
  expect(await lacksTemplates(cluster.client, [100])).toBe(false);
});
