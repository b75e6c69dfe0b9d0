/** Reads from the task history whether a new original came straight from a backup, which `isNewer` needs to know. */
import type { TemplateHistory } from '../../../prisma/generated/sqlite/enums.ts';
import { readPrivileges } from '../../proxmox/endpoints/access.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import { requiredTo } from '../../proxmox/privileges.ts';
import { isNewlyDiscovered } from '../lineage/profile.ts';
import type { ClusterObservation, ObservedTemplate } from '../observation.ts';
import { findOrigin } from './clones.ts';
import type { ProofContext } from './first-use.ts';
import type { EvidenceRow } from './rules.ts';

type HistoryContext = Pick<ProofContext, 'store' | 'client' | 'signal'>;

/**
 * Sets `history` on the originals for which none is stored. It is read at once, because old tasks expire and do not
 * migrate with their guest. If a request fails, `history` stays unset and the next scan repeats the request.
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
  // The history matters only for a template that was discovered after another, so the first scan saves the requests.
  const isFirstScan = (await context.store.prisma.template.count({ where: { clusterId } })) === 0;
  const histories = new Map<number, TemplateHistory>();
  for (const [node, onNode] of Map.groupBy(unread, (template) => template.node)) {
    const isReadable = !isFirstScan && (await canListAllTasks(context, node));
    if (isReadable === undefined) continue;
    for (const template of onNode) {
      const history = isReadable ? await readHistory(context, template) : 'UNKNOWN';
      // Further requests to the node would probably fail too, and each could take until its timeout.
      if (history === undefined) break;
      histories.set(template.vmid, history);
    }
  }
  return {
    ...observation,
    templates: templates.map((template) => ({ ...template, history: histories.get(template.vmid) })),
  };
}

function needsHistory(template: ObservedTemplate, row: EvidenceRow | undefined): boolean {
  const { isRead, details } = template;
  if (!isRead || !details || details.marker) return false;
  return isNewlyDiscovered(template, row) || (row?.history === null && !row.isReplica);
}

/**
 * Without Sys.Audit, Proxmox lists only the caller's own tasks (`node_tasks` in pve-manager). Returns undefined if the
 * request fails.
 */
async function canListAllTasks(
  { client, signal }: HistoryContext,
  node: string,
): Promise<boolean | undefined> {
  const privileges = await ignoreProxmoxError(readPrivileges(client, [`/nodes/${node}`], signal));
  return privileges?.has(requiredTo.readCluster);
}

async function readHistory(
  { client, signal }: HistoryContext,
  template: ObservedTemplate,
): Promise<TemplateHistory | undefined> {
  const origin = await findOrigin(client, template, signal);
  return origin && (origin === 'backup' ? 'RESTORED' : 'CONVERTED');
}
