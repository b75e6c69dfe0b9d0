/** Executes the steps of `actions.ts`, and asks the shared oracle after each. Nobody requests a scan or a run. */
import { z } from 'zod';
import { listHarm } from '../../../../support/oracle/harm.ts';
import { judge, reportedProblemFields, reportedProblemSchema } from '../../../../support/oracle/oracle.ts';
import { openSimulatedLab } from '../../../../workflows/support/simulated-lab.ts';
import { lookUpByName } from '../../../../workflows/support/verdict.ts';
import type { StorageKind } from '../../sweep/world.ts';
import type { SequenceReport, Violation } from '../oracle.ts';
import type { Log } from '../session.ts';
import { describeGuest } from '../world.ts';
import { containers, hurry, linkActions } from './actions.ts';
import { LinkedClusters, source, target } from './clusters.ts';
import { listCauses, listIntents, listOwnTemplates } from './expectations.ts';

/** The guide promises two minutes for each cluster. */
const workMs = 4 * 60_000;
const breakMs = 3 * 3_600_000;
const problemsQuery = `{ result: problems { ${reportedProblemFields} } }`;

const violationKinds = {
  image_lost: 'lost',
  name_taken: 'name_taken',
  false_green: 'false_success',
  false_alarm: 'stale_problems',
  wrong_student: 'wrong_image',
} as const;

/** Executes steps up to the first violation. If there is none, checks that the link takes over what the target gives up. */
export async function executeLinkSteps(
  steps: readonly string[],
  storage: StorageKind,
  log?: Log,
): Promise<SequenceReport> {
  const lab = await openSimulatedLab({ hasLink: true, hasTwoNodes: true, storage });
  const clusters = new LinkedClusters(lab, steps.includes(containers) ? 'lxc' : 'qemu', log);
  try {
    let violations = await takeSteps(clusters, steps, log);
    if (violations.length === 0) violations = await converge(clusters, log);
    if (log) await logState(clusters, log);
    return { violations, converged: violations.length === 0 };
  } catch (error) {
    return { violations: [], converged: false, error: error instanceof Error ? error.stack : String(error) };
  } finally {
    await lab.close();
  }
}

async function takeSteps(
  clusters: LinkedClusters,
  steps: readonly string[],
  log?: Log,
): Promise<Violation[]> {
  for (const [index, step] of steps.entries()) {
    if (step === hurry || step === containers) continue;
    const [verb = '', name, otherName = name] = step.split(':');
    const action = linkActions.get(verb);
    if (!action || !name || !otherName)
      throw new Error(
        `Invalid step "${step}". Append ":NAME" to one of: ${[...linkActions.keys()].join(', ')}`,
      );
    log?.(step);
    const { changes } = clusters;
    await action(clusters, name, otherName);
    if (clusters.changes === changes) continue;
    const violations = await settle(clusters, { isHurried: steps[index - 1] === hurry });
    if (violations.length > 0) return violations;
  }
  return [];
}

/** The target gives up its names, and the remains of deleted templates are removed. Nothing then excuses a defect. */
async function converge(clusters: LinkedClusters, log?: Log): Promise<Violation[]> {
  log?.('converge');
  for (const made of clusters.made)
    if (made.hasCopyNotes && made.state === 'present') await clusters.delete(made);
  for (const own of clusters.listMade(target, 'present'))
    if (clusters.find(source, own.name)) await clusters.rename(own, `own-${own.vmid}`);
  for (const made of clusters.made.filter(({ state }) => state !== 'present'))
    for (const side of [source, target]) await clusters.purge(side, made);
  clusters.deletedCopies.length = 0;
  return settle(clusters, { isHurried: false });
}

/** Lets the server work. Harm counts at once, but the status has until the next sitting. */
async function settle(clusters: LinkedClusters, { isHurried }: { isHurried: boolean }): Promise<Violation[]> {
  const { lab } = clusters;
  const site = { simulator: lab.simulator, lookUp: lookUpByName(lab) };
  await lab.sleep(workMs);
  const findings: { kind: keyof typeof violationKinds; message: string }[] = await listHarm(
    site,
    listOwnTemplates(clusters),
  );
  if (!isHurried && findings.length === 0) {
    await lab.skip(breakMs);
    await lab.sleep(workMs / 2);
    clusters.sitting += 1;
    const problems = await lab.query(problemsQuery, z.array(reportedProblemSchema));
    findings.push(
      ...(await listHarm(site, listOwnTemplates(clusters))),
      ...(await judge(
        { ...site, problems },
        { intents: listIntents(clusters), causes: listCauses(clusters) },
      )),
    );
  }
  await recordOwners(clusters);
  return findings.map(({ kind, message }) => ({ kind: violationKinds[kind], message }));
}

/** A template in the target owns its name once a lookup has given it. A rival that has left the name may not return. */
async function recordOwners(clusters: LinkedClusters): Promise<void> {
  for (const own of clusters.listMade(target, 'present', 'deleted')) {
    const current = clusters.listRivals(own);
    own.rivals = own.rivals.filter((image) => current.includes(image));
    if (own.ownsName || own.state !== 'present') continue;
    const intent = { clusterId: target.clusterId, name: own.name, content: own.image };
    const answers = Object.values(await lookUpByName(clusters.lab)(intent, target.node));
    own.ownsName = answers.includes(own.vmid);
  }
}

async function logState(clusters: LinkedClusters, log: Log): Promise<void> {
  log('final state');
  for (const side of [source, target])
    for (const guest of clusters.listTemplates(side)) log(`  ${describeGuest(guest)}`);
  const problems = await clusters.lab.query(problemsQuery, z.array(reportedProblemSchema));
  for (const { severity, code, clusterId, message } of problems)
    log(`  ${severity} ${code} in ${clusterId}: ${message}`);
}
