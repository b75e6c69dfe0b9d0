/** What a lab portal does, through Template Hub's HTTP API and Proxmox's API. */
import { deepEqual, equal, ok } from 'node:assert/strict';
import { z } from 'zod';
import type { ProxmoxClient } from '../../../src/proxmox/client.ts';
import {
  cloneGuest,
  convertToTemplate,
  createVm,
  deleteGuest,
} from '../../../src/proxmox/endpoints/guest-tasks.ts';
import { listGuests } from '../../../src/proxmox/endpoints/guests.ts';
import type { GuestAddress } from '../../../src/proxmox/guests/address.ts';
import { drive, type ManualClock } from '../../support/manual-clock.ts';
import type { Labels } from '../../workflows/support/lab.ts';
import { runTask } from '../../workflows/support/tasks.ts';

interface Site {
  /** Template Hub's address. */
  readonly url: string;
  readonly client: ProxmoxClient;
  readonly clock: ManualClock;
  readonly labels: Labels;
}

type Vm = Pick<GuestAddress, 'vmid' | 'node'>;

interface Template extends Vm {
  readonly name: string;
  /** The label on its disk. */
  readonly content: string;
}

/** Returns the VMID of the template to clone on a node, if there is one. */
type Lookup = (node: string) => Promise<number | undefined>;

const vmidShape = z.object({ vmid: z.int().nullable() }).nullable();
const vmShape = z.object({ vmid: z.int(), node: z.string() });
const classShape = z.object({
  teacherMachine: vmShape,
  students: z.array(z.object({ vmid: z.int().nullable(), node: z.string().nullable() })),
  baseTemplates: z.array(vmShape.extend({ name: z.string() })),
});
const classIds = z.object({ id: z.string(), databaseId: z.int() });

function toAddress({ vmid, node }: Vm): GuestAddress {
  return { kind: 'qemu', vmid, node };
}

export class Portal {
  readonly #site: Site;
  readonly #students: Vm[] = [];
  #nextVmid = 500;

  constructor(site: Site) {
    this.#site = site;
  }

  byVmid(vmid: number): Lookup {
    return (node) => this.#queryVmid(`nearestTemplate(vmid: ${vmid}, node: "${node}")`);
  }

  byName(name: string): Lookup {
    return (node) => this.#queryVmid(`resolveTemplate(name: "${name}", node: "${node}")`);
  }

  byNodesRoute(vmid: number): Lookup {
    const shape = z.object({ nodes: z.record(z.string(), z.object({ vmid: z.int() })) });
    return async (node) =>
      shape.parse(await this.#fetch(`/api/templates/nodes?vmid=${vmid}`)).nodes[node]?.vmid;
  }

  /** Takes the node's first row from a REST route that lists templates. */
  byListRoute(path: string): Lookup {
    const shape = z.array(z.object({ proxmox_vmid: z.int(), node: z.string() }));
    return async (node) =>
      shape.parse(await this.#fetch(path)).find((row) => row.node === node)?.proxmox_vmid;
  }

  /** Gives a student a linked clone of a template, and returns the content of its disk. */
  async cloneStudent(template: Vm): Promise<string> {
    const student = await this.#clone(template, { name: 'student', full: false });
    this.#students.push(student);
    return this.#read(student);
  }

  /** Deletes the VMs that `cloneStudent` has made. */
  async deleteStudents(): Promise<void> {
    for (const student of this.#students.splice(0)) await this.delete(student);
  }

  /** @param input - The fields of `CreateClassInput` besides the cluster, in GraphQL's syntax. */
  async createClass(input: string): Promise<z.infer<typeof classIds>> {
    const payload = await this.#mutate(
      'createClass',
      `clusterId: "lab", ${input}`,
      'class { id databaseId }',
    );
    return classIds.parse(payload['class']);
  }

  readClass(id: string): Promise<z.infer<typeof classShape>> {
    const fields = 'teacherMachine { vmid node } students { vmid node } baseTemplates { vmid node name }';
    return this.#query(`{ result: class(id: "${id}") { ${fields} } }`, classShape);
  }

  /** Returns the content of each student VM that Template Hub has deployed. */
  async readStudents(id: string): Promise<string[]> {
    const { students } = await this.readClass(id);
    return Promise.all(students.map((student) => this.#read(vmShape.parse(student))));
  }

  /** Copies the node's template of an original, adds course material, converts the copy and registers it at once. */
  async makeBase(
    { classId, sourceVmid }: { classId: number; sourceVmid: number },
    { node, name, material }: { node: string; name: string; material: string },
  ): Promise<Template> {
    const vmid = await this.byVmid(sourceVmid)(node);
    ok(vmid, `${node} has no template for ${sourceVmid}`);
    const base = await this.#clone({ vmid, node }, { name, full: true });
    const content = await this.install(base, material);
    await this.#convert(base);
    await this.#mutate(
      'registerClassTemplate',
      `classId: ${classId}, vmid: ${base.vmid}, sourceVmid: ${sourceVmid}`,
    );
    return { ...base, name, content };
  }

  /** Appends ` + <material>` to a VM's content, and returns the result. */
  async install(vm: Vm, material: string): Promise<string> {
    const content = `${await this.#read(vm)} + ${material}`;
    await this.#site.labels.writeLabel(toAddress(vm), content);
    return content;
  }

  /** Deletes a template, and makes it again under the same VMID. */
  async rebuild(template: Template): Promise<void> {
    await this.delete(template);
    const set = { name: template.name, memory: 512, scsi0: `data:${32 / 1024}` };
    await this.#runTask((client) => createVm(client, toAddress(template), { set }));
    await this.#site.labels.writeLabel(toAddress(template), template.content);
    await this.#convert(template);
  }

  delete(vm: Vm): Promise<void> {
    return this.#runTask((client) => deleteGuest(client, toAddress(vm)));
  }

  /** Executes a mutation, and waits until the run that it has started, if any, has succeeded. */
  async run(mutation: string, input: string): Promise<void> {
    const payload = await this.#mutate(mutation, input, 'run { id }');
    const run = z.object({ id: z.string() }).nullable().parse(payload['run']);
    if (!run) return;
    const source = `{ result: replicationRun(id: "${run.id}") { outcome } }`;
    let outcome: string | null = null;
    while (outcome === null) {
      await this.wait(5000);
      ({ outcome } = await this.#query(source, z.object({ outcome: z.string().nullable() })));
    }
    equal(outcome, 'SUCCEEDED', `The run of ${mutation} has ended with ${outcome}`);
  }

  /** Lists the names of a node's VMs and templates, sorted. */
  async listNames(node: string): Promise<string[]> {
    const guests = await listGuests(this.#site.client, { kind: 'qemu', node });
    return guests.map(({ name = '' }) => name).toSorted();
  }

  async listWarnings() {
    const shape = z.array(z.object({ severity: z.string(), code: z.string(), message: z.string() }));
    const problems = await this.#query('{ result: problems { severity code message } }', shape);
    return problems.filter(({ severity }) => severity !== 'INFO');
  }

  wait(ms: number): Promise<void> {
    const { clock } = this.#site;
    return drive(clock, clock.sleep(ms));
  }

  #read(vm: Vm): Promise<string> {
    return this.#site.labels.readLabel(toAddress(vm));
  }

  async #clone(template: Vm, options: { name: string; full: boolean }): Promise<Vm> {
    const newid = this.#nextVmid++;
    await this.#runTask((client) => cloneGuest(client, toAddress(template), { ...options, newid }));
    return { vmid: newid, node: template.node };
  }

  #convert(vm: Vm): Promise<void> {
    return this.#runTask(async (client) => z.string().parse(await convertToTemplate(client, toAddress(vm))));
  }

  #runTask(start: (client: ProxmoxClient) => Promise<string>): Promise<void> {
    const { client, clock } = this.#site;
    const context = { client, now: () => clock.now(), sleep: (ms: number) => clock.sleep(ms) };
    return drive(
      clock,
      runTask(context, () => start(client)),
    );
  }

  /** Fails on a user error. Time passes meanwhile, because a mutation may wait for a scan. */
  async #mutate(name: string, input: string, selection = ''): Promise<Record<string, unknown>> {
    const source = `mutation { result: ${name}(input: { ${input} }) { ${selection} userErrors { message } } }`;
    const payload = await drive(this.#site.clock, this.#query(source, z.record(z.string(), z.unknown())));
    deepEqual(payload['userErrors'], []);
    return payload;
  }

  async #queryVmid(field: string): Promise<number | undefined> {
    return (await this.#query(`{ result: ${field} { vmid } }`, vmidShape))?.vmid ?? undefined;
  }

  async #query<Result>(query: string, shape: z.ZodType<Result>): Promise<Result> {
    const headers = { 'content-type': 'application/json' };
    const response = await this.#fetch('/graphql', {
      method: 'POST',
      headers,
      body: JSON.stringify({ query }),
    });
    const body = z.strictObject({ data: z.object({ result: z.unknown() }) }).safeParse(response);
    ok(body.success, `${query} failed: ${JSON.stringify(response)}`);
    return shape.parse(body.data.data.result);
  }

  async #fetch(path: string, request?: RequestInit): Promise<unknown> {
    const response = await fetch(this.#site.url + path, request);
    const text = await response.text();
    ok(response.ok, `${path} failed with ${response.status}: ${text}`);
    return JSON.parse(text);
  }
}
