/** What a teacher and a portal do during a term. A registration that was accepted is never repeated. */
import assert from 'node:assert/strict';
import { z } from 'zod';
import { cloneGuest, convertToTemplate, deleteGuest } from '../../../../src/proxmox/endpoints/guest-tasks.ts';
import { adviceFields, adviceSchema, listOfferedCommands } from '../../../support/remedies.ts';
import { noticeMs } from '../support/run-in-process.ts';
import { original, type StorageKind } from '../sweep/world.ts';
import { gpu, labBridge, mappingRestriction, nodes, type Lab } from './lab.ts';
import type { Base, BaseOracle } from './oracle.ts';
import { isRosterAction, type Action, type RosterAction } from './plan.ts';
import { classSize, Roster } from './roster.ts';

export class Teacher {
  readonly #lab: Lab;
  readonly #oracle: BaseOracle;
  readonly #storage: StorageKind;
  /** The template of each linked clone that the portal has made, by the student's VMID. */
  readonly #students = new Map<number, number>();
  #studentVmid = 500;
  #base: Base = { vmid: 400, name: 'course', classId: 0 };
  #secondBase: Base | undefined;
  #roster: Roster | undefined;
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
    if (isRosterAction(action)) return;
    const oracle = this.#oracle;
    const { control } = this.#lab.simulator;
    const { vmid } = this.#base;
    const edit = async (config: Record<string, string>) => {
      await control({ do: 'set-guest', vmid, config });
      oracle.noteChange(this.#base);
    };
    const changes: Record<Exclude<Action, RosterAction>, () => unknown> = {
      register: async () => {
        if (!this.#hasClass) await this.#createClass();
        this.#base = { ...this.#base, vmid: vmid + 1, classId: this.#classId };
        await this.#build(this.#base);
      },
      edit: async () => {
        // Most edits can be applied in place. A new firewall cannot.
        const rules = [{ type: 'in', action: 'ACCEPT', dport: String(this.#revision) }];
        if (this.#revision % 3 === 0) await control({ do: 'set-guest', vmid, firewall: { rules } });
        await edit(this.#chooseSettings());
      },
      resize: async () => {
        const size = `${64 * this.#revision}M`;
        await control({ do: 'resize-disk', vmid, size });
        oracle.noteChange(this.#base);
      },
      rebuild: async () => {
        await this.#delete(vmid);
        await this.#build(this.#base);
        oracle.releaseCourse();
      },
      'delete copy': async () => {
        // After an overlap, the node may have no copy yet.
        const copy = await oracle.lookUp(this.#base, 'pve2');
        if (copy) await this.#delete(copy.vmid);
        oracle.noteChange(this.#base);
      },
      'delete base': async () => {
        oracle.beginMishap('no base', this.#base);
        await this.#deleteBase(this.#base);
      },
      'delete class': () => oracle.noteClassDeletion(),
      'register lower': () => this.#build(this.#chooseSecondBase(300, 'exam')),
      'register higher': () => this.#build(this.#chooseSecondBase(450, 'exam')),
      'register late': () => this.#cloneOriginal(this.#chooseSecondBase(460, original.name)),
      'delete second base': async () => {
        assert(this.#secondBase);
        await this.#deleteBase(this.#secondBase);
        this.#secondBase = undefined;
      },
      reopen: () => this.#reopen(),
      'use bridge': () => edit({ net1: `virtio=BC:24:11:00:04:01,bridge=${labBridge}` }),
      'create bridge': async () => {
        for (const node of nodes) await control({ do: 'set-node', node, bridges: ['vmbr0', labBridge] });
      },
      'use GPU': async () => {
        oracle.beginMishap('forbidden GPU', this.#base);
        await edit({ hostpci0: `mapping=${gpu}` });
      },
      'allow GPU': async () => {
        oracle.endMishap('forbidden GPU');
        await control({ do: 'remove-acl', acl: mappingRestriction });
      },
      'register again': () => oracle.beginMishap('late registration', this.#base),
      'remove replicas': () => oracle.endMishap('late registration'),
    };
    await changes[action]();
  }

  /** Does an action's part in Template Hub, if it has one. */
  async request(action: Action): Promise<void> {
    const classId = this.#classId;
    if (isRosterAction(action)) {
      this.#roster ??= new Roster(this.#lab, this.#oracle, this.#base);
      await this.#roster.request(action, [this.#base, this.#secondBase ?? []].flat());
    } else if (action === 'register' || action === 'rebuild' || action === 'register again') {
      await this.#register(this.#base);
    } else if (action === 'register lower' || action === 'register higher' || action === 'register late') {
      assert(this.#secondBase);
      await this.#register(this.#secondBase);
    } else if (action === 'remove replicas') {
      await this.#removeReplicas();
    } else if (action === 'delete class') {
      await this.#lab.request('deleteClass', `classId: ${classId}, confirm: "Class-${classId}"`);
      this.#hasClass = false;
      this.#secondBase = undefined;
      this.#roster = undefined;
    }
  }

  /** Repeats a request if the class shows that its work is unfinished. Returns whether it was. */
  async repeatUnfinished(): Promise<boolean> {
    if (this.#hasClass) return (await this.#roster?.repeatFailedRun()) ?? false;
    const query = `{ result: class(id: "${this.#classId}") { state } }`;
    const found = await this.#lab.hub.peek(query, z.object({ state: z.string() }).nullable());
    if (found === null || found.state === 'DELETED') return false;
    await this.request('delete class');
    return true;
  }

  /**
   * Lets deployed students work. Otherwise, the portal gives a student on each node a linked clone. Those on pve3
   * stay, and hold their templates.
   */
  async teach(): Promise<void> {
    if (this.#roster) {
      await this.#roster.doHomework();
      return;
    }
    const base = this.#secondBase ?? this.#base;
    for (const target of nodes) {
      const template = await this.#oracle.lookUp(base, target);
      if (!template) continue;
      const { vmid, node } = template;
      const newid = (this.#studentVmid += 1);
      await this.#lab.runTask((client) =>
        cloneGuest(client, { kind: 'qemu', vmid, node }, { newid, target, name: 'student', full: false }),
      );
      this.#oracle.checkStudent(newid, base);
      if (target === 'pve3') this.#students.set(newid, vmid);
      else await this.#delete(newid);
    }
  }

  async deleteStudents(): Promise<void> {
    for (const vmid of this.#students.keys()) await this.#delete(vmid);
  }

  async #createClass(): Promise<void> {
    this.#classId += 1;
    const input = [
      `name: "Class-${this.#classId}", clusterId: "lab", sourceVmid: ${original.vmid}`,
      `students: ${classSize}, teacherMachine: false, namePattern: "class-${this.#classId}-student-<n>"`,
      ...(this.#storage === 'shared' ? ['storage: "nas"'] : []),
    ];
    await this.#lab.request('createClass', input.join(', '));
    this.#hasClass = true;
  }

  async #register({ vmid }: Base): Promise<void> {
    const input = `classId: ${this.#classId}, vmid: ${vmid}, sourceVmid: ${original.vmid}, replicate: true`;
    await this.#lab.request('registerClassTemplate', input);
    this.#oracle.endMishap('no base');
  }

  async #build(base: Base): Promise<void> {
    const { simulator, clock } = this.#lab;
    const config = {
      ...this.#chooseSettings(),
      smbios1: `uuid=00000000-0000-4000-9000-${String(this.#revision).padStart(12, '0')}`,
      meta: `ctime=${Math.floor(clock.now() / 1000)}`,
    };
    const disks = [
      { key: 'scsi0', storage: 'data', size: '64M', data: '64M', image: `week-${this.#revision}` },
    ];
    const guest = { vmid: base.vmid, name: base.name, node: 'pve1', template: true, config, disks };
    await simulator.control({ do: 'add-guest', guest });
    this.#oracle.noteChange(base);
  }

  async #cloneOriginal(base: Base): Promise<void> {
    const source = { kind: 'qemu', vmid: original.vmid, node: 'pve1' } as const;
    await this.#lab.runTask((client) =>
      cloneGuest(client, source, { newid: base.vmid, name: base.name, full: true }),
    );
    await this.#prepare(base);
    this.#oracle.beginMishap('late registration', base);
    // Meanwhile, the server replicates what it takes for an original.
    await this.#lab.skip(noticeMs);
  }

  async #reopen(): Promise<void> {
    const { vmid } = this.#base;
    await this.#deleteClones(vmid);
    await this.#lab.simulator.control({ do: 'set-guest', vmid, config: { template: null } });
    await this.#prepare(this.#base);
    this.#oracle.beginMishap('no base', this.#base);
  }

  /** Works in a VM for longer than a scan interval, and converts it to a template. */
  async #prepare(base: Base): Promise<void> {
    const { vmid } = base;
    await this.#lab.simulator.control({ do: 'write-data', vmid, image: `week-${this.#revision}` });
    await this.#lab.skip(noticeMs);
    await this.#lab.runTask(async (client) => {
      const upid = await convertToTemplate(client, { kind: 'qemu', vmid, node: 'pve1' });
      assert(upid);
      return upid;
    });
    this.#oracle.noteChange(base);
  }

  /** Removes what the warning about a base's replicas offers to remove, once no student depends on it. */
  async #removeReplicas(): Promise<void> {
    const problems = await this.#lab.hub.peek(
      `{ result: problems { ${adviceFields} } }`,
      z.array(adviceSchema),
    );
    const vmids = problems
      .filter(({ code }) => code === 'CLASS_BASE_REPLICATED')
      .flatMap(listOfferedCommands)
      .flatMap((command) => command.match(/\b\d+\b/g) ?? [])
      .map(Number);
    for (const vmid of vmids) await this.#deleteClones(vmid);
    if (vmids.length > 0)
      await this.#lab.request('removeReplicas', `clusterId: "lab", vmids: [${vmids.join()}]`);
  }

  #chooseSecondBase(vmid: number, name: string): Base {
    this.#secondBase = { vmid, name, classId: this.#classId };
    return this.#secondBase;
  }

  #chooseSettings() {
    return {
      memory: String(512 + 16 * this.#revision),
      net0: `virtio=BC:24:11:00:04:00,bridge=vmbr0,tag=${this.#revision}`,
    };
  }

  async #deleteBase(base: Base): Promise<void> {
    await this.#delete(base.vmid);
    this.#oracle.noteChange(base);
  }

  async #deleteClones(vmid: number): Promise<void> {
    for (const [student, template] of this.#students) if (template === vmid) await this.#delete(student);
  }

  /** Deletes a guest, after its students' linked clones. */
  async #delete(vmid: number): Promise<void> {
    await this.#deleteClones(vmid);
    const node = this.#lab.cluster.guests.find((guest) => guest.vmid === vmid)?.node;
    if (node === undefined) return;
    await this.#lab.runTask((client) => deleteGuest(client, { kind: 'qemu', vmid, node }));
    this.#students.delete(vmid);
    this.#oracle.noteDeletion(vmid);
  }
}
