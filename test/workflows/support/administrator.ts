/** What people do to templates, through Proxmox's API. */
import { z } from 'zod';
import { addPoolMember, listPools } from '../../../src/proxmox/endpoints/access.ts';
import { updateGuestConfig } from '../../../src/proxmox/endpoints/guest-config.ts';
import {
  cloneGuest,
  convertToTemplate,
  createVm,
  deleteGuest,
  migrateGuest,
} from '../../../src/proxmox/endpoints/guest-tasks.ts';
import { listNodeTasks } from '../../../src/proxmox/endpoints/tasks.ts';
import { isProxmoxError } from '../../../src/proxmox/errors.ts';
import type { GuestAddress, GuestKind } from '../../../src/proxmox/guests/address.ts';
import { buildPath } from '../../../src/proxmox/http/call.ts';
import { upidSchema } from '../../../src/proxmox/tasks/upid.ts';
import { backUpContainer } from './container-backup.ts';
import { listOwnGuests, type Guest } from './diagnosis.ts';
import type { HeadlineWatch } from './headline-watch.ts';
import type { Backup, Lab } from './lab.ts';
import { Observer, type Outcome, type Template } from './observer.ts';
import { retryWhileLocked, runTask, type TaskContext } from './tasks.ts';
import type { UndoWatch } from './undo-watch.ts';

/** The hardware of a guest that is made from scratch. */
interface Hardware {
  /** Defaults to the lab's storage. */
  readonly storage?: string;
  /** The size of each disk. Defaults to 32. */
  readonly sizeMib?: number;
  readonly hasSecondDisk?: boolean;
  /** A VM's `boot` option. */
  readonly boot?: string;
}

export interface NewTemplate extends Hardware {
  /** The name without the lab's prefix. */
  readonly name: string;
  /** Defaults to a VMID that the workflow has not used yet. */
  readonly vmid?: number;
  /** Defaults to the source's node, or to the first node. */
  readonly node?: string;
  /** The guest to clone. Without it, the template is made from scratch. */
  readonly from?: GuestAddress;
  readonly tags?: string;
  /** How long the guest is being installed before its conversion, in milliseconds. */
  readonly installMs?: number;
  /** What else happens before its conversion. */
  readonly whileInstalling?: () => Promise<void>;
  /** Whether a VM gets `qm set --template 1` instead of a conversion. */
  readonly isOnlyFlagged?: boolean;
  /** The name that a VM has until just before its conversion. */
  readonly temporaryName?: string;
  /** The pool's name without the lab's prefix. It is created if it does not exist. */
  readonly pool?: string;
}

interface DiskMove {
  /** The option that holds the disk, such as `scsi0`. */
  readonly drive: string;
  readonly storage: string;
  /** Otherwise the old volume stays, as `unusedN`. */
  readonly deletesSource: boolean;
  /** What happens each time that the task is found running. */
  readonly whileMoving?: () => Promise<void>;
}

interface Habits {
  readonly kind: GuestKind;
  /** What the policy's `namePattern` appends to the name of an original. */
  readonly replicaSuffix: string;
  /** Whether installations and tests take `slowWorkMs`, instead of the time that the workflow gives. */
  readonly isSlow?: boolean;
  /** Without it, the status is checked only once things have settled. */
  readonly headline?: HeadlineWatch;
}

const slowWorkMs = 45 * 60_000;

/** Each method returns once Proxmox has finished its task, and tells the observer what should be served now. */
export class Administrator {
  readonly lab: Lab;
  /** Whether replicas have the very name of their original. */
  readonly sharesNames: boolean;
  readonly #kind: GuestKind;
  readonly #isSlow: boolean;
  readonly #headline: HeadlineWatch | undefined;
  readonly #observer: Observer;
  readonly #tasks: TaskContext;
  #usedVmids = 0;

  constructor(lab: Lab, { kind, replicaSuffix, isSlow = false, headline }: Habits) {
    this.lab = lab;
    this.sharesNames = replicaSuffix === '';
    this.#kind = kind;
    this.#isSlow = isSlow;
    this.#headline = headline;
    this.#observer = new Observer(lab, replicaSuffix, headline);
    this.#tasks = { client: lab.client, now: () => lab.now(), sleep: (ms) => this.wait(ms) };
  }

  /** The templates that people have made and not deleted. */
  get originals(): readonly Template[] {
    return this.#observer.originals;
  }

  /** The names that the nodes need, even if their originals are gone. */
  get names(): ReadonlySet<string> {
    return this.#observer.names;
  }

  get undo(): UndoWatch {
    return this.#observer.undo;
  }

  /** Creates or clones a guest, writes a label to its disk, and converts it. */
  async make({
    from,
    tags,
    pool,
    installMs = 0,
    whileInstalling,
    isOnlyFlagged,
    temporaryName,
    ...chosen
  }: NewTemplate): Promise<Template> {
    const { client, nodes, namePrefix } = this.lab;
    const { vmid = this.takeVmid() } = chosen;
    const name = namePrefix + chosen.name;
    const label = this.#observer.createLabel();
    const guest = { kind: this.#kind, node: from?.node ?? chosen.node ?? nodes[0], vmid };
    const firstName = namePrefix + (temporaryName ?? chosen.name);
    if (from) await this.#run(() => cloneGuest(client, from, { newid: vmid, name: firstName, full: true }));
    else await this.#create(guest, firstName, chosen);
    if (pool !== undefined) await this.#addToPool(guest, this.lab.poolPrefix + pool);
    if (tags !== undefined) await this.edit(guest, { tags });
    await this.lab.writeLabel(guest, label);
    if (installMs > 0) await this.work(installMs);
    await whileInstalling?.();
    if (firstName !== name) await this.edit(guest, { name });
    if (isOnlyFlagged) await this.edit(guest, { template: '1' });
    else await this.#run(() => this.#convert(guest));
    return this.#observer.add({ ...guest, name, label });
  }

  /** Creates a guest that does not become a template. `name` lacks the lab's prefix. */
  async makeGuest(name: string): Promise<GuestAddress> {
    const guest = { kind: this.#kind, node: this.lab.nodes[0], vmid: this.takeVmid() };
    await this.#create(guest, this.lab.namePrefix + name, {});
    return guest;
  }

  /** Gives another node a template with the same name and image, as people do without Template Hub. */
  async copyByHand(template: Template, node: string): Promise<Template> {
    const clone = { ...template, vmid: this.takeVmid() };
    const parameters = { newid: clone.vmid, name: clone.name, full: true };
    await this.#run(() => cloneGuest(this.lab.client, template, parameters));
    const copy = await this.migrate(clone, node);
    await this.#run(() => this.#convert(copy));
    return this.#observer.add(copy);
  }

  /** Records that people have adopted a replica as an original. */
  noteAdoption(template: Template): Template {
    return this.#observer.add(template);
  }

  /** Converts a VM that has no disk, like a script that carries on after its download has failed. */
  async makeEmpty(chosen: Pick<NewTemplate, 'name' | 'vmid' | 'node'>): Promise<GuestAddress> {
    const { client, nodes, namePrefix, bridge } = this.lab;
    const { vmid = this.takeVmid(), node = nodes[0] } = chosen;
    const guest = { kind: 'qemu', node, vmid } as const;
    const set = { name: namePrefix + chosen.name, memory: 512, net0: `virtio,bridge=${bridge}` };
    await this.#run(() => createVm(client, guest, { set }));
    await this.#run(() => this.#convert(guest));
    return guest;
  }

  /** @param name - The clone's name without the lab's prefix. */
  makeLinkedClone(template: GuestAddress, name: string, vmid = this.takeVmid()): Promise<GuestAddress> {
    return this.#clone(template, { name, vmid, full: false });
  }

  /**
   * Makes a linked clone, or a full one if Proxmox refuses to link a container, as it does on a directory.
   *
   * @param name - The clone's name without the lab's prefix.
   */
  async makeLinkedCloneIfSupported(template: GuestAddress, name: string): Promise<GuestAddress> {
    const vmid = this.takeVmid();
    try {
      return await this.makeLinkedClone(template, name, vmid);
    } catch (error) {
      if (template.kind !== 'lxc' || !isProxmoxError(error, 'LINKED_CLONE_UNSUPPORTED')) throw error;
      return this.makeFullClone(template, name, vmid);
    }
  }

  /** @param name - The clone's name without the lab's prefix. */
  makeFullClone(source: GuestAddress, name: string, vmid = this.takeVmid()): Promise<GuestAddress> {
    return this.#clone(source, { name, vmid, full: true });
  }

  /** Converts a guest as it is. The nodes are not expected to serve it. */
  convert(guest: GuestAddress): Promise<void> {
    return this.#run(() => this.#convert(guest));
  }

  /** Makes a linked clone of a template, reads its label, and deletes it again. */
  async readThroughLinkedClone(template: GuestAddress): Promise<string> {
    const clone = await this.makeLinkedClone(template, 'clone');
    const label = await this.lab.readLabel(clone);
    await this.#run(() => deleteGuest(this.lab.client, clone));
    return label;
  }

  /** On a real cluster, only a container can be backed up. */
  async backUp(template: Template): Promise<Backup> {
    return this.lab.simulation?.backUp(template) ?? backUpContainer(this.#tasks, template, this.lab);
  }

  async delete(template: GuestAddress): Promise<void> {
    this.undo.noteRemoval([template.vmid]);
    await this.#observer.excuse([template], () => this.#run(() => deleteGuest(this.lab.client, template)));
    this.#observer.remove(template);
  }

  async rename(template: Template, newName: string): Promise<Template> {
    const name = this.lab.namePrefix + newName;
    this.abandon(template.name);
    await this.edit(template, { [template.kind === 'lxc' ? 'hostname' : 'name']: name });
    return this.#observer.add({ ...template, name });
  }

  /** Migrates an original or a replica. */
  async migrate<Moved extends GuestAddress>(guest: Moved, node: string): Promise<Moved> {
    this.#observer.move(guest, node);
    await this.#observer.excuse([guest], () =>
      this.#run(() => migrateGuest(this.lab.client, guest, { target: node })),
    );
    return { ...guest, node };
  }

  /** Like `qm disk resize`, for a VM's system disk. */
  resize(guest: GuestAddress, sizeMib: number): Promise<void> {
    const path = buildPath('nodes', guest.node, guest.kind, guest.vmid, 'resize');
    const parameters = { disk: 'scsi0', size: `${sizeMib}M` };
    return this.#run(() => this.lab.client.call({ method: 'PUT', path, parameters, schema: upidSchema }));
  }

  /** Like `qm disk move` or `pct move-volume`. */
  moveDisk(guest: GuestAddress, { drive, storage, deletesSource, whileMoving }: DiskMove): Promise<void> {
    const [action, key] =
      guest.kind === 'lxc' ? (['move_volume', 'volume'] as const) : (['move_disk', 'disk'] as const);
    const path = buildPath('nodes', guest.node, guest.kind, guest.vmid, action);
    const parameters = { [key]: drive, storage, delete: deletesSource };
    const sleep = async (ms: number) => {
      await whileMoving?.();
      await this.wait(ms);
    };
    this.#observer.noteMovedDisk(guest);
    this.#headline?.noteEdit();
    return runTask({ ...this.#tasks, sleep }, () =>
      this.lab.client.call({ method: 'POST', path, parameters, schema: upidSchema }),
    );
  }

  /** Runs a command that removes replicas on purpose. Their nodes may lack the name until new ones arrive. */
  takeAway(replicas: readonly GuestAddress[], remove: () => Promise<void>): Promise<void> {
    this.#headline?.noteEdit();
    return this.#observer.excuse(replicas, remove);
  }

  /** Detaches and deletes a VM's disk, and adds one of the same size with a new label, as the guide describes. */
  async replaceDisk(template: Template): Promise<Template> {
    await this.edit(template, {}, ['scsi0']);
    await this.edit(template, {}, ['unused0']);
    await this.edit(template, { scsi0: this.#formatNewDisk({}) });
    // Detaching the disk has removed it from the boot order.
    await this.edit(template, { boot: 'order=scsi0;net0' });
    return this.#relabel(template);
  }

  /** Deletes one of two disks: a VM's system disk, or the mount point of a container, which must keep its root. */
  async deleteOneDisk(template: Template): Promise<Template> {
    await this.edit(template, {}, [template.kind === 'lxc' ? 'mp0' : 'scsi0']);
    await this.edit(template, {}, ['unused0']);
    return this.#relabel(template);
  }

  /** Says that a command has made a deleted original again. */
  noteRecovered(template: Template): void {
    this.#observer.add(template);
  }

  async edit(
    guest: GuestAddress,
    set: Record<string, string>,
    remove: readonly string[] = [],
  ): Promise<void> {
    await retryWhileLocked(this.#tasks, () => updateGuestConfig(this.lab.client, guest, { set, remove }));
    this.#headline?.noteEdit();
  }

  /** Says that the nodes no longer need a name. */
  abandon(name: string): void {
    this.#observer.abandon(name);
  }

  /** Lists the guests on a node that this workflow has made or caused. */
  listGuests(node: string): Promise<Guest[]> {
    return listOwnGuests(this.lab, [node]);
  }

  /** Returns the template that Template Hub's API offers on a node. */
  async resolve(name: string, node: string): Promise<GuestAddress> {
    const vmid = await this.#observer.resolve(this.lab.namePrefix + name, node);
    if (vmid === undefined) throw new Error(`The lookup of ${name} on ${node} returns nothing`);
    return { kind: this.#kind, node, vmid };
  }

  /** Lets time pass. Fails if a node loses a name meanwhile. */
  wait(ms: number): Promise<void> {
    return this.#observer.wait(ms);
  }

  /** Lets the time pass in which someone installs or tests a guest. */
  work(ms: number): Promise<void> {
    return this.#isSlow ? this.#observer.waitLong(slowWorkMs) : this.wait(ms);
  }

  /** The assertion that all workflows share. See `Observer.expectServed`. */
  expectServed(outcome?: Outcome): Promise<void> {
    return this.#observer.expectServed(outcome);
  }

  /** See `Observer.waitUntil`. */
  waitUntil(...request: Parameters<Observer['waitUntil']>): Promise<void> {
    return this.#observer.waitUntil(...request);
  }

  listWarnings(): Promise<string[]> {
    return this.#observer.listWarnings();
  }

  /** Returns a VMID that the workflow has not used yet. */
  takeVmid(): number {
    return this.lab.firstVmid + this.#usedVmids++;
  }

  #run(start: () => Promise<string>): Promise<void> {
    this.#headline?.noteEdit();
    return runTask(this.#tasks, start);
  }

  async #clone(
    source: GuestAddress,
    { name, vmid, full }: { name: string; vmid: number; full: boolean },
  ): Promise<GuestAddress> {
    const { client, namePrefix } = this.lab;
    const clone = { ...source, vmid };
    await this.#run(() => cloneGuest(client, source, { newid: clone.vmid, name: namePrefix + name, full }));
    return clone;
  }

  /** Gives an original whose disks have changed a new label. */
  async #relabel(template: Template): Promise<Template> {
    const label = this.#observer.createLabel();
    await this.lab.writeLabel(template, label);
    this.#observer.remove(template);
    return this.#observer.add({ ...template, label });
  }

  /** Proxmox takes the size of a new disk in GiB. */
  #formatNewDisk({ storage = this.lab.storage, sizeMib = 32 }: Hardware): string {
    return `${storage}:${sizeMib / 1024}`;
  }

  async #addToPool({ vmid }: GuestAddress, poolid: string): Promise<void> {
    const { client } = this.lab;
    if (!(await listPools(client)).includes(poolid))
      await client.call({
        method: 'POST',
        path: buildPath('pools'),
        parameters: { poolid },
        schema: z.unknown(),
      });
    await addPoolMember(client, { poolId: poolid, vmid });
  }

  /** On a real cluster, only the first node has the archive, so a container is created there and then moved. */
  async #create(guest: GuestAddress, name: string, hardware: Hardware): Promise<void> {
    const { client, nodes, simulation } = this.lab;
    const created = guest.kind === 'lxc' && !simulation ? { ...guest, node: nodes[0] } : guest;
    await this.#run(() => this.#startCreation(created, name, hardware));
    if (created.node !== guest.node)
      await this.#run(() => migrateGuest(client, created, { target: guest.node }));
  }

  /** Starts creating a guest with a blank disk, and returns the UPID. */
  #startCreation(guest: GuestAddress, name: string, hardware: Hardware): Promise<string> {
    const { client, bridge, containerArchive } = this.lab;
    const { hasSecondDisk, boot } = hardware;
    const disk = this.#formatNewDisk(hardware);
    if (guest.kind === 'qemu')
      return createVm(client, guest, {
        set: {
          name,
          memory: 512,
          scsi0: disk,
          net0: `virtio,bridge=${bridge}`,
          ...(hasSecondDisk && { scsi1: disk }),
          ...(boot && { boot }),
        },
      });
    const parameters = {
      vmid: guest.vmid,
      hostname: name,
      ostemplate: containerArchive,
      // The archive holds no operating system that Proxmox could detect and set up.
      ostype: 'unmanaged',
      arch: 'amd64',
      unprivileged: true,
      rootfs: disk,
      ...(hasSecondDisk && { mp0: `${disk},mp=/srv` }),
      net0: `name=eth0,bridge=${bridge}`,
    };
    const path = buildPath('nodes', guest.node, 'lxc');
    return client.call({ method: 'POST', path, parameters, schema: upidSchema });
  }

  /** Starts a conversion and returns its UPID. For a container, Proxmox shows it only in the task list. */
  async #convert(guest: GuestAddress): Promise<string> {
    const { client } = this.lab;
    const upid = await convertToTemplate(client, guest);
    if (upid !== null) return upid;
    const filter = { source: 'all', vmid: guest.vmid, typefilter: 'vztemplate' } as const;
    const tasks = await listNodeTasks(client, guest.node, filter);
    const newest = tasks.toSorted((left, right) => left.startTime - right.startTime).at(-1);
    if (!newest) throw new Error(`${guest.node} lists no task for the conversion of ${guest.vmid}`);
    return newest.upid;
  }
}
