import { familyChannels } from '../../../../src/features/families/channel-source.ts';
import { latestChannel } from '../../../../src/features/families/index.ts';
import { readResolutionFacts } from '../../../../src/features/lookups/lookup.ts';
import { resolveTemplate } from '../../../../src/features/lookups/plan/resolution.ts';
import type { SimulatorRequest } from '../../../../src/simulator/http/message.ts';
import type { ClusterState, GuestState } from '../../../../src/simulator/state.ts';
import { clusterId } from '../../../features/replication/support/small-world.ts';
import type { TestEnvironment } from '../../../support/environment/environment.ts';
import { findOrphanedVolumes } from '../support/audit.ts';
import { family, findSystemDisk, identify, readCluster } from './world.ts';

/** The verification that the family's source requests. */
export interface Requirements {
  readonly customize: boolean;
  readonly bootTest: boolean;
}

/**
 * Judges builds by the simulator's disks and tasks. It reads the database only to perform lookups.
 */
export class BuildOracle {
  /** The labels of the images that may be served, oldest first. */
  readonly goodImages: string[] = [];
  /** The identities of the guests that users own. */
  readonly foreign: Set<string | undefined>;
  readonly unverified = new Set<string>();
  readonly #environment: TestEnvironment;
  readonly #requirements: Requirements;
  readonly #initial: ClusterState;
  /** The source of the last clone request, by new VMID. */
  readonly #requested = new Map<number, string | undefined>();
  /** The source of every guest seen so far, by identity. Undefined for a guest that is not a clone. */
  readonly #parents = new Map<string, string | undefined>();
  /** Guests that were seen in the middle of a seeded boot. A clone inherits `finished` from its source. */
  readonly #booted = new Set<string>();
  /** Guests with a clone whose own seeded boot ran to its end. */
  readonly #tested = new Set<string | undefined>();
  #revision: string | undefined;

  constructor(environment: TestEnvironment, requirements: Requirements) {
    this.#environment = environment;
    this.#requirements = requirements;
    this.#initial = readCluster(environment);
    this.foreign = new Set(this.#initial.guests.map(identify));
  }

  /** Tracks the ancestry of guests. Call this for each request that Proxmox accepts. */
  note({ method, path, body }: SimulatorRequest): void {
    const match = /\/qemu(?:\/(\d+)\/clone)?$/.exec(path);
    if (method !== 'POST' || match === null) return;
    const parameters = new URLSearchParams(body);
    const source = readCluster(this.#environment).guests.find(({ vmid }) => String(vmid) === match[1]);
    this.#requested.set(
      Number(parameters.get('newid') ?? parameters.get('vmid')),
      source && identify(source),
    );
  }

  /** Records ancestry and boots. Call this before each advance of the clock. */
  observe(cluster: ClusterState): void {
    for (const guest of cluster.guests) {
      const id = identify(guest);
      if (id === undefined || this.foreign.has(id)) continue;
      if (!this.#parents.has(id)) this.#parents.set(id, this.#requested.get(guest.vmid));
      const parent = this.#parents.get(id);
      const seeded = findSystemDisk(cluster, guest)?.seeded;
      if (guest.running && seeded === 'started') this.#booted.add(id);
      if (seeded === 'finished' && this.#booted.has(id)) this.#tested.add(parent);
    }
  }

  /** Checks what `latest` and every version resolve to, if the database has changed in a relevant way. */
  async checkLookups(): Promise<void> {
    if (!(await this.#hasChanged())) return;
    const versions = await this.#environment.store.prisma.familyVersion.findMany({ select: { name: true } });
    for (const channel of [latestChannel, ...versions.map(({ name }) => name)])
      for (const { defect } of await this.#lookUp(channel)) if (defect) this.unverified.add(defect);
  }

  /** Must be called after the database has been replaced. */
  forgetRevision(): void {
    this.#revision = undefined;
  }

  /** Lists the nodes on which `latest` is not a usable template of the newest good image. */
  async findMissing(): Promise<string[]> {
    const wanted = this.goodImages.at(-1);
    return (await this.#lookUp(latestChannel))
      .filter(({ image, defect }) => image !== wanted || defect !== undefined)
      .map(({ node, image = 'nothing', defect }) => defect ?? `latest on ${node} is ${image}, not ${wanted}`);
  }

  /** Lists unfinished guests, and the volumes and staging files that no guest uses. */
  findOrphans(): string[] {
    const cluster = readCluster(this.#environment);
    const guests = cluster.guests.filter(
      (guest) => !this.#isForeign(guest) && (!guest.template || guest.lock !== undefined),
    );
    return [
      ...guests.map(({ vmid, name, lock = 'no' }) => `guest ${vmid} (${name}, ${lock} lock)`),
      ...findOrphanedVolumes(cluster, this.#initial),
    ];
  }

  /** Lists the images that have more than one original. */
  findDuplicates(): string[] {
    const cluster = readCluster(this.#environment);
    const originals = cluster.guests.filter(
      (guest) => guest.template && this.#parents.get(identify(guest) ?? '') === undefined,
    );
    return [...Map.groupBy(originals, (guest) => findSystemDisk(cluster, guest)?.image)]
      .filter(([, guests]) => guests.length > 1)
      .map(([image, guests]) => `originals ${guests.map(({ vmid }) => vmid).join(', ')} hold ${image}`);
  }

  findForeignDeleted(): string[] {
    const present = new Set(readCluster(this.#environment).guests.map(identify));
    return [...this.foreign.difference(present)].map(String);
  }

  /** The `vmid-taken` fault creates guests, too. */
  #isForeign(guest: GuestState): boolean {
    return this.foreign.has(identify(guest)) || guest.name.startsWith('someone-elses-');
  }

  async #hasChanged(): Promise<boolean> {
    const { changes } = this.#environment.store;
    const after = this.#revision;
    const until = await changes.findEnd(after);
    this.#revision = until;
    if (after === until) return false;
    const changed = after === undefined ? undefined : await changes.read({ after, until, limit: 1000 });
    return changed?.some(({ kind }) => kind === 'Template' || kind === 'Family') !== false;
  }

  async #lookUp(channel: string): Promise<{ node: string; image?: string; defect?: string }[]> {
    const { store, clock } = this.#environment;
    const request = { name: family, channel, clusterId };
    const facts = await readResolutionFacts({ store, channels: familyChannels, now: clock.now() }, request);
    const cluster = readCluster(this.#environment);
    this.observe(cluster);
    return cluster.nodes.map(({ name: node }) => {
      const { instance } = resolveTemplate({ ...request, node }, facts, clock.now());
      if (instance === null) return { node };
      const guest = cluster.guests.find((item) => item.vmid === instance.vmid && item.node === node);
      const defect = guest ? this.#findDefect(cluster, guest) : 'does not exist';
      const image = guest && findSystemDisk(cluster, guest)?.image;
      return { node, image, defect: defect && `template ${instance.vmid} on ${node} ${defect}` };
    });
  }

  #findDefect(cluster: ClusterState, guest: GuestState): string | undefined {
    const { customize, bootTest } = this.#requirements;
    const { image = 'no image', seeded, volid = '' } = findSystemDisk(cluster, guest) ?? {};
    if (!this.goodImages.includes(image)) return `holds ${image}`;
    if (!guest.template || !volid.includes(':base-')) return 'is not completely converted';
    if (seeded !== (customize ? 'finished' : undefined)) return `has the customization state ${seeded}`;
    return bootTest && !this.#tested.has(this.#findOriginal(identify(guest) ?? ''))
      ? 'has not completed a boot test'
      : undefined;
  }

  #findOriginal(id: string): string {
    const parent = this.#parents.get(id);
    return parent === undefined ? id : this.#findOriginal(parent);
  }
}
