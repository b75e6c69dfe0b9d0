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
import type { SimulatorAddress } from '../../../simulator/simulator.ts';
import { findWorld, readWorld, type World } from '../../../simulator/world/schema.ts';
import { createLogger } from '../../../telemetry/logger.ts';
import type { CliContext } from '../../context.ts';
import { defineExampleFamily, demoInputs, examplePolicies } from './examples.ts';
import { simulatedClusterConfigs } from './simulated-config.ts';

export interface DemoServer {
  readonly hub: TemplateHub;
  readonly url: string;
  stop(): Promise<void>;
}

interface DemoServerOptions {
  readonly directory: DemoDirectory;
  readonly world: World;
  readonly addresses: readonly SimulatorAddress[];
  readonly mirrorUrl: string;
  readonly port: number;
  readonly context: CliContext;
}

/** Starts the demo server. Logs go to a file because the terminal displays progress. */
export async function startDemoServer(options: DemoServerOptions): Promise<DemoServer> {
  const { directory, context } = options;
  const output = createWriteStream(directory.logFile, { flags: 'a', mode: privateFileMode });
  await once(output, 'open');
  const logger = createLogger({ level: 'debug', format: 'json', output });
  const { clock, random } = context;
  const demoExample = {
    vmid: demoInputs.registerClassTemplate.sourceVmid,
    name: 'ubuntu-22.04-template',
    node: 'pve2',
    demoInputs,
  };
  const hub = await createTemplateHub({
    config: buildConfig(options),
    logger,
    clock,
    random,
    demoExample,
    // The clusters are simulated, so every local user may try everything, on every system.
    identifyLocalUser: async () => 'TRUSTED',
  });
  const { url } = await hub.start();
  return {
    hub,
    url,
    stop: async () => {
      await hub.stop();
      output.end();
      await once(output, 'close');
    },
  };
}

function buildConfig({ directory, world, addresses, mirrorUrl, port }: DemoServerOptions): Config {
  return {
    host: '127.0.0.1',
    port,
    databaseUrl: `file:${directory.databaseFile}`,
    clusters: simulatedClusterConfigs(world, addresses).map((cluster) => ({
      ...cluster,
      replication: examplePolicies[cluster.id],
    })),
    families: [defineExampleFamily(mirrorUrl)],
    offline: false,
    replicateAtStart: true,
    auditRetention: 0,
    historyRetention: 0,
    scanInterval: 60_000,
    replicationInterval: 300_000,
    log: { level: 'debug', format: 'json' },
    dashboard: true,
    graphiql: true,
    introspection: true,
    webhookAllowedHosts: [],
    trustProxy: [],
    ...defaultLimits,
    warnings: [],
  };
}

/** The directory that contains the demo's database, log and saved simulator state. */
export interface DemoDirectory {
  readonly folder: string;
  /** Whether the directory holds the state of an earlier start. */
  readonly isResumed: boolean;
  readonly databaseFile: string;
  readonly logFile: string;
  readWorld(): Promise<World>;
  saveWorld(world: World): void;
  /** Deletes the database but keeps the simulator state. */
  deleteDatabase(): void;
  /** Deletes the directory if it is temporary. */
  cleanUp(): void;
}

const databaseName = 'template-hub.db';
const databaseNames = ['', '-wal', '-shm'].map((suffix) => databaseName + suffix);

/** Opens the demo directory. The default is `data/demo`, or a temp directory if `temporary` is set. */
export function openDemoDirectory(options: {
  folder: string;
  path?: string;
  temporary: boolean;
}): DemoDirectory {
  const isTemporary = options.temporary && options.path === undefined;
  const folder = isTemporary
    ? mkdtempSync(join(tmpdir(), 'template-hub-demo-'))
    : resolve(options.folder, options.path ?? join('data', 'demo'));
  mkdirSync(folder, { recursive: true, mode: privateDirectoryMode });
  const worldFile = join(folder, 'world.json');
  const databaseFile = join(folder, databaseName);
  return {
    folder,
    isResumed: existsSync(worldFile),
    databaseFile,
    logFile: join(folder, 'demo.log'),
    readWorld: () => readWorld(existsSync(worldFile) ? worldFile : findWorld('demo')),
    saveWorld: (world) => {
      writeFileSync(`${worldFile}.new`, JSON.stringify(world), { mode: privateFileMode });
      renameSync(`${worldFile}.new`, worldFile);
    },
    deleteDatabase: () => {
      for (const name of databaseNames) rmSync(join(folder, name), { force: true });
    },
    cleanUp: () => {
      if (isTemporary) rmSync(folder, { recursive: true, force: true });
    },
  };
}
