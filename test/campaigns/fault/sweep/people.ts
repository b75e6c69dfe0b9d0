/** What people do to the guests of a step while it is in a phase. */
import { readUpdateOptions } from '../../../../src/guests/step-state.ts';
import type { ControlStepInput } from '../../../../src/simulator/control/schema.ts';
import type { SimulatorState } from '../../../../src/simulator/state.ts';
import { otherIdentity } from '../../../support/environment/request-watch.ts';
import { namePhase, type Observer, type Request, type Step } from './faults.ts';
import type { Lab, Log } from './lab.ts';
import type { Operation } from './operations.ts';
import type { Consequence, Oracle } from './oracle.ts';
import {
  buildTemplate,
  describeGuest,
  findGuest,
  isOriginal,
  listDisks,
  listImages,
  type Address,
  type Guest,
  type GuestInput,
} from './world.ts';

const sourceActions = [
  'delete-source',
  'source-becomes-vm',
  'source-becomes-template',
  'edit-source',
  'move-source',
] as const;
type Action = (typeof sourceActions)[number] | 'replace-ours';

export interface Intervention {
  /** Such as `REPLICA.CLONING`. */
  readonly phase: string;
  readonly action: Action;
}

const editedSettings = { memory: '4096' };

/** Lists the actions that are possible in a step's phase. A build has no source guest. */
export function listActions(step: Step): Action[] {
  const actions: Action[] = step.kind === 'BUILD' ? [] : [...sourceActions];
  return listOwnAddresses(step).length > 0 ? [...actions, 'replace-ours'] : actions;
}

/** Lists where the guest that a step creates, updates or removes can be. */
function listOwnAddresses({
  kind,
  clusterId,
  vmid,
  remoteClusterId,
  remoteVmid,
  parameters,
}: Step): Address[] {
  if (kind === 'UPDATE') return [{ clusterId, vmid: readUpdateOptions({ parameters }).vmid }];
  if (vmid === null) return [];
  const remote =
    remoteClusterId === null || remoteVmid === null ? [] : [{ clusterId: remoteClusterId, vmid: remoteVmid }];
  return [{ clusterId, vmid }, ...remote];
}

interface Surroundings {
  readonly lab: Lab;
  readonly operation: Operation;
  readonly oracle: Oracle;
  readonly log?: Log;
}

/**
 * Acts once, as soon as a step has entered the phase and Proxmox permits it. The server sees the cluster only through
 * its requests, so it is enough to try again before each of them.
 */
export class Person implements Observer {
  readonly #intervention: Intervention;
  readonly #surroundings: Surroundings;
  #step: Step | undefined;
  /** The source of a student, which its step does not name while it is only planned. */
  #baseVmid: number | null = null;
  #isDue = false;
  #acted: Promise<Address> | undefined;

  constructor(intervention: Intervention, surroundings: Surroundings) {
    this.#intervention = intervention;
    this.#surroundings = surroundings;
  }

  onPhase(step: Step): void {
    const { phase, action } = this.#intervention;
    if (step.kind === 'CLASS_BASE') this.#baseVmid = step.vmid;
    if (this.#step || namePhase(step) !== phase) return;
    this.#step = step;
    // The cases of PLANNED change the source before the step checks it. Those of CLONING do so after the check.
    this.#isDue = step.phase !== 'CLONING' || action === 'replace-ours';
    this.#tryToAct();
  }

  onRequest(request: Request): void {
    // The server cannot know of an action that happens while its request is on the way.
    this.#surroundings.oracle.checkRequest(request);
    this.#isDue ||= this.#step !== undefined && request.path.endsWith('/clone');
    this.#tryToAct();
  }

  /** Returns where the person has acted. Throws if there was no chance to act. */
  finish(): Promise<Address> {
    if (!this.#acted) throw new Error('The person could not act');
    return this.#acted;
  }

  #tryToAct(): void {
    if (!this.#step || !this.#isDue || this.#acted) return;
    const { lab, operation, oracle, log } = this.#surroundings;
    const { action } = this.#intervention;
    const { kind, clusterId } = this.#step;
    const sourceVmid = (kind === 'CLASS_STUDENT' ? this.#baseVmid : null) ?? this.#step.sourceVmid;
    const state = lab.simulator.state();
    const addresses =
      action === 'replace-ours' ? listOwnAddresses(this.#step) : [{ clusterId, vmid: sourceVmid }];
    const [guest] = addresses.flatMap((address) => findGuest(state, address) ?? []);
    if (!guest || isLocked(state, guest) || (action !== 'edit-source' && hasLinkedClones(state, guest)))
      return;
    log?.(`  PERSON ${action}: ${describeGuest(guest)}`);
    const { steps, consequence } = planAction(action, { state, guest, operation });
    // These control steps take effect before they return their promises.
    this.#acted = Promise.all(steps.map((step) => lab.simulator.control(step))).then(() => guest);
    const isReplaced = steps.some((step) => step.do === 'add-guest');
    if (isOriginal(guest) || isReplaced || operation.keptCopy) oracle.recordStranger(guest);
    if (operation.keptCopy)
      oracle.expect({ isKeptCopyLost: action !== 'replace-ours' && action !== 'move-source' });
    else if (isOriginal(guest)) oracle.expect(consequence);
    else if (action !== 'replace-ours')
      oracle.expect({ nodes: operation.nodes.slice(1), isBaseOptional: true });
    oracle.unseen = guest;
  }
}

/** A task holds the file lock of its guest. That of a clone is the source. */
function isLocked({ clusters }: SimulatorState, { clusterId, vmid, lock }: Guest): boolean {
  const tasks = clusters.find(({ id }) => id === clusterId)?.tasks ?? [];
  return lock !== undefined || tasks.some(({ id, status }) => id === String(vmid) && status === 'running');
}

/** Proxmox neither deletes nor moves a base volume that another volume's ID refers to. */
function hasLinkedClones({ clusters }: SimulatorState, { clusterId, vmid }: Guest): boolean {
  const reference = new RegExp(`base(?:vol)?-${vmid}-[^/]*/`);
  return clusters.some(
    ({ id, volumes }) => id === clusterId && volumes.some(({ volid }) => reference.test(volid)),
  );
}

interface Scene {
  readonly state: SimulatorState;
  readonly guest: Guest;
  readonly operation: Operation;
}

/** Returns the steps of an action, and its consequence if the guest is the original. */
function planAction(action: Action, scene: Scene): { steps: ControlStepInput[]; consequence: Consequence } {
  const { guest, operation } = scene;
  const address = { cluster: guest.clusterId, vmid: guest.vmid };
  const removal = { do: 'remove-guest', ...address, task: true } as const;
  const replaceWith = (other: GuestInput): ControlStepInput[] => [
    removal,
    { do: 'add-guest', cluster: guest.clusterId, guest: other },
  ];
  const successor = buildSuccessor(scene);
  const otherNode = guest.node === 'pve1' ? 'pve2' : 'pve1';
  switch (action) {
    case 'delete-source':
      return { steps: [removal], consequence: { isOriginalGone: true } };
    case 'source-becomes-vm':
      return {
        steps: replaceWith({ ...successor, template: false, running: true }),
        consequence: { isOriginalGone: true },
      };
    case 'source-becomes-template':
      return { steps: replaceWith(successor), consequence: { images: listImages(successor), settings: {} } };
    case 'edit-source':
      return {
        steps: [{ do: 'set-guest', ...address, config: editedSettings }],
        consequence: { settings: editedSettings },
      };
    case 'move-source':
      return {
        steps: [{ do: 'move-guest', ...address, node: otherNode }],
        consequence: { nodes: operation.nodesAfterMove },
      };
    default:
      return {
        steps: replaceWith({ ...successor, template: false }),
        consequence: {},
      };
  }
}

/** Builds a template like a guest, with another identity and content. Only that of the original keeps the name. */
function buildSuccessor({ state, guest }: Scene): GuestInput {
  const { vmid, type, node } = guest;
  const [storage] = listDisks(state, guest)[0]?.volume?.volid.split(':') ?? [];
  const template = buildTemplate(
    { vmid, name: isOriginal(guest) ? guest.name : `machine-${vmid}` },
    { type, storage, image: 'successor' },
  );
  const identity: Record<string, string> =
    type === 'lxc'
      ? { net0: 'name=eth0,bridge=vmbr0,hwaddr=BC:24:11:22:22:22' }
      : { ...otherIdentity, smbios1: 'uuid=22222222-2222-4222-8222-222222222222' };
  return { ...template, node, config: { ...template.config, ...identity } };
}
