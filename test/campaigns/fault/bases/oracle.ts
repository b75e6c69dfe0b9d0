/**
 * Records what the teacher intends, for the shared oracle, and adds the checks for lost images, foreign deletions,
 * duplicates and leftovers. It reads neither markers nor the database.
 */
import assert from 'node:assert/strict';
import { z } from 'zod';
import type { GuestState } from '../../../../src/simulator/state.ts';
import { describeShortfall } from '../../../support/oracle/disks.ts';
import { describeFirewall } from '../../../support/oracle/firewall.ts';
import {
  judge,
  reportedProblemFields,
  reportedProblemSchema,
  type Cause,
  type Intent,
} from '../../../support/oracle/oracle.ts';
import { emptyViolations, findOrphanedVolumes, type Violations } from '../support/audit.ts';
import { listDisks, original } from '../sweep/world.ts';
import { nodes, type Lab } from './lab.ts';

/** A base template. One that is registered in place of a deleted one has the same name. */
export interface Base {
  readonly vmid: number;
  readonly name: string;
  readonly classId: number;
}

interface BaseRecord extends Base {
  /** What a lookup may give, oldest first. Undefined stands for no template. */
  versions: (string | undefined)[];
  /** What its class needs. That outlasts the deletion of the class's only base. */
  needed: string | undefined;
}

interface TemplateIntent extends Intent {
  readonly vmid: number;
  /** The arguments of `resolveTemplate` that must give it. */
  readonly selectors: readonly string[];
}

/** What the teacher can do that justifies a warning. The shared oracle sees a missing bridge by itself. */
export type Mishap = 'no base' | 'late registration' | 'forbidden GPU';

/** Cloning it fails. A lookup may give it only until the server has noticed the deletion. */
const deletedGuest = 'a deleted guest';

const classSchema = z.object({ baseTemplates: z.array(z.object({ vmid: z.int() })) });

export class BaseOracle {
  readonly violations = emptyViolations();
  readonly #lab: Lab;
  /** What people's own guests must hold, by VMID. */
  readonly #owned = new Map<number, string>();
  /** The disks that students have got, of which a template must stay. */
  readonly #taught = new Set<string>();
  /** By name. */
  readonly #bases = new Map<string, BaseRecord>();
  /** What the students that Template Hub deploys must hold, by the name of their VM. */
  readonly #students = new Map<string, string>();
  /** The mishaps that last, and the base of each. */
  readonly #mishaps = new Map<Mishap, Base>();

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

  /** Records a change of a base or of a copy. The teacher may have destroyed the last template of some disks. */
  noteChange(base: Base): void {
    this.noteGuest(base.vmid);
    const content = this.#describe(base.vmid);
    const { versions = [], needed } = this.#bases.get(base.name) ?? {};
    this.#bases.set(base.name, {
      ...base,
      versions: [...versions, deletedGuest, content],
      needed: content ?? (this.#mishaps.has('no base') ? needed : undefined),
    });
    for (const disks of this.#listLostDisks()) this.#taught.delete(disks);
  }

  beginMishap(mishap: Mishap, base: Base): void {
    this.#mishaps.set(mishap, base);
  }

  endMishap(mishap: Mishap): void {
    this.#mishaps.delete(mishap);
  }

  /** Records that the teacher has given up the course's earlier content. */
  releaseCourse(): void {
    this.#taught.clear();
  }

  noteClassDeletion(): void {
    this.releaseCourse();
    for (const base of this.#bases.values()) {
      base.versions.push(undefined);
      base.needed = undefined;
    }
    for (const name of this.#students.keys()) this.#releaseStudent(name);
    this.#students.clear();
  }

  /** Call this once the server has had time to notice the last change. Earlier content is wrong from then on. */
  expectNoticed(): void {
    for (const base of this.#bases.values()) base.versions = base.versions.slice(-1);
  }

  /** Records a clone that the portal has made for a student, which must be like the base. */
  checkStudent(vmid: number, base: Base): void {
    this.noteGuest(vmid);
    const [found, expected] = [this.#describe(vmid), this.#describe(base.vmid)];
    if (found !== expected) this.report('wrongResolutions', `student ${vmid} has ${found}, not ${expected}`);
    const student = this.#find(vmid);
    if (student) this.#taught.add(this.#describeDisks(student));
  }

  /** Records that Template Hub is to give a student a new VM, which must be like the base. */
  expectStudent(name: string, base: Base): void {
    const template = this.#find(base.vmid);
    assert(template);
    this.#releaseStudent(name);
    this.#students.set(name, this.#describeGuest(template));
  }

  /** Records that a student has worked in their VM, which must stay as it is until a reset. */
  noteHomework(student: GuestState): void {
    this.noteGuest(student.vmid);
    this.#students.set(student.name, this.#describeGuest(student));
  }

  /** Returns the template that a portal would clone for a student on a node. */
  async lookUp({ vmid }: Base, node: string): Promise<GuestState | undefined> {
    return this.#find(await this.#resolve(`vmid: ${vmid}`, node));
  }

  /** Checks what must hold at any time, also while requests fail. No warning excuses it. */
  async check(when: string): Promise<void> {
    for (const base of this.#bases.values())
      for (const node of nodes)
        for (const selector of listSelectors(base)) {
          const vmid = await this.#resolve(selector, node);
          const content = this.#describe(vmid) ?? deletedGuest;
          if (vmid === null || base.versions.includes(content)) continue;
          const difference = `${content}, not ${base.versions.at(-1)}`;
          this.report('wrongResolutions', `${when}: ${selector} on ${node} gave ${difference}`);
        }
    for (const disks of this.#listLostDisks()) this.report('lost', `${when}: no template has ${disks}`);
    for (const [vmid, content] of this.#owned)
      if (this.#describe(vmid) !== content) this.report('foreignDeleted', `${when}: guest ${vmid}`);
  }

  /** Lists what the server has yet to put right. With `isOver`, only the original's replicas may be left. */
  async listPending({ isOver }: { isOver: boolean }): Promise<[keyof Violations, string[]][]> {
    const { cluster } = this.#lab;
    const findings = await this.#judge();
    const undeployed = [...this.#students.keys()].filter((name) => !this.#findByName(name));
    const leftovers = cluster.guests
      .filter((guest) => !this.#owned.has(guest.vmid) && !isInjected(guest))
      .filter(({ vmid, name }) => !this.#students.has(name) || this.#findByName(name)?.vmid !== vmid)
      .filter(
        ({ vmid, template, lock }) =>
          !template || lock !== undefined || (isOver && !this.#isLikeOriginal(vmid)),
      )
      .map(({ vmid, name, node }) => `guest ${name} (${vmid}) on ${node}`);
    const listFindings = (isStudent: boolean) =>
      findings
        .filter(({ kind }) => (kind === 'wrong_student') === isStudent)
        .map(({ kind, message }) => `${kind}: ${message}`);
    return [
      ['missing', [...listFindings(false), ...undeployed]],
      ['wrongResolutions', listFindings(true)],
      ['duplicates', this.#listDuplicates()],
      ['orphans', [...leftovers, ...findOrphanedVolumes(cluster, { volumes: [] })]],
    ];
  }

  async #judge() {
    const { hub, simulator } = this.#lab;
    const query = `{ result: problems { ${reportedProblemFields} } }`;
    const site = {
      simulator,
      problems: await hub.peek(query, z.array(reportedProblemSchema)),
      lookUp: (intent: TemplateIntent, node: string) => this.#listAnswers(intent, node),
      describe: (guest: GuestState) => this.#describeGuest(guest),
    };
    const students = [...this.#students].flatMap(([name, content]) => {
      const vmid = this.#findByName(name)?.vmid;
      return vmid === undefined ? [] : { clusterId: 'lab', vmid, content };
    });
    const causes = [...this.#mishaps].flatMap(([mishap, base]) => listCauses(mishap, base));
    return judge(site, { intents: this.#listIntents(), students, causes });
  }

  #listIntents(): TemplateIntent[] {
    const content = this.#describe(original.vmid);
    const common = { ...original, clusterId: 'lab', vmids: [original.vmid], content };
    // The teacher's own namesake is not Template Hub's to rename.
    const namesake = this.#find(this.#bases.get(original.name)?.vmid);
    return [
      { ...common, selectors: [`vmid: ${original.vmid}`, `name: "${original.name}"`] },
      {
        ...common,
        selectors: [],
        proxmoxNames: [original.name, `${original.name}-replica`],
        exemptNodes: namesake ? [namesake.node] : [],
      },
      ...[...this.#bases.values()].map((base) => ({
        ...base,
        clusterId: 'lab',
        vmids: [base.vmid],
        content: base.needed,
        selectors: listSelectors(base),
      })),
    ];
  }

  async #listAnswers({ vmid, classId, content, selectors }: TemplateIntent, node: string) {
    const answers: Record<string, number | null> = {};
    for (const selector of selectors) answers[selector] = await this.#resolve(selector, node);
    if (classId === undefined || content === undefined) return answers;
    // A reopened base still answers to its VMID, but a portal that asks the class no longer finds it.
    const query = `{ result: class(id: "${classId}") { baseTemplates { vmid } } }`;
    const { baseTemplates } = await this.#lab.hub.peek(query, classSchema);
    if (!baseTemplates.some((base) => base.vmid === vmid)) answers["the class's list of bases"] = null;
    return answers;
  }

  async #resolve(selector: string, node: string): Promise<number | null> {
    const query = `{ result: resolveTemplate(${selector}, node: "${node}") { vmid } }`;
    return (await this.#lab.hub.peek(query, z.object({ vmid: z.int().nullable() }))).vmid;
  }

  /** A base that was registered late has its replicas beside its copies, until the teacher removes them. */
  #listDuplicates(): string[] {
    const templates = this.#lab.cluster.guests.filter(({ template }) => template);
    const wanted = [...this.#bases.values()].filter(({ needed }) => needed !== undefined);
    return [original, ...wanted].flatMap(({ vmid, name }) => {
      const limit = this.#mishaps.get('late registration')?.vmid === vmid ? 2 : 1;
      const content = this.#describe(vmid);
      // A template whose linked clones get an earlier disk does not serve its node.
      const holders = templates
        .filter((guest) => this.#describeGuest(guest) === content)
        .filter((guest) => !describeShortfall(this.#lab.cluster, guest, []));
      const crowded = nodes.filter((node) => holders.filter((guest) => guest.node === node).length > limit);
      return crowded.map((node) => `${name} (${vmid}) on ${node}`);
    });
  }

  #listLostDisks(): string[] {
    const held = this.#lab.cluster.guests
      .filter(({ template }) => template)
      .map((guest) => this.#describeDisks(guest));
    return [...this.#taught].filter((disks) => !held.includes(disks));
  }

  #releaseStudent(name: string): void {
    const student = this.#findByName(name);
    if (student) this.noteDeletion(student.vmid);
  }

  #isLikeOriginal(vmid: number): boolean {
    return this.#describe(vmid) === this.#describe(original.vmid);
  }

  #find(vmid: number | null | undefined): GuestState | undefined {
    return this.#lab.cluster.guests.find((guest) => guest.vmid === vmid);
  }

  #findByName(name: string): GuestState | undefined {
    return this.#lab.cluster.guests.find((guest) => guest.name === name);
  }

  #describe(vmid: number | null): string | undefined {
    const guest = this.#find(vmid);
    return guest && this.#describeGuest(guest);
  }

  /** Describes a guest's disks, and the settings that the teacher edits. */
  #describeGuest(guest: GuestState): string {
    const { memory, net0 = '', net1 = '', hostpci0 } = guest.config;
    const vlan = /tag=\d+/.exec(net0)?.[0];
    const bridge = /bridge=\w+/.exec(net1)?.[0];
    return [this.#describeDisks(guest), `memory=${memory}`, vlan, bridge, hostpci0, describeFirewall(guest)]
      .filter(Boolean)
      .join(', ');
  }

  #describeDisks(guest: GuestState): string {
    return listDisks(this.#lab.simulator.state(), { ...guest, clusterId: 'lab' })
      .map(({ volume }) => `${volume?.image} (${volume?.size} bytes)`)
      .join(' and ');
  }
}

/** The original's name never means a base. */
function listSelectors({ vmid, name }: Base): string[] {
  return name === original.name ? [`vmid: ${vmid}`] : [`vmid: ${vmid}`, `name: "${name}"`];
}

function listCauses(mishap: Mishap, base: Base): Cause<TemplateIntent>[] {
  const affects = ({ vmid }: TemplateIntent) => vmid === base.vmid;
  const causes = {
    'no base': [{ codes: ['CLASS_BASE_MISSING'], affects }],
    // The replicas waste space, which excuses no wrong or failed lookup.
    'late registration': [{ codes: ['CLASS_BASE_REPLICATED'], mentions: [String(base.vmid)] }],
    'forbidden GPU': [
      { codes: ['PRIVILEGE_MISSING'], mentions: ['Mapping.Use'], affects },
      // The edit has outdated the copies, but that does not tell why they stay so.
      { codes: ['OUTDATED'], mentions: ['hostpci0'] },
    ],
  };
  return causes[mishap];
}

/** Returns whether the fault `vmid-taken` has made a guest. */
function isInjected({ name }: GuestState): boolean {
  return name.startsWith('someone-elses-');
}
