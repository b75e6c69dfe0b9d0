/** The operations of the sweep: how each begins, and what users must get from it. */
import { z } from 'zod';
import { defaultVmidRange } from '../../../../src/domain/defaults.ts';
import type { ControlStepInput } from '../../../../src/simulator/control/schema.ts';
import { createSimulatedImage } from '../../../../src/simulator/images.ts';
import type { WorldInput } from '../../../../src/simulator/world/schema.ts';
import type { Mirror } from '../../../features/builds/support/mirror.ts';
import { otherIdentity } from '../../../support/environment/request-watch.ts';
import { dayMs, hourMs } from '../year/server.ts';
import type { Lab } from './lab.ts';
import {
  buildCluster,
  buildTemplate,
  configureCluster,
  findGuest,
  listDisks,
  listImages,
  original,
  token,
  type Address,
  type Images,
  type StorageKind,
} from './world.ts';

/** A guest that the API gives to users. */
export type Offer = Address;

export interface Operation {
  readonly world: WorldInput;
  readonly buildClustersFile: (mirror: Mirror) => object;
  /** The kinds of steps whose requests are failed. `SCAN` is nearly the same everywhere, so few operations have it. */
  readonly steps: readonly string[];
  /** Whether each read is failed with both a 403 and a 500, instead of one of them. */
  readonly hasBothRefusals?: boolean;
  /** Whether the server must remove all that a single fault leaves behind, without the help of root. */
  readonly needsNoRoot?: boolean;
  /** Whether the server scans and watches the cluster as it does by default, which takes longer. */
  readonly hasDefaultIntervals?: boolean;
  /** The work that precedes the operation, without faults. */
  prepare?(lab: Lab): Promise<void>;
  /** Starts the operation and lets the server work on it. */
  begin(lab: Lab): Promise<void>;
  /** What a person may do after the fault has ended. */
  repeat?(lab: Lab): Promise<void>;
  listOffers(lab: Lab): Promise<Offer[]>;
  /** The failures that users are shown outside `problems`. */
  listFailures?(lab: Lab): Promise<string[]>;
  /** What each offered guest must hold, by disk. */
  readonly images: Images;
  /** What the original held before its rebuild. One replica of that must stay. */
  readonly replacedImages?: Images;
  /** Settings that each offered guest must have. */
  readonly settings?: Readonly<Record<string, string>>;
  /** Whether finished guests stay as they are when the original changes. */
  readonly keepsContent?: boolean;
  /** The copy from which the operation makes the original. It may be cloned, and must stay as it is. */
  readonly keptCopy?: Address;
  /** The node of each guest that must be offered in the end. */
  readonly nodes: readonly string[];
  /** Replaces `nodes` once the original has moved to pve2. */
  readonly nodesAfterMove?: readonly string[];
}

const vmidShape = z.object({ vmid: z.int().nullable() });

export async function findNearest(lab: Lab, { clusterId, vmid }: Offer, node: string): Promise<Offer[]> {
  const query = `{ result: nearestTemplate(clusterId: "${clusterId}", vmid: ${vmid}, node: "${node}") { vmid } }`;
  return toOffers(clusterId, [await lab.query(query, vmidShape.nullable())]);
}

function toOffers(clusterId: string, guests: readonly (z.output<typeof vmidShape> | null)[]): Offer[] {
  return guests.flatMap((guest) => (guest?.vmid ? { clusterId, vmid: guest.vmid } : []));
}

/** Changes the cluster, and has the server scan it, so that lookups cannot be excused as not knowing. */
export async function change(lab: Lab, ...steps: ControlStepInput[]): Promise<void> {
  for (const step of [...steps, { do: 'broadcast' } as const]) await lab.simulator.control(step);
  await mutateCluster(lab, 'scanCluster');
}

async function mutateCluster(lab: Lab, mutation: string): Promise<void> {
  await lab.query(
    `mutation { result: ${mutation}(input: { clusterId: "lab" }) { __typename } }`,
    z.unknown(),
  );
}

function replicate(kind: StorageKind, options: { type?: 'lxc'; mebibytes?: number } = {}): Operation {
  const guest = buildTemplate(original, { ...options, storage: kind === 'shared' ? 'nas' : 'data' });
  return {
    world: { clusters: [buildCluster('lab', kind, [guest])] },
    buildClustersFile: () => ({ clusters: [configureCluster('lab')] }),
    steps: ['REPLICA'],
    begin: (lab) => lab.start(),
    listOffers: (lab) => {
      const address = { clusterId: 'lab', vmid: original.vmid };
      const hasMoved = findGuest(lab.simulator.state(), address)?.node === 'pve2';
      return findNearest(lab, address, hasMoved ? 'pve1' : 'pve2');
    },
    images: listImages(guest),
    nodes: ['pve2'],
    nodesAfterMove: ['pve1'],
  };
}

/** An operation that begins with a replica, whose original then changes. A pause keeps the server from reacting early. */
function changeOriginal(...steps: ControlStepInput[]): Operation {
  const replica = replicate('lvmthin');
  return {
    ...replica,
    prepare: async (lab) => {
      await replica.begin(lab);
      await mutateCluster(lab, 'pauseReplication');
      await change(lab, ...steps);
    },
    begin: async (lab) => {
      await mutateCluster(lab, 'resumeReplication');
      await lab.wait(hourMs);
    },
  };
}

function update(): Operation {
  const settings = { memory: '2048' };
  return {
    ...changeOriginal({ do: 'set-guest', vmid: original.vmid, config: settings }),
    settings,
    steps: ['SCAN', 'UPDATE'],
  };
}

function replace(): Operation {
  const rebuilt = buildTemplate(original, { image: 'rebuilt' });
  const guest = { ...rebuilt, config: { ...rebuilt.config, ...otherIdentity } };
  return {
    ...changeOriginal({ do: 'remove-guest', vmid: original.vmid, task: true }, { do: 'add-guest', guest }),
    images: listImages(guest),
    replacedImages: listImages(buildTemplate(original)),
  };
}

/** The only replica of a replaced image stays, so a removal needs a third node. */
function removeSibling(): Operation {
  const cluster = buildCluster('lab', 'lvmthin', [buildTemplate(original)]);
  const rebuild = replace();
  return {
    ...rebuild,
    world: { clusters: [{ ...cluster, nodes: [...cluster.nodes, { name: 'pve3' }] }] },
    steps: ['REMOVE'],
    listOffers: async (lab) => [
      ...(await rebuild.listOffers(lab)),
      ...(await findNearest(lab, { clusterId: 'lab', vmid: original.vmid }, 'pve3')),
    ],
    nodes: ['pve2', 'pve3'],
    nodesAfterMove: ['pve1', 'pve3'],
  };
}

/** Begins with nothing but a previous image. The administrator repeats the request, with another VMID if it is taken. */
function recover(): Operation {
  const rebuild = replace();
  const keptCopy = { clusterId: 'lab', vmid: defaultVmidRange.first };
  const resolve = (lab: Lab, node: string) =>
    lab.query(
      `{ result: resolveTemplate(name: "${original.name}", clusterId: "lab", node: "${node}") { vmid } }`,
      vmidShape,
    );
  const request = async (lab: Lab) => {
    if ((await resolve(lab, 'pve1')).vmid !== null) return;
    const state = lab.simulator.state();
    const occupant = findGuest(state, { clusterId: 'lab', vmid: original.vmid });
    const isTaken =
      occupant && listDisks(state, occupant).some(({ volume }) => volume?.image?.startsWith('successor'));
    const input = `clusterId: "lab", name: "${original.name}", vmid: ${isTaken ? original.vmid + 1 : null}`;
    await lab.query(`mutation { result: recoverTemplate(input: { ${input} }) { __typename } }`, z.unknown());
    await lab.settle();
    await lab.wait(2 * 60_000);
  };
  return {
    ...replicate('lvmthin'),
    buildClustersFile: () => ({ clusters: [configureCluster('lab', ['machine-*'])] }),
    steps: ['RECOVER'],
    keptCopy,
    prepare: async (lab) => {
      await rebuild.prepare?.(lab);
      await rebuild.begin(lab);
      const vmids = [original, ...(await rebuild.listOffers(lab))].map(({ vmid }) => vmid);
      await change(lab, ...vmids.map((vmid) => ({ do: 'remove-guest', vmid, task: true }) as const));
    },
    begin: request,
    repeat: request,
    keepsContent: true,
    listFailures: async (lab) => {
      const query = '{ result: replicationRuns { nodes { kind errorMessage } } }';
      const run = z.object({ kind: z.string(), errorMessage: z.string().nullable() });
      const { nodes } = await lab.query(query, z.object({ nodes: z.array(run) }));
      return nodes.flatMap(({ kind, errorMessage }) => (kind === 'RECOVERY' ? (errorMessage ?? []) : []));
    },
    listOffers: async (lab) => toOffers('lab', [await resolve(lab, 'pve1'), await resolve(lab, 'pve2')]),
    nodes: ['pve1', 'pve2'],
    nodesAfterMove: undefined,
  };
}

/** For the operations in which only the bystander is replicated. */
const labEntry = configureCluster('lab', [original.name, 'machine-*']);

function deployClass(): Operation {
  const classShape = z.object({
    failures: z.array(z.object({ message: z.string() })),
    state: z.string(),
    baseTemplates: z.array(vmidShape.extend({ state: z.string() })),
    students: z.array(vmidShape.extend({ state: z.string() })),
  });
  const readClass = async (lab: Lab) => {
    const query =
      '{ result: classes { nodes { state failures { message } baseTemplates { vmid state } students { vmid state } } } }';
    return (await lab.query(query, z.object({ nodes: z.tuple([classShape]) }))).nodes[0];
  };
  const deploy = async (lab: Lab) => {
    const { state } = await readClass(lab);
    // A class is ready even if its VMs could not be started. It then tells the teacher to start them.
    const mutation =
      state === 'READY'
        ? 'setClassPower(input: { classId: 1, action: START })'
        : 'deployClass(input: { classId: 1 })';
    await lab.query(`mutation { result: ${mutation} { __typename } }`, z.unknown());
    await lab.settle();
  };
  return {
    ...replicate('lvmthin'),
    buildClustersFile: () => ({ clusters: [labEntry] }),
    steps: ['CLASS_BASE', 'CLASS_STUDENT'],
    prepare: async (lab) => {
      await lab.start();
      const input = `name: "Linux", clusterId: "lab", sourceVmid: ${original.vmid}, students: 1, nodes: ["pve2"], teacherMachine: false, start: true`;
      const mutation = `mutation { result: createClass(input: { ${input} }) { userErrors { message } } }`;
      await lab.query(mutation, z.object({ userErrors: z.tuple([]) }));
    },
    begin: deploy,
    repeat: deploy,
    keepsContent: true,
    listFailures: async (lab) => (await readClass(lab)).failures.map(({ message }) => message),
    listOffers: async (lab) => {
      const { baseTemplates, students } = await readClass(lab);
      return toOffers(
        'lab',
        [...baseTemplates, ...students].filter(({ state }) => state === 'PRESENT'),
      );
    },
    nodes: ['pve2', 'pve2'],
    nodesAfterMove: undefined,
  };
}

function build(): Operation {
  const image = 'debian-13';
  const source = { image, cluster: 'lab', node: 'pve1', packages: ['qemu-guest-agent'], bootTest: true };
  const resolve = (lab: Lab, node: string) =>
    lab.query(
      `{ result: resolveTemplate(name: "debian", clusterId: "lab", node: "${node}") { vmid } }`,
      vmidShape,
    );
  return {
    world: { clusters: [buildCluster('lab', 'lvmthin')] },
    buildClustersFile: ({ url }) => ({
      clusters: [configureCluster('lab')],
      families: [{ name: 'debian', source: { ...source, mirror: url } }],
    }),
    steps: ['BUILD'],
    prepare: async ({ mirror, clock }) => {
      await mirror.publish(image, {
        image: createSimulatedImage({ name: 'cloud' }),
        date: new Date(clock.now() - 10 * dayMs),
      });
    },
    begin: (lab) => lab.start(),
    listOffers: async (lab) => toOffers('lab', [await resolve(lab, 'pve1'), await resolve(lab, 'pve2')]),
    images: { scsi0: 'cloud' },
    nodes: ['pve1', 'pve2'],
  };
}

function transfer(): Operation {
  const link = { from: 'lab', to: 'edge', token, templates: { include: { names: [original.name] } } };
  return {
    ...replicate('lvmthin'),
    world: {
      clusters: [buildCluster('lab', 'lvmthin', [buildTemplate(original)]), buildCluster('edge', 'lvmthin')],
    },
    buildClustersFile: () => ({ clusters: [labEntry, configureCluster('edge')], links: [link] }),
    listOffers: async (lab) => {
      const query = `{ result: templatesByName(clusterId: "edge", name: "${original.name}") { vmid } }`;
      const [copy] = toOffers('edge', await lab.query(query, z.array(vmidShape)));
      return copy ? findNearest(lab, copy, 'edge1') : [];
    },
    nodes: ['edge1'],
    nodesAfterMove: undefined,
    steps: ['SCAN', 'TRANSFER'],
  };
}

export const operations: Readonly<Record<string, Operation>> = {
  // The disks are so large that a migration which fails midway leaves a partial volume.
  'replica-lvmthin': {
    ...replicate('lvmthin', { mebibytes: 512 }),
    hasBothRefusals: true,
    needsNoRoot: true,
    hasDefaultIntervals: true,
  },
  'replica-zfs': replicate('zfs'),
  'replica-directory': replicate('directory'),
  'replica-shared': replicate('shared'),
  container: replicate('lvmthin', { type: 'lxc' }),
  update: update(),
  replacement: replace(),
  removal: removeSibling(),
  recover: recover(),
  class: deployClass(),
  build: build(),
  link: transfer(),
};
