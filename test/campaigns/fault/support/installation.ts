import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { z } from 'zod';
import type { Role } from '../../../../src/access/caller.ts';
import {
  createClusterServices,
  type ClusterServices,
  type ClusterServicesOptions,
} from '../../../../src/app/cluster-services.ts';
import { recordConfigured } from '../../../../src/app/config-sync.ts';
import { HealthLog } from '../../../../src/app/health-log.ts';
import { optionalFeatures, type OptionalFeatures } from '../../../../src/app/optional-features.ts';
import { loadConfig } from '../../../../src/config/loader.ts';
import { createFamilyService, familySchema } from '../../../../src/features/families/index.ts';
import { linkRulesSchema } from '../../../../src/features/links/index.ts';
import { replicationPolicySchema } from '../../../../src/features/placements/index.ts';
import { createProblemService } from '../../../../src/features/status/index.ts';
import { createContext, type ContextOptions } from '../../../../src/graphql/context.ts';
import { createGraphqlYoga, executeDocument } from '../../../../src/graphql/execution/yoga.ts';
import { createSchema } from '../../../../src/graphql/schema/index.ts';
import { createServerState } from '../../../../src/graphql/server-state.ts';
import type { Clock, Random } from '../../../../src/lib/clock.ts';
import { createProxmoxClient } from '../../../../src/proxmox/client.ts';
import type { Transport } from '../../../../src/proxmox/http/transport.ts';
import { restRoutes } from '../../../../src/rest/routes.ts';
import { backUpSqlite, restoreSqlite } from '../../../../src/store/sqlite/backup.ts';
import type { Store } from '../../../../src/store/store.ts';
import { createSilentLogger } from '../../../../src/telemetry/logger.ts';
import {
  createSimulatorTransport,
  type RequestHandler,
} from '../../../proxmox/support/simulator-transport.ts';
import { createTestDatabase, openTestStore } from '../../../support/database.ts';
import { driveUntil } from '../../../support/environment/drive-until.ts';
import { ServerLifetime, type KillPoint } from '../../../support/environment/server-lifetime.ts';
import type { ManualClock } from '../../../support/manual-clock.ts';

const yoga = createGraphqlYoga({ schema: createSchema(), introspection: true });
const logger = createSilentLogger();
const secretKeys = ['the-key-survives-the-loss-of-the-database'];
const responseSchema = z.object({
  data: z.object({ result: z.unknown() }).nullish(),
  errors: z.unknown().optional(),
});
const payloadSchema = z.object({ userErrors: z.array(z.object({ code: z.string() })) });

export interface DatabaseFiles {
  readonly database: Buffer;
  readonly backup: Buffer;
}

export interface InstallationOptions extends Pick<
  ClusterServicesOptions,
  'download' | 'leaseMs' | 'databasePollMs' | 'tracksProblems'
> {
  /** Replaces families, builds and links. The API then has no family service. */
  readonly features?: OptionalFeatures;
  readonly proxmox: RequestHandler;
  readonly clock: ManualClock;
  readonly random: Random;
  /** The server's environment variables. */
  readonly environment: Record<string, string>;
  /** The simulated node behind each IP address. */
  readonly locations: readonly { clusterId: string; node: string; ip: string }[];
  /** Called at each start. */
  readonly buildClustersFile: () => object;
  /** Changes how the server experiences time. */
  readonly wrapClock?: (clock: Clock) => Clock;
  /** Intercepts the server's use of its database. */
  readonly wrapStore?: (store: Store) => Store;
  /** Intercepts each client's requests to Proxmox. */
  readonly wrapTransport?: (transport: Transport) => Transport;
  /** Called before each server starts. */
  readonly observe?: (services: ClusterServices) => void;
  /** Defaults to an empty database without a backup. */
  readonly files?: DatabaseFiles;
}

interface Server {
  readonly lifetime: ServerLifetime;
  readonly clusters: ClusterServices;
  readonly context: Pick<ContextOptions, 'store' | 'services' | 'clock' | 'server'>;
}

/** An installation that is controlled through its clusters file, its database file and GraphQL. */
export class Installation {
  readonly #options: InstallationOptions;
  readonly #folder = mkdtempSync(join(tmpdir(), 'template-hub-installation-'));
  readonly #files = { database: join(this.#folder, 'hub.db'), file: join(this.#folder, 'backup.db') };
  #lifetime = new ServerLifetime();
  #store: Store | undefined;
  #server: Server | undefined;

  constructor(options: InstallationOptions) {
    this.#options = options;
    if (!options.files) return;
    writeFileSync(this.#files.database, options.files.database, { mode: 0o600 });
    writeFileSync(this.#files.file, options.files.backup, { mode: 0o600 });
  }

  /** Whether a server has started far enough to answer queries. */
  get hasServer(): boolean {
    return this.#server?.lifetime.killed === false;
  }

  /** The options with which `runHubInProcess` opens this installation's files, as a command without `--server` does. */
  get cliOptions() {
    const { clock, environment } = this.#options;
    return {
      folder: this.#folder,
      clock,
      environment: {
        ...environment,
        DATABASE_URL: `file:${this.#files.database}`,
        SECRET_KEY: secretKeys.join(),
      },
      createClient: this.#connect(this.#lifetime),
    };
  }

  async start(killAt?: KillPoint): Promise<void> {
    this.#store ??= await this.#openDatabase();
    this.#lifetime = new ServerLifetime(killAt);
    const store = this.#lifetime.watchStore(this.#store);
    await this.#drive(this.#boot(this.#options.wrapStore?.(store) ?? store));
  }

  async stop(): Promise<void> {
    if (this.#server && !this.#lifetime.killed) await this.#drive(this.#server.clusters.stop());
    this.#lifetime.kill();
    this.#server = undefined;
  }

  kill(): void {
    this.#lifetime.kill();
  }

  /** Freezes the server for `ms` simulated milliseconds, as an overloaded host does. Works once per start. */
  stall(ms: number): void {
    this.#lifetime.suspend({ clock: this.#options.clock, ms });
  }

  /** Calls `use` in a second process that shares the database but is no server, like a command. */
  async runCommand(use: (command: Server) => Promise<unknown>): Promise<void> {
    const lifetime = new ServerLifetime();
    const store = lifetime.watchStore((this.#store ??= await this.#openDatabase()));
    const run = async () => {
      const command = await this.#createProcess(store, lifetime);
      try {
        await use(command);
      } finally {
        await command.clusters.stop();
      }
    };
    await driveUntil(this.#options.clock, [this.#lifetime, lifetime], { promise: run(), over: () => false });
  }

  /** Lets the server work for `ms` simulated milliseconds. */
  async wait(ms: number): Promise<void> {
    await this.#drive(this.#options.clock.sleep(ms));
  }

  /** Lets the server work until something else that takes simulated time has finished. */
  async waitFor<Result>(promise: Promise<Result>): Promise<Result> {
    await this.#drive(promise);
    return promise;
  }

  /** Executes an operation whose only field has the alias `result`. Throws on GraphQL errors. */
  async query<Result>(
    source: string,
    variables: Record<string, unknown>,
    shape: z.ZodType<Result>,
  ): Promise<Result> {
    return shape.parse(await this.#drive(this.#execute(source, variables, 'ADMIN')));
  }

  /** Like `query`, but does not drive the clock, so it can be called while the server is in the middle of something. */
  async peek<Result>(source: string, shape: z.ZodType<Result>): Promise<Result> {
    return shape.parse(await this.#execute(source, {}, 'ADMIN'));
  }

  /** Answers a request to the REST API without HTTP. Throws unless the status is 200. */
  async get<Result>(target: string, shape: z.ZodType<Result>): Promise<Result> {
    const { pathname: path, searchParams: query } = new URL(target, 'http://127.0.0.1');
    const [, route] =
      Object.entries(restRoutes).find(([url]) =>
        new RegExp(`^${url.replaceAll(/:\w+/g, '[^/]+')}$`).test(path),
      ) ?? [];
    if (!route) throw new Error(`No route matches ${path}`);
    const { status, json } = await this.waitFor(
      route
        .read({ path, query })
        .load((source, variables) => this.#executeDocument(source, variables, 'ADMIN')),
    );
    if (status !== 200) throw new Error(`GET ${target} failed with ${status}: ${json}`);
    return shape.parse(JSON.parse(json));
  }

  /**
   * Executes a mutation and waits for the work that it causes. Returns the code of its user error, if any.
   *
   * @param options.onAccepted - Records the decision before that work starts to act on it.
   */
  async mutate(
    name: string,
    input: object,
    { role = 'ADMIN', onAccepted }: { role?: Role; onAccepted?: () => void } = {},
  ): Promise<string | undefined> {
    const type = `${name.charAt(0).toUpperCase()}${name.slice(1)}Input`;
    const source = `mutation ($input: ${type}!) { result: ${name}(input: $input) { userErrors { code } } }`;
    const work = async () => {
      const { userErrors } = payloadSchema.parse(await this.#execute(source, { input }, role));
      if (userErrors.length === 0) onAccepted?.();
      await this.#settle();
      return userErrors[0]?.code;
    };
    return this.#lifetime.killed ? undefined : this.#drive(work());
  }

  /**
   * Executes any operation as an administrator, waits for the work that it causes, and returns the response as JSON.
   *
   * @param waitMs - Waits for this long instead, so that a client can see work in progress.
   */
  async request(
    { query, variables }: { query: string; variables: Record<string, unknown> },
    waitMs?: number,
  ) {
    const response = await this.#drive(this.#respond(query, variables, 'ADMIN'));
    await (waitMs === undefined ? this.#drive(this.#settle()) : this.wait(waitMs));
    return response;
  }

  async backUp(): Promise<void> {
    await backUpSqlite({ ...this.#files, force: true });
  }

  async readFiles(): Promise<DatabaseFiles> {
    await this.#store?.prisma.$queryRawUnsafe('PRAGMA wal_checkpoint(TRUNCATE)');
    return { database: readFileSync(this.#files.database), backup: readFileSync(this.#files.file) };
  }

  /** Restarts the server with the last backup or with an empty database. */
  async replaceDatabase(replacement: 'backup' | 'empty'): Promise<void> {
    await this.stop();
    await this.#store?.close();
    this.#store = undefined;
    if (replacement === 'backup') await restoreSqlite({ ...this.#files, now: this.#options.clock.now() });
    else for (const suffix of ['', '-wal', '-shm']) rmSync(this.#files.database + suffix, { force: true });
    await this.start();
  }

  async close(): Promise<void> {
    this.#lifetime.kill();
    this.#options.clock.end();
    await this.#store?.close();
    rmSync(this.#folder, { recursive: true, force: true });
  }

  async #openDatabase() {
    const store = await openTestStore({ url: await createTestDatabase(this.#files.database), secretKeys });
    // Simulated crashes do not affect the operating system, so commits need not wait for the disk.
    await store.prisma.$queryRawUnsafe('PRAGMA synchronous = OFF');
    return store;
  }

  async #boot(store: Store): Promise<void> {
    this.#server = await this.#createProcess(store, this.#lifetime);
    const { clusters } = this.#server;
    this.#options.observe?.(clusters);
    await clusters.start();
  }

  async #createProcess(store: Store, lifetime: ServerLifetime): Promise<Server> {
    const { random, environment, wrapClock } = this.#options;
    const { features, download, leaseMs, databasePollMs, tracksProblems } = this.#options;
    const clock = lifetime.watchClock(wrapClock?.(this.#options.clock) ?? this.#options.clock);
    const folder = this.#folder;
    writeFileSync(join(folder, 'clusters.json'), JSON.stringify(this.#options.buildClustersFile()));
    const schemas = {
      replication: replicationPolicySchema,
      family: familySchema,
      linkRules: linkRulesSchema,
    };
    const config = loadConfig({ environment, folder, ...schemas });
    const dependencies = { store, clock, random, logger };
    await recordConfigured(dependencies, config);
    const clusters = createClusterServices({
      features: features ?? optionalFeatures,
      ...dependencies,
      config,
      download,
      leaseMs,
      databasePollMs,
      tracksProblems,
      healthLog: new HealthLog(logger, clock),
      observe: () => undefined,
      onTemplate: () => undefined,
      createClient: this.#connect(lifetime),
    });
    const services = {
      ...clusters,
      problems: createProblemService(dependencies),
      families: features ? undefined : createFamilyService(dependencies, () => clusters.reconcileFamilies()),
    };
    return {
      lifetime,
      clusters,
      context: { store, services, clock, server: createServerState(dependencies) },
    };
  }

  #connect(lifetime: ServerLifetime): typeof createProxmoxClient {
    const { proxmox, locations, wrapTransport } = this.#options;
    return (options) => {
      const location = locations.find(({ ip }) => ip === options.connection.host);
      const direct = createSimulatorTransport(proxmox, {
        cluster: location?.clusterId,
        node: location?.node,
      });
      const transport = wrapTransport?.(direct) ?? direct;
      return createProxmoxClient({ ...options, transport: lifetime.watchTransport(transport) });
    };
  }

  /** A finished run can queue another run in the link's target, and tags are written in the background. */
  async #settle(): Promise<void> {
    for (let round = 0; round < 2; round += 1) {
      await this.#server?.clusters.jobs?.settled();
      await this.#server?.context.clock.sleep(500);
    }
  }

  async #execute(source: string, variables: Record<string, unknown>, role: Role): Promise<unknown> {
    const { data, errors } = responseSchema.parse(JSON.parse(await this.#respond(source, variables, role)));
    if (errors !== undefined) throw new Error(`${source} failed: ${JSON.stringify(errors)}`);
    return data?.result;
  }

  async #respond(source: string, variables: Record<string, unknown>, role: Role): Promise<string> {
    return JSON.stringify(await this.#executeDocument(source, variables, role));
  }

  async #executeDocument(source: string, variables: Readonly<Record<string, unknown>>, role: Role) {
    if (!this.#server || !this.#store) throw new Error('The server is not running');
    const context = createContext({
      ...this.#server.context,
      caller: { name: role.toLowerCase(), role, clusters: null, tokenId: null },
      clientAddress: null,
      unlimited: true,
      trigger: 'MUTATION',
      requestId: 'campaign',
    });
    return executeDocument(yoga, { source, variables, context });
  }

  /** Advances the clock until the promise settles. Returns undefined if the server is killed first. */
  async #drive<Result>(promise: Promise<Result>): Promise<Result | undefined> {
    const lifetime = this.#lifetime;
    const unlessKilled = promise.catch((error: unknown) => {
      if (!lifetime.killed) throw error;
      return undefined;
    });
    return driveUntil(this.#options.clock, [lifetime], {
      promise: unlessKilled,
      over: () => lifetime.killed,
    });
  }
}
