/** The mistakes that `template recover` undoes. Each ends with the good image on every node, and a script that still works. */
import { deepEqual, equal, notEqual, ok } from 'node:assert/strict';
import { z } from 'zod';
import { getGuestConfig } from '../../src/proxmox/endpoints/guest-config.ts';
import type { Administrator, NewTemplate } from './support/administrator.ts';
import { clusterId, type Lab } from './support/lab.ts';
import { applyRemedy, expectProblem, passHours } from './support/meaning.ts';
import type { Template } from './support/observer.ts';
import { paste } from './support/printed-commands.ts';
import { markAsAccident, type Workflow } from './support/workflow.ts';

const minute = 60_000;
const recipe = { name: 'noble', pool: 'templates', tags: 'linux' };
/** Each workflow has one name pattern, which halves the number of runs. */
const suffixed = { hasContainer: true, namePattern: '<name>-replica' } as const;
const unsuffixed = { hasContainer: true, namePattern: '<name>' } as const;

type Changes = Pick<NewTemplate, 'sizeMib' | 'boot' | 'hasSecondDisk'>;

/** Makes the template, and waits until every node has it. */
async function build(admin: Administrator, changes: Partial<NewTemplate> = {}): Promise<Template> {
  const template = await admin.make({ ...recipe, ...changes });
  await admin.expectServed();
  return template;
}

/** The user's script, which knows the template only by its VMID and node. */
async function runScript(admin: Administrator, old: Template, changes?: Changes): Promise<Template> {
  await admin.delete(old);
  return build(admin, { ...changes, vmid: old.vmid, installMs: minute / 2 });
}

/** Chooses a copy by the listed dates, as a person does who knows when the template last worked (epoch milliseconds). */
async function chooseCopy(lab: Lab, name: string, workedAt: number): Promise<number> {
  const images = await lab.query(
    `{ result: keptImages(clusterId: "${clusterId}", name: "${name}") { since until copy { vmid } } }`,
    z.array(z.object({ since: z.string(), until: z.string(), copy: z.object({ vmid: z.int() }) })),
  );
  const [image, other] = images.filter(
    ({ since, until }) => Date.parse(since) <= workedAt && workedAt < Date.parse(until),
  );
  const time = new Date(workedAt).toISOString();
  ok(image && !other, `Exactly one image must have been in use at ${time}: ${JSON.stringify(images)}`);
  return image.copy.vmid;
}

/** Follows the guide: asks for the copy, and deletes the bad build as the refusal says. Returns the command to repeat. */
async function deleteBadBuild(admin: Administrator, { name }: Template, workedAt: number): Promise<string> {
  const command = `template-hub template recover ${name} --from ${await chooseCopy(admin.lab, name, workedAt)}`;
  const { code, stderr } = await admin.lab.runCommand(command);
  notEqual(code, 0, 'The bad build must not be deleted for us');
  const [, node, deletion] = /Proxmox node (\S+):\s+((?:qm|pct) destroy \d+)/.exec(stderr) ?? [];
  ok(deletion, `The refusal prints no command that deletes the bad build: ${stderr}`);
  await paste(admin, `${deletion} # as root on ${node}`);
  return command;
}

/** Expects that the original is as it was, that every node has its image without a warning, and that the script renews them all. */
async function expectRecovered(admin: Administrator, good: Template, changes: Changes = {}): Promise<void> {
  const { client, nodes } = admin.lab;
  admin.noteRecovered(good);
  await admin.expectServed();
  deepEqual((await getGuestConfig(client, good)).tags, [recipe.tags]);
  for (const node of nodes) {
    const { disks } = await getGuestConfig(client, await admin.resolve(recipe.name, node));
    equal(disks.length, changes.hasSecondDisk ? 2 : 1, `The template on ${node} must have all disks`);
  }
  await runScript(admin, good, changes);
}

function undoRebuild(defect?: Changes): Workflow['run'] {
  return async (admin) => {
    const good = await build(admin);
    const workedAt = admin.lab.now();
    await runScript(admin, good, defect);
    await paste(admin, await deleteBadBuild(admin, good, workedAt));
    await expectRecovered(admin, good);
  };
}

/** Nothing but its label sets this rebuild apart from a good one. */
const doesNotBoot: Workflow = {
  ...suffixed,
  title: 'recover from a rebuild that does not boot',
  run: undoRebuild(),
};

const withOrphansRemoved: Workflow = {
  ...unsuffixed,
  title: `${doesNotBoot.title}, with orphans: remove`,
  policy: { orphans: 'remove' },
  async run(admin) {
    const good = await build(admin);
    const workedAt = admin.lab.now();
    await runScript(admin, good);
    admin.abandon(good.name);
    const command = await deleteBadBuild(admin, good, workedAt);
    // A run removes the replicas of the bad build, so that nothing but the previous image is left.
    await admin.wait(minute);
    await paste(admin, 'template-hub replicate run');
    await admin.expectServed();
    await paste(admin, command);
    await expectRecovered(admin, good);
  },
};

const tinyDisk: Workflow = {
  ...unsuffixed,
  title: 'recover from a rebuild with a tiny disk',
  hasTwoNodes: true,
  needsSimulatorFor: 'a disk of 4 MiB',
  run: undoRebuild({ sizeMib: 4 }),
};

/** A container has no boot order. */
const noBootDisk: Workflow = {
  ...suffixed,
  title: 'recover from a rebuild with no disk in its boot order',
  hasContainer: false,
  hasTwoNodes: true,
  run: undoRebuild({ boot: 'order=net0' }),
};

const failedImport: Workflow = {
  ...suffixed,
  title: 'recover after one of two disks was deleted, and the import of its replacement failed',
  hasTwoNodes: true,
  needsSimulatorFor: "a label on a template's second disk",
  async run(admin) {
    const twoDisks = { hasSecondDisk: true };
    const good = await build(admin, twoDisks);
    const workedAt = admin.lab.now();
    await admin.deleteOneDisk(good);
    // An edit starts no task in Proxmox, so it may be noticed only by the next periodic scan.
    await admin.expectServed({ extraMs: 5 * minute });
    await paste(admin, await deleteBadBuild(admin, good, workedAt));
    await expectRecovered(admin, good, twoDisks);
  },
};

const repeatedAttempts: Workflow = {
  ...suffixed,
  title: 'recover from five broken attempts in an hour, after seven nightly builds',
  hasTwoNodes: true,
  needsSimulatorFor: 'two simulated weeks',
  async run(admin) {
    const { lab } = admin;
    let good = await build(admin);
    for (let night = 2; night <= 7; night++) {
      await passHours(admin, 24);
      good = await runScript(admin, good);
    }
    await passHours(admin, 24);
    const workedAt = lab.now();
    for (let attempt = 1; attempt <= 5; attempt++) await runScript(admin, good);
    await paste(admin, await deleteBadBuild(admin, good, workedAt));
    await expectRecovered(admin, good);
    // By then, no previous image is accepted any more.
    await passHours(admin, 7 * 24);
    await admin.expectServed();
  },
};

const deletedByMistake: Workflow = {
  ...unsuffixed,
  title: 'recover an original that was deleted by mistake',
  needsSimulatorFor: 'two simulated hours',
  warnings: ['ORIGINAL_MISSING'],
  async run(admin) {
    const good = await build(admin);
    await admin.delete(good);
    await admin.wait(minute);
    await passHours(admin, 2);
    const warning = await expectProblem(admin, 'WARNING', good.name);
    await applyRemedy(admin, { ...warning, alternative: null }, 'recover');
    await expectRecovered(admin, good);
  },
};

export const recovering = [
  doesNotBoot,
  withOrphansRemoved,
  tinyDisk,
  noBootDisk,
  failedImport,
  // Watching the headline through so many rebuilds would nearly double the time.
  markAsAccident(repeatedAttempts),
  deletedByMistake,
];
