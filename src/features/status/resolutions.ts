/** Says what is true once an announced problem has ended. A problem can also end without a recovery. */
import type { Storage } from '../../../prisma/types.ts';
import type { ProblemCode } from '../../domain/problem-codes.ts';
import { getDiscriminator, type Problem } from '../../domain/problem.ts';
import { formatTemplate } from '../../inventory/assigned-name.ts';
import { findNodeExclusion, type ClusterEvaluation } from '../placements/index.ts';

/** A problem as it was announced. */
export interface EndedProblem extends Pick<Problem, 'key' | 'clusterId' | 'code' | 'subject' | 'nodes'> {
  readonly kind: string;
  readonly vmid: number | null;
}

export interface PresentState {
  readonly problems: readonly Problem[];
  /** The problem's cluster, if it is configured. */
  readonly cluster: Pick<ClusterEvaluation, 'policy' | 'nodes' | 'originals' | 'bases'> | undefined;
  readonly storages: readonly Pick<Storage, 'node' | 'name' | 'active'>[];
  /** The names of the families that are in use. */
  readonly families: readonly string[];
  /** Whether the cluster has a template with the problem's VMID. */
  readonly hasTemplate: boolean;
  /** The name of the template that has, or last had, the problem's VMID. */
  readonly templateName?: string;
}

export interface Resolution {
  /** False if the problem only became unknown, irrelevant or another problem. */
  readonly recovered: boolean;
  readonly message: string;
}

export function describeResolution(ended: EndedProblem, state: PresentState): Resolution {
  const reason = findOtherEnding(ended, state);
  return { recovered: reason === undefined, message: reason ?? describeRecovery(ended, state) };
}

function findOtherEnding(ended: EndedProblem, state: PresentState): string | undefined {
  const { clusterId, subject, nodes } = ended;
  if (clusterId !== null && !state.cluster) return `Cluster ${clusterId} is no longer configured`;
  if (subject.startsWith('family ') && !state.families.some((name) => subject === `family ${name}`))
    return `The ${subject} is no longer defined`;
  const doubts = nodes.flatMap((node) => findNodeDoubt(node, ended, state) ?? []);
  if (doubts.length > 0) return doubts.join('. ');
  return state.problems.find((problem) => continues(problem, ended))?.message;
}

/** Returns why the end of a problem does not show that one of its nodes has recovered. */
function findNodeDoubt(name: string, { subject, vmid }: EndedProblem, present: PresentState) {
  const { cluster, storages } = present;
  // The nodes of a transfer may belong to the link's target.
  if (!cluster || subject === 'link') return undefined;
  const state = cluster.nodes.find((node) => node.name === name)?.state;
  if (state === undefined) return `${name} is no longer in the cluster`;
  if (state === 'ONLINE' && subject === 'cluster') return undefined;
  const exclusion = findNodeExclusion(cluster.policy, name)?.message;
  if (state !== 'ONLINE') return `${name} is not online. ${exclusion ?? 'It cannot be checked'}`;
  if (exclusion) return exclusion;
  const isActive = storages.some(
    (row) => row.node === name && subject === `storage ${row.name}` && row.active,
  );
  if (subject.startsWith('storage ') && !isActive) return `The ${subject} is not active on ${name}`;
  if (subject !== 'replicas' || !vmid) return undefined;
  const original = [...cluster.originals, ...cluster.bases].find((row) => row.vmid === vmid);
  const placement = original?.placements.find(({ node }) => node === name);
  if (!placement && present.hasTemplate)
    return `${name} no longer needs a copy of ${nameTemplate(vmid, present)}`;
  if (!placement) return `${name} needs no copy, because ${nameTemplate(vmid, present)} was deleted`;
  if (placement.cloneable) return undefined;
  return `${name} cannot clone ${nameTemplate(vmid, present)}: ${placement.reason ?? 'It has no usable copy'}`;
}

function nameTemplate(vmid: number, { templateName: name }: PresentState): string {
  return name === undefined ? `VMID ${vmid}` : formatTemplate({ name, vmid });
}

/** Returns whether a listed problem is the ended one with a lower severity or another code. */
function continues(problem: Problem, ended: EndedProblem): boolean {
  const { key, clusterId, subject, kind, vmid, nodes } = ended;
  if (problem.key === key) return true;
  // Late scans are reported either for each cluster or for all together.
  if (subject === 'scans' && problem.subject === subject) return problem.code !== ended.code;
  if (problem.clusterId !== clusterId || problem.subject !== subject) return false;
  if (vmid) return problem.vmid === vmid;
  if (getDiscriminator(problem) !== getDiscriminator(ended)) return false;
  const isSamePlace =
    nodes.length === 0 ? problem.nodes.length === 0 : nodes.some((node) => problem.nodes.includes(node));
  // Warnings of this kind, such as an expiring token and an expiring certificate, are independent of each other.
  return isSamePlace && problem.kind === kind && kind !== 'DEGRADED';
}

/** Chooses the most specific statement: by code, then by subject, then by kind. */
function describeRecovery(ended: EndedProblem, state: PresentState): string {
  const { clusterId, code, subject, kind, vmid } = ended;
  const nodes = ended.nodes.join(', ');
  const template = vmid ? nameTemplate(vmid, state) : 'The template';
  if (subject === 'templates' && vmid && !state.hasTemplate)
    return `${template} has been removed or replaced`;
  const online = nodes ? `${nodes} is online again` : `Cluster ${clusterId} can be scanned again`;
  const byCode: Partial<Record<ProblemCode, string>> = {
    NO_QUORUM: `Cluster ${clusterId} has quorum again`,
    NEVER_SCANNED: `Cluster ${clusterId} has been scanned`,
    SCAN_OVERDUE: `The scan of cluster ${clusterId} is no longer overdue`,
    SCANS_BEHIND: 'The scans are no longer behind',
    RELOAD_REJECTED: 'The change was reloaded or undone, or the server was stopped or restarted',
    WEBHOOK_FAILING: 'The webhook no longer fails',
    PAUSED: `${subject === 'link' ? 'The link' : 'Replication'} is no longer paused`,
    STORAGE_LOW: `Space on ${subject} no longer limits copies to ${nodes}`,
    STORAGE_INACTIVE: `The ${subject} is active again on ${nodes}`,
    ...(subject.startsWith('bridge ') && {
      BRIDGE_MISSING: `No template lacks ${subject} on ${nodes} any more`,
    }),
    CERTIFICATE_EXPIRING: 'No pinned certificate is about to expire',
    TOKEN_EXPIRING: 'The API token in use is not about to expire',
    HUB_TOKEN_EXPIRING: 'The token has been renewed, or is no longer in use',
    PRIVILEGE_MISSING: 'The Proxmox account no longer lacks a privilege for this work',
    ALIAS_BEHIND: `The alias of ${subject} is no longer on a previous version`,
    ALIAS_MISSING: `The alias of ${subject} is no longer missing`,
    ALIAS_TAKEN: `The alias of ${subject} no longer has this conflict`,
    STAGE_FAILING: `The stage "${getDiscriminator(ended)}" works again`,
    RUN_STALLED: 'The run has continued or ended',
    LINK_NAME_DIFFERS: 'The name no longer needs attention, or its link was paused or no longer selects it',
    CLASS_BASE_MISSING: 'The class has a base again, or no longer needs one',
    IMAGE_STALE: `The ${subject} no longer uses a stale image`,
  };
  const bySubject: Partial<Record<string, string>> = {
    replicas: `${template} can be cloned on ${nodes}`,
    link: 'No transfer is held up by this any more',
    tags: 'The tags no longer need an update',
    leftovers: 'The guest no longer needs to be removed',
    volumes: 'The volume no longer needs to be deleted',
    classes: 'The class no longer has missing or leftover guests',
    families: 'No promotion needs confirmation',
    runs: 'A later run has finished without this error',
  };
  const byKind: Partial<Record<string, string>> = {
    UNAVAILABLE:
      subject === 'cluster' ? online : `The channel of ${subject} no longer points to an unusable version`,
    FAILED: `The ${subject} no longer has this failure`,
    BLOCKED: 'Nothing is blocked by this any more',
    DISK_MISSING: `${template} has all its disks`,
    OUTDATED: `${template} is up to date`,
    MODIFIED: `${template} no longer counts as edited`,
    UNVERIFIED: `${template} is verified`,
    DUPLICATED: `${template} is no longer a surplus replica`,
    CONFLICT: 'The templates no longer conflict',
    ORPHANED: 'The replicas have an original again',
    DEGRADED: 'The warning no longer applies',
    PENDING_APPROVAL: 'No removal is waiting for this approval',
    PENDING: 'The work is no longer pending',
  } satisfies Record<Problem['kind'], string>;
  return byCode[code] ?? bySubject[subject] ?? byKind[kind] ?? 'The problem no longer occurs';
}
