/** A server, a two-node cluster and a mirror, with family `linux` and an account that has only the documented privileges. */
import { onTestFinished } from 'vitest';
import type { Downloader } from '../../../../src/features/builds/index.ts';
import { listBuilds } from '../../../../src/features/builds/source-status.ts';
import { familyChannels } from '../../../../src/features/families/channel-source.ts';
import { createFamilyService, reconcileFamilies } from '../../../../src/features/families/index.ts';
import { lookUpTemplate } from '../../../../src/features/lookups/index.ts';
import type { RunRow } from '../../../../src/jobs/index.ts';
import { createSimulatedImage, type SimulatedImageOptions } from '../../../../src/simulator/images.ts';
import type { WorldInput } from '../../../../src/simulator/world/schema.ts';
import { createTestEnvironment, type EnvironmentOptions } from '../../../support/environment/environment.ts';
import { password, user } from '../../replication/support/small-world.ts';
import { createMirror, type Layout, type Signer } from './mirror.ts';

export const dayMs = 86_400_000;

export const buildPrivileges = [
  ...['Audit', 'Clone', 'Allocate', 'Migrate', 'PowerMgmt'].map((name) => `VM.${name}`),
  ...['Options', 'CDROM', 'Disk', 'CPU', 'Memory', 'Network', 'HWType', 'Cloudinit'].map(
    (name) => `VM.Config.${name}`,
  ),
  ...['Audit', 'AllocateSpace', 'AllocateTemplate', 'Allocate'].map((name) => `Datastore.${name}`),
  'SDN.Use',
  'Sys.Audit',
  'Sys.AccessNetwork',
  'Pool.Audit',
];

type ClusterInput = WorldInput['clusters'][number];

export function buildCluster(overrides: Partial<ClusterInput> = {}): ClusterInput {
  return {
    id: 'lab',
    name: 'lab',
    version: '8.4.21',
    nodes: [{ name: 'pve1' }, { name: 'pve2' }],
    storages: [
      { id: 'staging', type: 'dir', content: ['import', 'iso'] },
      { id: 'local-lvm', type: 'lvmthin' },
    ],
    users: [{ id: user, password }],
    roles: [{ id: 'Builder', privileges: buildPrivileges }],
    acl: [{ path: '/', type: 'user', id: user, role: 'Builder' }],
    ...overrides,
  };
}

interface BuildLabOptions extends Pick<
  EnvironmentOptions,
  'links' | 'injectFaults' | 'scanListeners' | 'intervals' | 'onRequest'
> {
  readonly layout?: Layout;
  readonly clusters?: ClusterInput[];
  /** Keys to add to the family's source. */
  readonly source?: object;
  /** Keys to add to the family. */
  readonly family?: object;
}

interface Publishing extends Pick<SimulatedImageOptions, 'behavior'> {
  readonly daysAgo?: number;
  readonly signer?: Signer;
}

/** Publishes image `first`, ten days old. The server is not started until `settle` is called. */
export async function openBuildLab({
  layout = 'debian-13',
  clusters = [buildCluster()],
  ...options
}: BuildLabOptions = {}) {
  const mirror = await createMirror();
  const requestsOfServer: string[] = [];
  const download: Downloader = (url, signal) => {
    requestsOfServer.push(url);
    return mirror.download(url, signal);
  };
  const environment = await createTestEnvironment({
    ...options,
    world: { clusters },
    mirror: { ...mirror, download },
    secretKeys: ['a key of the build tests'],
  });
  onTestFinished(() => environment.close());
  const { clock, simulator } = environment;
  const context = () => ({ store: environment.store, clock });
  const publish = (name: string, { behavior, daysAgo = 0, signer }: Publishing = {}) =>
    mirror.publish(layout, {
      image: createSimulatedImage({ name, behavior }),
      date: new Date(clock.now() - daysAgo * dayMs),
      signer,
    });
  const first = await publish('first', { daysAgo: 10 });
  const define = (source: object = {}) => ({
    name: 'linux',
    source: { cluster: 'lab', timeoutMinutes: 3, ...first.source, ...options.source, ...source },
    ...options.family,
  });
  const save = (source?: object) => createFamilyService(context()).save({ family: define(source) });
  await save();
  let server = environment.boot();
  const state = (cluster = 'lab') => simulator.state().clusters.find(({ id }) => id === cluster) ?? fail();
  const builds = () => server.builds ?? fail();
  const drive = async <Result>(promise: Promise<Result>) => (await environment.drive(promise)) ?? fail();
  const lastRun = () =>
    environment.store.prisma.replicationRun.findFirstOrThrow({
      where: { family: 'linux' },
      orderBy: { id: 'desc' },
    });
  const settle = async () => {
    await environment.settle(server);
    await reconcileFamilies(context());
  };
  const request = (force = false, isAdmin = false) =>
    builds().build({ family: 'linux', trigger: 'COMMAND', force, isAdmin });

  return {
    environment,
    requestsOfServer,
    mirror,
    first,
    publish,
    define,
    save,
    state,
    builds,
    drive,
    lastRun,
    settle,
    request,
    server: () => server,
    families: () => createFamilyService(context()),
    check: () => drive(builds().check({ family: 'linux' })),
    /** Requests a build, and waits for it and for the replication that follows. */
    build: async ({ force = false, isAdmin = false } = {}): Promise<RunRow> => {
      await request(force, isAdmin);
      await settle();
      return lastRun();
    },
    replicate: async () => {
      await server.replicator.request({ trigger: 'COMMAND' });
      await settle();
    },
    /** Requests a build and advances the clock until the condition holds. */
    buildUntil: async (condition: () => boolean) => {
      const run = await request();
      await environment.drive(
        server.jobs.start().then(() => server.jobs.finished(run.id)),
        condition,
      );
      if (!condition()) fail();
      return run;
    },
    restart: async ({ loseDatabase = false } = {}) => {
      server.lifetime.kill();
      if (loseDatabase) await environment.forgetDatabase();
      await save();
      server = environment.boot();
    },
    /** Returns the image that the channel's template really holds on each node. */
    served: (channel = 'latest', clusterId = 'lab') =>
      Promise.all(
        state(clusterId).nodes.map(async ({ name: node }) => {
          const { instance } = await lookUpTemplate(
            { store: environment.store, channels: familyChannels, now: clock.now() },
            { name: 'linux', channel, node, clusterId },
          );
          return state(clusterId).volumes.find(
            ({ vmid, image }) => vmid === instance?.vmid && image && instance,
          )?.image;
        }),
      ),
    /** Lists the regular guests, and the files and volumes that belong to no template. */
    leftovers: () => {
      const { guests, volumes } = state();
      const templates = guests.filter(({ template }) => template).map(({ vmid }) => vmid);
      return [
        ...guests.filter(({ template }) => !template).map(({ name }) => name),
        ...volumes.filter(({ vmid = 0 }) => !templates.includes(vmid)).map(({ volid }) => volid),
      ];
    },
    newestVersion: async () => (await listBuilds(environment.store, 'linux'))[0]?.version ?? fail(),
    running: () => state().guests.find(({ running }) => running),
    countTasks: (type: string) => state().tasks.filter((task) => task.type === type).length,
  };
}

function fail(): never {
  throw new Error('The environment is not in the expected state');
}
