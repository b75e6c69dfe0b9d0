/** Judges by the simulator's guests and by what lookups answer. It reads neither markers nor the database. */
import { z } from 'zod';
import type { GuestState } from '../../../../src/simulator/state.ts';
import { emptyViolations, findOrphanedVolumes, type Violations } from '../support/audit.ts';
import { listDisks } from '../sweep/world.ts';
import { nodes, type Lab } from './lab.ts';

export const baseName = 'course';

/** Cloning it fails. A lookup may give it only until the server has noticed the deletion. */
const deletedGuest = 'a deleted guest';

const problemsSchema = z.array(z.object({ severity: z.string(), message: z.string() }));

export class BaseOracle {
  readonly violations = emptyViolations();
  readonly #lab: Lab;
  /** What people's own guests must hold, by VMID. */
  readonly #owned = new Map<number, string>();
  /** The disks that students have got, of which a template must stay. */
  readonly #taught = new Set<string>();
  /** What a lookup may give, oldest first. Undefined stands for no template. */
  #versions: (string | undefined)[] = [];
  #baseVmid = 0;

  constructor(lab: Lab) {
    this.#lab = lab;
    for (const { vmid } of lab.cluster.guests) this.noteGuest(vmid);
  }

  report(kind: keyof Violations, message: string): void {
    if (!this.violations[kind].includes(message)) this.violations[kind].push(message);
  }

  /** Records that a person has made or changed a guest. */
  noteGuest(vmid: number): void {
    const content = this.#describe(vmid);
    if (content !== undefined) this.#owned.set(vmid, content);
  }

  noteDeletion(vmid: number): void {
    this.#owned.delete(vmid);
  }

  /** Records a change of the base or of a copy. The teacher may have destroyed the last template of some disks. */
  noteChange(baseVmid: number): void {
    this.#baseVmid = baseVmid;
    this.noteGuest(baseVmid);
    this.#versions.push(deletedGuest, this.#describe(baseVmid));
    for (const disks of this.#listLostDisks()) this.#taught.delete(disks);
  }

  /** Records that the teacher has given up the course's earlier content. */
  releaseCourse(): void {
    this.#taught.clear();
  }

  noteClassDeletion(): void {
    this.releaseCourse();
    this.#versions.push(undefined);
  }

  /** Call this once the server has had time to notice the last change. Earlier content is wrong from then on. */
  expectNoticed(): void {
    this.#versions = this.#versions.slice(-1);
  }

  /** Records a student's new clone, which must be like the base. */
  checkStudent(vmid: number): void {
    this.noteGuest(vmid);
    const [found, expected] = [this.#describe(vmid), this.#describe(this.#baseVmid)];
    if (found !== expected) this.report('wrongResolutions', `student ${vmid} has ${found}, not ${expected}`);
    const student = this.#find(vmid);
    if (student) this.#taught.add(this.#describeDisks(student));
  }

  /** Returns the template that a portal would clone for a student on a node. */
  async lookUp(node: string): Promise<GuestState | undefined> {
    return this.#find(await this.#resolve(`vmid: ${this.#baseVmid}`, node));
  }

  /** Checks what must hold at any time. */
  async check(when: string): Promise<void> {
    for (const { title, content } of await this.#listAnswers())
      if (content !== undefined && !this.#versions.includes(content))
        this.report('wrongResolutions', `${when}: ${title} gave ${content}, not ${this.#versions.at(-1)}`);
    for (const disks of this.#listLostDisks()) this.report('lost', `${when}: no template has ${disks}`);
    for (const [vmid, content] of this.#owned)
      if (this.#describe(vmid) !== content) this.report('foreignDeleted', `${when}: guest ${vmid}`);
  }

  /** Lists what the server has yet to put right. With `isOver`, none of its guests may be left. */
  async listPending({ isOver }: { isOver: boolean }): Promise<[keyof Violations, string[]][]> {
    const expected = this.#versions.at(-1);
    const gaps = (await this.#listAnswers()).filter(({ content }) => content !== expected);
    const problems = await this.#lab.hub.peek('{ result: problems { severity message } }', problemsSchema);
    const warnings = problems.filter(({ severity }) => severity !== 'INFO');
    const { cluster } = this.#lab;
    const current = cluster.guests.filter(
      ({ vmid, template }) => template && this.#describe(vmid) === expected,
    );
    const leftovers = cluster.guests
      .filter((guest) => !this.#owned.has(guest.vmid) && !isInjected(guest))
      .filter(({ template, lock }) => isOver || !template || lock !== undefined)
      .map(({ vmid, name, node }) => `guest ${name} (${vmid}) on ${node}`);
    return [
      [
        'missing',
        [...gaps.map(({ title }) => title), ...warnings.map(({ message }) => `warning: ${message}`)],
      ],
      ['duplicates', nodes.filter((name) => current.filter(({ node }) => node === name).length > 1)],
      ['orphans', [...leftovers, ...findOrphanedVolumes(cluster, { volumes: [] })]],
    ];
  }

  async #resolve(selector: string, node: string): Promise<number | null> {
    const query = `{ result: resolveTemplate(${selector}, node: "${node}") { vmid } }`;
    return (await this.#lab.hub.peek(query, z.object({ vmid: z.int().nullable() }))).vmid;
  }

  async #listAnswers() {
    const answers = [];
    for (const node of nodes)
      for (const selector of [`vmid: ${this.#baseVmid}`, `name: "${baseName}"`]) {
        const vmid = await this.#resolve(selector, node);
        const content = vmid === null ? undefined : (this.#describe(vmid) ?? deletedGuest);
        answers.push({ title: `${selector} on ${node}`, content });
      }
    return answers;
  }

  #listLostDisks(): string[] {
    const held = this.#lab.cluster.guests
      .filter(({ template }) => template)
      .map((guest) => this.#describeDisks(guest));
    return [...this.#taught].filter((disks) => !held.includes(disks));
  }

  #find(vmid: number | null): GuestState | undefined {
    return this.#lab.cluster.guests.find((guest) => guest.vmid === vmid);
  }

  /** Describes a guest's disks, and the settings that the teacher edits. */
  #describe(vmid: number): string | undefined {
    const guest = this.#find(vmid);
    if (!guest) return undefined;
    const { memory, net0 = '' } = guest.config;
    return `${this.#describeDisks(guest)}, memory ${memory}, VLAN ${/tag=(\d+)/.exec(net0)?.[1]}`;
  }

  #describeDisks(guest: GuestState): string {
    return listDisks(this.#lab.simulator.state(), { ...guest, clusterId: 'lab' })
      .map(({ volume }) => `${volume?.image} (${volume?.size} bytes)`)
      .join(' and ');
  }
}

/** Returns whether the fault `vmid-taken` has made a guest. */
function isInjected({ name }: GuestState): boolean {
  return name.startsWith('someone-elses-');
}
