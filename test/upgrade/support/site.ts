/** The whole application on simulated time. A release records its fixture here, and later versions continue from it. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Writable } from 'node:stream';
import { parse } from '@0no-co/graphql.web';
import { z } from 'zod';
import { createTemplateHub } from '../../../src/app/main.ts';
import { mutate } from '../../../src/cli/api/client.ts';
import { createLocalApi } from '../../../src/cli/api/local.ts';
import { loadConfig } from '../../../src/config/loader.ts';
import { familySchema } from '../../../src/features/families/index.ts';
import { linkRulesSchema } from '../../../src/features/links/index.ts';
import { createProxmoxClient } from '../../../src/proxmox/client.ts';
import { createSimulatedImage } from '../../../src/simulator/images.ts';
import { createSimulator } from '../../../src/simulator/simulator.ts';
import type { World } from '../../../src/simulator/world/schema.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import type { Mirror } from '../../features/builds/support/mirror.ts';
import { createSimulatorTransport } from '../../proxmox/support/simulator-transport.ts';
import { driveUntil } from '../../support/environment/drive-until.ts';
import { ServerLifetime } from '../../support/environment/server-lifetime.ts';
import { ManualClock } from '../../support/manual-clock.ts';

export const family = 'debian';
export const webhookSecret = 'the-secret-of-the-recorded-webhook';

interface SiteOptions {
  readonly folder: string;
  readonly databaseUrl: string;
  readonly world: World;
  /** The content of the clusters file. */
  readonly clustersFile: object;
  readonly mirror?: Mirror;
  /** The start of simulated time, in epoch milliseconds. */
  readonly now: number;
}

export type Site = Awaited<ReturnType<typeof openSite>>;

const problemsSchema = z.object({
  problems: z.array(
    z.object({ key: z.string(), severity: z.string(), message: z.string(), acknowledged: z.boolean() }),
  ),
});

const resolutionSchema = z.object({ result: z.object({ vmid: z.int().nullable() }) });

/** Opens the database, which upgrades it, without starting the server. */
export async function openSite(options: SiteOptions) {
  const { folder, world, mirror } = options;
  const clock = new ManualClock(options.now);
  const simulator = createSimulator({ world, clock, random: Math.random, download: mirror?.fetch });
  const lifetime = new ServerLifetime();
  const errors: string[] = [];
  const output = new Writable({
    write: (line, _encoding, done) => {
      errors.push(String(line));
      done();
    },
  });
  const hub = await createTemplateHub({
    config: configure(options),
    logger: createLogger({ level: 'error', format: 'json', output }),
    folder,
    clock: lifetime.watchClock(clock),
    createClient: (client) => {
      const cluster = world.clusters.find(({ nodes }) =>
        nodes.some(({ ip }) => ip === client.connection.host),
      );
      const transport = createSimulatorTransport(simulator, { cluster: cluster?.id });
      return createProxmoxClient({ ...client, transport: lifetime.watchTransport(transport) });
    },
  });
  const { store, services } = hub;
  const { prisma } = store;
  // Simulated time must stand still while PostgreSQL works.
  Object.assign(store, lifetime.watchStore({ ...store }));
  const api = createLocalApi({ store, services, clock, close: () => hub.stop() });

  /** Lets time pass until the promise settles. */
  const drive = async <Result>(promise: Promise<Result>) => {
    await driveUntil(clock, [lifetime], { promise });
    return promise;
  };
  /** Runs a mutation, and throws its user errors. */
  const send = (name: string, input: object) => {
    const type = `${name.charAt(0).toUpperCase()}${name.slice(1)}Input`;
    const document = parse(`mutation ($input: ${type}!) { payload: ${name}(input: $input) { __typename } }`);
    return drive(mutate(api, document, input));
  };
  /** Lets time pass until no run is left, including those that finished runs cause. */
  const settle = async () => {
    for (let quiet = 0; quiet < 3;) {
      await drive(clock.sleep(5000));
      const running = await prisma.replicationRun.count({ where: { status: { not: 'FINISHED' } } });
      quiet = running > 0 ? 0 : quiet + 1;
    }
  };
  return {
    hub,
    api,
    prisma,
    simulator,
    clock,
    lifetime,
    /** The lines that the server logged as errors. */
    errors,
    drive,
    send,
    settle,
    /** Runs a mutation and waits for the work that it causes. */
    apply: async (name: string, input: object) => {
      await send(name, input);
      await settle();
    },
    /** Publishes `image-<number>`. A higher number is newer. */
    publish: (number: number) => {
      assert(mirror);
      return mirror.publish('debian-13', {
        image: createSimulatedImage({ name: `image-${number}` }),
        date: new Date(Date.UTC(2026, 10, number)),
      });
    },
    /** Returns the version that was built from `image-<number>`. */
    findVersion: async (number: number) =>
      (await prisma.imageBuild.findFirstOrThrow({ orderBy: { id: 'asc' }, skip: number - 1 })).version,
    /** Returns the VMID of the template to clone on a node, or null if the lookup fails. */
    resolve: async (vmid: number, node: string) => {
      const query = parse(`{ result: resolveTemplate(vmid: ${vmid}, node: "${node}") { vmid } }`);
      return resolutionSchema.parse(await drive(api.request(query, {}))).result.vmid;
    },
    listProblems: async () => {
      const data = await drive(api.request(parse('{ problems { key severity message acknowledged } }'), {}));
      return problemsSchema.parse(data).problems;
    },
  };
}

function configure({ folder, databaseUrl, clustersFile }: SiteOptions) {
  writeFileSync(join(folder, 'clusters.json'), JSON.stringify(clustersFile), { mode: 0o600 });
  const environment = {
    DATABASE_URL: databaseUrl,
    PORT: '0',
    SECRET_KEY: '6f1d0c8b7a594e32b1c0d9e8f7a6b5c4d3e2f1a09b8c7d6e',
    WEBHOOK_ALLOWED_HOSTS: '127.0.0.1',
  };
  return loadConfig({ folder, environment, family: familySchema, linkRules: linkRulesSchema });
}
