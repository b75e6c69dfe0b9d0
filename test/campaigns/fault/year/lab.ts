/** What publishers, users and accidents do to a site. None of it goes through Template Hub. */
import { z } from 'zod';
import type { Random } from '../../../../src/lib/clock.ts';
import { createSimulatedImage } from '../../../../src/simulator/images.ts';
import type { ClusterState, GuestState } from '../../../../src/simulator/state.ts';
import { listHolders, listSources } from '../../../support/oracle/disks.ts';
import type { Cause } from '../../../support/oracle/oracle.ts';
import { findError } from '../shapes/recipe.ts';
import type { ClusterShape, StorageId } from '../shapes/shape.ts';
import type { Log, Site } from '../shapes/site.ts';
import { imageName } from '../shapes/world.ts';
import { pick, type Accident } from './plan.ts';

/** Ends an outage. */
export type Recover = () => unknown;

export const clusterId = 'lab';
const nodes = ['pve1', 'pve2', 'pve3'];

/** The previous image stays the intended one, so this excuses no defect. */
const badImage: Cause = { codes: ['BOOT_TEST_FAILED'] };

export function createCluster(storage: StorageId): ClusterShape {
  return {
    id: clusterId,
    version: '9.3.1',
    nodes: nodes.map((name) => ({ name, storages: [storage], guestStorage: storage, guests: 1 })),
  };
}

export class Lab {
  /** The content of the newest image that boots. */
  newestImage = '';
  /** What is wrong at the moment. */
  readonly causes = new Set<Cause>();
  #images = 0;
  readonly #site: Site;
  readonly #storage: StorageId;
  readonly #random: Random;
  readonly #log: Log;

  constructor(site: Site, { storage, random, log }: { storage: StorageId; random: Random; log: Log }) {
    this.#site = site;
    this.#storage = storage;
    this.#random = random;
    this.#log = log;
  }

  get state(): ClusterState {
    const [cluster] = this.#site.simulator.state().clusters;
    if (!cluster) throw new Error('The site has no cluster');
    return cluster;
  }

  async publish(behavior: 'boots' | 'hangs' = 'boots'): Promise<void> {
    const { mirror, clock } = this.#site;
    const name = `image-${this.#images++}`;
    this.#log(`${name} appears, which ${behavior}`);
    await mirror.publish(imageName, {
      image: createSimulatedImage({ name, behavior }),
      date: new Date(clock.now()),
    });
    if (behavior === 'boots') this.newestImage = name;
    if (behavior === 'boots') this.causes.delete(badImage);
    else this.causes.add(badImage);
  }

  /** Users make a linked and a full clone. They keep those of every fourth week, and the others for two weeks. */
  async useTemplates(week: number): Promise<void> {
    for (const full of ['0', '1']) {
      const target = pick(this.#random, nodes);
      // The oracle has already counted a node without a template.
      const [source] = listSources(this.state, [imageName], target);
      if (!source) continue;
      await this.#runTask('POST', `/nodes/${source.node}/qemu/${source.vmid}/clone`, {
        newid: String(this.#findFreeVmid()),
        name: `web-${week}`,
        full,
        ...(source.node !== target && { target }),
      });
    }
    if ((week - 2) % 4 === 1) return;
    for (const { name, node, vmid } of this.state.guests)
      if (name === `web-${week - 2}`) await this.#runTask('DELETE', `/nodes/${node}/qemu/${vmid}`, {});
  }

  async powerOff(node = pick(this.#random, nodes)): Promise<Recover> {
    const { simulator } = this.#site;
    this.#log(`${node} is off`);
    const { fault: id } = await simulator.control({ do: 'fault-on', fault: { kind: 'node-off', node } });
    const cause: Cause = { codes: ['NODE_OFFLINE'], mentions: [node], affects: () => true };
    return this.#inject(cause, () => simulator.control({ do: 'fault-off', id }));
  }

  stopMirror(): Recover {
    const { files } = this.#site.mirror;
    const saved = new Map(files);
    for (const path of saved.keys()) files.set(path, 503);
    const cause: Cause = { codes: ['MIRROR_UNREACHABLE'], affects: () => true };
    return this.#inject(cause, () => saved.forEach((content, path) => files.set(path, content)));
  }

  /** A user's guest takes all but 100 MiB of one node's guest storage. */
  async fillPool(): Promise<Recover> {
    const { simulator } = this.#site;
    const [node, storage, vmid] = [pick(this.#random, nodes), this.#storage, this.#findFreeVmid()];
    this.#log(`${storage} on ${node} is full`);
    const send = await this.#site.logIn(clusterId);
    const { data } = await send('GET', `/nodes/${node}/storage`, {});
    const pools = z.array(z.object({ storage: z.string(), avail: z.number() })).parse(data);
    const size = Number(pools.find((pool) => pool.storage === storage)?.avail) - 100 * 1024 ** 2;
    const disks = [{ key: 'scsi0', storage, size, data: size }];
    await simulator.control({ do: 'add-guest', guest: { vmid, node, name: 'archive', disks } });
    const codes = ['STORAGE_LOW', 'STORAGE_FULL', 'NO_SPACE', 'NO_SPACE_ON_SOURCE', 'ALIAS_BEHIND'];
    const cause: Cause = { codes, mentions: [storage], affects: () => true };
    return this.#inject(cause, () => simulator.control({ do: 'remove-guest', vmid, task: true }));
  }

  /** Returns the template that was last created instead of cloned. */
  findOriginal(): GuestState {
    const { tasks, guests } = this.state;
    const created = tasks.flatMap(({ type, id }) => (type === 'qmcreate' ? Number(id) : []));
    const readTime = ({ config }: GuestState) => Number(/ctime=(\d+)/.exec(config['meta'] ?? '')?.[1]);
    const [original] = guests
      .filter(({ template, vmid }) => template && created.includes(vmid))
      .sort((a, b) => readTime(b) - readTime(a));
    if (!original) throw new Error('No built template exists');
    return original;
  }

  /** Erases a node's disks, and with them its users' guests. The cluster may still have the templates' configurations. */
  async erase(node: string): Promise<void> {
    const { simulator } = this.#site;
    const keepsTemplates = this.#random() < 0.5;
    this.#log(`${node} is erased${keepsTemplates ? ', except for the configurations of templates' : ''}`);
    const listLocal = () => this.state.volumes.filter((volume) => volume.node === node);
    const owners = new Set(listLocal().map(({ vmid }) => vmid));
    for (const { vmid, template } of this.state.guests)
      if (owners.has(vmid) && !(template && keepsTemplates))
        await simulator.control({ do: 'remove-guest', vmid });
    for (const { volid } of listLocal()) {
      const [storage = '', name = ''] = volid.split(':');
      await simulator.control({ do: 'remove-volume', storage, name, node });
    }
  }

  /** Restores a current template from a backup. Shared storage has no replicas, so the original stands in. */
  async restore(accident: Exclude<Accident, 'reinstallation'>): Promise<void> {
    const original = this.findOriginal();
    const replicas = listHolders(this.state, [imageName]).filter(({ vmid }) => vmid !== original.vmid);
    const candidates = {
      'original-restored': [original],
      'replica-restored': replicas.length > 0 ? replicas : [original],
      'restored-beside': [original, ...replicas],
    };
    const { vmid, node } = pick(this.#random, candidates[accident]);
    const as = accident === 'restored-beside' ? this.#findFreeVmid() : vmid;
    this.#log(`${vmid} on ${node} is restored as ${as}`);
    await this.#site.simulator.control({ do: 'restore-guest', vmid, as });
  }

  /** Records a cause until its outage ends. */
  #inject(cause: Cause, recover: Recover): Recover {
    this.causes.add(cause);
    return () => {
      this.causes.delete(cause);
      return recover();
    };
  }

  /** Proxmox suggests the lowest free VMID, so VMIDs are reused. */
  #findFreeVmid(): number {
    const used = new Set(this.state.guests.map(({ vmid }) => vmid));
    let vmid = 100;
    while (used.has(vmid)) vmid += 1;
    return vmid;
  }

  async #runTask(method: string, path: string, parameters: Record<string, string>): Promise<void> {
    const send = await this.#site.logIn(clusterId);
    const error = await findError(this.#site, send, await send(method, path, parameters));
    if (error !== undefined) throw new Error(`A user's request ${method} ${path} failed: ${error}`);
  }
}
