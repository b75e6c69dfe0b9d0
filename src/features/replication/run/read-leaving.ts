import type { PlanInput, StayReason } from '../plan/plan.ts';
import { findTie } from '../places/find-tie.ts';
import type { Engine } from '../engine.ts';
import type { LeavingOriginal } from '../retention.ts';

/** The originals of a cluster that their families give up, with what keeps them for now as far as the store knows. */
export async function readLeaving(
  { retention, store, clock }: Pick<Engine, 'retention' | 'store' | 'clock'>,
  clusterId: string,
): Promise<NonNullable<PlanInput['leaving']>> {
  const originals = (await retention?.list(clusterId)) ?? [];
  const now = clock.now();
  return Promise.all(
    originals.map(async (original) => {
      const { vmid } = original;
      return {
        ...original,
        stays: waitForDay(original, now) ?? (await findTie(store.prisma, { clusterId, vmid })),
      };
    }),
  );
}

function waitForDay({ vmid, family, version, goesAt }: LeavingOriginal, now: number): StayReason | undefined {
  if (goesAt.getTime() <= now) return undefined;
  const day = goesAt.toISOString().slice(0, 10);
  const message = `Original ${vmid} goes on ${day}: ${family} has retired ${version} and removes its originals. To keep it, let a channel point to ${version}.`;
  return { code: 'IN_GRACE', message };
}
