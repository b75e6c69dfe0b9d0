import type { VmidRule } from '../../domain/vmid-rule.ts';
import {
  checkRemoval,
  describeHidden,
  fingerprintGuest,
  inspectProvenVmid,
  type PresentGuest,
} from '../../guests/index.ts';
import { isMarkedFor } from '../../inventory/lineage/marker.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { readPrivileges } from '../../proxmox/endpoints/access.ts';
import { getVersion } from '../../proxmox/endpoints/nodes.ts';
import { getVmidRule } from '../../proxmox/endpoints/vmids.ts';
import { requiredTo } from '../../proxmox/privileges.ts';
import { hasBehavior } from '../../proxmox/versions.ts';
import { getRetryingClient, type ClassContext, type DeployableClass } from './context.ts';
import { ClassError } from './errors.ts';
import { loadClassFacts } from './fact-loader.ts';
import { inspectClassGuest } from './guest-inspection.ts';
import { matchesCreatedGuest } from './identity.ts';
import { addPendingRemovals } from './plan/deletion.ts';
import type { MachineFacts } from './plan/facts.ts';
import {
  createResetError,
  findOlderBases,
  nameUser,
  planReset,
  selectMachines,
  type ResetRequest,
} from './plan/reset.ts';
import type { GuestPlan } from './plan/types.ts';
import { readPreservedSettings } from './preserved-settings.ts';
import { assertNoneMissing, assertStudentPrivileges, toGuestNeeds } from './privileges.ts';
import { planWithUsableVmids } from './vmid-reservations.ts';

/**
 * Plans a reset, and checks that every guest can be deleted and then created with the same settings.
 *
 * @throws {ClassError} `RESET_BLOCKED`, `PRIVILEGE_MISSING`, or an error of `planReset`.
 */
export async function loadResetPlan(
  context: ClassContext,
  classRow: DeployableClass,
  request: ResetRequest,
): Promise<GuestPlan> {
  const client = getRetryingClient(context, classRow.clusterId);
  const loaded = await loadClassFacts(context, classRow);
  const students = selectMachines(loaded, request);
  // A node that was too slow to give its version must not escape the checks.
  const scanned = loaded.nodes.flatMap(({ name, version }) => (version ? [[name, version] as const] : []));
  const versions = new Map([...scanned, ...loaded.cluster.versions]);
  const vmidRule = await requireVmidRule(client, students, versions);
  const facts = { ...loaded, cluster: { ...loaded.cluster, versions, vmidRule } };
  const guests = await Promise.all(students.map((student) => readStudentGuest(context, classRow, student)));
  const bases = await Promise.all(
    findOlderBases(facts).map(
      async ({ vmid }) => [vmid, await inspectClassGuest(client, { vmid, owner: classRow })] as const,
    ),
  );
  const inspections = new Map(bases);
  for (const guest of guests)
    inspections.set(guest.address.vmid, { status: 'OURS', fingerprint: fingerprintGuest(guest) });
  const plan = await planWithUsableVmids(client, facts, (known) =>
    planReset(known, { ...request, inspections }),
  );

  const needs = (await readPreservedSettings(client, guests)).map(toGuestNeeds);
  await assertStudentPrivileges(context, classRow, { ...plan, roster: facts.roster }, needs);
  const blockers = await Promise.all(guests.map((guest) => checkRemoval({ client, guest, stop: true })));
  for (const [index, student] of students.entries()) {
    const blocker = blockers[index];
    if (blocker) throw createResetError(student, blocker.message);
  }
  return addPendingRemovals(plan, facts.pendingRemovals);
}

/**
 * Reads the datacenter's rule for VMIDs, without which nobody knows whether a deleted guest can be made again. While the
 * guest exists, Proxmox says only that its VMID is in use.
 *
 * @param versions - The version of each node.
 * @throws {ClassError} `PRIVILEGE_MISSING` or `RESET_BLOCKED` if Proxmox may have such a rule, and would hide it.
 */
async function requireVmidRule(
  client: ProxmoxClient,
  machines: readonly MachineFacts[],
  versions: ReadonlyMap<string, string>,
): Promise<VmidRule | undefined> {
  const { version } = await getVersion(client);
  if (hasBehavior(version, 'nextIdFlags')) {
    const held = await readPrivileges(client, ['/']);
    const privileges = held.has(requiredTo.readCluster) ? [] : [requiredTo.readCluster];
    await assertNoneMissing(client, [{ path: '/', privileges }]);
  } else {
    // An older node omits an option with flags that it does not know (`parse_config` in pve-common).
    const upgraded = machines.find(({ node }) => hasBehavior(versions.get(node) ?? version, 'nextIdFlags'));
    if (upgraded) {
      const reason = `Node ${upgraded.node} can forbid VMIDs, but the node that answers Template Hub runs Proxmox VE ${version}, which does not show whether it does. Upgrade that node, or list an upgraded one first in the cluster's "host".`;
      throw createResetError(upgraded, reason);
    }
  }
  return getVmidRule(client);
}

async function readStudentGuest(
  context: ClassContext,
  classRow: DeployableClass,
  student: MachineFacts,
): Promise<PresentGuest> {
  const { id: classId, clusterId } = classRow;
  const { store } = context;
  const { vmid, number } = student;
  const guest = await inspectProvenVmid({ store, client: getRetryingClient(context, clusterId) }, vmid);
  if (guest.state === 'hidden') throw createResetError(student, describeHidden(vmid).message);
  if (guest.state === 'absent')
    throw createResetError(student, `Guest ${vmid} no longer exists. Deploy the class to create it again.`);
  const isOwn =
    isMarkedFor(guest.marker, classRow) || (await matchesCreatedGuest(store.prisma, classId, guest));
  if (isOwn && !guest.config.template) return guest;
  const message = `Cannot reset guest ${vmid} of ${nameUser(number)} because it was replaced or converted to a template. If it is not needed, delete it in Proxmox and deploy the class.`;
  throw new ClassError('NOT_MANAGED', message, { field: ['numbers'] });
}
