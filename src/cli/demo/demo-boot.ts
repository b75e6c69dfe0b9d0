import { once } from 'node:events';
import { createWriteStream } from 'node:fs';
import { defaultLimits, type Config } from '../../config/config.ts';
import { privateFile } from '../../lib/file-privacy.ts';
import { createLogger } from '../../telemetry/logger.ts';
import { createTemplateHub, type TemplateHub } from '../../app/main.ts';
import { openTracing } from '../../telemetry/open-tracing.ts';
import type { World } from '../../simulator/world.ts';
import type { Surroundings } from '../surroundings.ts';
import type { DemoPlace } from './demo-place.ts';
import { connectSimulated, type SimulatedAddress } from './simulated-clusters.ts';
import { linkSimulated } from './simulated-links.ts';

/** A Template Hub that was started for the demo. */
export interface DemoBoot {
  readonly hub: TemplateHub;
  readonly url: string;
  stop(): Promise<void>;
}

/** What a server for the demo needs to know. */
interface BootOptions {
  readonly place: DemoPlace;
  readonly world: World;
  readonly addresses: readonly SimulatedAddress[];
  readonly port: number;
  readonly surroundings: Surroundings;
}

/** Starts the server on the demo's store; it logs into the demo's folder, since the terminal shows progress. */
export async function bootDemo(options: BootOptions): Promise<DemoBoot> {
  const { place, surroundings } = options;
  const output = createWriteStream(place.logFile, { flags: 'a', mode: privateFile });
  await once(output, 'open');
  const logger = createLogger({ level: 'debug', format: 'json', output });
  const { clock, random, environment } = surroundings;
  const tracing = await openTracing(environment, logger);
  const hub = await createTemplateHub({ config: composeConfig(options), logger, clock, random, tracing });
  const { url } = await hub.start();
  return {
    hub,
    url,
    stop: async () => {
      await hub.stop();
      await tracing.close();
      output.end();
      await once(output, 'close');
    },
  };
}

/** Whoever looks at the demo's families finds some. */
const families = ['debian', 'ubuntu'].map((name) => ({
  name,
  originals: { names: [`${name}-*`] },
  version: { pattern: `${name}-(?<version>.+)`, order: 'NUMBER' },
}));

/** What goes from one cluster to the other, and where it is put there. */
const linked = { templates: { include: { names: ['alpine-*'] } }, storage: 'ceph' };

function composeConfig({ place, world, addresses, port }: BootOptions): Config {
  return {
    host: '127.0.0.1',
    port,
    databaseUrl: `file:${place.databaseFile}`,
    clusters: connectSimulated(world, addresses),
    links: linkSimulated(world, addresses, linked),
    families,
    offline: false,
    replicateAtStart: true,
    auditKeep: 0,
    historyRetention: 0,
    scanInterval: 60_000,
    replicationInterval: 300_000,
    log: { level: 'debug', format: 'json' },
    dashboard: true,
    graphiql: true,
    introspection: true,
    webhookAllow: [],
    trustProxy: [],
    ...defaultLimits,
    warnings: [],
  };
}
