import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { createTemplateHub } from '../src/app/main.ts';
import { simulatedClusterConfigs } from '../src/cli/commands/demo/simulated-config.ts';
import { startSimulator } from '../src/simulator/simulator.ts';
import { readWorld } from '../src/simulator/world/schema.ts';
import { createSilentLogger } from '../src/telemetry/logger.ts';
import { createTempFolder } from './cli/support.ts';
import { createTestConfig } from './support/config.ts';
import { asOwnUser } from './support/local-user.ts';
import { mixedWorldFile } from './support/mixed-world.ts';
import { createScaledClock } from './support/scaled-clock.ts';

const templates = z.array(z.object({ node: z.string(), proxmox_vmid: z.number(), is_replica: z.boolean() }));
const graphqlResponse = z.strictObject({ data: z.object({ templates: z.object({ nodes: templates }) }) });
const query = '{ templates(first: 100) { nodes { node proxmox_vmid: vmid is_replica: isReplica } } }';

test('the server replicates templates at startup', async () => {
  const directory = createTempFolder();
  onTestFinished(() => directory.remove());
  const world = await readWorld(mixedWorldFile);
  // Only the simulator runs fast: the application keeps its real timeouts.
  const proxmox = await startSimulator({ world, clock: createScaledClock(40) });
  onTestFinished(() => proxmox.close());
  const config = createTestConfig({
    databaseUrl: `file:${join(directory.folder, 'hub.db')}`,
    clusters: simulatedClusterConfigs(world, proxmox.addresses),
    replicateAtStart: true,
  });
  const hub = await createTemplateHub({ config, logger: createSilentLogger(), identifyLocalUser: asOwnUser });
  onTestFinished(() => hub.stop());

  const { url } = await hub.start();
  await hub.jobs?.settled();

  const graphql = await fetch(`${url}/graphql?${new URLSearchParams({ query }).toString()}`);
  const { nodes } = graphqlResponse.parse(await graphql.json()).data.templates;
  const clones = proxmox.simulator.state().clusters.reduce((sum, { counts }) => sum + counts.clones, 0);
  expect(nodes).toHaveLength(13);
  expect(clones).toBeGreaterThan(0);
  expect(nodes.filter((template) => template.is_replica)).toHaveLength(clones);

  const rest = await fetch(`${url}/api/templates`);
  expect(new Set(templates.parse(await rest.json()))).toEqual(new Set(nodes));
});
