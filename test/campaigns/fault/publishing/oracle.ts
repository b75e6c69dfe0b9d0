/** Checks a publishing run against the simulator's disks, whose content labels Template Hub cannot see. */
import { readRevisions } from '../../../../src/features/classes/index.ts';
import { parseClassSettings } from '../../../../src/features/classes/model.ts';
import { findInstances } from '../../../../src/features/lookups/find-by-vmid.ts';
import { parseMarker } from '../../../../src/inventory/lineage/marker.ts';
import { parsePublishedRevision } from '../../../../src/inventory/lineage/publication.ts';
import type { ClusterState, GuestState } from '../../../../src/simulator/state.ts';
import type { TestEnvironment } from '../../../support/environment/environment.ts';
import {
  emptyViolations,
  findLostOriginals,
  findOrphanedVolumes,
  findUntrackedGuests,
  isManaged,
  type Violations,
} from '../support/audit.ts';

export const className = 'Linux';
export const teacher = `${className}-teacher`;
export const students = [1, 2, 3].map((number) => `${className}-${number}`);

/** What a person last saw of a VM. */
interface SeenVm {
  vmid: number;
  smbios: string | undefined;
  content: string | undefined;
  running: boolean;
}

/** Remembers what people did, and collects violations. Call its methods only while the class has no active run. */
export class PublishingOracle {
  readonly #environment: TestEnvironment;
  readonly #first: ClusterState;
  readonly #found = emptyViolations();
  /** The content of each revision. */
  readonly #revisions: (string | undefined)[];
  readonly #seen = new Map<string, SeenVm>();
  /** The VMs that a confirmed request may replace or delete. */
  #confirmed: readonly string[] = [];
  #edits = 0;

  constructor(environment: TestEnvironment) {
    this.#environment = environment;
    this.#first = this.#readCluster();
    this.#revisions = this.#first.guests
      .filter(({ template }) => template)
      .map((vm) => this.#readContent(vm));
  }

  get revision(): number {
    return this.#revisions.length - 1;
  }

  findVm(name: string): GuestState | undefined {
    return this.#listVms(name)[0];
  }

  confirm(names: readonly string[]): void {
    this.#confirmed = names;
  }

  /** Returns whether a VM has been replaced since `earlier` was read. */
  wasReplaced(earlier: GuestState): boolean {
    const smbios = this.findVm(earlier.name ?? '')?.config['smbios1'];
    return smbios !== undefined && smbios !== earlier.config['smbios1'];
  }

  /** Lets the owner of a VM write content that no other disk has, and switch the VM on or off. */
  async edit(name: string, running?: boolean): Promise<void> {
    const vm = this.findVm(name);
    if (vm === undefined) return;
    const { vmid } = vm;
    this.#edits += 1;
    const content = `${this.#readContent(vm)} > edit ${this.#edits} in ${name}`;
    const { control } = this.#environment.simulator;
    await control({ do: 'write-data', vmid, image: content });
    // A control step starts any VM, so the owner first removes what interference added and no node provides.
    await control({ do: 'set-guest', vmid, config: { hostpci0: null, hookscript: null } });
    if (running !== undefined && running !== vm.running) await control({ do: 'set-guest', vmid, running });
    this.#seen.set(name, { vmid, smbios: vm.config['smbios1'], content, running: running ?? vm.running });
  }

  /** Records a violation that is visible only in a request. */
  report(kind: keyof Violations, text: string): void {
    if (!this.#found[kind].includes(text)) this.#found[kind].push(text);
  }

  /**
   * Compares every VM with what its owner last saw, or a new VM with its reported revision.
   *
   * @param mayStayOff - Whether the cluster currently refuses to start VMs.
   */
  async check(mayStayOff: boolean): Promise<void> {
    const { prisma } = this.#environment.store;
    const row = await prisma.class.findFirst({ where: { name: className } });
    if (row === null) return;
    const revision = parsePublishedRevision(parseClassSettings(row).publication) ?? 0;
    if (revision === this.revision + 1) this.#revisions.push(this.#seen.get(teacher)?.content);
    if (revision !== this.revision)
      this.report('wrongResolutions', `revision ${revision} after ${this.revision}`);
    const machines = await prisma.classMachine.findMany({ where: { classId: row.id } });
    const ids = machines.map(({ id }) => id);
    const reported = await readRevisions(prisma, ids);
    for (const name of [teacher, ...students]) {
      const id = machines.find(({ vmid }) => vmid === this.findVm(name)?.vmid)?.id;
      await this.#checkVm(name, { reported: reported.get(id ?? 0), mayStayOff });
    }
    await this.#checkBases(row.sourceVmid ?? 0, row.state === 'READY');
  }

  async #checkVm(name: string, { reported, mayStayOff }: { reported?: number; mayStayOff: boolean }) {
    const [vm, ...others] = this.#listVms(name);
    const seen = this.#seen.get(name);
    if (others.length > 0) this.report('duplicates', name);
    if (vm !== undefined && seen !== undefined && vm.config['smbios1'] === seen.smbios) {
      if (vm.template || this.#readContent(vm) !== seen.content) this.report('lost', `content of ${name}`);
      if (
        !seen.content?.startsWith(`${this.#revisions[reported ?? -1]} > `) &&
        !this.#confirmed.includes(name)
      )
        this.report('wrongResolutions', `${name} is reported on revision ${reported}`);
      const isExcused = this.#confirmed.includes(name) || (mayStayOff && seen.running);
      if (vm.running !== seen.running && !isExcused) this.report('lost', `power state of ${name}`);
      seen.running = vm.running;
      return;
    }
    if (seen !== undefined && !this.#confirmed.includes(name)) this.report('lost', `${name} without a reset`);
    this.#seen.delete(name);
    // An unfinished clone has no owner yet. The final check finds it if it is never removed.
    if (vm === undefined || reported === undefined) return;
    const content = this.#readContent(vm);
    if (reported !== this.revision || content !== this.#revisions[reported])
      this.report('wrongResolutions', `new ${name} of revision ${reported} has "${content}"`);
    if (seen !== undefined && vm.running !== seen.running && !(mayStayOff && seen.running))
      this.report('lost', `power state of ${name} after a reset`);
    await this.edit(name, name === students[0] ? true : undefined);
  }

  async #checkBases(original: number, isReady: boolean): Promise<void> {
    const bases = this.#listBases();
    for (const base of bases) {
      const revision = parsePublishedRevision(parseMarker(base.config['description'], base.vmid)?.generation);
      if (isReady && this.#readContent(base) !== this.#revisions[revision ?? 0])
        this.report('wrongResolutions', `base ${base.vmid} of revision ${revision}`);
    }
    const places = bases.map((base) => `${base.node} ${this.#readContent(base)}`);
    if (isReady && new Set(places).size < places.length) this.report('duplicates', 'a base');
    const found = await findInstances(
      { store: this.#environment.store, now: this.#environment.clock.now() },
      { vmid: original },
    );
    for (const { vmid } of found?.instances ?? [])
      if (bases.some((base) => base.vmid === vmid)) this.report('wrongResolutions', `base ${vmid} is served`);
  }

  /** Returns whether a base remains that has older content than the latest revision. */
  hasOldBase(): boolean {
    return this.#listBases().some((base) => this.#readContent(base) !== this.#revisions.at(-1));
  }

  /** Returns all violations, including whatever the deleted class has left behind. */
  async finish(): Promise<Violations> {
    const [first, last] = [this.#first, this.#readCluster()];
    const isKept = ({ vmid, name }: GuestState) =>
      last.guests.some((guest) => guest.vmid === vmid && guest.name === name);
    const knownAcl = new Set(first.acl.map((entry) => JSON.stringify(entry)));
    const originals = first.guests.filter(({ template }) => template);
    const isChanged = originals.some((original) => this.#readContent(original) !== this.#revisions[0]);
    return {
      ...this.#found,
      orphans: [
        ...last.guests.filter(isManaged).map(({ vmid, name }) => `guest ${vmid} (${name})`),
        ...findOrphanedVolumes(last, first),
        ...last.acl
          .filter((entry) => !knownAcl.has(JSON.stringify(entry)))
          .map(({ path }) => `ACL on ${path}`),
      ],
      lost: [...this.#found.lost, ...findLostOriginals(first, last), ...(isChanged ? ['the original'] : [])],
      foreignDeleted: first.guests.filter((guest) => !isKept(guest)).map(({ vmid }) => String(vmid)),
      forgotten: await findUntrackedGuests(last, this.#environment.store),
    };
  }

  #listVms(name: string): GuestState[] {
    return this.#readCluster().guests.filter((guest) => guest.name === name && isManaged(guest));
  }

  #listBases(): GuestState[] {
    return this.#readCluster().guests.filter(
      ({ vmid, template, config }) =>
        template && parseMarker(config['description'], vmid)?.kind === 'class-base',
    );
  }

  #readContent({ config, node }: GuestState): string | undefined {
    const volid = config['scsi0']?.split(',')[0];
    return this.#readCluster().volumes.find(
      (volume) => volume.volid === volid && (volume.node ?? node) === node,
    )?.image;
  }

  #readCluster(): ClusterState {
    const [cluster] = this.#environment.simulator.state().clusters;
    if (cluster === undefined) throw new Error('The world has no cluster');
    return cluster;
  }
}
