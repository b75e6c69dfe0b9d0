/** Turns what the sources report into one problem for each cause. */
import type { Problem, Remedy } from '../../lib/problem.ts';

/** Causes that affect every template alike, either on one node or in the whole cluster. */
const sharedCauses: Readonly<Record<string, readonly [scope: 'node' | 'cluster', title: string]>> = {
  NO_SPACE: ['node', 'Not enough space'],
  STORAGE_FULL: ['node', 'Storage full'],
  OVERCOMMITTED: ['node', 'Storage overcommitted'],
  NO_STORAGE: ['node', 'No suitable storage'],
  STORAGE_UNAVAILABLE: ['node', 'Storage unavailable'],
  NODE_IN_MAINTENANCE: ['node', 'Node in maintenance'],
  NO_SPACE_ON_SOURCE: ['cluster', 'Not enough space on the source'],
  FORBIDDEN: ['cluster', 'Permission denied'],
  PRIVILEGE_MISSING: ['cluster', 'Privilege missing'],
  POOL_NOT_ASSIGNED: ['cluster', 'Pool not assigned'],
};

/** Returns the title and discriminator of a problem that belongs to one template, unless its cause is shared. */
export function identifyCause(
  code: string,
  { node = null, vmid = null }: { node?: string | null; vmid?: number | null },
  ownTitle: string,
): { title: string; discriminator: string | number | null } {
  const [scope, title = ownTitle] = sharedCauses[code] ?? [];
  if (scope === undefined) return { title, discriminator: vmid };
  return { title, discriminator: scope === 'node' ? node : null };
}

/** Returns the command that shows how to grant a privilege, if the lack of one is the cause. */
export function listGrantCommands(code: string | null, clusterId: string | null): string[] {
  return code === 'FORBIDDEN' || code === 'PRIVILEGE_MISSING' ? [`hub doctor --cluster ${clusterId}`] : [];
}

/** Creates a remedy that is available both as a command and as a mutation. */
export function createRemedy(command: string, action: NonNullable<Remedy['action']>): Remedy {
  return { commands: [command], action };
}

/** Creates the remedy for a problem that the next replication run resolves. */
export function createRunRemedy(clusterId: string | null, label: string, vmid?: number | null): Remedy {
  const action = { label, mutation: 'replicate', input: { clusterId, ...(vmid && { vmids: [vmid] }) } };
  return createRemedy(`hub replicate run --cluster ${clusterId}${vmid ? ` --vmid ${vmid}` : ''}`, action);
}

/**
 * Merges the problems that share a key. The first of each group supplies the severity, VMID and message,
 * and the remedy covers the VMIDs of all.
 */
export function groupProblems(problems: readonly Problem[]): Problem[] {
  return [...Map.groupBy(problems, ({ key }) => key).values()].flatMap((group) => {
    const [first] = group;
    if (!first || group.length === 1) return group;
    const collect = <Value>(read: (problem: Problem) => Value | Value[]) => [...new Set(group.flatMap(read))];
    const others = collect(({ message }) => message).length - 1;
    const vmids = collect(({ remedy }) => remedy?.action?.input['vmids'] ?? []).map(Number);
    const commands = collect(({ remedy }) =>
      (remedy?.commands ?? []).map((command) =>
        vmids.length === 0 ? command : command.replace(/(?<= --vmid )\d+$/, vmids.join(' ')),
      ),
    );
    const action = first.remedy?.action;
    const input = action?.input['vmids'] === undefined ? { ...action?.input } : { ...action.input, vmids };
    return {
      ...first,
      message: others === 0 ? first.message : `${first.message.replace(/\.$/, '')} (and ${others} more)`,
      nodes: collect(({ nodes }) => [...nodes]).toSorted(),
      remedy: commands.length === 0 ? null : { commands, ...(action && { action: { ...action, input } }) },
    };
  });
}

/** Only the text of a recorded reason names its storage or privileges. */
const listWords = (message: string) => new Set(message.match(/\w+(?:[.-]+\w+)*/g));

function namesPrivilege(cause: Problem, message: string): boolean {
  return [...listWords(message)].some(
    (word) => /^[A-Z]\w+\./.test(word) && listWords(cause.message).has(word),
  );
}

/** A storage that is only almost full may have been acknowledged as harmless. */
const isFullStorage = ({ code, severity }: Problem) => code === 'STORAGE_LOW' && severity === 'ERROR';

/** Returns whether `cause`, in either cluster of a link, is the reason why a transfer to `linkTo` is blocked. */
export function explainsTransfer(cause: Problem, { clusterId, code, message }: Problem, linkTo: string) {
  const isInTarget = code === 'NO_SPACE' || message.includes(`account of cluster ${linkTo} `);
  if (cause.clusterId !== (isInTarget ? linkTo : clusterId)) return false;
  // Scans do not check the link's token.
  if (/^privileges for (replication|links)$/.test(cause.subject))
    return !message.includes("link's token") && namesPrivilege(cause, message);
  const name = cause.subject.replace('storage ', '');
  const keys = [name, ...cause.nodes.map((node) => `${node}/${name}`)];
  const isNamed = keys.some((key) => message.includes(`storage ${key} `));
  return isFullStorage(cause) && code.startsWith('NO_SPACE') && isNamed;
}

/** Returns whether `cause` is the reason why `copy`, a problem of one placement, is blocked or has failed. */
function explains(cause: Problem, { clusterId, subject, code, nodes, message }: Problem): boolean {
  if (subject !== 'replicas' || cause.clusterId !== clusterId) return false;
  if (cause.subject === 'privileges for replication') return namesPrivilege(cause, message);
  if (!nodes.every((node) => cause.nodes.includes(node))) return false;
  if (cause.code === 'MODIFIED') return code === 'COPY_MODIFIED';
  const isNamed = listWords(message).has(cause.subject.replace('storage ', ''));
  return isFullStorage(cause) && ['NO_SPACE', 'STORAGE_FULL'].includes(code) && isNamed;
}

/** Replaces each copy whose cause is listed with that cause, so that grouping adds the copy's node and severity. */
export function attributeToCauses(problems: readonly Problem[]): Problem[] {
  const causes = problems.filter(({ subject }) => subject !== 'replicas');
  return problems.map((problem) => {
    const cause = causes.find((other) => explains(other, problem));
    return cause ? { ...cause, nodes: problem.nodes, severity: problem.severity } : problem;
  });
}
