import { isDeepStrictEqual } from 'node:util';
import type { RawRequest } from '../../../../src/simulator/http/message.ts';
import { createSimulator, type Simulator } from '../../../../src/simulator/simulator.ts';
import type { WorldInput } from '../../../../src/simulator/world/schema.ts';
import { createRandom } from '../../../features/replication/support/random.ts';
import { ManualClock } from '../../../support/manual-clock.ts';
import type { StockStorage } from '../../../support/stock-storages.ts';
import type { TemplateDisk } from '../../../workflows/support/lab.ts';
import { UndoPromise } from '../../../workflows/support/undo-promise.ts';
import { outageMs, SourceDisruptor, type Disruption } from '../sources/disruption.ts';
import type { DatabaseFiles } from '../support/installation.ts';
import { stripWithdrawal } from '../sweep/world.ts';
import { isWaiting } from './health.ts';
import { Hub } from './hub.ts';
import { checkRemoval, isKeepable, isPeoples, rank, recordRecovery, type Model } from './model.ts';
import { Oracle } from './oracle.ts';
import { checkScannedStatus, checkStatus } from './status.ts';
import { readMarker } from './view.ts';
import {
  aliasedChannels,
  describeGuest,
  firstVmids,
  intendedRules,
  listGuests,
  listTags,
  selectedTag,
  type Guest,
  type Location,
  type Policy,
} from './world.ts';

/** A transfer, the target's replicas and the holder of an alias can each wait for a scheduled run. */
const maxScheduledRuns = 4;

/** A guest that outlasts the request to delete it by this long is taken to stay. */
const maxDeletionMs = 30_000;

/** The state from which a session starts. */
export interface Snapshot {
  readonly world: WorldInput;
  readonly storage: StockStorage;
  readonly model: Model;
  readonly files?: DatabaseFiles;
  /** Epoch milliseconds. */
  readonly now?: number;
}

export type Log = (line: string) => void;

interface TemplateSpec extends Location {
  readonly vmid: number;
  readonly name: string;
  readonly image: string | undefined;
  readonly config?: Guest['config'];
  readonly firewall?: Guest['firewall'];
  /** Defaults to true. */
  readonly template?: boolean;
}

/** The simulator, the installation and the model for one sequence, with the operations that actions share. */
export class Session {
  readonly storage: StockStorage;
  readonly clock: ManualClock;
  readonly simulator: Simulator;
  readonly hub: Hub;
  readonly model: Model;
  readonly oracle: Oracle;
  readonly undo = new UndoPromise(() => this.clock.now());
  readonly log: Log | undefined;
  /** Lets an action change a cluster just before Proxmox handles a request. */
  beforeRequest: ((request: RawRequest) => Promise<void>) | undefined;
  /** The volumes that people have detached, which are not Template Hub's leftovers. */
  readonly detached = new Set<string | undefined>();
  /** When Template Hub last asked to delete each guest, in epoch milliseconds, by guest ID. */
  readonly #deletedAt = new Map<string, number>();
  #hasUnscannedChanges = false;
  #disruptor: SourceDisruptor | undefined;

  constructor({ world, storage, model, files, now }: Snapshot, log?: Log) {
    // The seed differs from that of the session that took the snapshot, so that UUIDs do not repeat.
    const random = createRandom(model.serial + 1);
    const clock = new ManualClock(now);
    this.storage = storage;
    this.log = log;
    this.clock = clock;
    this.model = structuredClone(model);
    this.simulator = createSimulator({ world, clock, random });
    const handle = async (request: RawRequest) => {
      const response = await this.#handle(request);
      if (this.model.recovering !== undefined) await this.#noticeRecovery();
      await this.oracle.checkSelectors(request.cluster ?? 'lab', request.method !== 'GET');
      return response;
    };
    this.hub = new Hub({
      proxmox: { handle },
      clock,
      random,
      files,
      aliasedChannel: aliasedChannels[storage],
      policy: this.model.policy,
    });
    this.oracle = new Oracle(this.hub, this.simulator, this.model, storage);
  }

  get guests(): Guest[] {
    return listGuests(this.simulator);
  }

  /** The intact replicas and link copies that Template Hub created. */
  get copies(): Guest[] {
    const { foreign, edited, adopted } = this.model;
    return this.guests.filter(
      ({ id, vmid, name, template, image }) =>
        template &&
        image !== undefined &&
        vmid < firstVmids.administrator &&
        /^(?:debian|tools)/.test(stripWithdrawal(name)) &&
        !foreign.has(id) &&
        !edited.has(id) &&
        !adopted.has(id),
    );
  }

  /** The disks from which an original could be made again. */
  get disks(): TemplateDisk[] {
    return this.guests
      .filter(({ id, clusterId, template }) => clusterId === 'lab' && template && !this.model.foreign.has(id))
      .flatMap(({ vmid, image }) => (image === undefined ? [] : { vmid, label: image }));
  }

  nextSerial(): number {
    return (this.model.serial += 1);
  }

  /** Returns the lowest free VMID from `first`, so that the VMIDs of deleted guests are reused. */
  findFreeVmid(cluster: string, first: number): number {
    const used = new Set(
      this.guests.filter(({ clusterId }) => clusterId === cluster).map(({ vmid }) => vmid),
    );
    let vmid = first;
    while (used.has(vmid)) vmid += 1;
    return vmid;
  }

  /** Changes a cluster without Template Hub's knowledge. */
  async change(cluster: string, step: Parameters<Simulator['control']>[0]): Promise<void> {
    await this.simulator.control(Object.assign({ cluster }, step));
    this.oracle.acceptChange();
    await this.simulator.control({ do: 'broadcast', cluster });
    this.#hasUnscannedChanges = true;
  }

  /** Adds a template and returns its guest ID, which is new unless `config` has `smbios1`. */
  async add({
    clusterId,
    node,
    vmid,
    name,
    image,
    template = true,
    config: overrides,
    firewall,
  }: TemplateSpec): Promise<string> {
    const config = {
      memory: '1024',
      net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0',
      meta: `creation-qemu=9.0.2,ctime=${Math.floor(this.clock.now() / 1000)}`,
      smbios1: `uuid=00000000-0000-4000-8000-${String(this.nextSerial()).padStart(12, '0')}`,
      // Neither a clone nor a backup has the unused volumes of its source.
      ...Object.fromEntries(Object.entries(overrides ?? {}).filter(([key]) => !key.startsWith('unused'))),
    };
    const { storage } = this;
    const disks = [{ key: 'scsi0', storage, size: '4M', data: '1M', image }];
    const efiDisk = { key: 'efidisk0', storage, size: '4M', data: '528K', options: 'efitype=4m' };
    this.log?.(`  add ${name} (${vmid} on ${node}, ${image})`);
    await this.change(clusterId, {
      do: 'add-guest',
      guest: {
        vmid,
        node,
        name,
        template,
        config,
        firewall,
        disks: overrides?.['bios'] === 'ovmf' ? [...disks, efiDisk] : disks,
      },
    });
    return config.smbios1;
  }

  /** Adds an original with new disk content. */
  async publish(
    name: string,
    spec: Location & Partial<Pick<TemplateSpec, 'vmid' | 'config'>> & { readonly isUntagged?: boolean },
  ): Promise<void> {
    const { vmid = this.findFreeVmid('lab', firstVmids.administrator) } = spec;
    const image = `image-${this.model.builds.length + 1}`;
    const user = 'admin';
    // The administrator replaces the tags that a clone inherits, but overlooks those of Template Hub.
    const inherited = spec.config?.['tags']?.split(';').filter((tag) => tag.startsWith('channel-')) ?? [];
    const tags = [...inherited, ...listTags(image), ...(spec.isUntagged ? [] : [selectedTag])]
      .toSorted()
      .join(';');
    const originalId = await this.add({
      ...spec,
      vmid,
      name,
      image,
      // The administrator sets up the firewall afterwards, if at all.
      firewall: undefined,
      // Every second build uses UEFI.
      config: {
        ...(this.model.builds.length % 2 === 0 && { bios: 'ovmf' }),
        ...spec.config,
        ciuser: user,
        tags,
      },
    });
    const graceFrom = this.clock.now();
    this.model.builds.push({
      image,
      names: [name],
      vmids: [vmid],
      originalId,
      settings: user,
      graceFrom,
      revoked: false,
      discarded: false,
    });
  }

  async edit(guest: Guest, config: Record<string, string | null>): Promise<void> {
    this.log?.(`  set ${JSON.stringify(config)} on ${describeGuest(guest)}`);
    await this.change(guest.clusterId, { do: 'set-guest', vmid: guest.vmid, config });
  }

  async remove(guest: Guest): Promise<void> {
    this.log?.(`  delete ${describeGuest(guest)}`);
    this.recordDeletion(guest);
    await this.change(guest.clusterId, { do: 'remove-guest', vmid: guest.vmid, task: true });
  }

  /** A person who deletes an original or a link copy leaves its replicas behind. */
  recordDeletion(guest: Guest): void {
    const isSource = isPeoples(this.model, guest) || readMarker(guest)?.kind === 'link-copy';
    if (isSource && guest.image) this.model.abandoned.add(guest.image);
    const build = this.model.builds.find(({ originalId }) => originalId === guest.id);
    if (build)
      this.undo.cover({ label: build.image, name: rank(build) > 0 ? intendedRules.family : guest.name });
  }

  /** Executes a mutation and returns whether it was accepted. */
  async mutate(...request: Parameters<Hub['mutate']>): Promise<boolean> {
    const error = await this.hub.mutate(...request);
    this.log?.(`  ${request[0]} ${JSON.stringify(request[1])}: ${error ?? 'accepted'}`);
    return error === undefined;
  }

  async scan(): Promise<void> {
    for (const clusterId of ['lab', 'edge']) await this.mutate('scanCluster', { clusterId });
    this.#hasUnscannedChanges = false;
    await this.#readDates();
    await checkScannedStatus(this, await this.oracle.checkHealth({ isAfterRun: false }));
  }

  async scanIfChanged(): Promise<void> {
    if (this.#hasUnscannedChanges) await this.scan();
  }

  /** Replicates. With a schedule, no run follows another, so this also stands for the runs of the next days. */
  async run(): Promise<void> {
    await this.mutate('replicate', {});
    for (let runs = 1; this.model.policy.isScheduled && runs < maxScheduledRuns; runs += 1) {
      // An outdated copy waits for the next run too. It gets a warning, because it is out of service until then.
      const problems = await this.oracle.listProblems();
      if (!problems.some((problem) => isWaiting(problem) || problem.code === 'OUTDATED')) break;
      await this.mutate('replicate', {});
    }
    this.#hasUnscannedChanges = false;
    await this.#readDates();
    await checkStatus(this, await this.oracle.checkHealth({ isAfterRun: true }));
  }

  /** Restarts the server with another policy. */
  async setPolicy(changes: Partial<Policy>): Promise<void> {
    const { hub, model } = this;
    if (isDeepStrictEqual({ ...model.policy, ...changes }, model.policy)) return;
    this.log?.(`  restart with ${JSON.stringify(changes)}`);
    await hub.stop();
    if (changes.alias !== undefined) model.aliasedClusters.clear();
    Object.assign(model.policy, changes);
    await hub.start();
    this.#hasUnscannedChanges = true;
  }

  /** Replicates, and disrupts the first replica or link copy in the cluster that is cloned. */
  async runDisrupted(cluster: string, disruption: Disruption): Promise<void> {
    const { simulator, clock, model, hub } = this;
    const { change } = disruption;
    let source: Guest | undefined;
    this.#disruptor = new SourceDisruptor({
      ...disruption,
      simulator,
      clock,
      cluster,
      isIntermediate: ({ config }) => {
        source ??= this.copies.find(({ id }) => id === config['smbios1']);
        return source !== undefined;
      },
      onChange: ({ vmid, node, config: { smbios1: id = '' } }) => {
        this.log?.(`  ${change} the source ${vmid} on ${node}`);
        if (change === 'edit') model.edited.add(id);
        if (change === 'replace') model.foreign.add(id);
        if (source && (change === 'delete' || change === 'replace')) this.recordDeletion(source);
        this.oracle.acceptChange();
      },
    });
    await this.mutate('replicate', {});
    this.#disruptor = undefined;
    if (change === 'lose') {
      await hub.stop();
      await clock.advance(2 * outageMs);
      await hub.start();
    }
    await simulator.control({ do: 'broadcast', cluster });
    await this.scan();
  }

  /** Treats a recovered original like one that people have added, which the resource list shows at once. */
  async #noticeRecovery(): Promise<void> {
    const guest = recordRecovery(this.model, this.guests);
    if (!guest) return;
    // Without a record of the original, the command tells the administrator to add its tags.
    if (this.model.wasDatabaseReplaced && !guest.config['tags'])
      await this.edit(guest, { tags: [...listTags(guest.image ?? ''), selectedTag].toSorted().join(';') });
    else await this.simulator.control({ do: 'broadcast', cluster: guest.clusterId });
  }

  #readDates(): Promise<void> {
    return this.undo.readDates((source, shape) => this.hub.query(source, {}, shape), this.disks);
  }

  /** Returns why a guest must stay as the last copy of its image. A full pool has no room for one. */
  #checkLastCopy(guest: Guest): string | undefined {
    const now = this.clock.now();
    this.#deletedAt.set(guest.id, now);
    if (!isKeepable(this.model, guest) || this.oracle.fullNodes.has(guest.node)) return undefined;
    const { disks, guests } = this;
    // Siblings are deleted in parallel, so each may still exist when the last request arrives.
    const leaving = guests
      .filter(
        ({ id, clusterId }) =>
          clusterId === guest.clusterId && now - (this.#deletedAt.get(id) ?? 0) < maxDeletionMs,
      )
      .filter(({ image }) => image === guest.image)
      .map(({ vmid }) => vmid);
    return this.undo.findBreach(
      disks,
      disks.filter(({ vmid }) => !leaving.includes(vmid)),
    );
  }

  /** Forwards a request from Template Hub to the simulator, and checks it if it deletes a guest. */
  #handle(request: RawRequest): ReturnType<Simulator['handle']> {
    if (request.method === 'DELETE') {
      const { guests, model } = this;
      const target = Number(/\/qemu\/(\d+)(?:\?|$)/.exec(request.path)?.[1]);
      for (const guest of guests.filter(
        ({ clusterId, vmid }) => clusterId === request.cluster && vmid === target,
      )) {
        const message = `Template Hub deleted ${describeGuest(guest)}`;
        const reason =
          checkRemoval(guest, { model, guests, rules: this.hub.rules, now: this.clock.now() }) ??
          this.#checkLastCopy(guest);
        this.log?.(`  ${message}`);
        if (reason !== undefined) this.oracle.report('unsafe_removals', `${message}, but ${reason}`);
      }
    }
    const handle = () => this.simulator.handle(request);
    const send = () => this.beforeRequest?.(request).then(handle) ?? handle();
    return this.#disruptor?.intercept({ ...request, body: request.body?.toString() }, send) ?? send();
  }
}
