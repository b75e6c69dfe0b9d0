/** The low storages, missing privileges and differences in access that scans have found (see `doctor/monitor.ts`). */
import { createProblem } from '../../domain/problem.ts';
import { nameState } from '../../domain/state-names.ts';
import { formatBytes } from '../../guests/index.ts';
import { findMeasurement } from '../../inventory/measurements.ts';
import { parseScanFindings, type ScanFinding } from '../doctor/index.ts';
import type { ProblemSource } from './problem.ts';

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
