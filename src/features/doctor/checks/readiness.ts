/** The rules that find what would make future work fail. They are applied to every scan. */
import { getReserveBytes } from '../../../guests/index.ts';
import type { ClusterObservation, ObservedStorage } from '../../../inventory/observation.ts';
import { quoteShell } from '../../../lib/shell.ts';
import type { Permissions } from '../../../proxmox/endpoints/access.ts';
import { classPrivileges, requiredTo } from '../../../proxmox/privileges.ts';
import { holdsDisks } from '../../../proxmox/storage-types.ts';
import { findNodeExclusion, type ReplicationPolicy } from '../../placements/index.ts';
import type { ScanFinding } from '../scan-findings.ts';
import type { PrivilegeRequirement } from './privilege-requirements.ts';

/** Percentages of a storage's capacity: the warning zone, the least that a thin pool needs, and the hysteresis. */
const margins = { warning: 5, thinPool: 5, recovery: 2 };

/**
 * Reports each storage that holds templates or is a target in the policy, if it is near its reserve (a warning) or
 * at it (an error). The status adds the usage figures, so that a finding stays the same from scan to scan.
 *
 * @param earlier - The previous findings, which end only after some more space has been freed.
 */
export function findLowStorages(
  { storages, templates }: Pick<ClusterObservation, 'storages' | 'templates'>,
  policy: ReplicationPolicy,
  earlier: readonly ScanFinding[],
): ScanFinding[] {
  const disks = templates.flatMap(({ details }) => details?.disks.filter(({ cdrom }) => !cdrom) ?? []);
  const used = new Set([...disks.map(({ storage }) => storage), ...Object.values(policy.storage)]);
  const relevant = storages.filter(
    ({ name, node, active, content }) =>
      active && holdsDisks(content) && used.has(name) && !findNodeExclusion(policy, node),
  );
  return [...Map.groupBy(relevant, ({ name }) => name)].flatMap(([name, group]) => {
    const subject = `storage ${name}`;
    const before = earlier.find((finding) => finding.subject === subject);
    const isThinPool = group[0]?.type === 'lvmthin';
    const reserve = Math.max(policy.reservePercent, isThinPool ? margins.thinPool : 0);
    const isBelow = (percent: number, wasBelow: boolean, { node, total, available }: ObservedStorage) => {
      const margin = percent + (wasBelow && before?.nodes?.includes(node) ? margins.recovery : 0);
      return !!total && available !== undefined && available <= getReserveBytes(total, reserve + margin);
    };
    const low = group.filter((storage) => isBelow(margins.warning, true, storage));
    if (low.length === 0) return [];
    const isFull = low.some((storage) => isBelow(0, before?.severity === 'ERROR', storage));
    const neededPercent = reserve + (isFull ? 0 : margins.warning) + margins.recovery;
    const risk = isThinPool ? ', and a full thin pool damages the disks in it' : '';
    const nodes = low.map(({ node }) => node).sort();
    const list = `pvesm list ${quoteShell(name)}`;
    return {
      kind: 'DEGRADED',
      code: 'STORAGE_LOW',
      cause: { type: 'storage', storage: name, neededPercent },
      severity: isFull ? 'ERROR' : 'WARNING',
      subject,
      title: isFull ? 'Storage full' : 'Storage almost full',
      message: `Copies stop at its ${reserve}% reserve${risk}. Extend it, or list its volumes to find guests to move or delete`,
      nodes,
      shellSteps: (low[0]?.shared ? nodes.slice(0, 1) : nodes).map((node) => ({ node, command: list })),
    };
  });
}

/** The features that are in use on a cluster. */
export type FeatureUse = Readonly<Record<'replication' | 'links' | 'builds' | 'classes', boolean>>;

const copyPrivileges = [...new Set([...requiredTo.cloneOriginals, ...requiredTo.createReplicas])];
const featureNeeds: readonly (readonly [keyof FeatureUse, path: string, readonly string[]])[] = [
  ['replication', '/vms', copyPrivileges],
  ['replication', '/storage', [requiredTo.allocateDisks]],
  ['links', '/vms', copyPrivileges],
  ['links', '/storage', [requiredTo.allocateDisks]],
  ['builds', '/vms', requiredTo.buildTemplates],
  ['builds', '/storage', [requiredTo.allocateDisks, requiredTo.storeStagingFiles]],
  ['builds', '/nodes', requiredTo.downloadImages],
  ['classes', '/vms', classPrivileges],
];

/**
 * Lists the privileges that the features in use need and that the account has on no guest, storage or node. Each
 * privilege is listed once. Narrow grants count, because only a plan or `template-hub doctor` knows the exact paths.
 *
 * @param pool - The policy's pool, to which the privileges on guests are limited.
 */
export function findMissingFeaturePrivileges(
  use: FeatureUse,
  held: Permissions,
  pool?: string,
): PrivilegeRequirement[] {
  const known = new Set<string>();
  return featureNeeds.flatMap(([purpose, path, needed]) => {
    if (!use[purpose]) return [];
    // Guests and storages also have the privileges of their pool.
    const grants = Object.entries(held).filter(([at]) => at.startsWith(path) || at.startsWith('/pool/'));
    const privileges = needed.filter(
      (privilege) => !known.has(privilege) && !grants.some(([, granted]) => privilege in granted),
    );
    for (const privilege of privileges) known.add(privilege);
    const scope = path === '/vms' && pool ? { path: `/pool/${pool}`, below: false } : { path, below: true };
    const feature = purpose === 'builds' || purpose === 'classes' ? purpose : undefined;
    return privileges.length === 0 ? [] : { ...scope, privileges, purpose, feature };
  });
}
