/** Disks go to another storage. No template and no undo may be lost. */
import { deepEqual, equal, ok } from 'node:assert/strict';
import { z } from 'zod';
import { describeError } from '../../src/lib/hub-error.ts';
import { getGuestConfig } from '../../src/proxmox/endpoints/guest-config.ts';
import { listStorageContent } from '../../src/proxmox/endpoints/storages.ts';
import type { GuestAddress } from '../../src/proxmox/guests/address.ts';
import { buildPath } from '../../src/proxmox/http/call.ts';
import type { Administrator } from './support/administrator.ts';
import { createClass, lookUp, registerBase } from './support/classes.ts';
import { listOwnGuests } from './support/diagnosis.ts';
import { clusterId, usesZfs, type Lab } from './support/lab.ts';
import type { Template } from './support/observer.ts';
import { paste } from './support/printed-commands.ts';
import { build, chooseCopy, deleteBadBuild, runScript } from './support/recovery.ts';
import type { Workflow } from './support/workflow.ts';

/** What a cluster holds in the week after a rebuild. */
interface Stock {
  /** The deleted original, of which a previous image is left. */
  readonly good: Template;
  /** When it was in use, in epoch milliseconds. */
  readonly workedAt: number;
  readonly current: Template;
  readonly base: Template;
  /** The base or its copy on each node. */
  readonly bases: readonly GuestAddress[];
}

const guestsShape = z.array(z.object({ vmid: z.int(), name: z.string() }));
const previewShape = z.object({
  remove: z.array(z.object({ vmid: z.int() })),
  remaining: z.array(z.object({ code: z.string(), commands: z.array(z.string()) })),
});

/** Builds and rebuilds a template, and gives a class a base on each node. */
async function fillStorage(admin: Administrator): Promise<Stock> {
  const { lab } = admin;
  const good = await build(admin);
  const workedAt = lab.now();
  const current = await runScript(admin, good);
  const name = `${lab.namePrefix}networks-base`;
  const base = { ...(await admin.makeFullClone(current, 'networks-base')), name, label: name };
  const sourceVmid = current.vmid;
  const owner = await createClass(admin, { name: 'networks', sourceVmid, firstVmid: admin.takeVmid() });
  await lab.writeLabel(base, base.label);
  await admin.convert(base);
  await registerBase(admin, { classId: owner.databaseId, vmid: base.vmid, sourceVmid });
  return { good, workedAt, current, base, bases: await listOffers(lab, base) };
}

/** Lists the guest that each node is offered for a template. Throws if a lookup fails. */
async function listOffers(lab: Lab, template: Template): Promise<GuestAddress[]> {
  const offers = [];
  for (const node of lab.nodes) {
    const vmid = await lookUp(lab, template, node);
    ok(vmid, `The lookups of ${template.name} on ${node} return nothing`);
    offers.push({ kind: template.kind, node, vmid });
  }
  return offers;
}

/** Undoes the rebuild. Every node must then have the good image and the same base as before, without a warning. */
async function expectUndo(admin: Administrator, { good, workedAt, base, bases }: Stock): Promise<void> {
  await paste(admin, await deleteBadBuild(admin, good, workedAt));
  admin.noteRecovered(good);
  await admin.expectServed({ clones: bases });
  deepEqual(await listOffers(admin.lab, base), bases);
  for (const copy of bases) equal(await admin.lab.readLabel(copy), base.label);
}

function getSecondStorage({ secondStorage }: Lab): string {
  ok(secondStorage, 'This workflow must declare hasSecondStorage');
  return secondStorage;
}

const movingCopies: Workflow = {
  title: 'move every replica, base and previous image to another storage',
  hasContainer: true,
  hasSecondStorage: true,
  namePattern: '<name>-replica',
  async run(admin) {
    const { lab } = admin;
    const stock = await fillStorage(admin);
    const { current, base, bases, workedAt } = stock;
    const readAnswers = async () => ({
      templates: await listOffers(lab, current),
      bases: await listOffers(lab, base),
      previousImage: await chooseCopy(lab, current.name, workedAt),
    });
    const answers = await readAnswers();
    const expectSameAnswers = async () => deepEqual(await readAnswers(), answers);
    const copies = (await listOwnGuests(lab)).filter(({ vmid }) => vmid !== current.vmid);
    const drive = current.kind === 'lxc' ? 'rootfs' : 'scsi0';
    // On the way back, each volume gets another number, because the unused one still has the first.
    for (const move of [
      { drive, storage: getSecondStorage(lab), deletesSource: false },
      { drive, storage: lab.storage, deletesSource: true },
    ]) {
      for (const copy of copies) await admin.moveDisk(copy, { ...move, whileMoving: expectSameAnswers });
      for (const command of ['template-hub scan', 'template-hub replicate run']) {
        await paste(admin, command);
        await expectSameAnswers();
      }
      await admin.expectServed({ clones: bases });
      for (const copy of copies) ok(await isOnStorage(lab, copy, move.storage), `${copy.name} has returned`);
    }
    await expectUndo(admin, stock);
  },
};

async function isOnStorage({ client }: Lab, guest: GuestAddress, storage: string): Promise<boolean> {
  const { options } = await getGuestConfig(client, guest);
  return (options['rootfs'] ?? options['scsi0'] ?? '').startsWith(`${storage}:`);
}

async function readJson<Result>(lab: Lab, command: string, shape: z.ZodType<Result>): Promise<Result> {
  const { code, stdout, stderr } = await lab.runCommand(`${command} --json`);
  equal(code, 0, `"${command}" failed: ${stdout}${stderr}`);
  return shape.parse(JSON.parse(stdout));
}

function formatRemoval({ storage }: Lab): string {
  return `template-hub replicate remove --cluster ${clusterId} --storage ${storage}`;
}

function previewRemoval(lab: Lab) {
  return readJson(lab, `${formatRemoval(lab)} --dry-run`, previewShape);
}

/** Runs the commands that the preview prints for some kinds of guests. On a real cluster, it also lists other people's. */
async function moveWhatStays(admin: Administrator, codes: readonly string[]): Promise<void> {
  const { lab } = admin;
  const commands = (await previewRemoval(lab)).remaining
    .filter(({ code }) => codes.includes(code))
    .flatMap((group) => group.commands)
    .filter((command) => lab.isOwnGuest({ vmid: Number(/ (\d+) /.exec(command)?.[1]), name: '' }));
  ok(commands.length > 0, `The preview prints no command for ${codes.join(' or ')}`);
  for (const command of commands) await paste(admin, command);
  await paste(admin, 'template-hub scan');
}

async function listReplicas(lab: Lab, original: Template): Promise<GuestAddress[]> {
  return (await listOffers(lab, original)).filter(({ vmid }) => vmid !== original.vmid);
}

/** Waits until an original and its replicas, which have its name, are all on a storage. */
function waitForStorage(admin: Administrator, original: Template, storage: string): Promise<void> {
  return admin.waitUntil(async (guests) => {
    for (const guest of guests.filter(({ name }) => name === original.name))
      if (!(await isOnStorage(admin.lab, guest, storage).catch(() => false)))
        return `${guest.name} on ${guest.node} is not on ${storage}`;
    return undefined;
  });
}

/** Removes the replicas on the old storage, which must be exactly these, and has them made again. */
async function removeReplicas(admin: Administrator, replicas: readonly GuestAddress[]): Promise<void> {
  const { lab } = admin;
  const listVmids = (guests: readonly { vmid: number }[]) => new Set(guests.map(({ vmid }) => vmid));
  deepEqual(listVmids((await previewRemoval(lab)).remove), listVmids(replicas));
  await admin.takeAway(replicas, () => paste(admin, formatRemoval(lab)));
  await paste(admin, 'template-hub replicate run');
}

async function expectEmptyStorage(admin: Administrator): Promise<void> {
  const { lab } = admin;
  const { client, nodes, storage } = lab;
  const listed = await readJson(lab, `template-hub template list --storage ${storage}`, guestsShape);
  const own = listed.filter((template) => lab.isOwnGuest(template));
  deepEqual(own, []);
  const findVolume = async () => {
    for (const node of nodes)
      for (const { volume, vmid } of await listStorageContent(client, { node, storage }))
        if (vmid !== undefined && lab.isOwnGuest({ vmid, name: '' })) return `${volume} is left on ${node}`;
    return undefined;
  };
  // A directory storage fails a whole listing if another workflow deletes a disk meanwhile.
  await admin.waitUntil(() => findVolume().catch(describeError));
}

/** The steps of "Retire a storage" in `docs/guides/retire-a-template-or-node.md`. */
const retiringStorage: Workflow = {
  title: 'retire a storage as the guide says',
  hasContainer: true,
  hasSecondStorage: true,
  namePattern: '<name>',
  async run(admin) {
    const { lab } = admin;
    const target = getSecondStorage(lab);
    const setStorage = (storage: string) =>
      paste(admin, `template-hub replicate policy set ${clusterId} storage.*=${storage}`);
    await setStorage(lab.storage);
    // This original need not move, so only the removal takes its replicas off the old storage.
    const elsewhere = await admin.make({ name: 'trixie', storage: target });
    const stock = await fillStorage(admin);
    const outcome = { clones: stock.bases };

    await setStorage(target);
    await moveWhatStays(admin, ['ORIGINAL', 'CLASS']);
    // A move to or from ZFS may leave the original's replicas as they are. The guide's step 4 then removes them too.
    if (!(await usesZfs(lab))) await waitForStorage(admin, stock.current, target);
    await admin.expectServed(outcome);
    const remaining = await listReplicas(lab, elsewhere);
    for (const replica of await listReplicas(lab, stock.current))
      if (await isOnStorage(lab, replica, lab.storage)) remaining.push(replica);
    await removeReplicas(admin, remaining);
    await admin.expectServed(outcome);
    await waitForStorage(admin, stock.current, target);
    await moveWhatStays(admin, ['PREVIOUS_IMAGE']);
    await expectEmptyStorage(admin);
    // A real cluster still needs its storage.
    if (lab.simulation) {
      await lab.client.call({
        method: 'DELETE',
        path: buildPath('storage', lab.storage),
        schema: z.unknown(),
      });
      await paste(admin, 'template-hub scan');
    }
    await admin.expectServed(outcome);
    await expectUndo(admin, stock);
  },
};

export const storageMaintenance = [retiringStorage, movingCopies];
