/** What people do to templates, through Proxmox's API. */
import { updateGuestConfig } from '../../../src/proxmox/endpoints/guest-config.ts';
import {
  cloneGuest,
  convertToTemplate,
  createVm,
  deleteGuest,
  migrateGuest,
} from '../../../src/proxmox/endpoints/guest-tasks.ts';
import { getTaskStatus, listNodeTasks } from '../../../src/proxmox/endpoints/tasks.ts';
import type { GuestAddress, GuestKind } from '../../../src/proxmox/guests/address.ts';
import type { Lab } from './lab.ts';
import { Observer, type Guest, type Outcome, type Template } from './observer.ts';

const pollMs = 1000;

interface NewTemplate {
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
}

/** Each method returns once Proxmox has finished its task, and tells the observer what should be served now. */
export class Administrator {
  readonly lab: Lab;
  readonly #kind: GuestKind;
  readonly #observer: Observer;
  #usedVmids = 0;
  #usedLabels = 0;

  /** @param replicaSuffix - What the policy's `namePattern` appends to the name of an original. */
  constructor(lab: Lab, { kind, replicaSuffix }: { kind: GuestKind; replicaSuffix: string }) {
    this.lab = lab;
    this.#kind = kind;
    this.#observer = new Observer(lab, replicaSuffix);
  }

  /** Creates or clones a guest, writes a label to its disk, and converts it. */
  async make({ name, from, tags, installMs = 0, ...chosen }: NewTemplate): Promise<Template> {
    const { client, nodes, storage, firstVmid, blankContainer } = this.lab;
    const { vmid = firstVmid + this.#usedVmids++ } = chosen;
    const label = this.#createLabel();
    const source = from ?? (this.#kind === 'lxc' ? blankContainer : undefined);
    const guest = { kind: this.#kind, node: source?.node ?? chosen.node ?? nodes[0], vmid };
    const set = { name, memory: 512, scsi0: `${storage}:1`, net0: 'virtio,bridge=vmbr0' };
    await this.#finish(
      source
        ? cloneGuest(client, source, { newid: vmid, name, full: true })
        : createVm(client, guest, { set }),
    );
    if (tags !== undefined) await updateGuestConfig(client, guest, { set: { tags } });
    await this.lab.writeLabel(guest, label);
    await this.wait(installMs);
    await convertToTemplate(client, guest);
    while (
      (await listNodeTasks(client, guest.node, { source: 'active', vmid })).some(({ running }) => running)
    )
      await this.wait(pollMs);
    return this.#observer.add({ ...guest, name, label });
  }

  async delete(template: Template): Promise<void> {
    this.#observer.remove(template);
    await this.#observer.excuse(template, () => this.#finish(deleteGuest(this.lab.client, template)));
  }

  async rename(template: Template, name: string): Promise<Template> {
    this.#observer.remove(template);
    this.abandon(template.name);
    await this.edit(template, { [template.kind === 'lxc' ? 'hostname' : 'name']: name });
    return this.#observer.add({ ...template, name });
  }

  /** Migrates an original or a replica. */
  async migrate<Moved extends GuestAddress>(guest: Moved, node: string): Promise<Moved> {
    this.#observer.move(guest, node);
    await this.#observer.excuse(guest, () =>
      this.#finish(migrateGuest(this.lab.client, guest, { target: node })),
    );
    return { ...guest, node };
  }

  /** Detaches and deletes a VM's disk, and adds one of the same size with a new label. */
  async replaceDisk(template: Template): Promise<Template> {
    await this.edit(template, {}, ['scsi0']);
    await this.edit(template, {}, ['unused0']);
    await this.edit(template, { scsi0: `${this.lab.storage}:1` });
    const label = this.#createLabel();
    await this.lab.writeLabel(template, label);
    return this.#observer.add({ ...template, label });
  }

  edit(guest: GuestAddress, set: Record<string, string>, remove: readonly string[] = []): Promise<void> {
    return updateGuestConfig(this.lab.client, guest, { set, remove });
  }

  /** Says that the nodes no longer need a name. */
  abandon(name: string): void {
    this.#observer.abandon(name);
  }

  /** Lists the guests on a node that this workflow has made or caused. */
  listGuests(node: string): Promise<Guest[]> {
    return this.#observer.listGuests(node);
  }

  /** Returns the template that Template Hub's API offers on a node. */
  resolve(name: string, node: string): Promise<GuestAddress> {
    return this.#observer.resolve(name, node).then((vmid = 0) => ({ kind: this.#kind, node, vmid }));
  }

  /** Lets time pass. Fails if a node loses a name meanwhile. */
  wait(ms: number): Promise<void> {
    return this.#observer.wait(ms);
  }

  /** The assertion that all workflows share. See `Observer.expectServed`. */
  expectServed(outcome?: Outcome): Promise<void> {
    return this.#observer.expectServed(outcome);
  }

  listWarnings(): Promise<string[]> {
    return this.#observer.listWarnings();
  }

  #createLabel(): string {
    return `label-${(this.#usedLabels += 1)}`;
  }

  async #finish(started: Promise<string>): Promise<void> {
    const upid = await started;
    for (;;) {
      const { running, exitStatus } = await getTaskStatus(this.lab.client, upid);
      if (exitStatus === 'OK') return;
      if (!running) throw new Error(`Task ${upid} failed: ${exitStatus}`);
      await this.wait(pollMs);
    }
  }
}
