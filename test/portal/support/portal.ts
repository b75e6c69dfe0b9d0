/** What a lab portal does, through Template Hub's HTTP API and Proxmox's API. */
import { deepEqual, equal, ok } from 'node:assert/strict';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { z } from 'zod';
import type { ProxmoxClient } from '../../../src/proxmox/client.ts';
import { listClusterResources } from '../../../src/proxmox/endpoints/cluster-resources.ts';
import {
  cloneGuest,
  convertToTemplate,
  createVm,
  deleteGuest,
} from '../../../src/proxmox/endpoints/guest-tasks.ts';
import { listGuests } from '../../../src/proxmox/endpoints/guests.ts';
import { listStorageContent } from '../../../src/proxmox/endpoints/storages.ts';
import { listNodeTasks } from '../../../src/proxmox/endpoints/tasks.ts';
import type { GuestAddress, GuestKind } from '../../../src/proxmox/guests/address.ts';
import { drive, type ManualClock } from '../../support/manual-clock.ts';
import type { Labels } from '../../workflows/support/lab.ts';
import type { Cluster } from './cluster.ts';

interface Site {
  /** Template Hub's address. */
  readonly url: string;
  readonly client: ProxmoxClient;
  readonly clock: ManualClock;
  readonly cluster: Cluster;
  readonly labels: Labels;
  /** The kind of all guests. */
  readonly kind: GuestKind;
  /** The storage of all guests. */
  readonly storage: string;
  /** Whether every node can clone every template. */
  readonly isShared: boolean;
}

type Vm = Pick<GuestAddress, 'vmid' | 'node'>;

interface Template extends Vm {
  readonly name: string;
  /** The label on its disk. */
  readonly content: string;
}

interface NewBase extends Omit<Template, 'content'> {
  /** What is installed in it. */
  readonly material: string;
  /** Whether Template Hub is asked to copy it to the other nodes. */
  readonly replicate?: boolean;
  readonly writeMarker?: boolean;
  readonly pool?: string;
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
const classIds = z.object({ databaseId: z.int() });

const resolutionShape = z.object({
  vmid: z.int().nullable(),
  node: z.string().nullable(),
  reasonCode: z.string().nullable(),
});

export type Resolution = z.infer<typeof resolutionShape>;

/** By default, a replication run starts this often. It removes the copies that linked clones no longer hold. */
export const replicationIntervalMs = 30 * 60_000;
const firstStudentVmid = 500;
/** During a clone of this length, Proxmox and Template Hub both come to know the guest as a VM. */
const minCloneMs = 20_000;

/** Resolves when an HTTP server of this process receives its next request. */
async function waitForRequest(): Promise<void> {
  const channel = 'http.server.request.start';
  const { promise, resolve } = Promise.withResolvers<unknown>();
  subscribe(channel, resolve);
  await promise;
  unsubscribe(channel, resolve);
}

export class Portal {
  readonly #site: Site;
  #students: (Vm & { readonly templateVmid: number })[] = [];

  constructor(site: Site) {
    this.#site = site;
  }

  get hasSharedStorage(): boolean {
    return this.#site.isShared;
  }

  get cluster(): Cluster {
    return this.#site.cluster;
  }

  get storage(): string {
    return this.#site.storage;
  }

  /** The lookup of "Connect a portal". */
  resolve(vmid: number, node: string): Promise<Resolution> {
    const field = `resolveTemplate(vmid: ${vmid}, node: "${node}", clusterId: "lab")`;
    return this.query(`{ result: ${field} { vmid node reasonCode } }`, resolutionShape);
  }

  byVmid(vmid: number): Lookup {
    return (node) => this.#queryVmid(`resolveTemplate(vmid: ${vmid}, node: "${node}")`);
  }

  byNearestTemplate(vmid: number): Lookup {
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
  async cloneStudent(templateVmid: number, node: string): Promise<string> {
    return this.#read(await this.addStudent(templateVmid, node));
  }

  /** Gives a student a linked clone of a template. */
  async addStudent(templateVmid: number, node: string): Promise<Vm> {
    const last = this.#students.at(-1);
    const student = { vmid: last ? last.vmid + 1 : firstStudentVmid, node, templateVmid };
    await this.#clone(templateVmid, student, { name: 'student', full: false });
    this.#students.push(student);
    return student;
  }

  /** Returns the content of each VM that `cloneStudent` has made. */
  readOwnStudents(): Promise<string[]> {
    return Promise.all(this.#students.map((student) => this.#read(student)));
  }

  /** Deletes the VMs that `cloneStudent` has made, or those of one template. The next students get their VMIDs. */
  async deleteStudents(vmid?: number): Promise<void> {
    const leaving = this.#students.filter(({ templateVmid }) => vmid === undefined || templateVmid === vmid);
    this.#students = this.#students.filter((student) => !leaving.includes(student));
    for (const student of leaving) await this.delete(student);
  }

  /** @param input - The fields of `CreateClassInput` besides the cluster, in GraphQL's syntax. */
  async createClass(input: string): Promise<z.infer<typeof classIds>> {
    const payload = await this.mutate('createClass', `clusterId: "lab", ${input}`, 'class { databaseId }');
    return classIds.parse(payload['class']);
  }

  readClass(id: number): Promise<z.infer<typeof classShape>> {
    const fields = 'teacherMachine { vmid node } students { vmid node } baseTemplates { vmid node name }';
    return this.query(`{ result: class(id: "${id}") { ${fields} } }`, classShape);
  }

  /** Returns the content of each student VM that Template Hub has deployed. */
  async readStudents(id: number): Promise<string[]> {
    const { students } = await this.readClass(id);
    return Promise.all(students.map((student) => this.#read(vmShape.parse(student))));
  }

  /**
   * Clones the node's template of an original, adds course material, and converts the clone. It then registers the
   * base once, without a pause, and waits for its copies.
   */
  async makeBase(
    { classId, sourceVmid }: { classId: number; sourceVmid: number },
    { material, replicate = false, writeMarker = false, pool, ...base }: NewBase,
  ): Promise<void> {
    const { clock } = this.#site;
    const templateVmid = await this.byVmid(sourceVmid)(base.node);
    ok(templateVmid, `${base.node} has no template for ${sourceVmid}`);
    const startedAt = clock.now();
    await this.#clone(templateVmid, base, { name: base.name, full: true, pool });
    ok(clock.now() - startedAt > minCloneMs, 'The simulated clone was faster than a real one');
    await this.install(base, material);
    await this.#convert(base);
    await this.run(
      'registerClassTemplate',
      `classId: ${classId}, vmid: ${base.vmid}, sourceVmid: ${sourceVmid}, replicate: ${replicate},
       writeMarker: ${writeMarker}`,
    );
  }

  /** Appends ` + <material>` to a VM's content. */
  async install(vm: Vm, material: string): Promise<void> {
    const content = `${await this.#read(vm)} + ${material}`;
    await this.#site.labels.writeLabel(this.#toAddress(vm), content);
  }

  /** Deletes a template, and makes it again under the same VMID. */
  async rebuild(template: Template): Promise<void> {
    await this.delete(template);
    const set = {
      name: template.name,
      memory: 512,
      boot: 'order=scsi0',
      net0: 'virtio,bridge=vmbr0,tag=10',
      scsi0: `${this.#site.storage}:${32 / 1024}`,
    };
    await this.cluster.runTask((client) => createVm(client, this.#toAddress(template), { set }));
    await this.#site.labels.writeLabel(this.#toAddress(template), template.content);
    await this.#convert(template);
  }

  delete(vm: Vm): Promise<void> {
    return this.cluster.runTask((client) => deleteGuest(client, this.#toAddress(vm)));
  }

  /** Returns as soon as the deletion is accepted. */
  async deleteClass(id: number, name: string): Promise<void> {
    await this.mutate('deleteClass', `classId: ${id}, confirm: "${name}"`);
  }

  /** Executes a mutation, and waits until the run that it has started, if any, has succeeded. */
  async run(mutation: string, input: string): Promise<void> {
    const payload = await this.mutate(mutation, input, 'run { id }');
    const run = z.object({ id: z.string() }).nullable().parse(payload['run']);
    if (!run) return;
    const source = `{ result: replicationRun(id: "${run.id}") { outcome } }`;
    let outcome: string | null = null;
    while (outcome === null) {
      await this.wait(5000);
      ({ outcome } = await this.query(source, z.object({ outcome: z.string().nullable() })));
    }
    equal(outcome, 'SUCCEEDED', `The run of ${mutation} has ended with ${outcome}`);
  }

  /** Lists the names of a node's VMs and templates, sorted. */
  async listNames(node: string): Promise<string[]> {
    const guests = await listGuests(this.#site.client, { kind: this.#site.kind, node });
    return guests.map(({ name = '' }) => name).toSorted();
  }

  /** Lists the volumes on a node that belong to no guest there. */
  async listStrayVolumes(node: string): Promise<string[]> {
    const { client, storage, isShared } = this.#site;
    const { guests } = await listClusterResources(client);
    const owners = guests.filter((guest) => isShared || guest.node === node);
    return (await listStorageContent(client, { node, storage }))
      .filter(({ vmid }) => !owners.some((owner) => owner.vmid === vmid))
      .map(({ volume }) => volume);
  }

  async listWarnings() {
    return (await this.listProblems()).filter(({ severity }) => severity !== 'INFO');
  }

  listProblems() {
    const shape = z.array(z.object({ severity: z.string(), code: z.string(), message: z.string() }));
    return this.query('{ result: problems { severity code message } }', shape);
  }

  wait(ms: number): Promise<void> {
    const { clock } = this.#site;
    return drive(clock, clock.sleep(ms));
  }

  /** Lets the next scheduled run after `days` do its work, without the cost of the idle polls before it. */
  async skipToNextRun({ days = 0 } = {}): Promise<void> {
    this.#site.clock.skip(days * 24 * 3_600_000 + replicationIntervalMs);
    await this.wait(3 * 60_000);
  }

  #toAddress({ vmid, node }: Vm): GuestAddress {
    return { kind: this.#site.kind, vmid, node };
  }

  #read(vm: Vm): Promise<string> {
    return this.#site.labels.readLabel(this.#toAddress(vm));
  }

  /** Proxmox refuses a template of another node, unless its storage is shared. */
  async #clone(
    templateVmid: number,
    clone: Vm,
    options: { name: string; full: boolean; pool?: string },
  ): Promise<void> {
    const { guests } = await listClusterResources(this.#site.client);
    const template = guests.find(({ vmid }) => vmid === templateVmid);
    ok(template, `Template ${templateVmid} does not exist`);
    const parameters = { ...options, newid: clone.vmid, target: clone.node };
    await this.cluster.runTask((client) => cloneGuest(client, this.#toAddress(template), parameters));
  }

  /** For a container, Proxmox shows the task only in its list. */
  #convert(vm: Vm): Promise<void> {
    return this.cluster.runTask(async (client) => {
      const upid = await convertToTemplate(client, this.#toAddress(vm));
      const filter = { source: 'all', vmid: vm.vmid, typefilter: 'vztemplate' } as const;
      return upid ?? z.string().parse((await listNodeTasks(client, vm.node, filter))[0]?.upid);
    });
  }

  /** Fails on a user error. Time passes meanwhile, because a mutation may wait for a scan. */
  async mutate(name: string, input: string, selection = ''): Promise<Record<string, unknown>> {
    const source = `mutation { result: ${name}(input: { ${input} }) { ${selection} userErrors { message } } }`;
    const response = this.query(source, z.record(z.string(), z.unknown()));
    // Otherwise simulated seconds would pass while the request is on its way, which amounts to a pause.
    await Promise.race([waitForRequest(), response]);
    const payload = await drive(this.#site.clock, response);
    deepEqual(payload['userErrors'], []);
    return payload;
  }

  async #queryVmid(field: string): Promise<number | undefined> {
    return (await this.query(`{ result: ${field} { vmid } }`, vmidShape))?.vmid ?? undefined;
  }

  async query<Result>(query: string, shape: z.ZodType<Result>): Promise<Result> {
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
