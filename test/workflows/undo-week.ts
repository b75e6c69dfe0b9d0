/** A good image can be recovered for a week, however it was lost. Each workflow ends with that image on every node. */
import { deepEqual, equal, ok } from 'node:assert/strict';
import type { Administrator } from './support/administrator.ts';
import { expectLookups, expectReplaced, listWarnings, settle } from './support/aftermath.ts';
import { applyRemedy, expectName, passHours } from './support/meaning.ts';
import type { Template } from './support/observer.ts';
import { paste } from './support/printed-commands.ts';
import { build, chooseCopy, deleteBadBuild, recipe } from './support/recovery.ts';
import type { Workflow } from './support/workflow.ts';

const minute = 60_000;

/** One variant on two nodes, without watching the headline, keeps so many rebuilds quick. */
const settings = {
  namePattern: '<name>-replica',
  hasTwoNodes: true,
  isAccident: true,
  needsSimulatorFor: 'simulated hours or days',
} as const;

/** A build, and a time at which people remember using it, in epoch milliseconds. */
interface Remembered extends Template {
  readonly usedAt: number;
}

function remember({ lab }: Administrator, template: Template): Remembered {
  return { ...template, usedAt: lab.now() };
}

/** Rebuilds under the same name and VMID, each time after a pause. Returns the last build. */
async function rebuild(
  admin: Administrator,
  old: Template,
  { times = 1, afterHours = 0 } = {},
): Promise<Remembered> {
  let template = old;
  for (let count = 0; count < times; count++) {
    if (afterHours > 0) await admin.lab.skip(afterHours * 60 * minute);
    await admin.delete(template);
    template = await admin.make({ ...recipe, name: old.name, vmid: old.vmid });
    // Polling until the copy has arrived would only slow the test down.
    await admin.lab.sleep(1.5 * minute);
    await admin.expectServed();
  }
  return remember(admin, template);
}

async function expectBack(admin: Administrator, template: Template): Promise<void> {
  admin.noteRecovered(template);
  await admin.expectServed();
}

/** Follows the guide, and expects the image on every node without a warning. */
async function recover(admin: Administrator, wanted: Remembered): Promise<Remembered> {
  await paste(admin, await deleteBadBuild(admin, wanted, wanted.usedAt));
  await expectBack(admin, wanted);
  return remember(admin, wanted);
}

const firstRepair: Workflow = {
  ...settings,
  title: 'recover after three broken nights and a failed repair',
  async run(admin) {
    const good = remember(admin, await build(admin));
    await rebuild(admin, good, { times: 3, afterHours: 24 });
    await rebuild(admin, good, { afterHours: 14 });
    await recover(admin, good);
  },
};

const wrongGuess: Workflow = {
  ...settings,
  title: 'after three broken nights, recover a broken image, and then the good one',
  async run(admin) {
    const good = remember(admin, await build(admin));
    const broken = await rebuild(admin, good, { times: 2, afterHours: 24 });
    await rebuild(admin, good, { afterHours: 24 });
    await passHours(admin, 14);
    await recover(admin, broken);
    await recover(admin, good);
  },
};

const brokenAgain: Workflow = {
  ...settings,
  title: 'recover ten hours before the next of two more broken nights, and again after them',
  async run(admin) {
    const good = remember(admin, await build(admin));
    await rebuild(admin, good, { times: 3, afterHours: 24 });
    await passHours(admin, 14);
    const recovered = await recover(admin, good);
    for (const afterHours of [10, 24]) await rebuild(admin, good, { afterHours });
    await recover(admin, recovered);
  },
};

const thirdAttempt: Workflow = {
  ...settings,
  title: 'recover the third of five attempts at a new template',
  async run(admin) {
    const good = await rebuild(admin, await build(admin), { times: 2, afterHours: 0.3 });
    await rebuild(admin, good, { times: 2, afterHours: 0.3 });
    await recover(admin, good);
  },
};

const brokenWeek: Workflow = {
  ...settings,
  title: 'recover after five broken nights and five failed repairs',
  async run(admin) {
    const good = remember(admin, await build(admin));
    await rebuild(admin, good, { times: 5, afterHours: 24 });
    await passHours(admin, 8);
    await rebuild(admin, good, { times: 5 });
    await recover(admin, good);
  },
};

const fifteenAttempts: Workflow = {
  ...settings,
  title: "recover the last of Monday's fifteen attempts after five bad rebuilds on Wednesday",
  async run(admin) {
    const good = await rebuild(admin, await build(admin), { times: 14 });
    await passHours(admin, 48);
    await rebuild(admin, good, { times: 5 });
    await recover(admin, good);
  },
};

const numbered = {
  name: 'web',
  originals: { names: ['web-*'] },
  version: { pattern: 'web-(?<version>\\d+)' },
};

const nextVersion: Workflow = {
  ...settings,
  title: "recover a family's version whose VMID a broken version has taken",
  hasTwoNodes: false,
  families: [numbered],
  async run(admin) {
    const { lab } = admin;
    const good = remember(admin, await build(admin, { name: 'web-1' }));
    await passHours(admin, 48);
    admin.abandon(good.name);
    await admin.delete(good);
    await build(admin, { name: 'web-2', vmid: good.vmid });
    await expectReplaced(admin, good);
    const vmid = admin.takeVmid();
    const from = await chooseCopy(lab, good.name, good.usedAt);
    const { code, stdout, stderr } = await lab.runCommand(
      `template-hub template recover ${good.name} --from ${from} --vmid ${vmid}`,
    );
    equal(code, 0, stderr);
    const [rollback] = /template-hub family rollback \w+ \w+/.exec(stdout) ?? [];
    ok(rollback, `The recovery prints no command that moves the channel: ${stdout}`);
    // The rollback revokes the broken version.
    admin.abandon('web-2');
    await paste(admin, rollback);
    await expectLookups(lab, good, numbered.name);
    deepEqual(await admin.listWarnings(), []);
  },
};

const sameVersion: Workflow = {
  ...settings,
  title: "recover a family's version that was rebuilt under its name",
  families: [{ ...numbered, keep: { versions: 2 } }],
  async run(admin) {
    const good = remember(admin, await build(admin, { name: 'web-1' }));
    await rebuild(admin, good, { afterHours: 48 });
    await recover(admin, good);
    await expectLookups(admin.lab, good, numbered.name);
  },
};

const sameName: Workflow = {
  ...settings,
  title: 'recover in a family whose versions share one name',
  families: [
    {
      name: recipe.name,
      originals: { names: [recipe.name] },
      version: { from: 'CREATED' },
      keep: { versions: 2 },
    },
  ],
  async run(admin) {
    const good = remember(admin, await build(admin));
    await passHours(admin, 48);
    await admin.delete(good);
    // The family keeps the replicas of two versions, which `expectServed` would take for leftovers.
    await expectName(admin, await admin.make({ ...recipe, vmid: good.vmid }));
    await paste(admin, await deleteBadBuild(admin, good, good.usedAt));
    admin.noteRecovered(good);
    await expectName(admin, good);
    deepEqual(await admin.listWarnings(), []);
  },
};

const temporaryName: Workflow = {
  ...settings,
  title: 'recover from a build of 35 minutes under a temporary name, with orphans: remove',
  hasTwoNodes: false,
  policy: { orphans: 'remove' },
  async run(admin) {
    const good = remember(admin, await build(admin));
    await passHours(admin, 24);
    admin.abandon(good.name);
    await admin.delete(good);
    const whileInstalling = async () => {
      await admin.wait(minute);
      await admin.lab.skip(33 * minute);
      await expectReplaced(admin, good);
    };
    await build(admin, { vmid: good.vmid, temporaryName: 'packer-1', whileInstalling });
    admin.abandon(good.name);
    await recover(admin, good);
  },
};

/** Runs the recovery that a warning offers, with the deletion that it asks for. */
async function recoverAsWarned(admin: Administrator, good: Template): Promise<void> {
  await settle(admin.lab);
  const [warning] = await listWarnings(admin.lab);
  ok(warning, 'Nothing warns');
  await applyRemedy(admin, warning, 'recover');
  await expectBack(admin, good);
}

const fewerDisks: Workflow = {
  ...settings,
  title: 'recover from a rebuild that lacks one of two disks',
  async run(admin) {
    const good = await build(admin, { hasSecondDisk: true });
    await passHours(admin, 24);
    await admin.delete(good);
    await admin.make({ ...recipe, vmid: good.vmid });
    await recoverAsWarned(admin, good);
  },
};

const flaggedClone: Workflow = {
  ...settings,
  title: 'recover from a script that clones a master VM and sets the template flag',
  async run(admin) {
    const master = await admin.makeGuest('master');
    const script = { ...recipe, from: master, vmid: admin.takeVmid(), isOnlyFlagged: true };
    const good = await admin.make(script);
    await passHours(admin, 24);
    await expectName(admin, good);
    await admin.delete(good);
    await admin.make(script);
    // `expectServed` would take it for a leftover.
    await admin.delete(master);
    await recoverAsWarned(admin, good);
  },
};

const deadDisk: Workflow = {
  ...settings,
  title: 'recover an original whose disk has died',
  async run(admin) {
    const good = await build(admin);
    await admin.lab.simulation?.loseDisks(good);
    await recoverAsWarned(admin, good);
  },
};

const migratedReplica: Workflow = {
  ...settings,
  title: 'recover from a replica that was migrated away and back',
  async run(admin) {
    const [first, second] = admin.lab.nodes;
    const good = remember(admin, await build(admin));
    const replica = await admin.resolve(good.name, second);
    await paste(admin, 'template-hub replicate pause lab');
    const away = await admin.migrate(replica, first);
    await admin.wait(2 * minute);
    await admin.migrate(away, second);
    await admin.wait(minute);
    await paste(admin, 'template-hub replicate resume lab');
    await rebuild(admin, good, { afterHours: 48 });
    equal(await chooseCopy(admin.lab, good.name, good.usedAt), replica.vmid);
    await recover(admin, good);
  },
};

export const manyRebuilds = [firstRepair, wrongGuess, brokenAgain, thirdAttempt, brokenWeek, fifteenAttempts];
export const removalRules = [nextVersion, sameVersion, sameName, temporaryName];
export const otherSources = [fewerDisks, flaggedClone, deadDisk, migratedReplica];
export const undoWeek = [...manyRebuilds, ...removalRules, ...otherSources];
