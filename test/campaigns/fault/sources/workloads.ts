import { createClassService } from '../../../../src/features/classes/service.ts';
import type { GuestState } from '../../../../src/simulator/state.ts';
import { northToSouth, readSites } from '../../../features/links/support/two-sites.ts';
import { buildTemplate, buildWorld, clusterId } from '../../../features/replication/support/small-world.ts';
import {
  silentLogger,
  type TestEnvironment,
  type EnvironmentOptions,
  type TestServer,
} from '../../../support/environment/environment.ts';
import type { StockStorage } from '../../../support/stock-storages.ts';

/** Work that spreads one template to enough nodes that copies become sources. */
interface Workload {
  /** The cluster in which the template spreads. */
  readonly cluster: string;
  prepare(storage: StockStorage): Promise<EnvironmentOptions>;
  /** Submits the remaining work. */
  submit(server: TestServer, environment: TestEnvironment): Promise<unknown>;
  /** Selects the guests of which every node must have exactly one in the end. */
  isResult(guest: GuestState): boolean;
}

const nodes = 5;
const bytes = 1024 ** 3;
const replicate: Pick<Workload, 'submit' | 'isResult'> = {
  submit: ({ replicator }) => replicator.request({ trigger: 'COMMAND' }),
  isResult: ({ template }) => template,
};

export const workloads = {
  replication: {
    ...replicate,
    cluster: clusterId,
    prepare: (storage) => Promise.resolve({ world: buildWorld({ storage, nodes, shared: 0, bytes }) }),
  },
  classes: {
    cluster: clusterId,
    prepare: (storage) =>
      Promise.resolve({
        world: buildWorld({ storage, nodes, shared: 0, bytes }),
        policy: { mode: 'ON_DEMAND' },
      }),
    submit: deployClass,
    isResult: ({ name }) => /^Linux-\d+$/.test(name),
  },
  links: { ...replicate, cluster: 'south', prepare: prepareSites },
} satisfies Record<string, Workload>;

async function deployClass(server: TestServer, { random }: TestEnvironment): Promise<void> {
  const service = createClassService({ ...server, random, logger: silentLogger });
  const { id } =
    (await server.store.prisma.class.findFirst()) ??
    (await service.createClass({ name: 'Linux', clusterId, sourceVmid: 9000, students: nodes }));
  await service.deployClass({ classId: id, trigger: 'COMMAND' });
}

async function prepareSites(): Promise<EnvironmentOptions> {
  const [north, south] = (await readSites()).clusters;
  if (!north || !south) throw new Error('A link needs two clusters');
  const added = Array.from({ length: nodes - 2 }, (_, index) => ({
    name: `south${index + 3}`,
    ip: `10.50.0.${index + 13}`,
  }));
  const clusters = [
    {
      ...north,
      nodes: north.nodes.slice(0, 1),
      guests: [buildTemplate(9000, 'north1', { storage: 'files', bytes })],
    },
    { ...south, nodes: [...south.nodes, ...added], guests: [] },
  ];
  return { world: { clusters }, links: [northToSouth()] };
}
