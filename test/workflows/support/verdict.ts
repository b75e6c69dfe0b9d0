/** Asks the shared oracle about each cluster. It needs the simulator, so it finds nothing on a real cluster. */
import { ok } from 'node:assert/strict';
import { z } from 'zod';
import {
  judge,
  reportedProblemFields,
  reportedProblemSchema,
  type Cause,
  type Intent,
  type Site,
} from '../../support/oracle/oracle.ts';
import { queryVmid } from './agreement.ts';
import { clusterId, listClusters, type Lab } from './lab.ts';

/** What people mean a name to give, in a link's target too. */
export interface Meaning extends Pick<Intent, 'name' | 'proxmoxNames' | 'exemptNodes'> {
  readonly label: string;
  /** The VMID of the original, which may have been deleted. */
  readonly vmid: number;
}

const problemsQuery = `{ result: problems { vmid ${reportedProblemFields} } }`;
const problemsShape = z.array(reportedProblemSchema.extend({ vmid: z.int().nullable() }));

/** Describes the defects that no warning explains, and the warnings that have none of the causes. */
export async function findFalseStatus(
  lab: Lab,
  meanings: readonly Meaning[],
  causes: readonly Cause[] = [],
): Promise<string | undefined> {
  if (!lab.simulation) return undefined;
  const clusterIds = listClusters(lab).map(({ id }) => id);
  const problems = (await lab.query(problemsQuery, problemsShape)).filter(
    (problem) => lab.isOwnProblem(problem) && clusterIds.includes(problem.clusterId ?? clusterId),
  );
  const intents = meanings.flatMap(({ label, vmid, ...meaning }): Intent[] => {
    const origin = { clusterId, vmids: [vmid] };
    const intent = { ...meaning, content: label };
    return [
      { ...intent, ...origin },
      ...(lab.linkTarget ? [{ ...intent, clusterId: lab.linkTarget.id, origin }] : []),
    ];
  });
  const findings = await judge(
    { simulator: lab.simulation.simulator, lookUp: lookUpByName(lab), problems },
    { intents, causes },
  );
  return findings.map(({ message }) => message).join('\n') || undefined;
}

/** Returns the oracle's lookup for templates outside families. */
export function lookUpByName(lab: Lab): Site['lookUp'] {
  return async ({ name, clusterId: id }, node) => ({
    resolveTemplate: await queryVmid(lab, 'resolveTemplate', { key: `name: "${name}"`, clusterId: id, node }),
  });
}

/** Throws unless the name gives its image on every node, or a warning with one of the codes says why it does not. */
export async function expectTrueStatus(lab: Lab, meaning: Meaning, codes: Cause['codes']): Promise<void> {
  const defect = await findFalseStatus(lab, [meaning], [{ codes, affects: () => true }]);
  ok(defect === undefined, defect);
}
