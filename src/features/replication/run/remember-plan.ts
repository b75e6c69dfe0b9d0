import { chunk } from '../../../store/chunk.ts';
import type { Database } from '../../../store/database.ts';
import type { Plan } from '../plan/plan.ts';
import { reviseVerdicts } from '../plan/revise-verdicts.ts';

/** Keeps what a plan says of originals on nodes where no current replica is. Only what has changed is written. */
export async function rememberPlan(database: Pick<Database, 'planVerdict'>, plan: Plan): Promise<void> {
  const { clusterId } = plan;
  const known = await database.planVerdict.findMany({ where: { clusterId } });
  const { written, taken } = reviseVerdicts(known, plan);
  for (const [sourceVmid, verdicts] of Map.groupBy(taken, (verdict) => verdict.sourceVmid)) {
    const nodes = verdicts.map(({ node }) => node);
    await database.planVerdict.deleteMany({ where: { clusterId, sourceVmid, node: { in: nodes } } });
  }
  for (const verdicts of chunk(written))
    await database.planVerdict.createMany({ data: verdicts.map((verdict) => ({ ...verdict, clusterId })) });
}
