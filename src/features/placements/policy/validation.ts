import type { SelectableTemplate } from '../../../domain/template-selector.ts';
import { matchesGlob } from '../../../lib/glob.ts';
import { HubError } from '../../../lib/hub-error.ts';
import { didYouMean } from '../../../lib/suggestions.ts';
import { plainMessages } from '../../../lib/validation.ts';
import { replicationPolicySchema, storedPolicySchema, type ReplicationPolicy } from './policy.ts';

export interface PolicyIssue {
  /** Path within the policy, such as `['limits', 'perCluster']`. Empty for the policy as a whole. */
  path: readonly string[];
  message: string;
}

export class InvalidPolicyError extends HubError {
  /** All validation issues. Never empty. */
  readonly issues: readonly PolicyIssue[];

  constructor(issues: readonly PolicyIssue[]) {
    const messages = issues.map(({ path, message }) => `${path.join('.') || 'policy'}: ${message}`);
    super('INVALID_POLICY', `Invalid replication policy: ${messages.join('; ')}`);
    this.issues = issues;
  }
}

/**
 * Validates a policy and applies the defaults.
 *
 * @param replaced - The policy in effect. Its schedule may stay even if it never fires, so that other changes succeed.
 * @throws {InvalidPolicyError} Lists every issue.
 */
export function validatePolicy(input: unknown, replaced?: ReplicationPolicy): ReplicationPolicy {
  const keepsSchedule = replaced !== undefined && Object(input).schedule === replaced.schedule;
  const result = (keepsSchedule ? storedPolicySchema : replicationPolicySchema).safeParse(
    input,
    plainMessages,
  );
  if (result.success) return result.data;
  throw new InvalidPolicyError(
    result.error.issues.map(({ path, message }) => ({ path: path.map(String), message })),
  );
}

/** Warns if a policy has kept a schedule that never fires. */
export function listScheduleWarnings({ schedule }: ReplicationPolicy): string[] {
  if (replicationPolicySchema.shape.schedule.safeParse(schedule).success) return [];
  return [`The policy's schedule "${schedule}" does not recur. Correct it or remove it.`];
}

/** The cluster resources that a policy can refer to. */
export interface ClusterResourceNames {
  readonly nodes: readonly string[];
  readonly storages: readonly string[];
  /** The cluster's original templates. */
  readonly templates: readonly Pick<SelectableTemplate, 'vmid' | 'name'>[];
}

/**
 * Warns about each node, storage or template that the policy names but the cluster does not have, usually
 * because of a typo. If the cluster's list for a resource type is empty, that type is not checked.
 */
export function findUnknownPolicyNames(
  policy: ReplicationPolicy,
  { nodes, storages, templates }: ClusterResourceNames,
): string[] {
  const { include = [], exclude } = policy.nodes;
  const storageNodes = Object.keys(policy.storage).filter((node) => node !== '*');
  const references = [
    ...include.map((name) => ({ key: 'nodes.include', name })),
    ...exclude.map((name) => ({ key: 'nodes.exclude', name })),
    ...storageNodes.map((name) => ({ key: 'storage', name })),
  ];
  return [
    ...references
      .filter(({ name }) => nodes.length > 0 && !nodes.some((node) => matchesGlob(name, node)))
      .map(({ key, name }) => formatUnknownName(key, `node "${name}"`, adviseUnknownNode(name, nodes))),
    ...Object.values(policy.storage)
      .filter((name) => storages.length > 0 && !storages.includes(name))
      .map((name) => formatUnknownName('storage', `storage "${name}"`, didYouMean(name, storages))),
    ...findUnknownTemplates(policy, templates),
  ];
}

/** Nodes are usually numbered, so a name with another number is more likely a removed node than a typo. */
function adviseUnknownNode(name: string, nodes: readonly string[]): string {
  const maskDigits = (text: string) => text.replaceAll(/\d/g, '#');
  const candidates = nodes.filter((node) => maskDigits(node) !== maskDigits(name));
  return didYouMean(name, candidates) || '; correct the name, or remove it if the node has left';
}

/** Matches the templates of every cloud image family, which are named `<family>-YYYYMMDD.N`. */
export const builtTemplates = '*-20??????.*';

/**
 * Finds unknown templates in `templates.include`. Exclusions are not checked, because they may be meant for another
 * cluster. The pattern `builtTemplates` is not checked either, because the setup adds it to the policy before the
 * first cloud image has been built.
 */
function findUnknownTemplates(
  { templates: { include } }: ReplicationPolicy,
  templates: ClusterResourceNames['templates'],
): string[] {
  if (include === undefined || templates.length === 0) return [];
  const names = templates.map(({ name }) => name);
  const key = 'templates.include';
  return [
    ...include.names
      .filter((pattern) => pattern !== builtTemplates && !names.some((name) => matchesGlob(pattern, name)))
      .map((pattern) => formatUnknownName(key, `template "${pattern}"`, didYouMean(pattern, names))),
    ...include.vmids
      .filter((vmid) => !templates.some((template) => template.vmid === vmid))
      .map((vmid) => formatUnknownName(key, `template ${vmid}`, '')),
  ];
}

function formatUnknownName(key: string, resource: string, suggestion: string): string {
  return `The policy's ${key} refers to ${resource}, which does not exist in the cluster${suggestion}`;
}
