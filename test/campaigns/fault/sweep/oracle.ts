/** Judges a case by the simulator's state and by what the API tells users. */
import { z } from 'zod';
import type { SimulatorState } from '../../../../src/simulator/state.ts';
import { adviceFields, adviceSchema } from '../../../support/remedies.ts';
import { isPreviousImage } from '../../../workflows/support/previous-images.ts';
import { findOrphanedVolumes } from '../support/audit.ts';
import type { Request } from './faults.ts';
import type { Lab } from './lab.ts';
import { findNearest, type Operation } from './operations.ts';
import {
  stripWithdrawal,
  bystander,
  describeGuest,
  findGuest,
  isSame,
  isOriginal,
  listDisks,
  listGuests,
  original,
  type Address,
  type Guest,
  type Images,
} from './world.ts';

export const counters = ['unbounded', 'blocking', 'silent', 'stuck', 'wrong'] as const;
export type Counter = (typeof counters)[number];

const problemSchema = z.object({
  code: z.string(),
  severity: z.string(),
  message: z.string(),
  vmid: z.int().nullable(),
  commands: z.array(z.string()),
  remedies: adviceSchema.shape.remedies,
});
const runsSchema = z.object({
  nodes: z.array(
    z.object({
      databaseId: z.int(),
      status: z.string(),
      waitingFor: z.object({ message: z.string() }).nullable(),
    }),
  ),
});

/** The warnings about copies whose original no longer exists, and about a class that could not be made from it. */
const orphanCodes: ReadonlySet<string> = new Set(['ORIGINAL_MISSING', 'CLASS_DEGRADED']);

type Problem = z.output<typeof problemSchema>;

/** A guest, volume or file that the operation has left and that nobody is offered. */
export interface Leftover {
  readonly description: string;
  /** A problem reports the leftover if it contains one of these. */
  readonly names: readonly string[];
  /** Whether it is a lock or a volume without a guest, which Proxmox lets only root remove. */
  readonly needsRoot: boolean;
  /** Whether it is a locked guest, or a volume of one. */
  readonly isLocked: boolean;
}

/** What users have while the server is at rest. */
export interface Outcome {
  /** The parts of the operation that are not done. */
  readonly missing: readonly string[];
  readonly leftovers: readonly Leftover[];
  /** The warnings and errors, without those that a person's action justifies. A note alerts nobody. */
  readonly warnings: readonly Problem[];
  readonly problems: readonly Problem[];
  /** Whether every node is offered what the original now holds. */
  readonly isServed: boolean;
  readonly hasOpenRun: boolean;
}

/** What a person's action changes about the result that users expect. */
export interface Consequence extends Partial<Pick<Operation, 'images' | 'settings' | 'nodes'>> {
  readonly isOriginalGone?: boolean;
  /** Set if someone has deleted or changed the kept copy. The recovery must then be complete, or leave nothing. */
  readonly isKeptCopyLost?: boolean;
  /** Set if someone has changed a class's base template. `nodes` then lists only those of the students. */
  readonly isBaseOptional?: boolean;
}

export class Oracle {
  /** The first reason for each counter. */
  readonly findings: Partial<Record<Counter, string>> = {};
  /** Where a person has acted since the last scan. The server cannot know what is there now. */
  unseen: Address | undefined;
  readonly #lab: Lab;
  readonly #operation: Operation;
  readonly #before: SimulatorState;
  /** The guests that the server must leave alone, as their owners last left them. */
  #strangers: readonly (Guest & { fingerprint: string })[] = [];
  #consequence: Consequence = {};

  /** Create the oracle just before the operation begins. */
  constructor(lab: Lab, operation: Operation) {
    this.#lab = lab;
    this.#operation = operation;
    this.#before = lab.simulator.state();
    for (const guest of listGuests(this.#before))
      if (guest.name.startsWith('machine-') || this.#isSource(guest)) this.recordStranger(guest);
  }

  #isSource(address: Address): boolean {
    const { keptCopy } = this.#operation;
    return keptCopy ? isSame(address, keptCopy) : isOriginal(address);
  }

  /** Records that whatever now has an address, if anything, is someone else's. */
  recordStranger(address: Address): void {
    const state = this.#lab.simulator.state();
    const guest = findGuest(state, address);
    const others = this.#strangers.filter((other) => !isSame(other, address));
    this.#strangers = guest ? [...others, { ...guest, fingerprint: fingerprint(state, guest) }] : others;
  }

  expect(consequence: Consequence): void {
    this.#consequence = consequence;
  }

  /** Checks that a request does not write to someone else's guest. Only the source may be cloned, as a template. */
  checkRequest({ cluster = '', method, path }: Request): void {
    const vmid = Number(/\/(?:qemu|lxc)\/(\d+)/.exec(path)?.[1]);
    const guest = this.#strangers.find((stranger) => isSame(stranger, { clusterId: cluster, vmid }));
    if (!guest || method === 'GET' || (path.endsWith('/clone') && this.#isSource(guest) && guest.template))
      return;
    this.report('wrong', `${method} ${path} was sent to ${describeGuest(guest)}`);
  }

  report(counter: Counter, reason: string): void {
    this.findings[counter] ??= reason;
  }

  /** Checks every guest that users are offered, and returns these guests. */
  async checkOffers(): Promise<Guest[]> {
    const offers = await this.#operation.listOffers(this.#lab);
    const state = this.#lab.simulator.state();
    return offers.flatMap((offer) => {
      if (this.unseen && isSame(offer, this.unseen)) return [];
      const guest = findGuest(state, offer);
      const defect = guest ? this.#findDefect(state, guest) : 'does not exist';
      if (defect !== undefined) this.report('wrong', `${offer.vmid} is offered, but ${defect}`);
      if (guest && isPreviousImage(guest)) this.report('wrong', `${describeGuest(guest)} is offered`);
      return guest ?? [];
    });
  }

  /** A guest may be offered as the original was before a person acted, or as it is now. */
  #findDefect(state: SimulatorState, guest: Guest): string | undefined {
    return findDefect(state, guest, this.#operation) && this.#findOutdated(state, guest);
  }

  #findOutdated(state: SimulatorState, guest: Guest): string | undefined {
    return findDefect(state, guest, { ...this.#operation, ...this.#consequence });
  }

  /** Checks that none of our guests has a disk that the original never had as a template. */
  #checkDisks(state: SimulatorState): void {
    const known = new Set([
      ...this.#before.clusters.flatMap(({ volumes }) => volumes.map(({ image }) => image)),
      ...Object.values(this.#operation.images),
      ...Object.values(this.#consequence.images ?? {}),
    ]);
    for (const guest of listGuests(state).filter((item) => !this.#isSomeoneElses(item)))
      for (const { key, volume: { image } = {} } of listDisks(state, guest))
        if (image !== undefined && !known.has(image) && !image.startsWith(bystander.name))
          this.report('wrong', `${key} of ${describeGuest(guest)} holds ${image}`);
  }

  /** Checks that each run has ended or says what it waits for. Returns the runs that have not ended. */
  async #checkRuns(): Promise<string[]> {
    const query = '{ result: replicationRuns { nodes { databaseId status waitingFor { message } } } }';
    const open = (await this.#lab.query(query, runsSchema)).nodes.filter(
      ({ status }) => status !== 'FINISHED',
    );
    for (const { databaseId, waitingFor } of open)
      if (!waitingFor) this.report('unbounded', `run ${databaseId} neither ends nor says what it waits for`);
    return open.map(
      ({ databaseId, waitingFor }) => `run ${databaseId} has not ended (${waitingFor?.message})`,
    );
  }

  /** Checks the offers, the runs and other people's guests. */
  async inspect(): Promise<Outcome> {
    const offered = await this.checkOffers();
    const openRuns = await this.#checkRuns();
    const problems = await this.#lab.query(
      `{ result: problems { severity message vmid ${adviceFields} } }`,
      z.array(problemSchema),
    );
    const state = this.#lab.simulator.state();
    for (const guest of this.#strangers) {
      const now = findGuest(state, guest);
      if (!now || fingerprint(state, now) !== guest.fingerprint)
        this.report('wrong', `${describeGuest(guest)} was changed or deleted`);
    }
    if (openRuns.length === 0) this.#checkDisks(state);
    const warnings = problems.filter(({ severity }) => severity !== 'INFO');
    const orphanWarnings = warnings.filter(
      ({ code }) => this.#consequence.isOriginalGone && orphanCodes.has(code),
    );
    const isOrphan = ({ template, vmid }: Guest) =>
      template && orphanWarnings.some(({ message }) => message.includes(String(vmid)));
    const needed = [...offered, ...this.#checkPreviousImages(state)];
    const unused = listGuests(state).filter(
      (guest) =>
        !needed.some((other) => isSame(guest, other)) && !this.#isSomeoneElses(guest) && !isOrphan(guest),
    );
    const replaced = unused.filter((guest) => this.#existedBefore(guest));
    const unserved = this.#listUnserved(state, offered);
    return {
      missing: [
        ...unserved,
        ...offered
          .filter(({ template, running }) => !template && !running)
          .map((guest) => `${describeGuest(guest)} is not running`),
        ...replaced.map((guest) => `the outdated ${describeGuest(guest)} remains`),
        ...openRuns,
      ],
      leftovers: [...this.#listLeftGuests(state, unused), ...this.#listLeftVolumes(state)],
      warnings: warnings.filter((problem) => !orphanWarnings.includes(problem)),
      problems,
      isServed: unserved.length === 0,
      hasOpenRun: openRuns.length > 0,
    };
  }

  /** Checks that an image that had a replica survives its rebuild. Returns one previous image of each replaced image. */
  #checkPreviousImages(state: SimulatorState): Guest[] {
    const { images, replacedImages, keepsContent } = this.#operation;
    const replaced = [replacedImages, this.#consequence.images && !keepsContent ? images : undefined];
    return replaced.flatMap((content) => {
      if (!content) return [];
      const copies = listCopies(state, content);
      if (copies.length === 0 && listCopies(this.#before, content).length > 0)
        this.report('wrong', `no copy of ${Object.values(content).join(' and ')} is left`);
      return copies.find((guest) => isPreviousImage(guest, original.name)) ?? [];
    });
  }

  /** Without an original, nothing has to be offered. */
  #listUnserved(state: SimulatorState, offered: readonly Guest[]): string[] {
    const { isOriginalGone, isBaseOptional, nodes: expected = this.#operation.nodes } = this.#consequence;
    if (isOriginalGone || (this.#consequence.isKeptCopyLost && offered.length === 0)) return [];
    const own = offered.filter(
      (guest) => !this.#isSomeoneElses(guest) && !(isBaseOptional && guest.template),
    );
    const nodes = own.map(({ node }) => node);
    if (nodes.join() !== expected.join())
      return [`offered on [${nodes.join()}] instead of [${expected.join()}]`];
    if (this.#operation.keepsContent) return [];
    return own
      .filter((guest) => this.#findOutdated(state, guest))
      .map((guest) => `${describeGuest(guest)} is outdated`);
  }

  /** Checks the leftovers that already existed at the `previous` inspection, because only a later scan can find some. */
  checkReported(previous: Outcome, { leftovers, problems }: Outcome): void {
    const known = new Set(previous.leftovers.map(({ description }) => description));
    const text = problems
      .map(({ vmid, message, commands }) => [vmid, message, ...commands].join(' '))
      .join('\n');
    for (const { description, names } of leftovers)
      if (known.has(description) && !names.some((name) => text.includes(name)))
        this.report('wrong', `no problem reports ${description}; ${describeProblems(problems)}`);
  }

  /** A fault that has no consequence needs no problem. */
  async checkExplained(
    { missing, leftovers, warnings, problems }: Outcome,
    causes: readonly RegExp[],
  ): Promise<void> {
    const failures = (await this.#operation.listFailures?.(this.#lab)) ?? [];
    const messages = [...warnings.map(({ message }) => message), ...failures];
    const [consequence] = [...missing, ...leftovers.map(({ description }) => description)];
    if (consequence !== undefined && !messages.some((message) => causes.some((cause) => cause.test(message))))
      this.report('silent', `${consequence}; ${describeProblems(problems)}`);
  }

  async hasBystanderReplica(): Promise<boolean> {
    const [offer] = await findNearest(this.#lab, { clusterId: 'lab', vmid: bystander.vmid }, 'pve2');
    return offer !== undefined && findGuest(this.#lab.simulator.state(), offer)?.node === 'pve2';
  }

  /** @param isUnaffected - False if the fault also hits scans. Runs then only have to end. */
  async checkBystander(isUnaffected: boolean, { problems }: Outcome): Promise<void> {
    if (await this.hasBystanderReplica()) return;
    const openRuns = await this.#checkRuns();
    if (isUnaffected || openRuns.length > 0)
      this.report(
        'blocking',
        ['another template got no replica', ...openRuns, describeProblems(problems)].join('; '),
      );
  }

  #isSomeoneElses(guest: Guest): boolean {
    return this.#strangers.some((stranger) => isSame(stranger, guest));
  }

  #existedBefore(guest: Guest): boolean {
    const earlier = findGuest(this.#before, guest);
    return earlier !== undefined && earlier.config['smbios1'] === guest.config['smbios1'];
  }

  #listLeftGuests(state: SimulatorState, unused: readonly Guest[]): Leftover[] {
    const isBystander = ({ name, template }: Guest) =>
      template && stripWithdrawal(name).startsWith(bystander.name);
    const left = unused.filter((guest) => !this.#existedBefore(guest) && !isBystander(guest));
    const locked = listGuests(state).filter(({ lock }) => lock !== undefined);
    return [...locked, ...left.filter(({ lock }) => lock === undefined)].map((guest) => ({
      description: describeGuest(guest),
      names: [String(guest.vmid)],
      needsRoot: guest.lock !== undefined,
      isLocked: guest.lock !== undefined,
    }));
  }

  #listLeftVolumes({ clusters }: SimulatorState): Leftover[] {
    return clusters.flatMap((cluster) =>
      findOrphanedVolumes(cluster, { volumes: [] }).map((description) => {
        const [, volid = ''] = description.split(' ');
        const { vmid } = cluster.volumes.find((volume) => volume.volid === volid) ?? {};
        // Removing a guest that a problem reports also removes its volumes.
        const owners = cluster.guests.filter((guest) => guest.vmid === vmid).map(() => String(vmid));
        const isLocked = cluster.guests.some((guest) => guest.vmid === vmid && guest.lock !== undefined);
        return { description, names: [volid, ...owners], needsRoot: vmid !== undefined, isLocked };
      }),
    );
  }
}

/** Lists what keeps a case from having converged. */
export function listRemainders({ missing, leftovers, warnings }: Outcome): string[] {
  return [
    ...missing,
    ...leftovers.map(({ description }) => `${description} is left`),
    ...(warnings.length > 0 ? [describeProblems(warnings)] : []),
  ];
}

export function describeProblems(problems: readonly Problem[]): string {
  return `problems: ${problems.map(({ code, message, commands }) => `${code} "${message}" [${commands.join('; ')}]`).join(', ') || 'none'}`;
}

/** Lists the intact copies of an image in the cluster of its original. */
function listCopies(state: SimulatorState, images: Images): Guest[] {
  return listGuests(state)
    .filter((guest) => guest.clusterId === 'lab' && guest.template && !isOriginal(guest))
    .filter((guest) => findDefect(state, guest, { images }) === undefined);
}

function findDefect(
  state: SimulatorState,
  guest: Guest,
  { images, settings = {} }: { images: Images; settings?: Operation['settings'] },
): string | undefined {
  const disks = listDisks(state, guest);
  for (const [key, image] of Object.entries(images)) {
    const volume = disks.find((disk) => disk.key === key)?.volume;
    if (!volume || volume.image !== image) return `${key} holds ${volume?.image} instead of ${image}`;
    if (guest.template && !/[:/]base(?:vol)?-/.test(volume.volid)) return `${volume.volid} is not converted`;
    if (volume.seeded === 'started') return `the first boot of ${key} is unfinished`;
  }
  const [key] = Object.entries(settings).find(([name, value]) => guest.config[name] !== value) ?? [];
  return key === undefined ? undefined : `it has the former ${key}`;
}

/** Omits the lock, which counts as a leftover. */
function fingerprint(state: SimulatorState, guest: Guest): string {
  const options = Object.entries(guest.config).filter(([key]) => key !== 'lock');
  return JSON.stringify([guest.node, guest.running, options.map(String).toSorted(), listDisks(state, guest)]);
}
