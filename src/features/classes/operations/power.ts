import type { z } from 'zod';
import { assertUnchanged } from '../../../domain/confirmation.ts';
import { createStorageMap, findBlocker, isSuccess } from '../../../guests/index.ts';
import { readClusterFacts, type ClusterFacts } from '../../../inventory/cluster-facts.ts';
import { createLimiter, withDeadline } from '../../../lib/concurrency.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { shutDownGuest, startGuest, stopGuest } from '../../../proxmox/endpoints/guest-tasks.ts';
import { isProxmoxError, type ProxmoxError } from '../../../proxmox/errors.ts';
import { requiredTo } from '../../../proxmox/privileges.ts';
import { findFailureReason } from '../../../proxmox/tasks/failure-reason.ts';
import { waitForTask } from '../../../proxmox/tasks/polling.ts';
import { isHaRequest } from '../../../proxmox/tasks/upid.ts';
import type { Store } from '../../../store/store.ts';
import { findLiveClass, getRetryingClient, type ClassContext } from '../context.ts';
import { parseClassInput, setPowerSchema, type SetPowerInput } from '../input.ts';
import { ifAvailable, locateMachines, type LocatedMachine } from '../live-status.ts';
import { findStudent, isCreatedGuest, readMachines } from '../machines.ts';
import type { MachineRow } from '../model.ts';
import { assertNoActiveRun } from './submission.ts';

export interface PowerResult {
  machine: MachineRow;
  /**
   * The result of the power action. PENDING means that the task is still running, that its result is
   * unknown, or that it only passed the request to HA.
   */
  outcome: 'DONE' | 'UNCHANGED' | 'PENDING' | 'FAILED';
  message?: string;
  upid?: string;
}

type PowerRequest = z.output<typeof setPowerSchema>;

const endpoints = { START: startGuest, SHUTDOWN: shutDownGuest, STOP: stopGuest };
const requestConcurrency = 4;
const taskWaitMs = 15_000;

/** Changes the power state of class guests. The operation is safe to repeat, so it needs no durable run. */
export async function setPower(context: ClassContext, input: SetPowerInput): Promise<PowerResult[]> {
  const request = parseClassInput(setPowerSchema, input);
  const { prisma } = context.store;
  const classRow = await findLiveClass(prisma, request.classId);
  await assertNoActiveRun(prisma, classRow);
  const client = getRetryingClient(context, classRow.clusterId);
  const machines = selectMachines(await readMachines(prisma, classRow.id), request);
  assertSameStudents(machines, request);
  const located = await locateMachines(context, client, machines);
  const facts =
    request.action === 'START'
      ? await readClusterFacts({ client, guests: [], nodes: [], storages: [] })
      : undefined;
  const limiter = createLimiter(requestConcurrency);
  const results = await Promise.all(
    machines.map((machine) =>
      limiter.run(() =>
        startTask({ store: context.store, client, facts }, request, machine, located.get(machine.id)),
      ),
    ),
  );
  return withDeadline(context.clock, taskWaitMs, (signal) =>
    Promise.all(results.map((result) => awaitResult(client, request, result, signal))),
  );
}

function selectMachines(machines: readonly MachineRow[], { numbers, teacher }: PowerRequest): MachineRow[] {
  if (numbers === undefined && !teacher)
    return machines.filter(({ managed, role }) => managed && (role === 'STUDENT' || teacher === undefined));
  return [
    ...machines.filter(({ role }) => teacher === true && role === 'TEACHER'),
    ...[...new Set(numbers)].map((number) => findStudent(machines, number)),
  ];
}

/** @throws {HubError} `STATE_CHANGED` */
function assertSameStudents(machines: readonly MachineRow[], { numbers, expectedNames }: PowerRequest): void {
  for (const [index, number] of numbers?.entries() ?? []) {
    const name = findStudent(machines, number).assignedTo ?? '';
    assertUnchanged({ expectedDigest: expectedNames?.[index] }, name, `The name of student ${number}`);
  }
}

async function startTask(
  { store, client, facts }: { store: Store; client: ProxmoxClient; facts?: ClusterFacts },
  { action }: PowerRequest,
  machine: MachineRow,
  guest: LocatedMachine | undefined,
): Promise<PowerResult> {
  const fail = (message: string): PowerResult => ({ machine, outcome: 'FAILED', message });
  if (machine.vmid === null) return fail('The VM has not been created. Deploy the class first.');
  if (!machine.managed) return fail('Template Hub did not create this VM. Start or stop it in Proxmox.');
  if (!guest) return fail('The VM no longer exists, or its node is unreachable. Check the VM in Proxmox.');
  if (guest.isRunning === (action === 'START')) return { machine, outcome: 'UNCHANGED' };
  const { node } = guest.address;
  // The node has just reported the guest, so it is online.
  const cluster = {
    nodes: [{ name: node, state: 'ONLINE' as const }],
    storages: createStorageMap([]),
    facts,
  };
  const blocker = action === 'START' && findBlocker(cluster, { node, purpose: 'start' });
  if (blocker) return fail(`${blocker.message}. Start the VM later, or migrate it to another node.`);
  try {
    // The guest was located by its VMID and name, and another guest can reuse both.
    if (!(await isCreatedGuest(store, client, machine)))
      return fail(`VMID ${machine.vmid} now belongs to another guest. Check the VM in Proxmox.`);
    return { machine, outcome: 'PENDING', upid: await endpoints[action](client, guest.address) };
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    return { machine, ...describeError(error) };
  }
}

function describeError({ code, message }: ProxmoxError): Omit<PowerResult, 'machine'> {
  if (code === 'ALREADY_RUNNING') return { outcome: 'UNCHANGED' };
  if (code === 'OUTCOME_UNKNOWN') return { outcome: 'PENDING' };
  if (code !== 'FORBIDDEN') return { outcome: 'FAILED', message };
  return {
    outcome: 'FAILED',
    message: `The Proxmox account lacks ${requiredTo.startGuests}. "template-hub doctor" prints the commands that grant it.`,
  };
}

async function awaitResult(
  client: ProxmoxClient,
  { action }: PowerRequest,
  result: PowerResult,
  signal: AbortSignal,
): Promise<PowerResult> {
  const { machine, upid } = result;
  if (upid === undefined) return result;
  const task = await ifAvailable(waitForTask(client, { upid, signal }), signal);
  if (task === undefined || task.outcome === 'unknown') return result;
  if (!isSuccess(task))
    return { machine, outcome: 'FAILED', message: findFailureReason(task.exitStatus, task.logTail) };
  if (!isHaRequest(upid)) return { machine, outcome: 'DONE' };
  const warning = action === 'SHUTDOWN' ? ' It forces a slow shutdown.' : '';
  return { ...result, message: `HA has the request.${warning}` };
}
