import { ClassError } from '../../../../src/features/classes/errors.ts';
import { createClassService, type ClassService } from '../../../../src/features/classes/service.ts';
import { FamilyError } from '../../../../src/features/families/errors.ts';
import { createFamilyService } from '../../../../src/features/families/service.ts';
import type { Random } from '../../../../src/lib/clock.ts';
import { silentLogger, type LabServer } from '../../../features/replication/support/laboratory.ts';
import type { Ledger } from './ledger.ts';
import { family } from './world.ts';

interface WeeklyContext {
  readonly week: number;
  readonly ledger: Ledger;
  readonly random: Random;
}

const revocations: ReadonlySet<number> = new Set([6, 11]);
const className = 'Linux';

/** What people ask a server for in a week. Each may be asked for again where the server died before it answered. */
export async function submitWeeklyRequests(server: LabServer, wishes: WeeklyContext): Promise<void> {
  const { week } = wishes;
  if (week === 1) await createFamilyService(server).save({ family });
  if (week % 2 === 0) await promoteNewest(server, wishes);
  if (revocations.has(week)) await revokeStable(server, wishes);
  if (week === 3 || week === 9) await changeClass(server, wishes);
}

async function promoteNewest(server: LabServer, { ledger }: WeeklyContext): Promise<void> {
  const version = ledger.builds.findLast((one) => !ledger.revoked.has(one.version))?.version;
  if (version === undefined) return;
  const before = [...ledger.stable];
  ledger.stable.add(version);
  const isDone = await tryRequest(() =>
    createFamilyService(server).promote({ family: family.name, version, channel: 'stable', who: 'anna' }),
  );
  ledger.stable = new Set(isDone ? [version] : [...before, version]);
}

/** What `stable` points to is revoked, and it goes back to what it was before. */
async function revokeStable(server: LabServer, { ledger }: WeeklyContext): Promise<void> {
  const service = createFamilyService(server);
  const { versionId } =
    (await server.store.prisma.familyChannel.findFirst({ where: { name: 'stable' } })) ?? {};
  const version = await server.store.prisma.familyVersion.findFirst({ where: { id: versionId ?? 0 } });
  if (version && version.revokedFrom === null) {
    ledger.unwanted.add(version.name);
    await service.revoke({ family: family.name, version: version.name, reason: 'a key leaked', who: 'anna' });
    ledger.revoked.add(version.name);
  }
  for (const { version: known } of ledger.builds) ledger.stable.add(known);
  await tryRequest(async () => {
    const { to } = await service.rollback({ family: family.name, channel: 'stable', who: 'anna' });
    ledger.stable = new Set([to]);
  });
}

/** A class is deployed from an original, and deleted some weeks later. */
async function changeClass(server: LabServer, { week, random, ledger }: WeeklyContext): Promise<void> {
  const service = createClassService({ ...server, random, logger: silentLogger });
  const finish = async ({ run }: Awaited<ReturnType<ClassService['deployClass']>>) => {
    if (run !== undefined) await server.replicator.finished(run.id);
  };
  await tryRequest(async () => {
    const known = await server.store.prisma.class.findFirst({ where: { name: className } });
    if (week === 3) {
      const sourceVmid = ledger.builds.findLast(({ clusterId }) => clusterId === 'lab')?.vmid ?? 0;
      const created = { name: className, clusterId: 'lab', sourceVmid, students: 2 };
      const { id: classId } = known ?? (await service.createClass(created));
      await finish(await service.deployClass({ classId, trigger: 'COMMAND' }));
    } else if (known) {
      const deletion = { classId: known.id, confirm: className, trigger: 'COMMAND' } as const;
      await finish(await service.deleteClass(deletion));
    }
  });
}

/** Whether it was done; what the product refuses in words is no fault. */
async function tryRequest(work: () => Promise<unknown>): Promise<boolean> {
  try {
    await work();
    return true;
  } catch (error) {
    if (error instanceof FamilyError || error instanceof ClassError) return false;
    throw error;
  }
}
