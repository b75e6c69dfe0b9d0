/** Runs one phase of a step against the simulator, without the job engine, and reports what it sent to Proxmox. */
import assert from 'node:assert';
import { onTestFinished } from 'vitest';
import { inspectVmid } from '../../../src/guests/inspection.ts';
import { fingerprintIdentity } from '../../../src/inventory/lineage/generation.ts';
import { formatMarker, type Marker } from '../../../src/inventory/lineage/marker.ts';
import { signMarker } from '../../../src/inventory/proof/signature.ts';
import { guardClient, type StepContext, type StepRow } from '../../../src/jobs/index.ts';
import { HubError } from '../../../src/lib/hub-error.ts';
import { createProxmoxClient, type ProxmoxClient } from '../../../src/proxmox/client.ts';
import type { Transport } from '../../../src/proxmox/http/transport.ts';
import type { ControlStepInput } from '../../../src/simulator/control/schema.ts';
import { createSimulator } from '../../../src/simulator/simulator.ts';
import { createRandom } from '../../features/replication/support/random.ts';
import { buildRun, buildStep, buildStepData } from '../../features/replication/support/rows.ts';
import {
  buildTemplate,
  buildWorld,
  clusterId,
  password,
  user,
} from '../../features/replication/support/small-world.ts';
import { openTemporaryStore } from '../../inventory/support/temporary-store.ts';
import { createSimulatorTransport } from '../../proxmox/support/simulator-transport.ts';
import { drive, ManualClock } from '../../support/manual-clock.ts';

export const vmid = 100;

export type StepLab = Awaited<ReturnType<typeof openStepLab>>;
/** Changes the situation that a test starts from. */
export type Change = (lab: StepLab) => unknown;

type Fault = Extract<ControlStepInput, { do: 'fault-on' }>['fault'];

/** Creates original 9000 on pve1, and guest 100 on pve2 with the signed marker of `buildStep`. */
export async function openStepLab({ template = true } = {}) {
  const { store, remove } = await openTemporaryStore();
  onTestFinished(remove);
  await store.prisma.cluster.create({ data: { id: clusterId, name: clusterId, host: clusterId } });
  const proxmox = connect({ ...buildTemplate(vmid, 'pve2', { storage: 'data', bytes: 2 ** 20 }), template });
  const { clock, client, writes } = proxmox;
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- A phase reads only these members.
  const context: StepContext = {
    clock,
    client,
    store,
    random: () => 0,
    signal: new AbortController().signal,
    settings: { attempts: 3, rounds: 3, backOff: { firstMs: 1, maxMs: 1 }, guestPollMs: 1000 },
    journal: { writeStep: async (row: StepRow, change: Partial<StepRow>) => ({ ...row, ...change }) },
    progress: { close: async () => undefined },
    lease: { assertHeld: () => undefined },
    guardClient: (other: ProxmoxClient) => guardClient(other, context.lease),
    waitFor: () => clock.sleep(1000),
    logger: { warn: () => undefined },
    readReservePercent: async () => 0,
  } as unknown as StepContext;
  const step = buildStep({ id: 10, vmid });
  const recipe: Record<string, unknown> = {};
  const state: Record<string, unknown> = {};
  const controls = createControls(proxmox);

  async function mark(change: Partial<Marker> = {}, { isSigned = true } = {}) {
    const guest = fingerprintIdentity((await controls.inspect()).config.options);
    const marker: Marker = {
      kind: 'replica',
      vmid,
      source: 9000,
      generation: '0123456789abcdef',
      build: '0123456789abcdef',
      token: 'token-1',
      guest,
      ...change,
    };
    await controls.set({
      description: formatMarker(isSigned ? signMarker(store.vault, clusterId, marker) : marker),
    });
  }

  /** Stores another step, which by default was queued later. */
  async function addStep(columns: Partial<StepRow>) {
    await store.prisma.replicationRun.create({ data: buildRun() });
    await store.prisma.replicationStep.create({
      data: buildStepData({ id: 11, token: 'other', ...columns }),
    });
  }

  /** Returns the code of the phase's error, if any, and its requests other than GET. */
  async function run(
    phase: ((context: StepContext, step: StepRow) => Promise<unknown>) | undefined,
  ): Promise<{ code?: string; writes: string[] }> {
    assert(phase);
    try {
      await drive(clock, phase(context, { ...step, parameters: JSON.stringify({ ...state, recipe }) }));
      return { writes };
    } catch (error) {
      if (!(error instanceof HubError)) throw error;
      return { code: error.code, writes };
    }
  }

  await mark();
  return { ...proxmox, ...controls, store, context, step, recipe, state, mark, addStep, run };
}

function connect(guest: ReturnType<typeof buildTemplate>) {
  const clock = new ManualClock();
  const random = createRandom(1);
  const world = buildWorld({ storage: 'data', nodes: 2, shared: 0, bytes: 2 ** 20, foreign: [guest] });
  const simulator = createSimulator({ world, clock, random });
  const send = createSimulatorTransport(simulator);
  const writes: string[] = [];
  /** Data that replaces the simulator's response, by path. */
  const responses = new Map<string, unknown>();
  /** Runs between a phase's checks and its request. */
  const race: { beforeWrite?: () => Promise<unknown> } = {};
  const transport: Transport = async (request) => {
    const path = request.path.replaceAll(/^\/api2\/json|\?.*/g, '');
    if (responses.has(path))
      return { status: 200, reason: 'OK', body: JSON.stringify({ data: responses.get(path) }) };
    if (request.method !== 'GET' && path !== '/access/ticket') {
      writes.push(`${request.method} ${path.replaceAll(/^\/nodes\/\w+\/|\/UPID.*/g, '')}`);
      await race.beforeWrite?.();
    }
    return send(request);
  };
  const connection = { clusterId, host: 'lab.test', user, password, tls: { mode: 'insecure' } as const };
  const client = createProxmoxClient({ connection, clock, random, transport, attempts: 1 });
  return { clock, simulator, client, writes, responses, race };
}

function createControls({ clock, simulator, client }: ReturnType<typeof connect>) {
  const control = (step: ControlStepInput) => simulator.control(step);
  return {
    control,
    set: (config: Record<string, string | null>, id = vmid) => control({ do: 'set-guest', vmid: id, config }),
    start: () => control({ do: 'set-guest', vmid, running: true }),
    inject: (fault: Fault) => control({ do: 'fault-on', fault }),
    /** Adds guest 300 with the given options. */
    addGuest: (config: Record<string, string>, node = 'pve2') =>
      control({ do: 'add-guest', guest: { vmid: 300, node, config } }),
    /** Replaces the account's privileges on guest 100. */
    async grant(...privileges: string[]) {
      await control({ do: 'set-role', role: { id: 'Limited', privileges } });
      await control({
        do: 'set-acl',
        acl: { path: `/vms/${vmid}`, type: 'user', id: user, role: 'Limited' },
      });
    },
    /** Adds a finished task of guest 100 and returns its UPID. */
    async addTask(type: string, { secondsAgo = 10, exitStatus = 'OK' } = {}) {
      const startTime = Math.floor(clock.now() / 1000) - secondsAgo;
      const task = { node: 'pve2', type, id: String(vmid), startTime, endTime: startTime, exitStatus };
      const { upid } = await control({ do: 'add-task', task });
      assert(upid);
      return upid;
    },
    async inspect(id = vmid) {
      const guest = await drive(clock, inspectVmid(client, id));
      assert(guest.state === 'present');
      return guest;
    },
  };
}

/** Applies several changes in order. */
export function all(...changes: Change[]): Change {
  return async (lab) => {
    for (const change of changes) await change(lab);
  };
}

export const unchanged: Change = all();
export const running: Change = (lab) => lab.start();
export const hidden: Change = (lab) => lab.grant('VM.Allocate');
export const withoutQuorum: Change = (lab) => lab.inject({ kind: 'no-quorum' });
export const withConfig =
  (config: Record<string, string | null>): Change =>
  (lab) =>
    lab.set(config);
export const withMarker =
  (marker: Partial<Marker>): Change =>
  (lab) =>
    lab.mark(marker);
export const withRecipe =
  (recipe: object): Change =>
  (lab) =>
    Object.assign(lab.recipe, recipe);
export const withState =
  (state: object): Change =>
  (lab) =>
    Object.assign(lab.state, state);
export const withTask =
  (type: string, secondsAgo?: number): Change =>
  (lab) =>
    lab.addTask(type, { secondsAgo });
export const unmarked = withConfig({ description: null });
export const protectedGuest = withConfig({ protection: '1' });
/** Gives the guest another identity, as if someone had replaced it and copied its notes. */
export const replaced = withConfig({ smbios1: 'uuid=11111111-1111-4111-8111-111111111111' });
export const withLinkedClone: Change = (lab) =>
  lab.addGuest({ scsi0: 'data:100/base-100-disk-0.qcow2/300/vm-300-disk-0.qcow2' });

/** Makes a finished task the step's last one. */
export function afterTask(type: string, exitStatus?: string): Change {
  return async (lab) => {
    lab.step.upid = await lab.addTask(type, { exitStatus });
  };
}
