/**
 * The oracle that the campaigns and the workflows share. Once things have settled, each lookup gives the disk that
 * people intended, in the same size, and its clone could start, or else a warning names that template, class or node, and the cause. A
 * warning without a cause fails too. It judges by the simulator, and knows none of Template Hub's rules.
 */
import { z } from 'zod';
import type { ProblemCode } from '../../../src/domain/problem-codes.ts';
import type { Simulator } from '../../../src/simulator/simulator.ts';
import type { ClusterState, GuestState } from '../../../src/simulator/state.ts';
import {
  createStartCheck,
  describeShortfall,
  listOnlineNodes,
  listSources,
  readImage,
  type StartCheck,
} from './disks.ts';

/** The GraphQL selection for `reportedProblemSchema`. `status --json` has these fields too. */
export const reportedProblemFields = 'code severity clusterId nodes vmids message';

export const reportedProblemSchema = z.object({
  code: z.string(),
  severity: z.string(),
  clusterId: z.string().nullable(),
  nodes: z.array(z.string()),
  vmids: z.array(z.int()),
  message: z.string(),
});

export type ReportedProblem = z.output<typeof reportedProblemSchema>;

/** What people mean a template, a channel or a class's base to give in one cluster. */
export interface Intent {
  readonly clusterId: string;
  /** The name of the template, base or family. */
  readonly name: string;
  /** The VMIDs by which a problem may name it, such as that of the original or base. */
  readonly vmids?: readonly number[];
  /** The ID of a base's class. */
  readonly classId?: string | number;
  /** What `Site.describe` must return for the template. Undefined if no lookup may give one. */
  readonly content: string | undefined;
  /** The names under which a tool must find exactly one template for each node in Proxmox. By default, none does. */
  readonly proxmoxNames?: readonly string[];
  /** The nodes that people have chosen to go without it, for example by excluding them. */
  readonly exemptNodes?: readonly string[];
  /** Set in a link's target. A problem may then name the template in the source instead, or a node that it must pass. */
  readonly origin?: Origin;
}

/** Where a template in a link's target comes from. */
export interface Origin extends Pick<Intent, 'clusterId' | 'vmids'> {
  /** The nodes at both ends of its transfer. */
  readonly nodes?: readonly string[];
}

/** A guest that Template Hub has made for a student. No warning excuses other content. */
export interface Student {
  readonly clusterId: string;
  readonly vmid: number;
  readonly content: string;
}

/** Something that people have done or a test has injected, and that still lasts. It justifies its warnings. */
export interface Cause<Wanted extends Intent = Intent> {
  /** The codes of the problems that state this cause. A code may be one that the product has yet to get. */
  readonly codes: readonly (ProblemCode | (string & {}))[];
  /** The words that such a problem must have, such as a privilege or a storage. */
  readonly mentions?: readonly string[];
  /** Returns whether the cause can keep a template from a node. By default, its warnings excuse nothing. */
  readonly affects?: (intent: Wanted, node: string) => boolean;
  /** Set if people may have wanted the result. A note then explains it, and the cause justifies no warning. */
  readonly isChoice?: boolean;
}

/** What the actors have recorded. A node that is off and a missing bridge need no cause, as the simulator shows them. */
export interface Expectations<Wanted extends Intent = Intent> {
  readonly intents: readonly Wanted[];
  readonly students?: readonly Student[];
  readonly causes?: readonly Cause<Wanted>[];
}

/** What a harness provides. */
export interface Site<Wanted extends Intent = Intent> {
  readonly simulator: Pick<Simulator, 'state' | 'snapshot'>;
  /** Returns the VMID that each of Template Hub's lookups gives a node, under the lookup's title. */
  lookUp(intent: Wanted, node: string): Promise<Readonly<Record<string, number | null | undefined>>>;
  /** Describes what matters of a guest. The default is the image on its first disk. */
  describe?(guest: GuestState, cluster: ClusterState): string;
  /** All problems, including notes and acknowledged ones. */
  readonly problems: readonly ReportedProblem[];
}

/** A node on which users do not get what was intended. */
export interface Defect<Wanted extends Intent = Intent> {
  readonly intent: Wanted;
  readonly node: string;
  readonly message: string;
  /** Set if the content is right, but a clone would not start. Holds the log of that start. */
  readonly startLog?: string;
}

export interface Finding {
  /** A defect that no warning explains, a warning without a cause, or a student with other content. */
  readonly kind: 'false_green' | 'false_alarm' | 'wrong_student';
  readonly message: string;
}

/** Lists what is wrong. Call it only once the server has had the time to notice each change, and to do its work. */
export async function judge<Wanted extends Intent>(
  site: Site<Wanted>,
  { intents, students = [], causes = [] }: Expectations<Wanted>,
): Promise<Finding[]> {
  const defects = await listDefects(site, intents);
  const { clusters } = site.simulator.state();
  const alarms = site.problems.filter(({ severity }) => severity !== 'INFO');
  const choices = causes.filter(({ isChoice }) => isChoice);
  const faults = causes.filter(({ isChoice }) => !isChoice);
  const known = [...faults, ...clusters.flatMap(listOutages), ...defects.flatMap(listMissingBridges)];
  const unexplained = defects
    .filter((defect) => !alarms.some((alarm) => explains(alarm, defect, faults)))
    .filter(
      (defect) =>
        defect.startLog !== undefined || !site.problems.some((problem) => explains(problem, defect, choices)),
    );
  const groundless = alarms.filter((alarm) => !known.some((cause) => states(alarm, cause)));
  const listed = alarms.map(({ code }) => code).join(', ') || 'none';
  return [
    ...unexplained.map(({ message }): Finding => ({
      kind: 'false_green',
      message: `${message}, and no warning names it with its cause (warnings: ${listed})`,
    })),
    ...groundless.map(({ severity, code, message }): Finding => ({
      kind: 'false_alarm',
      message: `${severity} ${code} has no cause: ${message}`,
    })),
    ...students.flatMap((student) => checkStudent(site, findCluster(clusters, student), student)),
  ];
}

/** Lists the defects on the online nodes, whether or not they are reported. */
export async function listDefects<Wanted extends Intent>(
  site: Omit<Site<Wanted>, 'problems'>,
  intents: readonly Wanted[],
): Promise<Defect<Wanted>[]> {
  const defects: Defect<Wanted>[] = [];
  for (const [clusterId, local] of Map.groupBy(intents, (intent) => intent.clusterId)) {
    const cluster = findCluster(site.simulator.state().clusters, { clusterId });
    const view = { ...site, cluster, checkStart: createStartCheck(site.simulator, clusterId) };
    for (const intent of local) {
      const served = new Map<string, Set<number>>();
      for (const node of listOnlineNodes(cluster).filter((name) => !intent.exemptNodes?.includes(name)))
        defects.push(...(await checkNode(view, { intent, node }, served.getOrInsert(node, new Set()))));
      defects.push(...checkClonedDisks(cluster, intent, served));
    }
  }
  return defects;
}

interface ClusterView<Wanted extends Intent> extends Pick<Site<Wanted>, 'lookUp' | 'describe'> {
  readonly cluster: ClusterState;
  readonly checkStart: StartCheck;
}

/** Compares the disks that linked clones get from the templates with the intended content, by node. */
function checkClonedDisks<Wanted extends Intent>(
  cluster: ClusterState,
  intent: Wanted,
  served: ReadonlyMap<string, ReadonlySet<number>>,
): Defect<Wanted>[] {
  const peers = cluster.guests.filter(({ vmid }) => served.values().some((vmids) => vmids.has(vmid)));
  return [...served].flatMap(([node, vmids]) =>
    peers
      .filter(({ vmid }) => vmids.has(vmid))
      .flatMap((template) => {
        const shortfall = describeShortfall(cluster, template, peers);
        const message = `${intent.name} on ${node}: a clone of ${template.vmid} gets ${shortfall}`;
        return shortfall === undefined ? [] : { intent, node, message };
      }),
  );
}

/** @param served - Receives the VMIDs of the templates that give the node the intended content. */
async function checkNode<Wanted extends Intent>(
  { cluster, lookUp, checkStart, describe = readImage }: ClusterView<Wanted>,
  { intent, node }: Pick<Defect<Wanted>, 'intent' | 'node'>,
  served: Set<number>,
): Promise<Defect<Wanted>[]> {
  const { name, content, proxmoxNames } = intent;
  const answers = Object.entries(await lookUp(intent, node)).map(([title, vmid]) => ({
    title,
    vmids: vmid ? [vmid] : [],
  }));
  if (proxmoxNames) {
    const vmids = listSources(cluster, proxmoxNames, node).map(({ vmid }) => vmid);
    answers.push({ title: 'its name in Proxmox', vmids });
  }
  const describeTemplate = (vmid: number) => {
    const guest = cluster.guests.find((other) => other.vmid === vmid);
    if (!guest?.template) return `${vmid}, which is no template`;
    const isOnline = listOnlineNodes(cluster).includes(guest.node);
    return isOnline ? describe(guest, cluster) : `${vmid}, whose node is off`;
  };
  const defects: Defect<Wanted>[] = [];
  for (const { title, vmids } of answers) {
    const found = vmids.map(describeTemplate);
    if (found.length <= 1 && found[0] === content) {
      for (const vmid of vmids) served.add(vmid);
      continue;
    }
    const difference = `${found.join(' and ') || 'nothing'} instead of ${content ?? 'nothing'}`;
    defects.push({ intent, node, message: `${name} on ${node}: ${title} gives ${difference}` });
  }
  for (const vmid of served) {
    const startLog = await checkStart(vmid, node);
    const message = `${name} on ${node}: a clone of ${vmid} cannot start (${startLog})`;
    if (startLog !== undefined) defects.push({ intent, node, message, startLog });
  }
  return defects;
}

function checkStudent(
  { describe = readImage }: Pick<Site, 'describe'>,
  cluster: ClusterState,
  { vmid, content }: Student,
): Finding[] {
  const guest = cluster.guests.find((other) => other.vmid === vmid);
  const found = guest ? describe(guest, cluster) : 'nothing';
  if (found === content) return [];
  return [{ kind: 'wrong_student', message: `student ${vmid} has ${found} instead of ${content}` }];
}

function findCluster(clusters: readonly ClusterState[], { clusterId }: { clusterId: string }): ClusterState {
  const cluster = clusters.find(({ id }) => id === clusterId);
  if (!cluster) throw new Error(`The simulator has no cluster ${clusterId}`);
  return cluster;
}

type Statement = Pick<Cause, 'codes' | 'mentions'>;

function listOutages({ nodes }: ClusterState): Statement[] {
  return nodes.flatMap(({ name, online }) => (online ? [] : { codes: ['NODE_OFFLINE'], mentions: [name] }));
}

/** Reads the bridge from Proxmox's error. The problem must name the node too, because bridges are made per node. */
function listMissingBridges({ node, startLog = '' }: Pick<Defect, 'node' | 'startLog'>): Statement[] {
  const bridge = /bridge '([^']+)' does not exist/.exec(startLog)?.[1];
  return bridge === undefined ? [] : [{ codes: ['BRIDGE_MISSING'], mentions: [bridge, node] }];
}

/** Returns whether a problem names the defect's template, class or node, and one of its causes. */
function explains<Wanted extends Intent>(
  problem: ReportedProblem,
  defect: Defect<Wanted>,
  causes: readonly Cause<Wanted>[],
): boolean {
  const { intent, node } = defect;
  const bridges = listMissingBridges(defect);
  const own = bridges.length > 0 ? bridges : causes.filter(({ affects }) => affects?.(intent, node));
  const { origin } = intent;
  const isNamed =
    names(problem, intent) ||
    (origin !== undefined && names(problem, { ...intent, vmids: [], ...origin })) ||
    [node, ...(origin?.nodes ?? [])].some((name) => hasWord(problem, name));
  return isNamed && own.some((cause) => states(problem, cause));
}

function states(problem: ReportedProblem, { codes, mentions = [] }: Statement): boolean {
  return codes.includes(problem.code) && mentions.every((word) => hasWord(problem, word));
}

function names(problem: ReportedProblem, { clusterId, name, vmids = [], classId }: Intent): boolean {
  if ((problem.clusterId ?? clusterId) !== clusterId) return false;
  return (
    hasWord(problem, name) ||
    vmids.some((vmid) => problem.vmids.includes(vmid)) ||
    (classId !== undefined && [`class ${classId}`, `Class ${classId}`].some((text) => hasWord(problem, text)))
  );
}

/** `noble-old` is another word than `noble`. */
function hasWord({ nodes, message }: ReportedProblem, word: string): boolean {
  const escaped = word.replaceAll(/[^\w -]/g, String.raw`\$&`);
  return nodes.includes(word) || new RegExp(`(?<![\\w-])${escaped}(?![\\w-])`).test(message);
}
