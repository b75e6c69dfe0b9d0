import { matchesGlob } from '../../../lib/glob.ts';
import { HubError } from '../../../lib/hub-error.ts';
import { didYouMean } from '../../../lib/suggestions.ts';
import { replicationPolicySchema, type ReplicationPolicy } from './policy.ts';
import type { SelectableTemplate } from './selection.ts';

/** One thing that is wrong with a policy. */
export interface PolicyIssue {
  /** Keys from the policy on, for example ['limits', 'perCluster']; empty for the policy as a whole. */
  path: readonly string[];
  message: string;
}

/** A policy that cannot be taken as it is written. */
export class InvalidPolicyError extends HubError {
  /** Everything that is wrong with it, at least one fault. */
  readonly faults: readonly PolicyIssue[];

  constructor(faults: readonly PolicyIssue[]) {
    const words = faults.map(({ path, message }) => `${path.join('.') || 'policy'}: ${message}`);
    super('INVALID_POLICY', `The replication policy does not fit. ${words.join('; ')}`);
    this.faults = faults;
  }
}

/** A written policy with its defaults filled in. @throws InvalidPolicyError with all faults at once */
export function validatePolicy(written: unknown): ReplicationPolicy {
  const result = replicationPolicySchema.safeParse(written);
  if (result.success) return result.data;
  throw new InvalidPolicyError(
    result.error.issues.map(({ path, message }) => ({ path: path.map(String), message })),
  );
}

/** What a policy can name of a cluster. */
export interface ClusterResourceNames {
  readonly nodes: readonly string[];
  readonly storages: readonly string[];
  /** Originals. */
  readonly templates: readonly Pick<SelectableTemplate, 'vmid' | 'name'>[];
}

/**
 * Nodes, storages and templates that a policy names and the cluster does not have, a sentence each: mistyped, mostly. Lists that are
 * empty are not known, and nothing follows from them. Pure.
 */
export function findUnknownPolicyNames(
  policy: ReplicationPolicy,
  { nodes, storages, templates }: ClusterResourceNames,
): string[] {
  const { include = [], exclude } = policy.nodes;
  const storageNodes = Object.keys(policy.storage).filter((node) => node !== '*');
  const wanted = [
    ...include.map((name) => ({ key: 'nodes.include', name })),
    ...exclude.map((name) => ({ key: 'nodes.exclude', name })),
    ...storageNodes.map((name) => ({ key: 'storage', name })),
  ];
  return [
    ...wanted
      .filter(({ name }) => nodes.length > 0 && !nodes.some((node) => matchesGlob(name, node)))
      .map(({ key, name }) => formatUnknownName(key, `node "${name}"`, didYouMean(name, nodes))),
    ...Object.values(policy.storage)
      .filter((name) => storages.length > 0 && !storages.includes(name))
      .map((name) => formatUnknownName('storage', `storage "${name}"`, didYouMean(name, storages))),
    ...findUnknownTemplates(policy, templates),
  ];
}

/** What `templates.include` names is meant to be there; what is excluded may be of another cluster. */
function findUnknownTemplates(
  { templates: { include } }: ReplicationPolicy,
  templates: ClusterResourceNames['templates'],
): string[] {
  if (include === undefined || templates.length === 0) return [];
  const names = templates.map(({ name }) => name);
  const key = 'templates.include';
  return [
    ...include.names
      .filter((pattern) => !names.some((name) => matchesGlob(pattern, name)))
      .map((pattern) => formatUnknownName(key, `template "${pattern}"`, didYouMean(pattern, names))),
    ...include.vmids
      .filter((vmid) => !templates.some((template) => template.vmid === vmid))
      .map((vmid) => formatUnknownName(key, `template ${vmid}`, '')),
  ];
}

function formatUnknownName(key: string, what: string, instead: string): string {
  return `The policy's ${key} names ${what}, which the cluster does not have${instead}`;
}
