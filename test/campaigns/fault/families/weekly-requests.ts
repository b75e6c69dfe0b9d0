import { ClassError } from '../../../../src/features/classes/errors.ts';
import { createClassService, type ClassService } from '../../../../src/features/classes/service.ts';
import { FamilyError } from '../../../../src/features/families/errors.ts';
import { reconcileFamilies } from '../../../../src/features/families/reconciler.ts';
import { createFamilyService, type FamilyService } from '../../../../src/features/families/service.ts';
import type { Random } from '../../../../src/lib/clock.ts';
import { silentLogger, type TestServer } from '../../../support/environment/environment.ts';
import type { Ledger } from './ledger.ts';
import { clusters, family } from './world.ts';

interface WeeklyContext {
  readonly week: number;
  readonly ledger: Ledger;
  readonly random: Random;
}

const revocations: ReadonlySet<number> = new Set([6, 11]);
const className = 'Linux';

/** Submits the user requests of one week. They can be repeated if the server is killed before it responds. */
export async function submitWeeklyRequests(server: TestServer, context: WeeklyContext): Promise<void> {
  const { week } = context;
  if (week === 1) await createService(server).save({ family });
  if (week % 2 === 0) await promoteNewest(server, context);
  if (revocations.has(week)) await revokeStable(server, context);
  if (week === 3 || week === 9) await changeClass(server, context);
  // Even an administrator who approves everything must not cause an unsafe removal.
  for (const { id } of clusters) await server.replicator.approveRemovals({ clusterId: id, confirm: id });
}

/** Creates a family service that reconciles after each change, as the application does. */
function createService(server: TestServer): FamilyService {
  return createFamilyService(server, () => reconcileFamilies(server));
}

async function promoteNewest(server: TestServer, { ledger }: WeeklyContext): Promise<void> {
  const version = ledger.builds.findLast((item) => !ledger.revoked.has(item.version))?.version;
  if (version === undefined) return;
  const { stable, promoted } = ledger;
  const builds = ledger.allBuilds.filter((build) => build.version === version && ledger.isCurrent(build));
  // Repeating a promotion without `force` accepts no new build.
  if (!stable.has(version)) ledger.promoted = new Set([...promoted, ...builds]);
  ledger.stable = new Set([...stable, version]);
  const isDone = await tryRequest(() =>
    createService(server).promote({ family: family.name, version, channel: 'stable', actor: 'anna' }),
  );
  ledger.stable = isDone ? new Set([version]) : stable;
  if (!isDone) ledger.promoted = promoted;
}

/** Revokes the current `stable` version and rolls the channel back. */
async function revokeStable(server: TestServer, { ledger }: WeeklyContext): Promise<void> {
  const service = createService(server);
  const { versionId } =
    (await server.store.prisma.familyChannel.findFirst({ where: { name: 'stable' } })) ?? {};
  const version = await server.store.prisma.familyVersion.findFirst({ where: { id: versionId ?? 0 } });
  if (version && version.revokedFrom === null) {
    ledger.revocationRequested.add(version.name);
    await service.revoke({
      family: family.name,
      version: version.name,
      reason: 'a key leaked',
      actor: 'anna',
    });
    ledger.revoked.add(version.name);
  }
  const { stable, promoted } = ledger;
  ledger.stable = new Set([...promoted].map((build) => build.version));
  const isDone = await tryRequest(async () => {
    const { to } = await service.rollback({ family: family.name, channel: 'stable', actor: 'anna' });
    ledger.stable = new Set([to]);
  });
  if (!isDone) ledger.stable = stable;
}

/** Deploys a class in week 3 and deletes it in a later week. */
async function changeClass(server: TestServer, { week, random, ledger }: WeeklyContext): Promise<void> {
  const service = createClassService({ ...server, random, logger: silentLogger });
  const finish = async ({ run }: Awaited<ReturnType<ClassService['deployClass']>>) => {
    if (run !== undefined) await server.jobs.finished(run.id);
  };
  await tryRequest(async () => {
    const existing = await server.store.prisma.class.findFirst({ where: { name: className } });
    if (week === 3) {
      const sourceVmid = ledger.builds.findLast(({ clusterId }) => clusterId === 'lab')?.vmid ?? 0;
      const created = { name: className, clusterId: 'lab', sourceVmid, students: 2 };
      const { id: classId } = existing ?? (await service.createClass(created));
      await finish(await service.deployClass({ classId, trigger: 'COMMAND' }));
    } else if (existing) {
      const deletion = { classId: existing.id, confirm: className, trigger: 'COMMAND' } as const;
      await finish(await service.deleteClass(deletion));
    }
  });
}

/** Returns whether a request succeeded. Rejections by the family and class services are expected. */
async function tryRequest(work: () => Promise<unknown>): Promise<boolean> {
  try {
    await work();
    return true;
  } catch (error) {
    if (error instanceof FamilyError || error instanceof ClassError) return false;
    throw error;
  }
}
