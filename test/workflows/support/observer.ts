/** Checks what users get. It knows the templates that people have made, and none of Template Hub's rules. */
import { z } from 'zod';
import { listGuests } from '../../../src/proxmox/endpoints/guests.ts';
import type { GuestAddress } from '../../../src/proxmox/guests/address.ts';
import type { Lab } from './lab.ts';

/** An original, and the label on its disk. */
export interface Template extends GuestAddress {
  readonly name: string;
  readonly label: string;
}

export interface Guest extends GuestAddress {
  readonly name: string;
  readonly template: boolean;
}

/** What may remain besides the originals and their replicas. */
export interface Outcome {
  /** The deleted originals whose replicas must stay. */
  readonly kept?: readonly Template[];
  /** The codes of the warnings. */
  readonly warnings?: readonly string[];
  /** How long the copies of a large disk take, in milliseconds. Those of a blank one take seconds. */
  readonly copyMs?: number;
}

const pollMs = 5000;
/** Two minutes until a copy has arrived, and one more for removing what it replaces. */
const deadlineMs = 3 * 60_000;

const vmidShape = z.object({ vmid: z.int().nullable() }).nullable();
const problemsShape = z.array(z.object({ code: z.string(), severity: z.string(), message: z.string() }));

export class Observer {
  readonly #lab: Lab;
  readonly #replicaSuffix: string;
  /** The existing originals, oldest first. */
  #originals: Template[] = [];
  /** The names that the nodes need. A name is still needed while its original is being rebuilt. */
  readonly #names = new Set<string>();
  /** The templates that had those names at the last look. */
  #holders: (Guest & { originalName: string })[] = [];
  /** The guests that people are deleting or moving, by VMID. Their nodes may lose a name. */
  readonly #leaving = new Set<number>();

  constructor(lab: Lab, replicaSuffix: string) {
    this.#lab = lab;
    this.#replicaSuffix = replicaSuffix;
  }

  add(template: Template): Template {
    this.#originals = [...this.#originals.filter(({ vmid }) => vmid !== template.vmid), template];
    this.#names.add(template.name);
    return template;
  }

  remove(template: Template): void {
    this.#originals = this.#originals.filter(({ vmid }) => vmid !== template.vmid);
  }

  move(guest: GuestAddress, node: string): void {
    this.#originals = this.#originals.map((other) =>
      other.vmid === guest.vmid ? { ...other, node } : other,
    );
  }

  /** Runs a task by which a person takes a guest away from its node. */
  async excuse({ vmid }: GuestAddress, task: () => Promise<void>): Promise<void> {
    this.#leaving.add(vmid);
    await task();
    this.#checkNames(await this.#listAllGuests());
    this.#leaving.delete(vmid);
  }

  abandon(name: string): void {
    this.#names.delete(name);
  }

  async listGuests(node: string): Promise<Guest[]> {
    const { client } = this.#lab;
    const guests: Guest[] = [];
    for (const kind of ['qemu', 'lxc'] as const)
      for (const { vmid, name = '', template } of await listGuests(client, { kind, node }))
        if (this.#lab.isOwnGuest({ vmid, name })) guests.push({ kind, node, vmid, name, template });
    return guests;
  }

  async resolve(name: string, node: string): Promise<number | undefined> {
    const source = `{ result: resolveTemplate(family: "${name}", node: "${node}") { vmid } }`;
    return (await this.#lab.query(source, vmidShape))?.vmid ?? undefined;
  }

  async listWarnings(): Promise<string[]> {
    return (await this.#listProblems()).flatMap(({ code, severity }) => (severity === 'INFO' ? [] : code));
  }

  /** Lets time pass, and throws if Template Hub leaves a node without a name that it had. */
  async wait(ms: number): Promise<void> {
    for (let left = ms; left > 0; left -= pollMs) {
      await this.#lab.sleep(Math.min(left, pollMs));
      this.#checkNames(await this.#listAllGuests());
    }
  }

  /**
   * Waits until every node has exactly one template under each expected name, with the newest label; lookups agree;
   * no other guest is left; and there is no unexpected warning. Throws if that takes too long.
   */
  async expectServed(outcome: Outcome = {}): Promise<void> {
    const deadline = this.#lab.now() + deadlineMs + (outcome.copyMs ?? 0);
    for (;;) {
      const guests = await this.#listAllGuests();
      this.#checkNames(guests);
      const defect =
        (await this.#findGuestDefect(guests, outcome)) ?? (await this.#findApiDefect(guests, outcome));
      if (defect === undefined) return;
      if (this.#lab.now() >= deadline)
        throw new Error([defect, ...(await this.#describe(guests))].join('\n  '));
      await this.#lab.sleep(pollMs);
    }
  }

  async #listAllGuests(): Promise<Guest[]> {
    const guests: Guest[] = [];
    for (const node of this.#lab.nodes) guests.push(...(await this.listGuests(node)));
    return guests;
  }

  async #listProblems() {
    const problems = await this.#lab.query('{ result: problems { code severity message } }', problemsShape);
    return problems.filter((problem) => this.#lab.isOwnProblem(problem));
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

  async #findGuestDefect(guests: readonly Guest[], { kept = [] }: Outcome): Promise<string | undefined> {
    const accounted = new Set<number>();
    for (const node of this.#lab.nodes) {
      const current = [...this.#names].flatMap((name) => this.#findSource(name, node) ?? []);
      const remains = kept.filter((template) => template.node !== node);
      for (const source of [...current, ...remains]) {
        const { name, label } = source;
        const holders = this.#findHolders(guests, name, node);
        const [holder] = holders;
        if (!holder || holders.length > 1) return `${node} has ${holders.length} templates for ${name}`;
        const expectedName = source.node === node ? name : name + this.#replicaSuffix;
        if (holder.name !== expectedName) return `${node} has ${holder.name} instead of ${expectedName}`;
        const found = await this.#lab.readLabel(holder);
        if (found !== label) return `${holder.name} on ${node} has ${found} instead of ${label}`;
        accounted.add(holder.vmid);
      }
    }
    const leftover = guests.find(({ vmid }) => !accounted.has(vmid));
    return leftover && `${leftover.name} (${leftover.vmid}) is left on ${leftover.node}`;
  }

  async #findApiDefect(guests: readonly Guest[], { warnings = [] }: Outcome): Promise<string | undefined> {
    for (const { name, vmid } of this.#originals) {
      for (const node of this.#lab.nodes) {
        const expected = this.#findHolders(guests, name, node)[0]?.vmid;
        const source = `{ result: nearestTemplate(vmid: ${vmid}, node: "${node}") { vmid } }`;
        const answers = [(await this.#lab.query(source, vmidShape))?.vmid, await this.resolve(name, node)];
        if (answers.some((answer) => answer !== expected))
          return `The lookups of ${name} on ${node} return ${answers.join(' and ')} instead of ${expected}`;
      }
    }
    const found = (await this.listWarnings()).toSorted().join(', ');
    return found === warnings.toSorted().join(', ') ? undefined : `The warnings are: ${found || 'none'}`;
  }

  async #describe(guests: readonly Guest[]): Promise<string[]> {
    const problems = await this.#listProblems();
    return [
      ...guests.map(({ node, vmid, name }) => `${node}: ${name} (${vmid})`),
      ...problems.map(({ severity, code, message }) => `${severity} ${code}: ${message}`),
    ];
  }
}
