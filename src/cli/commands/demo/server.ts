import { once } from 'node:events';
import {
  createWriteStream,
  existsSync,
  mkdirSync,
  mkdtempSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createTemplateHub, type TemplateHub } from '../../../app/main.ts';
import { defaultLimits, type Config } from '../../../config/config.ts';
import { privateDirectoryMode, privateFileMode } from '../../../lib/file-permissions.ts';
import { findWorld, readWorld, type World } from '../../../simulator/world/schema.ts';
import { createLogger } from '../../../telemetry/logger.ts';
import { loadTracing } from '../../../telemetry/tracing-loader.ts';
import type { CliContext } from '../../context.ts';
import { simulatedClusterConfigs, simulatedLinkConfigs, type SimulatedAddress } from './simulated-config.ts';

/** A Template Hub that was started for the demo. */
export interface DemoServer {
  readonly hub: TemplateHub;
  readonly url: string;
  stop(): Promise<void>;
}

/** What a server for the demo needs to know. */
interface DemoServerOptions {
  readonly place: DemoDirectory;
  readonly world: World;
  readonly addresses: readonly SimulatedAddress[];
  readonly port: number;
  readonly surroundings: CliContext;
}

/** Starts the server on the demo's store; it logs into the demo's folder, since the terminal shows progress. */
export async function startDemoServer(options: DemoServerOptions): Promise<DemoServer> {
  const { place, surroundings } = options;
  const output = createWriteStream(place.logFile, { flags: 'a', mode: privateFileMode });
  await once(output, 'open');
  const logger = createLogger({ level: 'debug', format: 'json', output });
  const { clock, random, environment } = surroundings;
  const tracing = await loadTracing(environment, logger);
  const hub = await createTemplateHub({ config: buildConfig(options), logger, clock, random, tracing });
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
const linkRules = { templates: { include: { names: ['alpine-*'] } }, storage: 'ceph' };

function buildConfig({ place, world, addresses, port }: DemoServerOptions): Config {
  return {
    host: '127.0.0.1',
    port,
    databaseUrl: `file:${place.databaseFile}`,
    clusters: simulatedClusterConfigs(world, addresses),
    links: simulatedLinkConfigs(world, addresses, linkRules),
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

/** The folder a demo lives in: the store, and beside it the simulated clusters as they were left. */
export interface DemoDirectory {
  readonly folder: string;
  readonly databaseFile: string;
  readonly logFile: string;
  readWorld(): Promise<World>;
  saveWorld(world: World): void;
  /** Deletes the store, not the clusters. */
  deleteDatabase(): void;
  /** Deletes the folder where it was made for this demo only. */
  cleanUp(): void;
}

/** Opens the given folder, `data/demo`, or with `temporary` a new one that is deleted in the end. */
export function openDemoDirectory(options: {
  folder: string;
  given?: string;
  temporary: boolean;
}): DemoDirectory {
  const isTemporary = options.temporary && options.given === undefined;
  const folder = isTemporary
    ? mkdtempSync(join(tmpdir(), 'template-hub-demo-'))
    : resolve(options.folder, options.given ?? join('data', 'demo'));
  mkdirSync(folder, { recursive: true, mode: privateDirectoryMode });
  const worldFile = join(folder, 'simulated-clusters.json');
  const databaseFile = join(folder, 'template-hub.db');
  return {
    folder,
    databaseFile,
    logFile: join(folder, 'demo.log'),
    readWorld: () => readWorld(existsSync(worldFile) ? worldFile : findWorld('demo')),
    saveWorld: (world) => {
      writeFileSync(`${worldFile}.new`, JSON.stringify(world), { mode: privateFileMode });
      renameSync(`${worldFile}.new`, worldFile);
    },
    deleteDatabase: () => {
      for (const suffix of ['', '-wal', '-shm']) rmSync(databaseFile + suffix, { force: true });
    },
    cleanUp: () => {
      if (isTemporary) rmSync(folder, { recursive: true, force: true });
    },
  };
}
