/** A class whose base is registered once with `replicate: true`, and the checks of what its students get. */
import { ok } from 'node:assert/strict';
import { isDeepStrictEqual } from 'node:util';
import { expect } from 'vitest';
import type { Guest } from '../../campaigns/fault/sweep/world.ts';
import type { Machine } from './cluster.ts';
import type { Portal, Resolution } from './portal.ts';
import { nodes, original, promisedMs } from './site.ts';

export const base = { vmid: 410, name: 'net-base', node: 'pve1' };
export const firstDisk = { content: `${original.content} + week 1`, size: '32M' };
const firstMachine: Machine = { memory: 512, vlan: 10, address: undefined, disks: [firstDisk] };

/** Within this time, the watch has read each of the site's templates, and a scan has followed. */
export const noticeMs = 75_000;
const pollMs = 10_000;

interface CourseOptions {
  /** More fields of `CreateClassInput`, in GraphQL's syntax. */
  readonly classInput?: string;
  /** The base's pool. */
  readonly pool?: string;
  readonly writeMarker?: boolean;
}

/** Creates the class "Net" as the guide does, and waits for the copies of its base. */
export async function startCourse(portal: Portal, { classInput = '', ...options }: CourseOptions = {}) {
  const sourceVmid = original.vmid;
  const { databaseId: classId } = await portal.createClass(
    `name: "Net", sourceVmid: ${sourceVmid}, students: 0, teacherMachine: false, ${classInput}`,
  );
  await portal.makeBase(
    { classId, sourceVmid },
    { ...base, ...options, material: 'week 1', replicate: true },
  );
  return new Course(portal, classId);
}

export class Course {
  readonly portal: Portal;
  readonly classId: number;
  /** The nodes on which students are expected to get the base. */
  nodes: readonly string[] = nodes;
  #expected = firstMachine;

  constructor(portal: Portal, classId: number) {
    this.portal = portal;
    this.classId = classId;
  }

  /**
   * Makes a change in Proxmox, waits until each node offers the result, and clones a student on each. Nothing asks for
   * a scan. One must have seen the change once any lookup answers differently, or after `noticeMs`. From then on, the
   * only answer besides the right machine is `NOT_CLONEABLE`.
   *
   * @param difference - How the students' machines differ from now on.
   */
  async change(title: string, act: () => Promise<void> | void, difference: Partial<Machine> = {}) {
    const { portal } = this;
    const before = await Promise.all(this.nodes.map((node) => portal.resolve(base.vmid, node)));
    await act();
    this.#expected = { ...this.#expected, ...difference };
    let isSeen = false;
    for (let elapsedMs = 0; elapsedMs < noticeMs + promisedMs; elapsedMs += pollMs) {
      let isServed = true;
      for (const [index, node] of this.nodes.entries()) {
        const answer = await portal.resolve(base.vmid, node);
        isSeen ||= elapsedMs >= noticeMs || !isDeepStrictEqual(answer, before[index]);
        const offer = this.#describeOffer(answer);
        if (isSeen && offer !== 'NOT_CLONEABLE')
          expect(offer, `${elapsedMs} ms after ${title}, on ${node}`).toEqual(this.#expected);
        isServed &&= isDeepStrictEqual(offer, this.#expected);
      }
      if (isSeen && isServed) break;
      await portal.wait(pollMs);
    }
    await this.expectStudents(`after ${title}`);
  }

  /** Clones a student on each node, and compares its disks and settings. */
  async expectStudents(when: string): Promise<void> {
    const { portal } = this;
    for (const node of this.nodes) {
      const { vmid, reasonCode } = await portal.resolve(base.vmid, node);
      ok(vmid, `${when}, ${node} answers ${reasonCode}`);
      expect(await portal.byName(base.name)(node), `${when}, by name on ${node}`).toBe(vmid);
      expect(await portal.byNearestTemplate(base.vmid)(node), `${when}, nearest on ${node}`).toBe(vmid);
      const student = portal.cluster.getGuest((await portal.addStudent(vmid, node)).vmid);
      expect(portal.cluster.describe(student), `${when}, on ${node}`).toEqual(this.#expected);
    }
  }

  /** Returns the template that a node is offered. */
  async getOffered(node: string): Promise<Guest> {
    return this.portal.cluster.getGuest(await this.portal.byVmid(base.vmid)(node));
  }

  /** Lists the guests besides the base that have its name in theirs. */
  listCopies(): Guest[] {
    const guests = this.portal.cluster.listGuests();
    return guests.filter(({ vmid, name }) => vmid !== base.vmid && name.includes(base.name));
  }

  #describeOffer({ vmid, node, reasonCode }: Resolution): Machine | string {
    const { cluster } = this.portal;
    const guest = cluster.listGuests().find((other) => other.vmid === vmid && other.node === node);
    return guest ? cluster.describe(guest) : (reasonCode ?? `${vmid}, which is not on ${node}`);
  }
}
