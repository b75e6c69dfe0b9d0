/** The ways in which people make and renew a template. Each renews it twice, which must leave nothing but previous images. */
import { deepEqual, match } from 'node:assert/strict';
import { getGuestConfig } from '../../src/proxmox/endpoints/guest-config.ts';
import type { Administrator } from './support/administrator.ts';
import { expectLookups, expectReplaced } from './support/aftermath.ts';
import { listOwnGuests } from './support/diagnosis.ts';
import { watchLinkedLookups } from './support/lookup-watch.ts';
import type { Template } from './support/observer.ts';
import type { Workflow } from './support/workflow.ts';

const minute = 60_000;
const name = 'noble';
const twice = [1, 2];

export const sameVmid: Workflow = {
  title: 'rebuild under the same VMID and name',
  hasContainer: true,
  async run(admin) {
    let template = await admin.make({ name });
    await admin.expectServed();
    for (const _ of twice) {
      await admin.delete(template);
      template = await admin.make({ name, vmid: template.vmid, installMs: minute });
      await admin.expectServed();
    }
  },
};

const deleteFirst: Workflow = {
  title: 'delete, then rebuild under a new VMID',
  hasContainer: true,
  async run(admin) {
    let template = await admin.make({ name });
    await admin.expectServed();
    for (const installMs of [0, minute]) {
      await admin.delete(template);
      template = await admin.make({ name, installMs });
      await admin.expectServed();
    }
  },
};

const deleteLast: Workflow = {
  title: 'rebuild under a new VMID, then delete',
  hasContainer: true,
  buildsBeside: true,
  async run(admin) {
    let old = await admin.make({ name });
    await admin.expectServed();
    // The second time, the new template has its replicas before the old one is deleted.
    for (const delayMs of [0, 2 * minute]) {
      const template = await admin.make({ name });
      await admin.wait(delayMs);
      await admin.delete(old);
      await admin.expectServed();
      old = template;
    }
  },
};

const cloneOriginal: Workflow = {
  title: 'clone the original, customize and convert',
  hasContainer: true,
  async run(admin) {
    let old = await admin.make({ name });
    await admin.expectServed();
    for (const _ of twice) {
      const clone = await admin.make({ name: `${name}-next`, from: old });
      await admin.delete(old);
      old = await admin.rename(clone, name);
      await admin.expectServed();
    }
  },
};

const cloneReplica: Workflow = {
  title: 'clone a replica, customize and convert',
  hasContainer: true,
  buildsBeside: true,
  async run(admin) {
    const [first, second, third = first] = admin.lab.nodes;
    await admin.make({ name });
    await admin.expectServed();
    const old = await admin.make({ name: 'web', from: await admin.resolve(name, second) });
    await admin.expectServed();
    // The clone now inherits the marker of a replica that it is to replace.
    await admin.make({ name: 'web', from: await admin.resolve('web', third) });
    await admin.delete(old);
    await admin.expectServed();
  },
};

const cloneCloudImage: Workflow = {
  title: 'clone a cloud image, customize and convert',
  hasCloudImage: true,
  needsSimulatorFor: 'a cloud image',
  async run(admin) {
    const [first, second] = admin.lab.nodes;
    const old = await admin.make({ name, from: await admin.resolve('cloud', first) });
    await admin.expectServed({ extraMs: 3 * minute });
    await admin.delete(old);
    await admin.make({ name, from: await admin.resolve('cloud', second) });
    await admin.expectServed({ extraMs: 3 * minute });
  },
};

const replaceDisk: Workflow = {
  title: "replace the original's disk with one of the same size",
  needsSimulatorFor: 'two periodic scans',
  async run(admin) {
    const template = await admin.make({ name });
    await admin.expectServed();
    for (const _ of twice) {
      await admin.replaceDisk(template);
      // The configuration is the same as before, so only the next periodic scan finds the new disk.
      await admin.lab.skip(5 * minute);
      await admin.expectServed();
      for (const node of admin.lab.nodes) {
        const { options } = await getGuestConfig(admin.lab.client, await admin.resolve(name, node));
        match(options['boot'] ?? '', /^order=scsi0\b/);
      }
    }
  },
};

const buildingTag: Workflow = {
  title: 'convert with a building tag, test, protect, and remove the tag',
  policy: { templates: { exclude: { tags: ['building'] } } },
  async run(admin) {
    const { nodes, firstVmid: vmid } = admin.lab;
    const listReplicas = () => admin.listGuests(nodes[1]);
    for (const _ of twice) {
      const before = await listReplicas();
      const template = await admin.make({ name, vmid, tags: 'building' });
      await admin.work(2 * minute);
      deepEqual(
        await listReplicas(),
        before,
        'Nothing may be copied or renamed while the template is being tested',
      );
      await admin.edit(template, { protection: '1' });
      await admin.edit(template, {}, ['tags']);
      await admin.expectServed();
      await admin.edit(template, { protection: '0' });
      await admin.delete(template);
    }
  },
};

/** Changes the memory of an original, and waits until each node's template has it. */
async function editMemory(admin: Administrator, template: Template, memory: string): Promise<void> {
  const { lab } = admin;
  await admin.edit(template, { memory });
  const findDefect = async () => {
    for (const cluster of [lab, ...(lab.linkTarget ? [lab.linkTarget] : [])])
      for (const guest of await listOwnGuests(cluster)) {
        const { options } = await getGuestConfig(cluster.client, guest);
        if (options['memory'] !== memory) return `${guest.name} on ${guest.node} has the old memory`;
      }
    return undefined;
  };
  // An edit starts no task in Proxmox, so it may be noticed only by the next periodic scan.
  await admin.waitUntil(findDefect, { extraMs: 5 * minute });
}

const overLink: Workflow = {
  title: 'edit and rebuild an original that a link transfers',
  hasLink: true,
  hasContainer: true,
  hasTwoNodes: true,
  namePattern: '<name>-replica',
  needsSimulatorFor: 'a link',
  async run(admin) {
    let template = await admin.make({ name });
    await expectLookups(admin.lab, template, name);
    await editMemory(admin, template, '1024');
    const expectNoFailedLookup = watchLinkedLookups(admin.lab, name);
    for (const vmid of [template.vmid, admin.takeVmid()]) {
      await admin.wait(minute);
      const old = template;
      await admin.delete(old);
      template = await admin.make({ name, vmid, installMs: minute });
      await expectLookups(admin.lab, template, name);
      await expectReplaced(admin, old);
    }
    await admin.wait(2 * minute);
    expectNoFailedLookup();
  },
};

function slowDown(workflow: Workflow): Workflow {
  return {
    ...workflow,
    title: `${workflow.title}, in 45 minutes`,
    isSlow: true,
    hasContainer: false,
    hasTwoNodes: true,
    namePattern: '<name>-replica',
    needsSimulatorFor: 'simulated hours',
  };
}

export const linking = [overLink, slowDown(overLink)];
export const slow = [sameVmid, deleteFirst, buildingTag].map(slowDown);
export const rebuilding = [sameVmid, deleteFirst, deleteLast];
export const cloning = [cloneOriginal, cloneReplica, cloneCloudImage];
export const updating = [replaceDisk, buildingTag];
