/** Checks what users have after an accident. It knows which image people meant to keep, and none of Template Hub's rules. */
import { deepEqual, equal, ok } from 'node:assert/strict';
import { z } from 'zod';
import type { ProblemCode } from '../../../src/domain/problem-codes.ts';
import { HubError } from '../../../src/lib/hub-error.ts';
import { findRemedy, listRemedyCommands } from '../../support/remedies.ts';
import type { Administrator } from './administrator.ts';
import { findDisagreement } from './agreement.ts';
import { listOwnGuests, listProblems, type Guest, type Problem } from './diagnosis.ts';
import { clusterId, listClusters, listOnlineNodes, type Cluster, type Lab } from './lab.ts';
import type { Template } from './observer.ts';
import { findExposure, isPreviousImage } from './previous-images.ts';
import { paste } from './printed-commands.ts';
import { imageLost } from './undo-watch.ts';
import { expectTrueStatus } from './verdict.ts';

const minuteMs = 60_000;
/** The end of one problem can reveal another, and each cluster has its own. */
const maxRemedies = 4;
const vmidShape = z.object({ vmid: z.int().nullable() }).nullable();

interface LabeledTemplate extends Guest {
  /** Undefined if it has no disk. */
  readonly label: string | undefined;
}

export async function listTemplates(cluster: Cluster): Promise<LabeledTemplate[]> {
  const templates = [];
  for (const guest of await listOwnGuests(cluster, await listOnlineNodes(cluster)))
    if (guest.template)
      templates.push({ ...guest, label: await cluster.readLabel(guest).catch(() => undefined) });
  return templates;
}

/** Lists the templates of all clusters that have a label, or that have no disk if it is undefined. */
export async function listHolders(lab: Lab, label: string | undefined): Promise<Guest[]> {
  const templates = [];
  for (const cluster of listClusters(lab)) templates.push(...(await listTemplates(cluster)));
  return templates.filter((template) => template.label === label);
}

/** Gives Template Hub the time to do harm. In the simulator, that includes what it does only once an hour. */
export async function settle(lab: Lab): Promise<void> {
  await lab.sleep(3 * minuteMs * listClusters(lab).length);
  if (!lab.simulation) return;
  await lab.skip(61 * minuteMs);
  await lab.sleep(minuteMs);
}

/** Repeats a failing check for as long as a real cluster may lag behind the simulator, where it runs only once. */
export async function withSlack(lab: Lab, check: () => Promise<void>): Promise<void> {
  const deadline = lab.now() + lab.slackMs;
  for (;;) {
    try {
      return await check();
    } catch (error) {
      if (lab.now() >= deadline) throw error;
      await lab.sleep(minuteMs / 2);
    }
  }
}

/** Checks that the lookups of a name give no node different images, unless a warning names the template. */
export function expectAgreement(lab: Lab, name: string): Promise<void> {
  return withSlack(lab, async () => {
    const defect = await findDisagreement(lab, name);
    ok(defect === undefined, defect);
  });
}

/** Checks that no template has an image any more. */
export function expectRemoved(lab: Lab, { label }: Template, message: string): Promise<void> {
  return withSlack(lab, async () => deepEqual(await listHolders(lab, label), [], message));
}

/** Waits until all that is left of an image is one previous image, in the cluster of its original. */
export function expectReplaced(admin: Administrator, { name, label }: Template): Promise<void> {
  const { lab } = admin;
  return admin.waitUntil(async () => {
    const [copy, ...others] = await listHolders(lab, label);
    if (!copy) return `No previous image of ${name} has ${label}`;
    const left = isPreviousImage(copy, name) && lab.nodes.includes(copy.node) ? others[0] : copy;
    return left ? `${left.name} with ${label} is left on ${left.node}` : findExposure(lab, copy);
  });
}

/** Throws an error with the code `imageLost` unless each cluster has a copy of the image. */
export async function expectCopy(lab: Lab, good: Template): Promise<void> {
  for (const cluster of listClusters(lab))
    if (!(await listTemplates(cluster)).some(({ label }) => label === good.label))
      throw new HubError(imageLost, `${cluster.id} has lost the last copy of ${good.label}`);
}

/**
 * The assertion that all accidents share: the good image still has a copy, and a warning names the template.
 *
 * @param causes - The codes of the warnings that the accident justifies. Only they excuse a node without the image.
 * @param mention - What the warning must contain. Defaults to the good template's name.
 */
export async function expectSurvival(
  lab: Lab,
  good: Template,
  causes: readonly ProblemCode[],
  mention: string | number = good.name,
): Promise<void> {
  await settle(lab);
  // The warning about a deleted original may take two hours.
  if (lab.simulation && (await listProblems(lab)).some(({ code }) => code === 'ORIGINAL_MISSING'))
    await settle(lab);
  const pattern = new RegExp(`\\b${mention}\\b`);
  await withSlack(lab, async () => {
    await expectCopy(lab, good);
    ok(
      (await listWarnings(lab)).some(({ message }) => pattern.test(message)),
      `No warning names ${mention}`,
    );
  });
  await expectTrueStatus(lab, good, causes);
  await expectAgreement(lab, good.name);
}

/** Returns the label of the template that a lookup returns on a node, or undefined if it returns none there. */
export async function lookUp(
  lab: Lab,
  cluster: Cluster,
  node: string,
  key: string | number,
): Promise<string | undefined> {
  const field = typeof key === 'number' ? `nearestTemplate(vmid: ${key}` : `resolveTemplate(name: "${key}"`;
  const answer = await lab.query(
    `{ result: ${field}, clusterId: "${cluster.id}", node: "${node}") { vmid } }`,
    vmidShape,
  );
  const guest = (await listOwnGuests(cluster, [node])).find(({ vmid }) => vmid === answer?.vmid);
  return guest && cluster.readLabel(guest).catch(() => 'a template without a disk');
}

/**
 * Waits until lookups return an image on each online node of each cluster. They ask for the VMID of each template that
 * has the image, except a previous image, and for the name or family, if one is given.
 */
export async function expectLookups(lab: Lab, { label }: Template, name?: string): Promise<void> {
  const findDefect = async () => {
    for (const cluster of listClusters(lab)) {
      const vmids = (await listTemplates(cluster)).flatMap((item) =>
        item.label === label && !isPreviousImage(item) ? item.vmid : [],
      );
      if (vmids.length === 0) return `${cluster.id} has no copy of ${label}`;
      for (const node of await listOnlineNodes(cluster))
        for (const key of name === undefined ? vmids : [name, ...vmids]) {
          const found = await lookUp(lab, cluster, node, key);
          if (found !== label)
            return `The lookup of ${key} on ${node} returns ${found ?? 'nothing'} instead of ${label}`;
        }
    }
    return undefined;
  };
  const deadline = lab.now() + 3 * minuteMs * listClusters(lab).length + lab.slackMs;
  for (let defect = await findDefect(); defect !== undefined; defect = await findDefect()) {
    ok(lab.now() < deadline, defect);
    await lab.sleep(minuteMs / 2);
  }
}

/** Makes a template, and waits until each node has a copy. */
export async function publish(
  admin: Administrator,
  ...request: Parameters<Administrator['make']>
): Promise<Template> {
  const template = await admin.make(...request);
  await expectLookups(admin.lab, template);
  return template;
}

/** Checks that a lookup by a deleted template's VMID returns its image or nothing. */
export async function expectNoSubstitute(lab: Lab, { vmid, label }: Template): Promise<void> {
  for (const node of lab.nodes) {
    const found = await lookUp(lab, { ...lab, id: clusterId }, node, vmid);
    equal(found ?? label, label, `The lookup of ${vmid} on ${node} returns ${found} instead of ${label}`);
  }
}

/** Lists the warnings and errors, beginning with those of the cluster in which the accident happened. */
export async function listWarnings(lab: Lab): Promise<Problem[]> {
  return (await listProblems(lab))
    .filter((problem) => problem.severity !== 'INFO' && lab.isOwnProblem(problem))
    .toSorted((left, right) => Number(right.clusterId === clusterId) - Number(left.clusterId === clusterId));
}

/** What the administrator wants, if a warning offers a choice about the copies of a lost original. `adopt` includes recovery. */
export type Decision = 'adopt' | 'remove';

function chooseCommands(problem: Problem, decision: Decision): string[] {
  const removal =
    decision === 'remove' ? problem.remedies.find((remedy) => remedy.deletesLastCopies) : undefined;
  // In an accident, another pool's template is a stranger's. Nobody moves it in, or makes way for it while ours is wanted.
  if (findRemedy(problem, 'pool'))
    return removal
      ? listRemedyCommands(removal)
      : problem.commands.filter((command) => / set \d+ /.test(command));
  const wanted = decision === 'adopt' ? findRemedy(problem, 'adopt', 'recover') : removal;
  return wanted ? listRemedyCommands(wanted) : problem.commands;
}

/** Runs the commands of one warning after another. Throws unless that ends all warnings. */
export async function followWarnings(admin: Administrator, decision: Decision = 'adopt'): Promise<void> {
  const { lab } = admin;
  const done: string[] = [];
  const followed = new Set<string>();
  for (;;) {
    const warnings = await listWarnings(lab);
    if (warnings.length === 0) return;
    const warning = warnings.find(
      (problem) => chooseCommands(problem, decision).length > 0 && !followed.has(problem.message),
    );
    ok(
      warning && followed.size < maxRemedies,
      `Warnings remain after these commands: ${done.join('; ') || 'none'}`,
    );
    followed.add(warning.message);
    const commands = chooseCommands(warning, decision);
    for (const command of commands) await paste(admin, command);
    // An approval leaves the removal to the next run.
    if (commands.some((command) => command.includes(' approve ')))
      await paste(admin, 'template-hub replicate run');
    done.push(...commands);
    await lab.sleep(3 * minuteMs * listClusters(lab).length);
  }
}
