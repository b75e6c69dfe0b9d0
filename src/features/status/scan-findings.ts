/** The low storages, missing privileges and differences in access that scans have found (see `doctor/monitor.ts`). */
import { z } from 'zod';
import { parseProblemCode } from '../../domain/problem-codes.ts';
import { createProblem } from '../../domain/problem.ts';
import { causeSchema } from '../../domain/reason.ts';
import { nameState } from '../../domain/state-names.ts';
import { formatBytes } from '../../guests/index.ts';
import { findMeasurement } from '../../inventory/measurements.ts';
import type { ProblemSource } from './problem.ts';

const findingSchema = z.object({
  kind: z.enum(['BLOCKED', 'DEGRADED']),
  code: z.string().transform(parseProblemCode),
  message: z.string(),
  cause: causeSchema.optional(),
  subject: z.string(),
  node: z.string().optional(),
  vmid: z.int().optional(),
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
  const clusters = await prisma.cluster.findMany({
    where,
    select: { id: true, scanFindings: true, measures: true },
  });
  return clusters.flatMap(({ id: clusterId, scanFindings, measures }) =>
    parseScanFindings(scanFindings).map(({ commands = [], ...finding }) =>
      createProblem(
        { ...finding, clusterId },
        {
          ...finding,
          // A finding that an earlier version has stored may have no title.
          title: finding.title ?? nameState(finding.code),
          message: addUsage(finding, measures),
          remedy: { commands },
        },
      ),
    ),
  );
};

/** Starts the message about a storage with the figures of the last scan. */
function addUsage({ cause, nodes = [], message }: ScanFinding, measures: unknown): string {
  if (cause?.type !== 'storage') return message;
  const groups = Map.groupBy(nodes, (node) => {
    const { total, available } = findMeasurement(measures, { node, name: cause.storage });
    if (!total || typeof available !== 'number') return 'little space';
    return `${formatBytes(available)} of ${formatBytes(total)} (${Math.floor((100 * available) / total)}%)`;
  });
  const usage = [...groups].map(([space, names]) => `${space} free on ${names.join(', ')}`);
  return `Storage ${cause.storage} has ${usage.join('; ')}. ${message}`;
}
