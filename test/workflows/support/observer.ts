/** Checks what users get. It knows the templates that people have made, and none of Template Hub's rules. */
import { z } from 'zod';
import { describeError } from '../../../src/lib/hub-error.ts';
import type { GuestAddress } from '../../../src/proxmox/guests/address.ts';
import { findDisagreement, queryVmid } from './agreement.ts';
import { listOwnGuests, listProblems, type Guest } from './diagnosis.ts';
import type { HeadlineWatch } from './headline-watch.ts';
import { clusterId, type Lab } from './lab.ts';
import { isPreviousImage, PreviousImages } from './previous-images.ts';
import { readOnce } from './read-once.ts';
import { UndoWatch } from './undo-watch.ts';
import { findFalseStatus, type Meaning } from './verdict.ts';

/** An original, and the label on its disk. */
export interface Template extends GuestAddress {
  readonly name: string;
  readonly label: string;
}

/** What may remain besides the originals, their replicas and the previous images. */
export interface Outcome {
  /** The deleted originals whose replicas must stay. */
  readonly kept?: readonly Template[];
  /** The guests that people have cloned for their own use. */
  readonly clones?: readonly GuestAddress[];
  /** The codes of the notes that must be listed. */
  readonly notes?: readonly string[];
  /** Further time in milliseconds, for the copies of a large disk or for the lease of a killed server to expire. */
  readonly extraMs?: number;
}

const pollMs = 5000;
/** Reading a real disk takes a command on its node, so labels are read less often than guests are listed. */
const labelPollMs = 20_000;
/** Two minutes until a copy has arrived, and one more for removing what it replaces. */
const deadlineMs = 3 * 60_000;

/** After a longer skip, the server would rightly report that it has missed its scans. */
const maxSkipMs = 4 * 60_000;

const vmidShape = z.object({ vmid: z.int().nullable() }).nullable();

export class Observer {
  readonly undo: UndoWatch;
  readonly #lab: Lab;
  readonly #replicaSuffix: string;
  readonly #headline: HeadlineWatch | undefined;
  readonly #previous: PreviousImages;
  /** The existing originals, oldest first. */
  #originals: Template[] = [];
  /** The names that the nodes need. A name is still needed while its original is being rebuilt. */
  readonly #names = new Set<string>();
  /** The templates that had those names at the last look. */
  #holders: (Guest & { originalName: string })[] = [];
  /** The guests that people are deleting or moving, by VMID. Their nodes may lose a name. */
  readonly #leaving = new Set<number>();
  /** The labels that people have written. */
  readonly #labels = new Set<string>();
  #labelsReadAt = -Infinity;

  constructor(lab: Lab, replicaSuffix: string, headline?: HeadlineWatch) {
    this.#headline = headline;
    this.#lab = lab;
    this.undo = new UndoWatch(lab);
    this.#previous = new PreviousImages(lab);
    this.#replicaSuffix = replicaSuffix;
  }

  get originals(): readonly Template[] {
    return this.#originals;
  }

  get names(): ReadonlySet<string> {
    return this.#names;
  }

  /** Returns a label that no disk has had yet. */
  createLabel(): string {
    const label = `${this.#lab.namePrefix}label-${this.#labels.size + 1}`;
    this.#labels.add(label);
    return label;
  }

  add(template: Template): Template {
    this.#originals = [...this.#originals.filter(({ vmid }) => vmid !== template.vmid), template];
    this.#names.add(template.name);
    return template;
  }

  /** Records that people have deleted an original, or its disk. */
  remove(template: GuestAddress): void {
    const original = this.#originals.find(({ vmid }) => vmid === template.vmid);
    if (!original) return;
    this.#previous.noteGivenUp(original);
    this.undo.cover(original);
    this.#originals = this.#originals.filter(({ vmid }) => vmid !== template.vmid);
  }

  move(guest: GuestAddress, node: string): void {
    this.#originals = this.#originals.map((other) =>
      other.vmid === guest.vmid ? { ...other, node } : other,
    );
  }

  /** Records that people are giving an original other volumes with the same content, which renews its replicas. */
  noteMovedDisk(guest: GuestAddress): void {
    const original = this.#originals.find(({ vmid }) => vmid === guest.vmid);
    if (original) this.#previous.noteGivenUp(original);
  }

  /** Runs a task by which a person takes guests away from their nodes. */
  async excuse(guests: readonly GuestAddress[], task: () => Promise<void>): Promise<void> {
    for (const { vmid } of guests) this.#leaving.add(vmid);
    await task();
    await this.#look();
    for (const { vmid } of guests) this.#leaving.delete(vmid);
  }

  abandon(name: string): void {
    this.#names.delete(name);
    this.#previous.abandon(name);
  }

  async resolve(name: string, node: string): Promise<number | undefined> {
    const source = `{ result: resolveTemplate(name: "${name}", node: "${node}") { vmid } }`;
    return (await this.#lab.query(source, vmidShape))?.vmid ?? undefined;
  }

  async listWarnings(): Promise<string[]> {
    return (await listProblems(this.#lab))
      .filter((problem) => problem.severity !== 'INFO' && this.#lab.isOwnProblem(problem))
      .map(({ code }) => code);
  }

  /** Lets time pass, and throws if a node loses a name that it had, or serves a disk that nobody made. */
  async wait(ms: number): Promise<void> {
    for (let left = ms; left > 0; left -= pollMs) {
      await this.#lab.sleep(Math.min(left, pollMs));
      await this.#look();
    }
  }

  /** Like `wait`, but skips most of the time. Only the simulator can. */
  async waitLong(ms: number): Promise<void> {
    const end = this.#lab.now() + ms;
    await this.wait(60_000);
    while (this.#lab.now() < end) {
      await this.#lab.skip(Math.min(end - this.#lab.now(), maxSkipMs));
      await this.#look();
    }
  }

  /**
   * Waits until every node has exactly one template under each expected name, with the newest label; lookups agree;
   * each replaced image has its one copy; no other guest is left; clones could start; and there is no warning. Throws if that
   * takes too long.
   */
  async expectServed(outcome: Outcome = {}): Promise<void> {
    await this.waitUntil(
      async (guests) => {
        const lab = readOnce(this.#lab);
        return (
          this.#findGuestDefect(guests, outcome) ??
          (await this.#findApiDefect(lab, guests, outcome)) ??
          (await this.#findLabelDefect(guests, outcome)) ??
          (await this.#previous.findDefect(guests, this.#originals)) ??
          (await this.#findDisagreement(lab)) ??
          (await findFalseStatus(lab, this.#listMeanings()))
        );
      },
      { extraMs: outcome.extraMs },
    );
    await this.undo.check();
    this.#previous.noteSettled(
      this.#listExpected(outcome).flatMap(({ node, source }) => (source.node === node ? [] : source)),
    );
  }

  /** Polls until `findDefect` returns undefined. Throws with the last defect if that takes too long. */
  async waitUntil(
    findDefect: (guests: readonly Guest[]) => Promise<string | undefined>,
    { extraMs = 0, intervalMs = pollMs }: { extraMs?: number; intervalMs?: number } = {},
  ): Promise<void> {
    const deadline = this.#lab.now() + deadlineMs + this.#lab.slackMs + extraMs;
    for (;;) {
      const defect = await findDefect(await this.#look());
      if (defect === undefined) return;
      if (this.#lab.now() >= deadline) throw new Error(defect);
      await this.#lab.sleep(intervalMs);
    }
  }

  /** Lists the guests, and checks what must hold at any time. */
  async #look(): Promise<Guest[]> {
    const guests = await listOwnGuests(this.#lab);
    this.#checkNames(guests);
    await this.#headline?.poll();
    if (this.#lab.now() - this.#labelsReadAt >= labelPollMs) await this.#checkLabels();
    return guests;
  }

  async #checkLabels(): Promise<void> {
    for (const holder of this.#holders) {
      // A template that is being moved or deleted cannot be read. `expectServed` does not tolerate that.
      const label = await this.#lab.readLabel(holder).catch(() => undefined);
      if (label !== undefined && !this.#labels.has(label))
        throw new Error(`${holder.name} on ${holder.node} has the label "${label}", which no original had`);
    }
    this.#labelsReadAt = this.#lab.now();
  }

  #findHolders(guests: readonly Guest[], name: string, node: string): Guest[] {
    const names = [name, name + this.#replicaSuffix];
    return guests.filter((guest) => guest.template && guest.node === node && names.includes(guest.name));
  }

  #checkNames(guests: readonly Guest[]): void {
    for (const { originalName, name, node, vmid } of this.#holders) {
      const isNeeded = this.#names.has(originalName) && !this.#leaving.has(vmid);
      if (isNeeded && this.#findHolders(guests, originalName, node).length === 0)
        throw new Error(`${node} has lost the name ${name}, which template ${vmid} had`);
    }
    this.#holders = [...this.#names].flatMap((originalName) =>
      this.#lab.nodes
        .flatMap((node) => this.#findHolders(guests, originalName, node))
        .map((guest) => ({ ...guest, originalName })),
    );
  }

  /** A node serves its own original of a name, and otherwise a replica of the newest. */
  #findSource(name: string, node: string): Template | undefined {
    const namesakes = this.#originals.filter((original) => original.name === name);
    return namesakes.findLast((original) => original.node === node) ?? namesakes.at(-1);
  }

  /** Lists each node with each template that it must serve. */
  #listExpected({ kept = [] }: Outcome): { node: string; source: Template }[] {
    return this.#lab.nodes.flatMap((node) => {
      const current = [...this.#names].flatMap((name) => this.#findSource(name, node) ?? []);
      const remains = kept.filter((template) => template.node !== node);
      return [...current, ...remains].map((source) => ({ node, source }));
    });
  }

  /** Lists each original with the nodes that must serve it under its name. */
  #listMeanings(): Meaning[] {
    return this.#originals
      .filter(({ name }) => this.#names.has(name))
      .map((original) => ({
        ...original,
        proxmoxNames: [original.name, original.name + this.#replicaSuffix],
        exemptNodes: this.#lab.nodes.filter((node) => this.#findSource(original.name, node) !== original),
      }));
  }

  #findGuestDefect(guests: readonly Guest[], outcome: Outcome): string | undefined {
    const accounted = new Set(outcome.clones?.map(({ vmid }) => vmid));
    for (const { node, source } of this.#listExpected(outcome)) {
      const { name } = source;
      const holders = this.#findHolders(guests, name, node);
      const [holder] = holders;
      if (!holder || holders.length > 1) return `${node} has ${holders.length} templates for ${name}`;
      const expectedName = source.node === node ? name : name + this.#replicaSuffix;
      if (holder.name !== expectedName) return `${node} has ${holder.name} instead of ${expectedName}`;
      accounted.add(holder.vmid);
    }
    const leftover = guests.find((guest) => !accounted.has(guest.vmid) && !isPreviousImage(guest));
    return leftover && `${leftover.name} (${leftover.vmid}) is left on ${leftover.node}`;
  }

  async #findLabelDefect(guests: readonly Guest[], outcome: Outcome): Promise<string | undefined> {
    for (const { node, source } of this.#listExpected(outcome)) {
      for (const holder of this.#findHolders(guests, source.name, node)) {
        const found = await this.#lab
          .readLabel(holder)
          .catch((error: unknown) => `an unreadable label (${describeError(error)})`);
        if (found !== source.label)
          return `${holder.name} on ${node} has ${found} instead of ${source.label}`;
      }
    }
    return undefined;
  }

  async #findDisagreement(lab: Lab): Promise<string | undefined> {
    for (const name of this.#names) {
      const defect = await findDisagreement(lab, name);
      if (defect !== undefined) return defect;
    }
    return undefined;
  }

  async #findApiDefect(
    lab: Lab,
    guests: readonly Guest[],
    { notes = [] }: Outcome,
  ): Promise<string | undefined> {
    for (const { name, vmid } of this.#originals) {
      for (const node of this.#lab.nodes) {
        const expected = this.#findHolders(guests, name, node)[0]?.vmid;
        const answers = [
          await queryVmid(lab, 'nearestTemplate', { key: `vmid: ${vmid}`, clusterId, node }),
          await queryVmid(lab, 'resolveTemplate', { key: `name: "${name}"`, clusterId, node }),
        ];
        if (answers.some((answer) => answer !== expected))
          return `The lookups of ${name} on ${node} return ${answers.join(' and ')} instead of ${expected}`;
      }
    }
    const problems = (await listProblems(lab)).filter((problem) => lab.isOwnProblem(problem));
    const warnings = problems.filter(({ severity }) => severity !== 'INFO').map(({ code }) => code);
    if (warnings.length > 0) return `The warnings are: ${warnings.join(', ')}`;
    const absent = notes.find((note) => !problems.some(({ code }) => code === note));
    return absent && `The note ${absent} is not listed`;
  }
}
