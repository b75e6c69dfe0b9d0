/** Tests that a command does what its prompt named, or nothing, if the state changes while the prompt waits. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { familyOf, openScenario } from '../support/environment/scenario.ts';
import { startDialogInProcess } from './terminal.ts';

type Lab = Awaited<ReturnType<typeof openScenario>>;

interface Case {
  prepare(lab: Lab): Promise<unknown>;
  readonly command: string;
  readonly typed: string;
  change(lab: Lab): Promise<unknown>;
}

async function run(lab: Lab, ...commands: string[]): Promise<void> {
  for (const command of commands) expect(await lab.hub(...command.split(' '))).toMatchObject({ code: 0 });
}

const addVersion = async (lab: Lab) => {
  await lab.add(9001, 'debian-1.1.0');
  await lab.run();
};
const deployClass = (lab: Lab) =>
  run(lab, 'class create Linux --source 9000 --students 1', 'class deploy Linux');

const cases: Record<string, Case> = {
  'a rollback, after the version to return to was revoked': {
    prepare: async (lab) => {
      await addVersion(lab);
      await lab.add(9002, 'debian-1.2.0');
      await lab.run();
    },
    command: 'family rollback debian latest',
    typed: 'debian',
    change: (lab) => run(lab, 'family revoke debian 1.1.0 --reason broken'),
  },
  'the creation of a channel, after someone else has created it': {
    prepare: addVersion,
    command: 'family promote debian 1.0.0 beta',
    typed: 'beta',
    change: (lab) => run(lab, 'family promote debian 1.1.0 beta --yes'),
  },
  'the removal of a replica, after its original was deleted': {
    prepare: (lab) => lab.run(),
    command: 'replicate remove 100',
    typed: 'lab',
    change: async (lab) => {
      await lab.delete(9000);
      await run(lab, 'scan');
    },
  },
  'the removal of a family, after it has got a channel': {
    prepare: async (lab) => {
      lab.configure({}, { families: [] });
      writeFileSync(join(lab.folder, 'family.json'), JSON.stringify(familyOf('debian')));
      await run(lab, 'replicate run', 'family save family.json', 'replicate run');
    },
    command: 'family remove debian',
    typed: 'debian',
    change: (lab) => run(lab, 'family promote debian 1.0.0 stable'),
  },
  'an approval, after the rules that cause the removal have changed': {
    prepare: async (lab) => {
      await addVersion(lab);
      lab.configure({}, { families: [familyOf('debian', { keep: { versions: 1 } })] });
      await lab.run();
    },
    command: 'removal approve',
    typed: 'lab',
    change: async (lab) => {
      lab.configure({}, { families: [familyOf('debian', { keep: { versions: 1 }, graceDays: 3 })] });
      await lab.run();
    },
  },
  'a recovery, after another image has taken the VMID of the copy': {
    prepare: async (lab) => {
      lab.configure({ replication: { vmidRange: { first: 100, last: 100 } } }, { families: [] });
      await lab.run();
      await lab.delete(9000);
    },
    command: 'template recover debian-1.0.0',
    typed: 'debian-1.0.0',
    change: async (lab) => {
      await lab.delete(100);
      await lab.add(9000, 'debian-1.0.0');
      await lab.run();
      await lab.delete(9000);
      lab.configure({}, { families: [] });
    },
  },
  'a reset of all students, after one was added': {
    prepare: deployClass,
    command: 'class reset Linux --all',
    typed: 'Linux',
    change: (lab) => run(lab, 'class add-students Linux 1'),
  },
  'a publication, after someone else has published': {
    prepare: deployClass,
    command: 'class publish Linux',
    typed: 'Linux',
    change: (lab) => run(lab, 'class publish Linux --yes'),
  },
  'the deletion of a class, after a student was added': {
    prepare: deployClass,
    command: 'class delete Linux',
    typed: 'Linux',
    change: (lab) => run(lab, 'class add-students Linux 1'),
  },
};

test.each(Object.entries(cases))('%s, is refused and can be repeated', async (_name, item) => {
  const lab = await openScenario('one-template', {
    families: [familyOf('debian')],
    change: (cluster) => ({
      ...cluster,
      acl: cluster.acl?.map((entry) => ({ ...entry, role: 'Administrator' })),
    }),
  });
  await item.prepare(lab);
  const confirm = async (meanwhile?: Case['change']) => {
    const dialog = startDialogInProcess(item.command.split(' '), lab);
    await lab.drive(Promise.race([dialog.waitFor('to confirm:'), dialog.exitCode]));
    await meanwhile?.(lab);
    const before = lab.guests().map(({ vmid }) => vmid);
    if (dialog.output().includes('to confirm:')) await dialog.respond('to confirm:', `${item.typed}\n`);
    return { code: await lab.drive(dialog.exitCode), output: dialog.output(), before };
  };
  const { code, output, before } = await confirm(item.change);
  expect([code, output]).toEqual([1, expect.stringMatching(/has\s+changed\s+in\s+the\s+meantime/)]);
  expect(lab.guests().map(({ vmid }) => vmid)).toEqual(before);
  expect(await confirm()).toMatchObject({ code: 0 });
});
