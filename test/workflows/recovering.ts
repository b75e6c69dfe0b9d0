/** The mistakes that `template recover` undoes. Each ends with the good image on every node, and a script that still works. */
import { applyRemedy, expectProblem, passHours } from './support/meaning.ts';
import { paste } from './support/printed-commands.ts';
import { build, deleteBadBuild, expectRecovered, runScript, type Changes } from './support/recovery.ts';
import { markAsAccident, type Workflow } from './support/workflow.ts';

const minute = 60_000;
/** Each workflow has one name pattern, which halves the number of runs. */
const suffixed = { hasContainer: true, namePattern: '<name>-replica' } as const;
const unsuffixed = { hasContainer: true, namePattern: '<name>' } as const;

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
export const doesNotBoot: Workflow = {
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
    // A run removes the replicas of the bad build, so that nothing but previous images is left.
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
    await applyRemedy(admin, { ...warning, remedies: warning.remedies.slice(0, 1) }, 'recover');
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
