import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openStore } from '../../../src/store/store.ts';
import { openScenario } from '../../support/environment/scenario.ts';

test('--replicate serves the nodes that it can, and fails for the others', async () => {
  const lab = await openScenario('three-nodes');
  const hub = (line: string) => lab.hub(...line.split(' '));
  const listCopies = () => lab.guests().flatMap(({ name, node }) => (name === 'base-replica' ? node : []));
  await lab.add(9100, 'noble');
  await hub('class create Go --source noble');
  await lab.add(9200, 'base');
  const register = 'class register-template Go 9200 --source noble --replicate';

  await lab.simulator.control({ do: 'fault-on', fault: { kind: 'node-off', node: 'pve3' } });
  await lab.drive(lab.clock.sleep(60_000));
  expect(await hub(register)).toMatchObject({ code: 1, stderr: expect.stringContaining('pve3') });
  expect(listCopies()).toEqual(['pve2']);

  await lab.simulator.control({ do: 'fault-off' });
  await lab.drive(lab.clock.sleep(60_000));
  expect(await hub('replicate run --vmid 9200')).toMatchObject({ code: 0 });
  expect(await hub(register)).toMatchObject({ code: 0 });
  expect(listCopies()).toEqual(['pve2', 'pve3']);
});

test('class delete names the last copies of a deleted base before it asks', async () => {
  const lab = await openScenario('three-nodes');
  const hub = (line: string) => lab.hub(...line.split(' '));
  await lab.add(9200, 'base');
  await hub('class create Go --source 9000');
  await hub('class register-template Go 9200 --source 9000 --replicate');
  await lab.simulator.control({ do: 'remove-guest', vmid: 9200 });

  const stdout = expect.stringMatching(/warning:.*9200/s);
  expect(await hub('class delete Go --dry-run')).toMatchObject({ code: 0, stdout });
  expect(await hub('class delete Go')).toMatchObject({ code: 2, stdout });
});

/** Records template 9200 as the import does: as the base of a class that has neither a cluster nor a source. */
async function openImportedBase(sourceVmid: number | null) {
  const lab = await openScenario('three-nodes');
  const hub = (line: string) => lab.hub(...line.split(' '));
  const store = await openStore({ url: `file:${join(lab.folder, 'data', 'template-hub.db')}` });
  onTestFinished(() => store.close());
  const { prisma } = store;
  await lab.add(9200, 'base');
  await hub('scan');
  const { id: classId } = await prisma.class.create({ data: { name: 'Go', imported: true } });
  const data = { imported: true, isClassTemplate: true, isReplica: sourceVmid !== null, classId, sourceVmid };
  await prisma.template.updateMany({ where: { vmid: 9200 }, data });
  return { lab, hub, readBase: () => prisma.template.findFirstOrThrow({ where: { vmid: 9200 } }) };
}

test.each([9000, null, 4711])(
  'an imported base with the source %s needs no --source or --cluster',
  async (sourceVmid) => {
    const { lab, hub, readBase } = await openImportedBase(sourceVmid);
    expect(await hub('class show Go')).toMatchObject({ stdout: expect.stringContaining('9200') });

    expect(await hub('class register-template Go 9200 --replicate')).toMatchObject({ code: 0 });
    await hub('scan');

    expect(await readBase()).toMatchObject({ isClassTemplate: true, replicate: true, sourceVmid });
    const copies = lab.guests().filter(({ name }) => name === 'base-replica');
    expect(copies.map(({ node }) => node).toSorted()).toEqual(['pve2', 'pve3']);
    expect(await hub('status')).toMatchObject({ code: 0 });
    const repeated = await hub('class register-template Go 9200 --json');
    expect(JSON.parse(repeated.stdout)).toMatchObject({ vmid: 9200 });
  },
);

test('a new base needs --source, and so does a marker for a base that has none', async () => {
  const { lab, hub, readBase } = await openImportedBase(null);
  const refusal = { code: 1, stderr: expect.stringContaining('--source') };

  expect(await hub('class register-template Go 9200 --write-marker --replicate')).toMatchObject(refusal);
  expect(await readBase()).toMatchObject({ replicate: false });

  await hub('class create Rust --source 9000');
  await lab.add(9300, 'other');
  expect(await hub('class register-template Rust 9300')).toMatchObject(refusal);
});
