/** Turns what the sources report into one problem for each cause. */
import type { ProblemCode } from '../../domain/problem-codes.ts';
import { listAffectedVmids, type Problem } from '../../domain/problem.ts';
import { createRemedy, isMutation, mutationStep, type Remedy, type RemedyStep } from '../../domain/remedy.ts';
import { describeGaps } from './gaps.ts';
import { addSentence } from './problem.ts';

/** Causes that affect every template alike, either on one node or in the whole cluster. */
const sharedCauses: Partial<Record<ProblemCode, readonly [scope: 'node' | 'cluster', title: string]>> = {
  NO_SPACE: ['node', 'Not enough space'],
  STORAGE_FULL: ['node', 'Storage full'],
  OVERCOMMITTED: ['node', 'Storage overcommitted'],
  NO_STORAGE: ['node', 'No suitable storage'],
  STORAGE_UNAVAILABLE: ['node', 'Storage unavailable'],
  NODE_IN_MAINTENANCE: ['node', 'Node in maintenance'],
  NODE_TOO_OLD: ['node', 'Target needs an upgrade'],
  NO_SPACE_ON_SOURCE: ['cluster', 'Not enough space on the source'],
  FORBIDDEN: ['cluster', 'Permission denied'],
  PRIVILEGE_MISSING: ['cluster', 'Privilege missing'],
  POOL_NOT_ASSIGNED: ['cluster', 'Pool not assigned'],
};

/** Returns whether a problem with this code would affect any template alike. */
export function isSharedCause(code: ProblemCode): boolean {
  return code in sharedCauses;
}

/** Returns whether a problem with this code has its cause in the whole cluster, and not on the nodes that it affects. */
export function isClusterCause(code: ProblemCode): boolean {
  return sharedCauses[code]?.[0] === 'cluster';
}

/** Returns the title and discriminator of a problem that belongs to one template, unless its cause is shared. */
export function identifyCause(
  code: ProblemCode,
  { node = null, vmid = null }: { node?: string | null; vmid?: number | null },
  ownTitle: string,
): { title: string; discriminator: string | number | null } {
  const [scope, title = ownTitle] = sharedCauses[code] ?? [];
  if (scope === undefined) return { title, discriminator: vmid };
  return { title, discriminator: scope === 'node' ? node : null };
}

/** Creates the remedy for a problem that the next replication run resolves. */
export function createRunRemedy(clusterId: string, label: string, vmid?: number | null): Remedy {
  return createRemedy(label, mutationStep('replicate', { clusterId, ...(vmid && { vmids: [vmid] }) }));
}

/** Creates the remedy that reads a cluster again. */
export function createScanRemedy(clusterId: string): Remedy {
  return createRemedy('Scan now', mutationStep('scanCluster', { clusterId }));
}

/** Marks the mutations of a remedy that tries a deletion again. `caution` says what they delete. */
export function markDestructive(remedy: Remedy, caution: string): Remedy {
  const steps = remedy.steps.map((step) =>
    step.kind === 'MUTATION' ? { ...step, isDestructive: true } : step,
  );
  return { ...remedy, caution, steps };
}

/** Returns the VMIDs to which a mutation is limited. */
function listVmids(step: RemedyStep): readonly number[] {
  return (step.kind === 'MUTATION' && 'vmids' in step.input && step.input.vmids) || [];
}

/** Omits repeated steps, and combines the mutations that differ only in their VMIDs. */
export function mergeSteps(steps: readonly RemedyStep[]): RemedyStep[] {
  const withVmids = <Step extends RemedyStep>(step: Step, vmids: readonly (number | 'any')[]): Step =>
    step.kind === 'MUTATION' && listVmids(step).length > 0
      ? { ...step, input: { ...step.input, vmids } }
      : step;
  const groups = Map.groupBy(steps, (step) => JSON.stringify(withVmids(step, ['any'])));
  return [...groups.values()].flatMap((group) =>
    group[0] ? withVmids(group[0], [...new Set(group.flatMap(listVmids))]) : [],
  );
}

/** Combines the remedies that have the same label, and keeps every warning that one of them has. */
function mergeRemedies(remedies: readonly Remedy[]): Remedy[] {
  return [...Map.groupBy(remedies, ({ label }) => label)].map(([label, group]) => {
    const cautions = [...new Set(group.flatMap(({ caution }) => caution ?? []))];
    return {
      label,
      ...(cautions.length > 0 && { caution: cautions.reduce((text, next) => addSentence(text, next)) }),
      ...(group.some(({ deletesLastCopies }) => deletesLastCopies) && { deletesLastCopies: true }),
      ...(group.some(({ displacesOriginal }) => displacesOriginal) && { displacesOriginal: true }),
      steps: mergeSteps(group.flatMap(({ steps }) => steps)),
    };
  });
}

/** More names would crowd the advice out of a notification. */
const maxNamedTemplates = 5;

/**
 * Returns the message for a group of problems. Appends the names of the blocked templates to the first problem's
 * message. If that message already names the only one, appends the number of other messages instead.
 */
function describeGroup({ message, namedTemplate }: Problem, group: readonly Problem[]): string {
  const templates = [...new Set(group.flatMap(({ blockedTemplate }) => blockedTemplate ?? []))].toSorted();
  if (templates.some((template) => template !== namedTemplate)) {
    const more = templates.length - maxNamedTemplates;
    const names = more > 0 ? [...templates.slice(0, maxNamedTemplates), `${more} more`] : templates;
    const list = new Intl.ListFormat('en-GB').format(names);
    return addSentence(message, `Meanwhile, ${list} ${templates.length === 1 ? 'is' : 'are'} not copied`);
  }
  return countOthers(group.map((problem) => problem.message));
}

/** Returns the first problem's summary, followed by what users lack because of the whole group, or else by a count. */
function summarizeGroup({ summary, namedTemplate, failedNode }: Problem, group: readonly Problem[]): string {
  const gaps = group.flatMap(({ gap }) => gap ?? []);
  const consequence = describeGaps(gaps, namedTemplate);
  if (!consequence) return countOthers(group.map((item) => item.summary));
  return addSentence(addSentence(summary, describeOtherFailures(failedNode, group)), consequence);
}

/** Names the other nodes on which a group's copies failed, because the summary has only the first. */
function describeOtherFailures(first: string | undefined, group: readonly Problem[]): string | undefined {
  const others = new Set(group.flatMap(({ failedNode }) => failedNode ?? []));
  if (first === undefined || others.size < 2) return undefined;
  others.delete(first);
  return `It also failed on ${others.size > 2 ? `${others.size} other nodes` : [...others].toSorted().join(', ')}`;
}

/** Returns the first text, followed by the number of different ones. */
function countOthers(texts: readonly string[]): string {
  const [first = '', ...others] = new Set(texts);
  const count = others.length;
  return addSentence(first, count > 0 && `There ${count === 1 ? 'is' : 'are'} ${count} more like this`);
}

/**
 * Merges the problems that share a key. The first of each group supplies the severity, VMID and texts,
 * and the remedies cover the VMIDs of all.
 */
export function groupProblems(problems: readonly Problem[]): Problem[] {
  return [...Map.groupBy(problems, ({ key }) => key).values()].flatMap((group) => {
    if (!group[0]) return [];
    // The message names the blocked templates of the whole group instead.
    const {
      blockedTemplate: _blockedTemplate,
      namedTemplate: _namedTemplate,
      gap: _gap,
      ...first
    } = group[0];
    const message = describeGroup(group[0], group);
    const summary = summarizeGroup(group[0], group);
    if (group.length === 1) return { ...first, message, summary };
    const collect = <Value>(read: (problem: Problem) => Value | Value[]) => [...new Set(group.flatMap(read))];
    const vmids = collect(listAffectedVmids);
    return {
      ...first,
      message,
      templateName: collect(({ templateName }) => templateName).length === 1 ? first.templateName : undefined,
      ...(vmids.some((vmid) => vmid !== first.vmid) && { vmids }),
      ...(group.some(({ blocksTransfer }) => blocksTransfer) && { blocksTransfer: true }),
      nodes: collect(({ nodes }) => [...nodes]).toSorted(),
      summary,
      remedies: mergeRemedies(group.flatMap(({ remedies }) => remedies)),
    };
  });
}

/** The subjects under which scans report the privileges that copies and transfers need. */
const copyPrivilegeSubjects = new Set(['privileges for replication', 'privileges for links']);

/** Returns whether `finding` reports the full or inactive storage, the privilege or the modified copy that blocks something. */
export function isCauseOf(
  finding: Problem,
  { code, cause, clusterId }: Pick<Problem, 'code' | 'cause' | 'clusterId'>,
): boolean {
  const found = finding.cause;
  if (finding.clusterId !== (cause?.clusterId ?? clusterId)) return false;
  if (finding.code === 'MODIFIED') return code === 'COPY_MODIFIED';
  if (cause?.type === 'inactive-storage')
    return (
      finding.code === 'STORAGE_INACTIVE' &&
      finding.subject === `storage ${cause.storage}` &&
      finding.nodes.includes(cause.node)
    );
  if (cause?.type === 'privileges' && found?.type === 'privileges')
    // A scan reports only the privileges that the account has on no path.
    return (
      copyPrivilegeSubjects.has(finding.subject) &&
      cause.missing.some(({ privilege }) => found.missing.some((other) => other.privilege === privilege))
    );
  // A storage that is only almost full may have been acknowledged as harmless.
  if (finding.code !== 'STORAGE_LOW' || finding.severity !== 'ERROR') return false;
  if (cause?.type !== 'storage' || found?.type !== 'storage' || cause.storage !== found.storage) return false;
  return cause.node === undefined || finding.nodes.includes(cause.node);
}

/** Returns whether `cause` is the reason why `copy`, a problem of one placement, is blocked or has failed. */
function explains(cause: Problem, copy: Problem): boolean {
  const { clusterId, subject, code, nodes } = copy;
  if (subject !== 'replicas' || cause.clusterId !== clusterId || code === 'NO_SPACE_ON_SOURCE') return false;
  if (code === 'SOURCE_NOT_VERIFIED') return cause.code === 'DISK_MISSING' && cause.vmid === copy.vmid;
  const reachesOtherNodes = cause.code === 'PRIVILEGE_MISSING' || cause.code === 'STORAGE_INACTIVE';
  if (!reachesOtherNodes && !nodes.every((node) => cause.nodes.includes(node))) return false;
  return isCauseOf(cause, copy);
}

/** Appends Retry to the remedies of a cause. Its steps are the runs that the blocked copy's or transfer's problem offers. */
export function appendRetry(cause: Problem, { remedies }: Problem): Problem {
  const retries = remedies.flatMap(({ caution, steps }) => {
    const runs = steps.filter((step) => isMutation(step, 'replicate'));
    return runs.length > 0 ? { label: 'Retry', ...(caution && { caution }), steps: runs } : [];
  });
  return { ...cause, remedies: [...cause.remedies, ...retries] };
}

/** Replaces each copy whose cause is listed with that cause, so that grouping adds the copy's node, severity and name. */
export function attributeToCauses(problems: readonly Problem[]): Problem[] {
  const causes = problems.filter(({ subject }) => subject !== 'replicas');
  return problems.map((problem) => {
    const cause = causes.find((other) => explains(other, problem));
    if (!cause) return problem;
    // An inactive storage names only its own nodes, although it can also be the source of a copy to another one.
    const { nodes } = cause.code === 'STORAGE_INACTIVE' ? cause : problem;
    // The problem of a modified or damaged template already names that template.
    const { blockedTemplate, gap }: Partial<Problem> = cause.subject === 'templates' ? {} : problem;
    return {
      ...appendRetry(cause, problem),
      nodes,
      severity: problem.severity,
      vmids: listAffectedVmids(problem),
      blockedTemplate,
      gap,
    };
  });
}

/** The problems of a template that need no report, by the reason why its removal waits. */
const supersededProblems: Partial<Record<ProblemCode, readonly ProblemCode[]>> = {
  TEMPLATES_IN_USE: ['OUTDATED'],
  STORAGE_REMOVED: ['OUTDATED', 'DISK_MISSING'],
};

/** Omits the drift of templates that only await their removal, because no run repairs them. */
export function omitSupersededDrift(problems: readonly Problem[]): Problem[] {
  const identify = ({ clusterId, vmid }: Problem, code: ProblemCode) => `${clusterId} ${vmid} ${code}`;
  const superseded = new Set(
    problems.flatMap(
      (problem) => supersededProblems[problem.code]?.map((code) => identify(problem, code)) ?? [],
    ),
  );
  return problems.filter((problem) => !superseded.has(identify(problem, problem.code)));
}

/** Withholds the remedies that start a run in a cluster that is paused, unreachable or without quorum. */
export function omitFutileRuns(problems: readonly Problem[]): Problem[] {
  const halts = problems.filter(
    ({ subject, code, severity }) => subject === 'cluster' && (code === 'PAUSED' || severity === 'ERROR'),
  );
  const isFutile = (step: RemedyStep) =>
    isMutation(step, 'replicate') && halts.some(({ clusterId }) => clusterId === step.input.clusterId);
  return problems.map((problem) => ({
    ...problem,
    remedies: problem.remedies.filter(({ steps }) => !steps.some(isFutile)),
  }));
}
