/** Stores the problems that only a plan or scan can detect, so that the status summary does not have to call Proxmox. */
import { z } from 'zod';
import { causeSchema, type Reason } from '../../lib/reason.ts';
import type { Database } from '../../store/database.ts';
import type { Plan, PlannedRemoval, PlanRequest } from './plan/types.ts';

const findingSchema = z.object({
  kind: z.enum(['BLOCKED', 'FAILED', 'DEGRADED', 'PENDING']),
  code: z.string(),
  message: z.string(),
  cause: causeSchema.optional(),
  vmid: z.int().optional(),
  node: z.string().optional(),
  /** The ID of the target cluster, if the finding concerns a link. */
  linkTo: z.string().optional(),
  /** Set, with the fields below, if scans maintain the finding instead of plans. */
  subject: z.string().optional(),
  title: z.string().optional(),
  severity: z.enum(['ERROR', 'WARNING']).optional(),
  nodes: z.array(z.string()).optional(),
  commands: z.array(z.string()).optional(),
});

/** A warning, blocked removal or blocked transfer. Blocked replicas are stored as placement decisions instead. */
export type PlanFinding = z.output<typeof findingSchema>;

/** Parses `Cluster.planFindings`. */
export function parsePlanFindings(json: string): PlanFinding[] {
  return z.array(findingSchema).parse(JSON.parse(json));
}

/** Omits the warnings that a template's integrity status reports. As findings, they would remain after the repair. */
export function listLastingWarnings(warnings: readonly Reason[]): Reason[] {
  return warnings.filter(({ code }) => code !== 'DISK_MISSING' && code !== 'SETTINGS_DRIFTED');
}

/** Lists a plan's warnings. */
export function listPlanFindings({ warnings, placements }: Plan): PlanFinding[] {
  return [
    ...warnings.map((message): PlanFinding => ({ kind: 'DEGRADED', code: 'POLICY_WARNING', message })),
    ...placements.flatMap(({ sourceVmid: vmid, node, warnings: found = [] }) =>
      listLastingWarnings(found).map(({ code, message }): PlanFinding => ({
        kind: 'DEGRADED',
        code,
        message,
        vmid,
        node,
      })),
    ),
  ];
}

/** Reports a removal that passed the gate but is blocked in Proxmox, for example by linked clones. */
export function toRemovalFinding({
  vmid,
  node,
  name,
  reason: { code, message },
}: PlannedRemoval & { reason: Reason }): PlanFinding {
  return {
    kind: 'BLOCKED',
    code,
    message: `${name} (${vmid}) on ${node} has not been removed yet: ${message}`,
    vmid,
    node,
  };
}

/** Returns whether a request plans the whole cluster, so that its findings supersede all earlier ones. */
export function coversCluster({ vmids, nodes, places }: PlanRequest = {}): boolean {
  return (vmids ?? nodes ?? places) === undefined;
}

/** Saves the findings of a plan or scan if they have changed. Those of a partial plan are added to the stored ones. */
export async function savePlanFindings(
  { cluster }: Pick<Database, 'cluster'>,
  id: string,
  { findings, isComplete, isScan }: { findings: readonly PlanFinding[]; isComplete?: boolean; isScan?: true },
): Promise<void> {
  const stored = await cluster.findUniqueOrThrow({ where: { id }, select: { planFindings: true } });
  const kept = parsePlanFindings(stored.planFindings).filter(
    ({ subject }) => !(subject ? isScan : isComplete),
  );
  const merged = [...kept, ...findings];
  const planFindings = JSON.stringify([
    ...new Map(merged.map((finding) => [finding.message, finding])).values(),
  ]);
  if (planFindings !== stored.planFindings) await cluster.update({ where: { id }, data: { planFindings } });
}
