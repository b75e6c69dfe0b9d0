/** What teachers and administrators do and see in Proxmox, without telling the portal or Template Hub. */
import { ok } from 'node:assert/strict';
import { z } from 'zod';
import type { ProxmoxClient } from '../../../src/proxmox/client.ts';
import { updateGuestConfig } from '../../../src/proxmox/endpoints/guest-config.ts';
import { migrateGuest, resizeDisk } from '../../../src/proxmox/endpoints/guest-tasks.ts';
import type { GuestAddress } from '../../../src/proxmox/guests/address.ts';
import type { ControlStepInput } from '../../../src/simulator/control/schema.ts';
import type { Simulator } from '../../../src/simulator/simulator.ts';
import { listDisks, listGuests, type Guest } from '../../campaigns/fault/sweep/world.ts';
import type { RequestHandler } from '../../proxmox/support/simulator-transport.ts';
import { drive, type ManualClock } from '../../support/manual-clock.ts';
import { runTask } from '../../workflows/support/tasks.ts';

/** What a student notices of a guest. */
export interface Machine {
  /** In MiB. */
  readonly memory: number;
  readonly vlan: number;
  /** The static address, if it has one. */
  readonly address: string | undefined;
  /** Sorted by key. A size is in Proxmox's notation, such as `32M`. */
  readonly disks: readonly { readonly content: string | undefined; readonly size: string | undefined }[];
}

type Request = Parameters<RequestHandler['handle']>[0];

/** The simulator cannot add a node, so the lists omit this one until it joins. */
export const newNode = 'pve4';

const listShape = z.object({ data: z.array(z.record(z.string(), z.unknown())) });

export class Cluster implements RequestHandler {
  readonly simulator: Simulator;
  /** Called before each request of Template Hub. */
  beforeRequest: ((request: Request) => Promise<void> | void) | undefined;
  readonly #client: ProxmoxClient;
  readonly #clock: ManualClock;
  #hasNewNode = false;

  constructor(simulator: Simulator, client: ProxmoxClient, clock: ManualClock) {
    this.simulator = simulator;
    this.#client = client;
    this.#clock = clock;
  }

  /** Answers a request of Template Hub. */
  async handle(request: Request): ReturnType<RequestHandler['handle']> {
    await this.beforeRequest?.(request);
    const response = await this.simulator.handle(request);
    const listsNodes = /\/(?:cluster\/(?:resources|status)|nodes)(?:\?|$)/.test(request.path);
    if (this.#hasNewNode || !listsNodes || response.status !== 200) return response;
    const { data } = listShape.parse(JSON.parse(response.body));
    const known = data.filter(({ node, name }) => (node ?? name) !== newNode);
    return { ...response, body: JSON.stringify({ data: known }) };
  }

  addNode(): void {
    this.#hasNewNode = true;
  }

  listGuests(): Guest[] {
    return listGuests(this.simulator.state());
  }

  getGuest(vmid: number | undefined): Guest {
    const guest = this.listGuests().find((candidate) => candidate.vmid === vmid);
    ok(guest, `Guest ${vmid} does not exist`);
    return guest;
  }

  findPool(vmid: number): string | undefined {
    return this.simulator.snapshot().clusters[0]?.pools?.find(({ guests }) => guests?.includes(vmid))?.id;
  }

  isZfs(storage: string): boolean {
    return (
      this.simulator.snapshot().clusters[0]?.storages?.find(({ id }) => id === storage)?.type === 'zfspool'
    );
  }

  locate(vmid: number): GuestAddress {
    const { type: kind, node } = this.getGuest(vmid);
    return { kind, node, vmid };
  }

  describe(guest: Guest): Machine {
    const { config } = guest;
    return {
      memory: Number(config['memory']),
      vlan: Number(config['net0']?.match(/tag=(\d+)/)?.[1]),
      address: config['ipconfig0'],
      disks: listDisks(this.simulator.state(), guest).map(({ key, volume }) => ({
        content: volume?.image,
        size: config[key]?.match(/size=(\w+)/)?.[1],
      })),
    };
  }

  edit(vmid: number, set: Record<string, string | number>, remove: string[] = []): Promise<void> {
    return drive(this.#clock, updateGuestConfig(this.#client, this.locate(vmid), { set, remove }));
  }

  /** Grows the system disk to `mib` MiB. */
  resize(vmid: number, mib: number): Promise<void> {
    const guest = this.locate(vmid);
    const key = guest.kind === 'lxc' ? 'rootfs' : 'scsi0';
    return this.runTask((client) => resizeDisk(client, guest, { drive: key, gib: mib / 1024 }));
  }

  /** Destroys a VM's system disk, and adds one of `mib` MiB that holds `image`. */
  async replaceDisk(vmid: number, { storage, mib, image }: { storage: string; mib: number; image: string }) {
    await this.edit(vmid, {}, ['scsi0']);
    await this.edit(vmid, {}, ['unused0']);
    await this.edit(vmid, { scsi0: `${storage}:${mib / 1024}` });
    await this.control({ do: 'write-data', vmid, image });
    await this.edit(vmid, { boot: 'order=scsi0' });
  }

  migrate(vmid: number, target: string): Promise<void> {
    return this.runTask((client) => migrateGuest(client, this.locate(vmid), { target }));
  }

  async control(step: ControlStepInput): Promise<void> {
    await drive(this.#clock, this.simulator.control(step));
  }

  runTask(start: (client: ProxmoxClient) => Promise<string>): Promise<void> {
    const clock = this.#clock;
    const context = { client: this.#client, now: () => clock.now(), sleep: (ms: number) => clock.sleep(ms) };
    return drive(
      clock,
      runTask(context, () => start(this.#client)),
    );
  }
}
