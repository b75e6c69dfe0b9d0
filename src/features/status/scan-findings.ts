/** The low storages, missing privileges, bridges and snippets, and differences in access that scans have found (see `doctor/monitor.ts`). */
import { createProblem, type Problem } from '../../domain/problem.ts';
import { createRemedy, shellStep } from '../../domain/remedy.ts';
import { formatBytes } from '../../guests/index.ts';
import { findMeasurement } from '../../inventory/measurements.ts';
import { parseScanFindings, type ScanFinding } from '../doctor/index.ts';
import { suggestFix } from './explanations.ts';
import type { ProblemSource } from './problem.ts';

export const readScanFindings: ProblemSource = async ({ prisma }, clusterIds) => {
  const where = { id: { in: clusterIds } };
  const clusters = await prisma.cluster.findMany({
    where,
    select: { id: true, scanFindings: true, measures: true },
  });
  return clusters.flatMap(({ id: clusterId, scanFindings, measures }) =>
    parseScanFindings(scanFindings).map((finding) =>
      createProblem(
        { ...finding, clusterId },
        {
          ...finding,
          message: addUsage(finding, measures),
          ...explainFinding(finding, clusterId),
        },
      ),
    ),
  );
};

function explainFinding(finding: ScanFinding, clusterId: string): Pick<Problem, 'summary' | 'remedies'> {
  const { code, cause, subject, severity, vmid, shellSteps = [] } = finding;
  const steps = shellSteps.map(({ node, command }) => shellStep(node, command));
  if (code === 'STORAGE_LOW') {
    const state = severity === 'ERROR' ? 'has reached' : 'is close to';
    return {
      summary: `The free space of ${subject} ${state} the reserve at which copies stop`,
      remedies: [
        createRemedy('Extend the storage, or list its volumes to find guests to move or delete', ...steps),
      ],
    };
  }
  if (code === 'BRIDGE_MISSING' || finding.advice) {
    const advice =
      finding.advice ??
      'Create the bridge or SDN network there and apply the configuration, or connect the template to another one';
    return { summary: finding.summary ?? finding.message, remedies: [createRemedy(advice, ...steps)] };
  }
  if (code === 'PRIVILEGE_MISSING') {
    const example = cause?.type === 'privileges' ? cause.missing[0]?.privilege : undefined;
    return {
      summary: `The Proxmox account lacks ${subject}${example ? `, such as ${example}` : ''}`,
      remedies: [
        steps.length > 0 ? createRemedy('Grant the privileges', ...steps) : suggestFix(finding, clusterId),
      ],
    };
  }
  if (code === 'REPLICA_GRANT')
    return {
      summary: `A role on the VMID of a replica of template ${vmid} ends with the next copy, which gets a new VMID`,
      remedies: [createRemedy('To keep the access, grant the role on a pool that holds the original')],
    };
  return {
    summary: `The replicas of ${vmid ? `template ${vmid}` : 'a template'} do not have the same pool or permissions as their original`,
    remedies: [createRemedy('Change the permissions in Proxmox, or the policy, as the details say')],
  };
}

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
