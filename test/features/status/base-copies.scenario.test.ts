/** Follows what the status says about the copies of a class base with a standing order. */
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createTemplateHub } from '../../../src/app/main.ts';
import { loadConfig } from '../../../src/config/loader.ts';
import { familyChannels } from '../../../src/features/families/channel-source.ts';
import { readRunTitles } from '../../../src/features/replication/run-titles.ts';
import { computeHeadline } from '../../../src/features/status/headline.ts';
import { readStatus } from '../../../src/features/status/index.ts';
import { Budget } from '../../../src/graphql/execution/budget.ts';
import { createLoaders } from '../../../src/graphql/loaders.ts';
import { readClusterScanStates, readReplicaLags } from '../../../src/server/metrics/store-statistics.ts';
import { createScopedStore } from '../../../src/store/scoped-store.ts';
import { openStore } from '../../../src/store/store.ts';
import { createSilentLogger } from '../../../src/telemetry/logger.ts';
import { openScenario } from '../../support/environment/scenario.ts';
import { adviceSchema } from '../../support/remedies.ts';
import { listAdviceDefects } from '../../workflows/support/advice.ts';

const base = 9100;
const failingMigration = { kind: 'task-fails', type: 'qmigrate', message: 'unknown' } as const;

/** Opens two nodes with class 1, and the template `net` on pve1. */
async function open({ isRegistered = true, isZfs = false } = {}) {
  const lab = await openScenario('one-template', {
    change: (cluster) => ({
      ...cluster,
      storages: cluster.storages.map((storage) =>
        isZfs && storage.type === 'lvmthin'
          ? { ...storage, type: 'zfspool', options: { pool: 'rpool/data' } }
          : storage,
      ),
    }),
  });
  const store = await openStore({ url: `file:${join(lab.folder, 'data', 'template-hub.db')}` });
  onTestFinished(() => store.close());
  const succeed = async (command: string) => {
    const result = await lab.hub(...command.split(' '));
    expect(result.code, `${command}: ${result.stdout}${result.stderr}`).toBe(0);
    await lab.advance(20_000);
    return result.stdout;
  };
  const formatRegistration = (vmid: number) => `class register-template 1 ${vmid} --source 9000 --replicate`;
  const readProblems = async () => {
    const problems = await lab.hubJson('status');
    expect(
      adviceSchema
        .array()
        .parse(problems)
        .flatMap((problem) => listAdviceDefects(problem)),
    ).toEqual([]);
    return problems;
  };
  await lab.run();
  await succeed('class create Net --source 9000 --students 1');
  await lab.add(base, 'net');
  if (isRegistered) await succeed(formatRegistration(base));
  return {
    ...lab,
    store,
    succeed,
    readProblems,
    register: (vmid = base) => lab.hub(...formatRegistration(vmid).split(' ')),
    findCopy: async () => Number(await lab.resolve('net', 'pve2')),
    resize: () => lab.admin('PUT', `/nodes/pve1/qemu/${base}/resize`, { disk: 'scsi0', size: '+1G' }),
    /** Runs the first remedy of the first problem. */
    repair: async () => {
      const [command = ''] = adviceSchema.array().parse(await readProblems())[0]?.commands ?? [];
      await succeed(command.replace('template-hub ', ''));
    },
    readHeadline: async () => {
      const { problems, evaluation } = await readStatus(store, lab.clock);
      return computeHeadline({ ...evaluation, problems, runs: [], now: lab.clock.now() }).state;
    },
  };
}

test('a failed first copy is one problem, which ends with its retry', async () => {
  const lab = await open({ isRegistered: false });
  await lab.apply({ do: 'fault-on', fault: failingMigration });
  await lab.register();
  expect(await lab.readProblems()).toMatchObject([{ kind: 'FAILED', vmid: base, nodes: ['pve2'] }]);
  expect(await lab.hubJson('class', 'show', '1')).toMatchObject({ failures: [{ runId: 2 }] });

  await lab.apply({ do: 'fault-off' });
  await lab.repair();
  expect(await lab.readProblems()).toEqual([]);
  expect(await lab.hubJson('class', 'show', '1')).toMatchObject({ failures: [] });
  expect([...(await readRunTitles(lab.store, [2, 3]))]).toEqual([[3, expect.stringMatching(/^net.* pve2$/)]]);
});

test('a class gives the state of its base on each node, and no reasons to a teacher', async () => {
  const lab = await open({ isRegistered: false });
  await lab.apply({ do: 'fault-on', fault: failingMigration });
  await lab.register();
  const shown = await lab.hubJson('class', 'show', '1');
  const failed = { node: 'pve2', status: 'FAILED', reason: expect.any(String) };
  expect(shown).toMatchObject({ baseTemplates: [{ vmid: base, placements: [{ cloneable: true }, failed] }] });

  const { id } = await lab.store.prisma.template.findFirstOrThrow({ where: { vmid: base } });
  const store = createScopedStore(lab.store, { clusters: null, hub: false, ownerId: 'token:1' });
  const { placements } = createLoaders({
    store,
    services: { channels: familyChannels },
    clock: lab.clock,
    budget: new Budget(Infinity),
  });
  expect(await placements.load(id)).toMatchObject([
    { cloneable: true },
    { ...failed, reason: null, reasonCode: null },
  ]);

  await lab.delete(base);
  await lab.succeed('scan');
  expect(await lab.hubJson('class', 'show', '1')).toMatchObject({ baseTemplates: [] });
});

test('a failed update is a problem, which ends with its retry', async () => {
  const lab = await open();
  const path = `/qemu/${await lab.findCopy()}/config`;
  await lab.set(base, { ostype: 'win11' });
  await lab.apply({
    do: 'fault-on',
    fault: { kind: 'refuse', status: 400, reason: 'No', method: 'PUT', path },
  });
  await lab.run();
  expect(await lab.readProblems()).toContainEqual(
    expect.objectContaining({ subject: 'replicas', vmid: base, severity: 'WARNING' }),
  );

  await lab.apply({ do: 'fault-off' });
  await lab.repair();
  expect(await lab.readProblems()).toEqual([]);
});

test('a replaced copy whose removal has failed is kept if its base is then deleted', async () => {
  const lab = await open();
  const copy = await lab.findCopy();
  await lab.set(base, { memory: '4096' });
  await lab.apply({
    do: 'fault-on',
    fault: { kind: 'refuse', status: 403, reason: 'No', method: 'DELETE', path: `/qemu/${copy}` },
  });
  await lab.run();
  await lab.apply({ do: 'fault-off' });
  await lab.delete(await lab.findCopy());
  await lab.delete(base);
  await lab.run();
  expect(await lab.readProblems()).toMatchObject([{ code: 'BASE_COPIES_KEPT', vmid: copy }]);
});

test('a server repairs the copies without a warning, and is not OK meanwhile', async () => {
  const lab = await open();
  const { folder, clock, createClient } = lab;
  const config = loadConfig({ environment: { PORT: '0' }, folder });
  const hub = await createTemplateHub({ config, logger: createSilentLogger(), folder, clock, createClient });
  onTestFinished(() => lab.drive(hub.stop()));
  await hub.start();
  for (const change of [() => lab.set(base, { memory: '4096' }), lab.resize]) {
    await lab.drive(clock.sleep(20_000));
    await change();
    const states = new Set<string>();
    for (let seconds = 0; seconds < 200; seconds += 4) {
      await lab.drive(clock.sleep(4000));
      states.add(await lab.readHeadline());
    }
    expect(states).toContain('PLANNED');
    expect(states.intersection(new Set(['WARNING', 'ERROR']))).toEqual(new Set());
    expect(await lab.readHeadline()).toBe('OK');
  }
});

test('a deleted copy is a note that the headline mentions, until something blocks the next one', async () => {
  const lab = await open();
  expect(await lab.readHeadline()).toBe('OK');
  await lab.delete(await lab.findCopy());
  await lab.succeed('scan');
  expect(await lab.readProblems()).toMatchObject([{ code: 'REPLICA_MISSING', severity: 'INFO' }]);
  expect(await lab.readHeadline()).toBe('INFO');

  await lab.apply({ do: 'fault-on', fault: { kind: 'storage-full', storage: 'local-lvm', node: 'pve2' } });
  await lab.run();
  expect(await lab.readProblems()).toMatchObject([
    { severity: 'ERROR', message: expect.stringContaining('net (9100)') },
  ]);
});

test.each(['memory', 'ostype'] as const)('discarding repairs a copy with edited %s', async (key) => {
  const lab = await open();
  const copy = await lab.findCopy();
  const value = { memory: '4096', ostype: 'win11' }[key];
  await lab.set(copy, { [key]: value });
  await lab.succeed('scan');
  expect(await lab.readProblems()).toMatchObject([{ code: 'MODIFIED', vmid: copy }]);

  await lab.repair();
  expect(await lab.readProblems()).toEqual([]);
  expect(await lab.findCopy()).toBeGreaterThan(0);
  expect(lab.guests().filter(({ config }) => config[key] === value)).toEqual([]);
});

test('a replaced copy that a linked clone holds is only a note', async () => {
  const lab = await open({ isZfs: true });
  const copy = await lab.findCopy();
  await lab.admin('POST', `/nodes/pve2/qemu/${copy}/clone`, { newid: '500', full: '0' });
  await lab.set(base, { memory: '4096' });
  await lab.succeed('replicate run');
  expect(await lab.readProblems()).toMatchObject([
    { code: 'TEMPLATES_IN_USE', severity: 'INFO', vmid: copy },
  ]);

  await lab.hub('class', 'delete', '1', '--yes');
  await lab.set(copy, { memory: '512' });
  await lab.succeed('replicate run');
  expect(await lab.readProblems()).toMatchObject([
    { code: 'BASE_OF_DELETED_CLASS', vmid: base },
    { code: 'TEMPLATES_IN_USE', vmid: copy },
  ]);
});

test('an outdated copy on a node that the class has left is only a note', async () => {
  const lab = await open();
  await lab.succeed('class edit 1 --node pve1');
  await lab.set(base, { memory: '4096' });
  await lab.succeed('replicate run');
  expect(await lab.readHeadline()).toBe('OK');

  await lab.resize();
  await lab.succeed('replicate run');
  expect(await lab.readHeadline()).toBe('OK');
  const { prisma } = lab.store;
  expect(await readReplicaLags(prisma, await readClusterScanStates(prisma), lab.clock.now())).toMatchObject([
    { value: 0 },
  ]);
});

test.each(['resized', 'deleted'])(
  'the earlier content of a %s base can be used as its note says',
  async (change) => {
    const lab = await open();
    const copy = await lab.findCopy();
    await (change === 'resized' ? lab.resize() : lab.delete(base));
    await lab.succeed('replicate run');
    const removal = {
      deletesLastCopies: true,
      steps: [{ command: expect.stringContaining(`remove ${copy}`) }],
    };
    const notes = [
      { code: 'BASE_COPIES_KEPT', severity: 'INFO', vmid: copy, remedies: [{ steps: [] }, removal] },
    ];
    expect(await lab.readProblems()).toMatchObject(notes);
    expect(await lab.store.prisma.templateChange.count({ where: { kind: 'ORPHANED' } })).toBe(0);
    expect(await lab.hub('template', 'adopt', String(copy), '--as-original')).toMatchObject({ code: 1 });

    await lab.admin('POST', `/nodes/pve2/qemu/${copy}/clone`, { newid: '9200', name: 'old-net', full: '1' });
    await lab.admin('POST', '/nodes/pve2/qemu/9200/template');
    expect(await lab.register(9200)).toMatchObject({ code: 0 });
    expect(await lab.resolve('old-net', 'pve1')).not.toBeOneOf([null, base]);
    expect(await lab.readProblems()).toMatchObject(notes);
  },
);

test('the copies that a lost database leaves are a note', async () => {
  const lab = await open();
  const copy = await lab.findCopy();
  lab.loseDatabase();
  await lab.succeed('replicate run');
  expect(await lab.readProblems()).toMatchObject([
    { code: 'BASE_COPIES_KEPT', severity: 'INFO', vmid: copy },
  ]);
  await lab.succeed(`replicate remove ${copy} --yes`);
  expect(await lab.readProblems()).toEqual([]);
});
