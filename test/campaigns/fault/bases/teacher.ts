/** What a teacher and a portal do during a term. A registration that was accepted is never repeated. */
import { z } from 'zod';
import { cloneGuest, deleteGuest } from '../../../../src/proxmox/endpoints/guest-tasks.ts';
import { original, type StorageKind } from '../sweep/world.ts';
import { nodes, type Lab } from './lab.ts';
import { baseName, type BaseOracle } from './oracle.ts';
import type { Action } from './plan.ts';

export class Teacher {
  readonly #lab: Lab;
  readonly #oracle: BaseOracle;
  readonly #storage: StorageKind;
  /** The template of each student's linked clone, by the student's VMID. */
  readonly #students = new Map<number, number>();
  #studentVmid = 500;
  #baseVmid = 400;
  #classId = 0;
  #hasClass = false;
  /** Counts the changes, so that each has values of its own. */
  #revision = 0;

  constructor(lab: Lab, oracle: BaseOracle, storage: StorageKind) {
    this.#lab = lab;
    this.#oracle = oracle;
    this.#storage = storage;
  }

  /** Does an action's part in Proxmox. */
  async change(action: Action): Promise<void> {
    this.#revision += 1;
    if (action === 'delete class') {
      this.#oracle.noteClassDeletion();
      return;
    }
    const { control } = this.#lab.simulator;
    const vmid = this.#baseVmid;
    const changes = {
      register: async () => {
        if (!this.#hasClass) await this.#createClass();
        this.#baseVmid += 1;
        await this.#build();
      },
      edit: () => control({ do: 'set-guest', vmid, config: this.#chooseSettings() }),
      resize: () => control({ do: 'resize-disk', vmid, size: `${64 * this.#revision}M` }),
      rebuild: async () => {
        await this.#delete(vmid);
        await this.#build();
        this.#oracle.releaseCourse();
      },
      'delete copy': async () => {
        // After an overlap, the node may have no copy yet.
        const copy = await this.#oracle.lookUp('pve2');
        if (copy) await this.#delete(copy.vmid);
      },
      'delete base': () => this.#delete(vmid),
    };
    await changes[action]();
    this.#oracle.noteChange(this.#baseVmid);
  }

  /** Does an action's part in Template Hub, if it has one. */
  async request(action: Action): Promise<void> {
    const classId = this.#classId;
    if (action === 'register' || action === 'rebuild') {
      const input = `classId: ${classId}, vmid: ${this.#baseVmid}, sourceVmid: ${original.vmid}, replicate: true`;
      await this.#lab.request('registerClassTemplate', input);
    } else if (action === 'delete class') {
      await this.#lab.request('deleteClass', `classId: ${classId}, confirm: "Class-${classId}"`);
      this.#hasClass = false;
    }
  }

  /** Repeats a class's deletion if the class shows that it is unfinished. Returns whether it was. */
  async repeatDeletion(): Promise<boolean> {
    if (this.#hasClass) return false;
    const query = `{ result: class(id: "${this.#classId}") { state } }`;
    const found = await this.#lab.hub.peek(query, z.object({ state: z.string() }).nullable());
    if (found === null || found.state === 'DELETED') return false;
    await this.request('delete class');
    return true;
  }

  /** Gives a student on each node a linked clone. Those on pve3 stay, and hold their templates. */
  async cloneStudents(): Promise<void> {
    for (const target of nodes) {
      const template = await this.#oracle.lookUp(target);
      if (!template) continue;
      const { vmid, node } = template;
      const newid = (this.#studentVmid += 1);
      await this.#lab.runTask((client) =>
        cloneGuest(client, { kind: 'qemu', vmid, node }, { newid, target, name: 'student', full: false }),
      );
      this.#oracle.checkStudent(newid);
      if (target === 'pve3') this.#students.set(newid, vmid);
      else await this.#delete(newid);
    }
  }

  async deleteStudents(): Promise<void> {
    for (const vmid of this.#students.keys()) await this.#delete(vmid);
  }

  async #createClass(): Promise<void> {
    this.#classId += 1;
    const storage = this.#storage === 'shared' ? ', storage: "nas"' : '';
    const input = `name: "Class-${this.#classId}", clusterId: "lab", sourceVmid: ${original.vmid}${storage}`;
    await this.#lab.request('createClass', input);
    this.#hasClass = true;
  }

  async #build(): Promise<void> {
    const { simulator, clock } = this.#lab;
    const config = {
      ...this.#chooseSettings(),
      smbios1: `uuid=00000000-0000-4000-9000-${String(this.#revision).padStart(12, '0')}`,
      meta: `ctime=${Math.floor(clock.now() / 1000)}`,
    };
    const disks = [
      { key: 'scsi0', storage: 'data', size: '64M', data: '64M', image: `week-${this.#revision}` },
    ];
    const guest = { vmid: this.#baseVmid, name: baseName, node: 'pve1', template: true, config, disks };
    await simulator.control({ do: 'add-guest', guest });
  }

  #chooseSettings() {
    return {
      memory: String(512 * this.#revision),
      net0: `virtio=BC:24:11:00:04:00,bridge=vmbr0,tag=${this.#revision}`,
    };
  }

  /** Deletes a guest, after its students' linked clones. */
  async #delete(vmid: number): Promise<void> {
    for (const [student, template] of this.#students) if (template === vmid) await this.#delete(student);
    const node = this.#lab.cluster.guests.find((guest) => guest.vmid === vmid)?.node;
    if (node === undefined) return;
    await this.#lab.runTask((client) => deleteGuest(client, { kind: 'qemu', vmid, node }));
    this.#students.delete(vmid);
    this.#oracle.noteDeletion(vmid);
  }
}
