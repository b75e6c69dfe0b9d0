import type { Reason } from '../../domain/reason.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { listGuests, type GuestRow } from '../../proxmox/endpoints/guests.ts';
import type { GuestKind } from '../../proxmox/guests/address.ts';
import {
  toScanFailure,
  type ClusterObservation,
  type ObservedGuest,
  type ObservedTemplate,
} from '../observation.ts';
import { confirmAbsentGuests } from './absent-guests.ts';
import { fingerprintRow, type TemplateCache } from './cache.ts';
import { readGuest } from './guests.ts';
import { checkLocks } from './locks.ts';
import { listConflicts, repeatUntilStable, type Pass } from './repetition.ts';
import { addStampReadings } from './stamps.ts';
import { isUnfinished } from './unfinished.ts';
import { checkTemplateVolumes } from './volumes.ts';

export interface ConfirmOptions {
  client: ProxmoxClient;
  observation: ClusterObservation;
  cache: TemplateCache;
  /** Names of the nodes on which the replication plan will create replicas. */
  nodes: readonly string[];
  /** VMIDs of the source templates, whose configurations are reread. */
  sources: readonly number[];
  signal?: AbortSignal;
}

/**
 * Refreshes an observation from the nodes themselves before a plan is executed. `/cluster/resources` lags by about 10
 * s (`pvestatd` in pve-manager), so after a database loss a new replica could otherwise go unnoticed. The caller
 * should plan again with the result.
 */
export async function confirmObservation(options: ConfirmOptions): Promise<ClusterObservation> {
  const { result: withNodes } = await repeatUntilStable(() => confirmNodes(options), options.cache.conflicts);
  const withVolumes = await checkTemplateVolumes(await rereadSources(withNodes, options), options);
  // Rereading a template can discard its tasks and disk usage. Its content stamp needs them, and must be recorded
  // before the template is copied.
  const withStamps = await addStampReadings(withVolumes, {
    ...options,
    known: options.observation.templates,
  });
  const confirmed = await checkLocks(withStamps, options);
  options.cache.guests.pack();
  return confirmed;
}

/** Lists the nodes' guests once. As in a scan, a template that no node lists is gone only if its VMID is free. */
async function confirmNodes(options: ConfirmOptions): Promise<Pass<ClusterObservation>> {
  const { client, observation, nodes, cache, signal } = options;
  const names = observation.nodes.filter(({ name, state }) => nodes.includes(name) && state === 'ONLINE');
  const live = await Promise.all(names.map(({ name }) => confirmNode(name, options)));
  const current = live.reduce(replaceNode, observation);
  const listed = new Set(current.guests.map(({ vmid }) => vmid));
  const absent = observation.templates.map(({ vmid }) => vmid).filter((vmid) => !listed.has(vmid));
  const { free } = await confirmAbsentGuests(client, { vmids: absent, cache, signal });
  const unconfirmed = absent.filter((vmid) => !free.includes(vmid));
  return {
    result: { ...current, gone: [...current.gone, ...free].sort((a, b) => a - b) },
    conflicts: listConflicts(
      live.flatMap(({ templates }) => templates),
      unconfirmed,
    ),
  };
}

/** A node's current guests. If listing them fails, the previous data is kept and `failure` is set. */
interface LiveNode {
  node: string;
  guests: ObservedGuest[];
  templates: ObservedTemplate[];
  failure?: Reason;
}

async function confirmNode(node: string, options: ConfirmOptions): Promise<LiveNode> {
  const { client, observation, signal } = options;
  try {
    const list = async (kind: GuestKind): Promise<LiveRow[]> =>
      (await listGuests(client, { kind, node }, { signal })).map((row) => ({ ...row, kind, node }));
    const lists = await Promise.all([list('qemu'), list('lxc')]);
    const rows = lists.flat();
    // Per-node lists omit the pool, and what the scan learned from the configuration (`GET /nodes/{node}/qemu`).
    const previous = new Map(
      observation.guests.map(({ vmid, pool, builtAt, failure }) => [vmid, { pool, builtAt, failure }]),
    );
    const read = await Promise.all(
      rows.filter(({ template }) => template).map((row) => readTemplate(row, options)),
    );
    const names = new Map(rows.map(({ vmid, name }) => [vmid, name]));
    // The configuration is newer than the list, and decides whether the guest is still a template.
    const templates = read
      .filter(({ isRead, failure }) => isRead || failure)
      .filter(
        ({ vmid, details }) => !isUnfinished({ vmid, name: names.get(vmid) }, details, observation.storages),
      );
    const finished = new Set(templates.map(({ vmid }) => vmid));
    const guests = rows.map((row) => ({
      ...toGuest({ ...row, template: row.template && finished.has(row.vmid) }),
      ...previous.get(row.vmid),
    }));
    const withPools = templates.map((template) => ({
      ...template,
      pool: previous.get(template.vmid)?.pool,
      ...(!previous.has(template.vmid) && { isPoolUnknown: true }),
    }));
    return { node, guests, templates: withPools, failure: templates.find(({ failure }) => failure)?.failure };
  } catch (error) {
    const failure = toScanFailure(error, signal);
    const isOnNode = (guest: { node: string }) => guest.node === node;
    return {
      node,
      guests: observation.guests.filter(isOnNode),
      templates: observation.templates.filter(isOnNode),
      failure,
    };
  }
}

type LiveRow = GuestRow & { kind: GuestKind; node: string };

async function readTemplate(
  row: LiveRow,
  { client, cache, sources, signal }: ConfirmOptions,
): Promise<ObservedTemplate> {
  const { vmid, kind, node, lock, tags } = row;
  const cached = cache.guests.get(vmid);
  const reusable = cached?.details && cached.fingerprint === fingerprintRow(row) && !sources.includes(vmid);
  try {
    const read = reusable ? cached : await readGuest(row, { client, cache, signal });
    return {
      vmid,
      kind,
      node,
      lock,
      name: read.name,
      tags: read.tags,
      isRead: read.details !== undefined,
      details: read.details,
    };
  } catch (error) {
    const failure = toScanFailure(error, signal);
    return { vmid, kind, node, lock, name: row.name ?? `VM ${vmid}`, tags, isRead: false, failure };
  }
}

function toGuest({ vmid, kind, node, name, template, status, lock, tags }: LiveRow): ObservedGuest {
  return { vmid, kind, node, name, template, running: status === 'running', lock, tags };
}

/** Updates a node's guest list in a scan result. Guests that migrated are removed from their old nodes. */
function replaceNode(observation: ClusterObservation, live: LiveNode): ClusterObservation {
  const vmids = new Set(live.guests.map(({ vmid }) => vmid));
  const isUnaffected = (guest: { node: string; vmid: number }) =>
    guest.node !== live.node && !vmids.has(guest.vmid);
  const status = { guests: live.guests.length, listed: live.failure === undefined, failure: live.failure };
  return {
    ...observation,
    nodes: observation.nodes.map((node) => (node.name === live.node ? { ...node, ...status } : node)),
    guests: byVmid([...observation.guests.filter(isUnaffected), ...live.guests]),
    templates: byVmid([...observation.templates.filter(isUnaffected), ...live.templates]),
    gone: observation.gone.filter((vmid) => !live.templates.some((template) => template.vmid === vmid)),
    complete: observation.complete && live.failure === undefined,
  };
}

/**
 * Rereads the source templates that are not on the plan's target nodes, because guest lists may not show that
 * a template was rebuilt.
 */
async function rereadSources(
  observation: ClusterObservation,
  options: ConfirmOptions,
): Promise<ClusterObservation> {
  const { client, cache, sources, nodes, signal } = options;
  const templates = await Promise.all(
    observation.templates.map(async (template) => {
      const { vmid, node, isRead } = template;
      if (!isRead || !sources.includes(vmid) || nodes.includes(node)) return template;
      try {
        const read = await readGuest({ ...template, template: true }, { client, cache, signal });
        cache.guests.delete(vmid);
        return { ...template, isRead: read.details !== undefined, details: read.details };
      } catch (error) {
        return { ...template, isRead: false, details: undefined, failure: toScanFailure(error, signal) };
      }
    }),
  );
  return { ...observation, templates };
}

function byVmid<Guest extends { vmid: number }>(guests: Guest[]): Guest[] {
  return guests.sort((a, b) => a.vmid - b.vmid);
}
