/** What else people do to their templates. */
import type { Administrator } from './support/administrator.ts';
import type { Template } from './support/observer.ts';
import type { Workflow } from './support/workflow.ts';

const dayMs = 24 * 3_600_000;

const renameAndMove: Workflow = {
  title: 'rename and move an original',
  hasContainer: true,
  async run(admin) {
    const [first, second] = admin.lab.nodes;
    const original = await admin.make({ name: 'noble' });
    await admin.expectServed();
    let template = await admin.rename(original, 'ubuntu');
    await admin.expectServed();
    for (const node of [second, first]) {
      template = await admin.migrate(template, node);
      await admin.expectServed();
    }
  },
};

const deleteAndReuse: Workflow = {
  title: 'delete an original, and reuse its VMID for something else',
  hasContainer: true,
  async run(admin) {
    const deleted = await admin.make({ name: 'noble' });
    await admin.expectServed();
    const outcome = { kept: [deleted], notes: ['ORIGINAL_MISSING'] };
    await admin.delete(deleted);
    await admin.expectServed(outcome);
    await admin.make({ name: 'firewall', vmid: deleted.vmid });
    await admin.expectServed(outcome);
  },
};

const bulkMigrate: Workflow = {
  title: 'empty a node with Bulk Migrate, and reboot it',
  needsSimulatorFor: 'a power cut',
  warnings: ['NODE_OFFLINE'],
  async run(admin) {
    const [first, second, third = first] = admin.lab.nodes;
    await admin.make({ name: 'noble', node: second });
    await admin.make({ name: 'trixie', node: first });
    await admin.expectServed();
    // The target gets an original next to its replica, and then a replica next to its original or to another replica.
    for (const _ of [1, 2]) {
      for (const guest of await admin.listGuests(second)) await admin.migrate(guest, third);
      await admin.lab.reboot(second);
      await admin.expectServed();
    }
  },
};

/**
 * Builds `<prefix>-<date>` for each prefix on each night, and keeps only the two newest originals of each. VMIDs are
 * reused, as Proxmox suggests the lowest free one.
 *
 * @param options.keptNights - For how many nights the replicas of a deleted original must stay.
 */
async function buildNightly(
  admin: Administrator,
  prefixes: readonly string[],
  { nightCount, keptNights }: { nightCount: number; keptNights: number },
) {
  const nights: Template[][] = [];
  for (let night = 0; night < nightCount; night += 1) {
    const firstVmid = admin.lab.firstVmid + (night % 3) * prefixes.length;
    const built = [];
    for (const [index, prefix] of prefixes.entries())
      built.push(await admin.make({ name: `${prefix}-${20270101 + night}`, vmid: firstVmid + index }));
    nights.unshift(built);
    for (const template of nights[2] ?? []) {
      admin.abandon(template.name);
      await admin.delete(template);
    }
    await admin.lab.sleep(150_000);
    await admin.lab.skip(dayMs);
    await admin.expectServed({ kept: nights.slice(2, 2 + keptNights).flat() });
  }
}

const nightlyOrphans: Workflow = {
  title: 'build one dated template each night, with orphans: remove',
  needsSimulatorFor: 'ten simulated days',
  policy: { orphans: 'remove' },
  run: (admin) => buildNightly(admin, ['noble'], { nightCount: 10, keptNights: 0 }),
};

function nightlyFamilies(title: string, prefixes: readonly string[], nightCount: number): Workflow {
  return {
    title,
    needsSimulatorFor: 'several simulated days',
    hasTwoNodes: true,
    families: prefixes.map((name) => ({
      name,
      originals: { names: [`${name}-*`] },
      version: { pattern: `${name}-(?<version>\\d+)`, order: 'DATE' },
      keep: { versions: 3 },
    })),
    run: (admin) => buildNightly(admin, prefixes, { nightCount, keptNights: 1 }),
  };
}

// Many families and many nights are tested separately, because together they come near the time limit of a test.
const manyNights = nightlyFamilies('build one dated template each night, with a family', ['noble'], 10);
const manyFamilies = nightlyFamilies(
  'build five dated templates each night, with families',
  ['alma', 'bookworm', 'noble', 'rocky', 'trixie'],
  5,
);

export const housekeeping = [renameAndMove, deleteAndReuse, bulkMigrate];
export const nightly = [nightlyOrphans, manyNights, manyFamilies];
