/** The low storages and missing privileges that scans have found (see `doctor/monitor.ts`). */
import { z } from 'zod';
import { createProblem } from '../../lib/problem.ts';
import { causeSchema } from '../../lib/reason.ts';
import type { ProblemSource } from './problem.ts';

const findingSchema = z.object({
  kind: z.enum(['BLOCKED', 'DEGRADED']),
  code: z.string(),
  message: z.string(),
  cause: causeSchema.optional(),
  subject: z.string(),
  node: z.string().optional(),
  title: z.string().optional(),
  severity: z.enum(['ERROR', 'WARNING']).optional(),
  nodes: z.array(z.string()).optional(),
  commands: z.array(z.string()).optional(),
});

export type ScanFinding = z.output<typeof findingSchema>;

/** Parses `Cluster.scanFindings`. */
export function parseScanFindings(json: string): ScanFinding[] {
  return z.array(findingSchema).parse(JSON.parse(json));
}

export const readScanFindings: ProblemSource = async ({ prisma }, clusterIds) => {
  const where = { id: { in: clusterIds } };
  const clusters = await prisma.cluster.findMany({ where, select: { id: true, scanFindings: true } });
  return clusters.flatMap(({ id: clusterId, scanFindings }) =>
    parseScanFindings(scanFindings).map(({ commands = [], ...finding }) =>
      createProblem({ ...finding, clusterId }, { ...finding, remedy: { commands } }),
    ),
  );
};
