/** Reads from the task history whether a new original came straight from a backup, which `isNewer` needs to know. */
import type { TemplateHistory } from '../../../prisma/types.ts';
import { readPrivileges } from '../../proxmox/endpoints/access.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import { requiredTo } from '../../proxmox/privileges.ts';
import type { Database } from '../../store/database.ts';
import { isSameBase } from '../lineage/profile.ts';
import { hasNewDisk } from '../new-disks.ts';
import type { ClusterObservation, ObservedTemplate } from '../observation.ts';
import type { ProofContext } from './first-use.ts';
import { decideHistory, findConversionTime, readLifecycle } from './lifecycle.ts';
import type { EvidenceRow } from './rules.ts';

type HistoryContext = Pick<ProofContext, 'store' | 'client' | 'signal'>;
type History = Pick<ObservedTemplate, 'history' | 'convertedAt'>;

const unknownHistory: History = { history: 'UNKNOWN' };

/**
 * Sets `history` on the originals that are new or have other disks. It is read at once, because old tasks expire.
 * If a request fails, `history` stays unset, and the next scan repeats the request for a newly discovered template.
 *
 * @param rows - The rows of the templates, by VMID.
 */
export async function addHistories(
  context: HistoryContext,
  observation: ClusterObservation,
  rows: ReadonlyMap<number, EvidenceRow | undefined>,
): Promise<ClusterObservation> {
  const { clusterId, templates } = observation;
  const unread = templates.filter((template) => needsHistory(template, rows.get(template.vmid)));
  if (unread.length === 0) return observation;
  const { prisma } = context.store;
  const previousScanAt = await readPreviousScanTime(prisma, clusterId);
  // The history matters only for a template that came after another, so the first scan saves the requests.
  const isFirstScan =
    previousScanAt === undefined && (await prisma.template.count({ where: { clusterId } })) === 0;
  const histories = new Map<number, History>();
  for (const [node, onNode] of Map.groupBy(unread, (template) => template.node)) {
    const isReadable = !isFirstScan && (await canListAllTasks(context, node));
    if (isReadable === undefined) continue;
    for (const template of onNode) {
      const history = isReadable ? await readHistory(context, template, observation) : unknownHistory;
      // Further requests to the node would probably fail too, and each could take until its timeout.
      if (history === undefined) break;
      histories.set(template.vmid, history);
    }
  }
  return {
    ...observation,
    templates: templates.map((template) => {
      const { history, convertedAt } = histories.get(template.vmid) ?? {};
      const row = rows.get(template.vmid);
      return {
        ...template,
        history,
        convertedAt,
        previousScanAt: needsHistory(template, row) ? previousScanAt : undefined,
        mayBeBackup: needsHistory(template, row) && mayBeBackup(template, row, history),
      };
    }),
  };
}

/** Scans that saw no guests, for lack of a connection or of privileges, do not count. */
async function readPreviousScanTime(prisma: Database, id: string): Promise<number | undefined> {
  const cluster = await prisma.cluster.findUnique({
    where: { id },
    select: { firstScanAt: true, lastScanAt: true },
  });
  return cluster?.firstScanAt ? cluster.lastScanAt?.getTime() : undefined;
}

function needsHistory(template: ObservedTemplate, row: EvidenceRow | undefined): boolean {
  const { isRead, details } = template;
  const isCopy = details?.marker !== undefined && details.marker.kind !== 'original';
  if (!isRead || !details || isCopy || isSameBase(details, row)) return false;
  if (row?.generation !== details.generation) return true;
  return !row.isReplica && (row.history === null || row.node !== template.node || hasNewDisk(template, row));
}

/**
 * Returns whether a backup may have replaced the container that `row` describes.
 * A container has no `vmgenid`, so its backup looks like the recorded guest. If it was missing or has a new disk, it
 * is that guest only if the history is known and shows no restore.
 */
function mayBeBackup(
  template: ObservedTemplate,
  row: EvidenceRow | undefined,
  history: TemplateHistory | undefined,
): boolean {
  if (template.kind !== 'lxc' || history === 'CONVERTED') return false;
  if (row === undefined || hasNewDisk(template, row)) return true;
  // ZFS reports no creation times. There, a restore in place shows only in the names of the volumes.
  const hasChanged = row.generation !== null && row.generation !== template.details?.generation;
  return hasChanged && row.diskCreatedAt === null;
}

/**
 * Without Sys.Audit, Proxmox lists only the caller's own tasks (`node_tasks` in pve-manager). Returns undefined if the
 * request fails.
 */
export async function canListAllTasks(
  { client, signal }: Pick<HistoryContext, 'client' | 'signal'>,
  node: string,
): Promise<boolean | undefined> {
  const privileges = await ignoreProxmoxError(readPrivileges(client, [`/nodes/${node}`], signal));
  return privileges?.has(requiredTo.readCluster);
}

/** Reads whether a template was restored or converted. Returns undefined if a request fails. */
async function readHistory(...request: Parameters<typeof readLifecycle>): Promise<History | undefined> {
  const lifecycle = await readLifecycle(...request);
  if (!lifecycle) return undefined;
  const history = decideHistory(lifecycle);
  return { history, convertedAt: history === 'CONVERTED' ? findConversionTime(lifecycle.tasks) : undefined };
}
