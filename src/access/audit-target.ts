import { z } from 'zod';
import { findNamedKind } from './audit-names.ts';
import { redactText } from './redaction.ts';

/** The input fields that identify a resource, with their labels, in display order. */
const labels = {
  name: '',
  id: '',
  key: 'problem',
  classId: 'class',
  runId: 'run',
  family: 'family',
  channel: 'channel',
  version: 'version',
  cluster: 'cluster',
  clusterId: 'cluster',
  fromClusterId: 'from',
  toClusterId: 'to',
  vmid: 'VMID',
  vmids: 'VMID',
  sourceVmids: 'replicas of',
  number: 'student',
  numbers: 'student',
};

const maxListed = 5;
const inputSchema = z.record(z.string(), z.unknown()).catch({});
const valuesSchema = z.array(z.union([z.string(), z.number()])).catch([]);

/**
 * Describes the resources in a mutation input, such as `cluster lab, VMID 9000`. Returns null if there are
 * none.
 */
export function describeAuditTarget(action: string, input: unknown): string | null {
  const fields = inputSchema.parse(input);
  const named: Record<string, unknown> = {
    family: inputSchema.parse(fields['definition'])['name'],
    ...fields,
  };
  // A database ID does not reveal its type, but the action does.
  const id = action.endsWith('Run') ? 'run' : (findNamedKind(action) ?? '');
  const parts = Object.entries({ ...labels, id }).flatMap(([key, label]) => {
    const values = valuesSchema.parse([named[key]].flat());
    if (values.length === 0) return [];
    const more = values.length > maxListed ? ` and ${values.length - maxListed} more` : '';
    const text = values.slice(0, maxListed).join(', ') + more;
    return (/id$/i.test(key) ? describeGlobalId(text) : undefined) ?? `${label} ${text}`.trim();
  });
  return redactText(parts.join(', ')) || null;
}

/** Converts the global ID of `ReplicationRun:7` to `run 7`. */
function describeGlobalId(id: string): string | undefined {
  const [, type, key] =
    /^[A-Za-z]{0,30}([A-Z][a-z]+):(\d+)$/.exec(Buffer.from(id, 'base64').toString()) ?? [];
  return type && `${type.toLowerCase()} ${key}`;
}

/** Returns whether an action only previews a change. */
export function isDryRun(action: string, input: unknown): boolean {
  return action === 'planLinks' || inputSchema.parse(input)['dryRun'] === true;
}
