import type { Store } from '../../src/store/store.ts';

/** Strings that need escaping in JSON or SQL. */
const edgeCaseStrings = [
  '"',
  '\\',
  "'",
  '\u0001\b\f\n\r\t\u001f',
  '\u007f\u0080',
  '\u2028',
  'é',
  '😀',
  '$1%_?',
  '{"a":1}',
  '',
];

const at = (minute: number) => new Date(Date.UTC(2026, 0, 15, 10, minute, 0, minute));

/** Extends the sample database with rows of every kind, including edge-case values. */
export async function seedStore({ prisma }: Store): Promise<void> {
  for (const clusterId of ['cluster1', 'cluster2']) {
    await prisma.cluster.update({
      where: { id: clusterId },
      data: {
        version: '8.4.21',
        quorate: clusterId === 'cluster1',
        lastScanAt: at(1),
        lastErrorMessage: '"',
        measures: {
          pve1: { seenAt: at(2).toISOString(), used: 2 ** 35 },
          pve2: { seenAt: at(3).toISOString() },
          'pve1/tank': { seenAt: at(2).toISOString(), total: 2 ** 60, available: 1 },
          'pve2/tank': { seenAt: null, total: 2 ** 40, available: null },
        },
      },
    });
    for (const [index, state] of (['ONLINE', 'OFFLINE', 'UNKNOWN', 'ONLINE'] as const).entries()) {
      const data = {
        clusterId,
        name: `pve${index + 1}`,
        state,
        memoryTotal: 2n ** 40n,
        cpus: index,
      };
      await prisma.node.create({ data });
      const storage = { clusterId, node: data.name, type: 'dir', content: 'images' };
      const availability = { shared: index > 1, active: state === 'ONLINE', enabled: true };
      for (const name of ['tank', 'nas'])
        await prisma.storage.create({ data: { ...storage, ...availability, name } });
      const template = await prisma.template.findFirst({ where: { clusterId, vmid: 112 } });
      const blocker = { clusterId, templateId: template?.id, node: data.name, code: 'NO_SPACE' };
      const kind = index === 3 ? 'FAILED' : 'BLOCKED';
      await prisma.planBlocker.create({
        data: { ...blocker, subject: 'replicas', kind, message: 'no "room"' },
      });
    }
  }
  await prisma.cluster.create({
    data: { id: 'ünter "q" \\', name: 'odd', host: '10.9.9.9', configured: false },
  });
  await seedTemplates({ prisma });
  await seedClass({ prisma });
  await seedRuns({ prisma });
  await seedChanges({ prisma });
}

type Seeded = Pick<Store, 'prisma'>;

async function seedTemplates({ prisma }: Seeded): Promise<void> {
  const bytes = [0n, 1n, 2n ** 53n - 1n, 2n ** 53n, 2n ** 62n, null];
  await prisma.template.createMany({
    data: edgeCaseStrings.map((text, index) => ({
      name: text,
      node: index % 4 === 0 ? null : text,
      vmid: 7000 + index,
      tags: index % 2 === 0 ? `a;${text},b` : '',
      storageNames: index % 3 === 0 ? null : `nas,${text}`,
      clusterId: index % 3 === 0 ? 'ünter "q" \\' : null,
      clusterIp: index % 3 === 0 ? '10.9.9.9' : null,
      diskBytes: bytes[index % bytes.length],
      onSharedStorage: [null, true, false][index % 3],
      cores: index % 2 === 0 ? index : null,
      lastVerifiedAt: index % 2 === 0 ? at(index) : null,
      state: (['PRESENT', 'MISSING', 'OUTDATED', 'ORPHANED'] as const)[index % 4],
      isReplica: index % 5 === 1,
      sourceVmid: index % 5 === 1 ? 7000 + index - 1 : null,
    })),
  });
  await prisma.template.updateMany({
    where: { vmid: 202 },
    data: { state: 'OUTDATED', onSharedStorage: true },
  });
}

async function seedClass({ prisma }: Seeded): Promise<void> {
  const data = {
    name: 'Linux "1"',
    teacher: 'Ada',
    clusterId: 'cluster1',
    nodes: 'pve1,pve2',
    tags: 'lab',
    sourceVmid: 111,
  };
  const { id: classId } = await prisma.class.create({ data: { ...data, state: 'READY' } });
  await prisma.classMachine.create({
    data: { classId, role: 'TEACHER', state: 'PRESENT', vmid: 10_000, name: 't' },
  });
  for (const number of [3, 1, 2])
    await prisma.classMachine.create({ data: { classId, role: 'STUDENT', number, state: 'PLANNED' } });
  await prisma.template.create({
    data: {
      name: 'base',
      vmid: 10_001,
      classId,
      isClassTemplate: true,
      isReplica: true,
      sourceVmid: 111,
      clusterId: 'cluster1',
      clusterIp: '10.220.15.249',
      node: 'pve1',
    },
  });
}

async function seedRuns({ prisma }: Seeded): Promise<void> {
  const [aClass] = await prisma.class.findMany({ orderBy: { id: 'desc' }, take: 1 });
  const outcomes = [null, 'SUCCEEDED', 'PARTIAL', null, 'FAILED'] as const;
  for (const [index, outcome] of outcomes.entries()) {
    const { id: runId } = await prisma.replicationRun.create({
      data: {
        clusterId: index % 2 === 0 ? 'cluster1' : 'cluster2',
        trigger: 'TIMER',
        kind: index === 4 ? 'CLASS_DEPLOY' : 'REPLICATION',
        classId: index === 4 ? aClass?.id : null,
        status: outcome ? 'FINISHED' : index === 0 ? 'RUNNING' : 'QUEUED',
        outcome,
        stepsTotal: 3,
        stepsDone: index % 3,
        bytesTotal: index === 1 ? 0n : 3_000_000_007n,
        bytesDone: BigInt(index) * 700_000_001n,
        startedAt: index === 3 ? null : at(20),
        createdAt: at(index),
      },
    });
    for (const [step, phase] of (['DONE', 'CLONING', 'FAILED'] as const).entries()) {
      await prisma.replicationStep.create({
        data: {
          runId,
          clusterId: index % 2 === 0 ? 'cluster1' : 'cluster2',
          phase,
          sourceVmid: 111 + (step % 2),
          targetNode: `pve${step + 2}`,
          method: 'LOCAL_MIGRATE',
          name: edgeCaseStrings[step] ?? '',
          token: `${index}/${step}`,
          vmid: step === 1 ? 900 : null,
          bytesTotal: 3n ** BigInt(step * 9),
          bytesDone: BigInt(step * 1000),
          errorCode: phase === 'FAILED' ? 'STORAGE_FULL' : null,
          errorMessage: phase === 'FAILED' ? 'there is no "room"' : null,
        },
      });
    }
  }
}

async function seedChanges({ prisma }: Seeded): Promise<void> {
  for (const [index, kind] of (['DISCOVERED', 'MOVED', 'MISSING', 'RENAMED'] as const).entries()) {
    await prisma.templateChange.create({
      data: {
        at: at(index),
        kind,
        vmid: 111 + index,
        name: edgeCaseStrings[index] ?? '',
        templateId: index % 2 === 0 ? 1 : null,
      },
    });
  }
}
