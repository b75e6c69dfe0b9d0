/** Finds the nodes that may lack a file of `cicustom` or `hookscript`. Proxmox's API cannot copy such files. */
import { onNode } from '../../../domain/host-commands.ts';
import { createStorageMap, getFileAvailability, type StorageMap } from '../../../guests/index.ts';
import { formatTemplate } from '../../../inventory/assigned-name.ts';
import { unknownFacts, type ClusterFacts } from '../../../inventory/cluster-facts.ts';
import type { ClusterObservation, ObservedTemplate } from '../../../inventory/observation.ts';
import { quoteShell } from '../../../lib/shell.ts';
import type { RequiredFile } from '../../../proxmox/guests/host-requirements.ts';
import type { ServedTemplate } from '../../placements/index.ts';
import type { Plan, PlanInput } from '../../replication/index.ts';
import { formatList } from '../lists.ts';
import { reportOn, type CheckResult } from '../results.ts';
import type { ScanFinding } from '../scan-findings.ts';

/** A file that the clones of a template need on a node. */
export interface SnippetUse extends RequiredFile, Pick<ServedTemplate, 'source' | 'node'> {
  /** Whether the template was made on this node, which is then assumed to have the file. */
  readonly isHome: boolean;
}

/** Lists the files that each served template needs. A copy that does not exist yet will need those of its source. */
export function listSnippetUses(
  served: readonly ServedTemplate[],
  templates: readonly ObservedTemplate[],
): SnippetUse[] {
  const observed = new Map(templates.map((template) => [template.vmid, template]));
  return served.flatMap(({ source, node, vmid }) => {
    const origin = observed.get(source.vmid);
    const isCopy = ['replica', 'link-copy'].includes(origin?.details?.marker?.kind ?? '');
    const files = (observed.get(vmid)?.details ?? origin?.details)?.needs.files ?? [];
    return files.map((file) => ({ ...file, source, node, isHome: !isCopy && origin?.node === node }));
  });
}

/** Returns, for each file, a warning about the nodes that lack it and a note about those that cannot be checked. */
export function findSnippetProblems(
  uses: readonly SnippetUse[],
  observation: Pick<ClusterObservation, 'storages'>,
  files: ClusterFacts['files'],
): ScanFinding[] {
  const storages = createStorageMap(observation.storages);
  const facts = { ...unknownFacts, files };
  return [...Map.groupBy(uses, ({ volume }) => volume).values()].flatMap((group) => {
    const states = Object.groupBy(group, (use) => getFileAvailability(use, { ...use, facts, storages }));
    const { PRESENT: present = [], MISSING: missing = [], UNKNOWN: unknown = [] } = states;
    const homes = unknown.filter(({ isHome }) => isHome);
    const unchecked = unknown.filter(
      ({ node, storage }) =>
        storages.find(node, storage)?.shared === false && !homes.some((home) => home.node === node),
    );
    const holder = [...present, ...homes][0]?.node;
    return [
      ...describeProblem(missing, { isMissing: true, holder, storages }),
      ...describeProblem(unchecked, { isMissing: false, holder, storages }),
    ];
  });
}

/** @param facts.holder - A node that has the file, if one is known. */
function describeProblem(
  uses: readonly SnippetUse[],
  { isMissing, holder, storages }: { isMissing: boolean; holder: string | undefined; storages: StorageMap },
): ScanFinding[] {
  if (!uses[0]) return [];
  const { volume, storage, key } = uses[0];
  const nodes = [...new Set(uses.map(({ node }) => node))].sort();
  const sources = [...new Set(uses.map(({ source }) => source))];
  const describe = (max: number) => {
    const [templates, where] = [formatList(sources.map(formatTemplate), max), formatList(nodes, max)];
    return isMissing
      ? `Clones of ${templates} cannot start on ${where}, because ${volume} (${key}) is missing there`
      : `Clones of ${templates} start on ${where} only if ${volume} (${key}) is there. Template Hub can neither list nor copy it`;
  };
  const reachable = nodes.filter((node) => storages.find(node, storage));
  const from = holder ?? reachable[0];
  const copy = holder
    ? 'Copy the file'
    : `Put the file on ${from ?? 'a storage of these nodes'} yourself, and copy it from there`;
  const finding: ScanFinding = {
    kind: 'DEGRADED',
    severity: isMissing ? 'WARNING' : 'INFO',
    code: isMissing ? 'SNIPPET_MISSING' : 'SNIPPET_NOT_CHECKED',
    subject: `snippet ${volume}`,
    title: isMissing ? 'Snippet missing' : 'Snippet not copied',
    summary: describe(2),
    message: describe(Infinity),
    advice: `${copy}, or move it to shared storage`,
    nodes,
    vmids: sources.map(({ vmid }) => vmid),
    shellSteps: reachable
      .filter((node) => node !== from)
      .map((node) => ({ node: from ?? null, command: formatCopyCommand(volume, node) })),
  };
  return [finding];
}

/** A storage has the same path on every node. A node's own version of the file is kept. */
function formatCopyCommand(volume: string, node: string): string {
  return `f=$(pvesm path ${quoteShell(volume)}) && rsync -a --ignore-existing "$f" ${quoteShell(node)}:"$f"`;
}

/** Notes the files that cannot be checked on the nodes of a plan. The plan itself warns about missing ones. */
export function checkSnippets({ placements, input }: Plan & { input: PlanInput }): CheckResult[] {
  const { originals, observation, facts = unknownFacts } = input;
  const sources = new Map(originals.map((original) => [original.vmid, original]));
  const served = placements.flatMap(({ sourceVmid, node, vmid, status, reason }) => {
    const source = sources.get(sourceVmid);
    const isServed = status !== 'EXCLUDED' || reason?.code === 'SHARED_STORAGE';
    return source && isServed ? { source, node, vmid: vmid ?? sourceVmid } : [];
  });
  return findSnippetProblems(listSnippetUses(served, observation.templates), observation, facts.files)
    .filter(({ severity }) => severity === 'INFO')
    .map(({ code, message, advice, shellSteps = [] }) => {
      const commands = shellSteps.map(({ node, command }) => onNode(node ?? '', command));
      return reportOn('snippets').note(code, `${message}. ${advice}`, commands);
    });
}
