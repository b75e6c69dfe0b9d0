import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createTokenService } from '../../../src/access/token-service.ts';
import { createClusterServices } from '../../../src/app/cluster-services.ts';
import { HealthLog } from '../../../src/app/health-log.ts';
import { optionalFeatures } from '../../../src/app/optional-features.ts';
import { loadConfig } from '../../../src/config/loader.ts';
import { DiscoveryError } from '../../../src/features/builds/discovery/errors.ts';
import { createFamilyService } from '../../../src/features/families/service.ts';
import { linkRulesSchema } from '../../../src/features/links/index.ts';
import { createProblemService } from '../../../src/features/status/index.ts';
import type { Services } from '../../../src/graphql/services.ts';
import { createImportedRecordService } from '../../../src/inventory/unmatched-records.ts';
import { systemClock as clock } from '../../../src/lib/clock.ts';
import { createProxmoxClient } from '../../../src/proxmox/client.ts';
import { createSimulator } from '../../../src/simulator/simulator.ts';
import type { Store } from '../../../src/store/store.ts';
import type { Logger } from '../../../src/telemetry/logger.ts';
import { createWebhookService } from '../../../src/webhooks/service.ts';
import { buildClassWorld } from '../../features/classes/support/class-world.ts';
import { password, user } from '../../features/replication/support/small-world.ts';
import { createSimulatorTransport } from '../../proxmox/support/simulator-transport.ts';

const ids = ['cluster1', 'cluster2'];
const refuse = () => Promise.reject(new DiscoveryError('MIRROR_UNREACHABLE', 'Nothing is sent.'));

/** Creates every service, for two simulated clusters with a link. No job runs, and no request leaves the process. */
export function createAllServices(options: {
  store: Store;
  logger: Logger;
  folder: string;
}): Required<Services> {
  const { store, logger, folder } = options;
  const random = Math.random;
  const worlds = ids.flatMap((id) =>
    buildClassWorld().clusters.map((cluster) => ({
      ...cluster,
      id,
      name: id,
      users: [{ id: user, password }],
    })),
  );
  const simulator = createSimulator({ world: { clusters: worlds }, clock, random });
  const clusters = ids.map((id, index) => ({ id, host: `127.0.0.${index + 1}`, user, password }));
  const links = [
    {
      from: 'cluster1',
      to: 'cluster2',
      token: `${user}!link=00000000-0000-4000-8000-000000000000`,
      templates: { include: { names: ['*'] } },
    },
  ];
  writeFileSync(join(folder, 'clusters.json'), JSON.stringify({ clusters, links }), { mode: 0o600 });
  const { jobs, replicator, doctor, builds, listings, clones, ...others } = createClusterServices({
    features: optionalFeatures,
    config: loadConfig({ environment: {}, folder, linkRules: linkRulesSchema }),
    store,
    logger,
    clock,
    random,
    createClient: (client) =>
      createProxmoxClient({
        ...client,
        transport: createSimulatorTransport(simulator, { cluster: client.connection.clusterId }),
      }),
    download: refuse,
    observe: () => undefined,
    healthLog: new HealthLog(logger, clock),
    onTemplate: () => undefined,
  });
  if (!jobs || !replicator || !doctor || !builds || !listings || !clones || !others.links)
    throw new Error('The services are offline');
  return {
    jobs,
    replicator,
    doctor,
    builds,
    listings,
    clones,
    links: others.links,
    channels: others.channels,
    classes: others.classes,
    families: createFamilyService({ store, clock }),
    problems: createProblemService({ store, clock }),
    importedRecords: createImportedRecordService({ store }),
    tokens: createTokenService({ store, clock }),
    webhooks: createWebhookService({ store, clock, send: refuse }),
  };
}
