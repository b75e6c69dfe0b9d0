import type { Behaviour } from '../behaviour.ts';
import { applyChanges, parseProperties } from '../engine/property-string.ts';
import { parameterError, serverError } from '../errors.ts';
import { explainForbidden, parseNextId, readNextId } from '../guests/vmids.ts';
import type { ApiCall, Handlers } from './call.ts';

export const datacenterHandlers: Handlers = {
  'GET /cluster/nextid': getNextId,
  'GET /cluster/options': getOptions,
  'PUT /cluster/options': setOptions,
};

/** The options that a caller without Sys.Audit on `/` sees. */
const publicOptions: ReadonlySet<string> = new Set(['console', 'tag-style', 'token-policy']);
/** The members of `next-id` and `token-policy` that are not flags. Proxmox returns them as strings. */
const numericMembers: ReadonlySet<string> = new Set(['lower', 'upper', 'max-lifetime']);

function getNextId({ cluster, node, parameters }: ApiCall): string {
  const vmid = parameters.integer('vmid');
  if (vmid === undefined) return String(findFreeVmid({ cluster, node }));
  if (cluster.guests.get(vmid)) {
    const { enforcesVmids } = cluster.behaviourOn(node);
    throw parameterError({
      vmid: enforcesVmids ? `guest ID ${vmid} is already in use` : `VM ${vmid} already exists`,
    });
  }
  const reason = explainForbidden(cluster, { vmid, node });
  if (reason !== undefined) throw parameterError({ vmid: `${reason}\n` });
  return String(vmid);
}

function findFreeVmid({ cluster, node }: Pick<ApiCall, 'cluster' | 'node'>): number {
  const { lower, upper, unique } = readNextId(cluster, node);
  for (let vmid = lower; vmid < upper; vmid += 1) {
    if (!cluster.guests.get(vmid) && !(unique && cluster.usedVmids.has(vmid))) return vmid;
  }
  throw serverError(`unable to get any free VMID in range [${lower}, ${upper}]`);
}

function getOptions({ cluster, identity, node }: ApiCall): object {
  const behaviour = cluster.behaviourOn(node);
  const canAudit = cluster.permissions.has(identity, '/', 'Sys.Audit');
  const options = [...cluster.options]
    .filter(([key]) => canAudit || publicOptions.has(key))
    .filter(([key, value]) => isUnderstood(behaviour, key, value))
    .map(([key, value]) => [
      key,
      key === 'next-id' || key === 'token-policy' ? serializeMembers(value) : value,
    ]);
  return { ...(canAudit && { description: '' }), 'allowed-tags': [], ...Object.fromEntries(options) };
}

/** A node skips an option that it cannot parse, such as one that a newer node has written. */
function isUnderstood(behaviour: Behaviour, key: string, value: string): boolean {
  if (key === 'token-policy') return behaviour.hasTokenPolicy;
  return key !== 'next-id' || behaviour.enforcesVmids || !/\b(?:enforce|unique)=/.test(value);
}

function serializeMembers(text: string): object {
  const members = [...parseProperties(text, '')];
  return Object.fromEntries(
    members.map(([key, value]) => [key, numericMembers.has(key) ? value : Number(value)]),
  );
}

function setOptions({ cluster, parameters }: ApiCall): null {
  const { lower, upper } = parseNextId(parameters.text('next-id') ?? '');
  if (upper <= lower)
    throw serverError(`next-id: upper boundary (${upper}) must be greater than lower boundary (${lower})`);
  applyChanges(
    cluster.options,
    parameters.entries().filter(([key]) => key !== 'delete'),
  );
  for (const key of parameters.list('delete')) cluster.options.delete(key);
  return null;
}
