/** Phases that give a student's or teacher's guest its VMID, MAC addresses and permissions. */
import type { Reason } from '../../../domain/reason.ts';
import { mayReuseVmid } from '../../../domain/vmid-rule.ts';
import {
  assertPredecessorsDone,
  allocatePhase,
  completeStep,
  configurePhase,
  findOwnGuest,
  fingerprintGuest,
  formatCloneState,
  inspectVmid,
  readCloneState,
  readRemoveOptions,
  requireVmid,
  type PresentGuest,
} from '../../../guests/index.ts';
import { fingerprintMachine } from '../../../inventory/lineage/generation.ts';
import { StepFailure, type StepContext, type StepRow } from '../../../jobs/index.ts';
import { quoteShell } from '../../../lib/shell.ts';
import {
  findMissingGuestPrivileges,
  addAclEntry,
  listPools,
  type AclEntry,
} from '../../../proxmox/endpoints/access.ts';
import { updateGuestConfig } from '../../../proxmox/endpoints/guest-config.ts';
import { getVmidRule, isVmidUsable } from '../../../proxmox/endpoints/vmids.ts';
import { isProxmoxError } from '../../../proxmox/errors.ts';
import { isOwnUser, readAccessRules, toAclEntry } from '../access.ts';
import { createRetryingClient } from '../context.ts';
import { parseClassSettings, type ClassSettings, type MachineRow } from '../model.ts';
import { switchToDhcp } from '../plan/addresses.ts';
import { applyMacAddresses, parsePreservedSettings, readPreservedSettings } from '../preserved-settings.ts';
import { toGuestNeeds } from '../privileges.ts';
import { findMachineRow, recordClassMachine } from './guest-records.ts';

/**
 * Stores the settings of a guest that a reset is about to stop or delete. Does nothing for other removals.
 *
 * @throws {StepFailure} `SOURCE_GONE`, `VMID_FORBIDDEN` or `FORBIDDEN` if the guest could not be created again.
 */
export async function savePreservedSettings(
  { client, journal, signal, store }: StepContext,
  step: StepRow,
  guest: PresentGuest,
): Promise<void> {
  const { reset, classId } = readRemoveOptions(step);
  if (reset === undefined) return;
  const { vmid } = guest.address;
  if (
    reset.baseVmid !== undefined &&
    (await inspectVmid(client, { ...guest.address, vmid: reset.baseVmid }, signal)).state !== 'present'
  ) {
    const message = `Guest ${vmid} was not reset because template ${reset.baseVmid} no longer exists. Request the reset again.`;
    throw new StepFailure('leave', { code: 'SOURCE_GONE', message });
  }
  // The datacenter's rule may have changed since the plan was made.
  const { vmid: nextVmid = vmid } = reset;
  const isAllowed =
    nextVmid === vmid
      ? mayReuseVmid(vmid, await getVmidRule(client, { signal }))
      : await isVmidUsable(client, nextVmid, signal);
  if (!isAllowed) {
    const message = `Guest ${vmid} was not reset because Proxmox would now refuse VMID ${nextVmid} for its new VM. Request the reset again.`;
    throw new StepFailure('leave', { code: 'VMID_FORBIDDEN', message });
  }
  for (const preserved of await readPreservedSettings(client, [guest], signal)) {
    const needs = { ...toGuestNeeds(preserved), pool: preserved.pool ?? reset.pool };
    const missing = await findMissingGuestPrivileges(client, needs, signal);
    if (missing.length > 0) {
      const message = `Guest ${vmid} was not reset because the Proxmox account lacks ${missing.join(', ')}. Request the reset again to see the commands that grant these privileges.`;
      throw new StepFailure('leave', { code: 'FORBIDDEN', message });
    }
    const row = await store.prisma.classMachine.findFirst({ where: { classId, vmid } });
    // The reset itself may have stopped the guest since the previous call.
    const isRunning = (row && parsePreservedSettings(row)?.isRunning) || preserved.isRunning;
    const data = { reservedVmid: nextVmid, savedIdentity: JSON.stringify({ ...preserved, isRunning }) };
    await journal.transaction((database) =>
      database.classMachine.updateMany({ where: { classId, vmid }, data }),
    );
  }
}

/**
 * Delays a step while an earlier step for the same guest is rolled back, because both steps use the same
 * VMID.
 */
export function canStartStudent(
  step: StepRow,
  active: readonly StepRow[],
  blocked: readonly StepRow[],
): boolean {
  const others = [...active, ...blocked.filter(({ kind }) => kind === step.kind)];
  if (step.kind === 'CLASS_TEACHER') return others.every(({ classId }) => classId !== step.classId);
  const { student } = readCloneState(step).recipe;
  return student === undefined || others.every((other) => readCloneState(other).recipe.student !== student);
}

/** Handles the PLANNED phase: claims the reserved VMID and, after a reset, selects the old pool and power state. */
export async function allocateStudentPhase(context: StepContext, step: StepRow): Promise<StepRow> {
  const { client, store, signal } = context;
  const state = readCloneState(step);
  const row = await findMachineRow(store.prisma, step);
  const hasReservation = state.recipe.student !== undefined || step.kind === 'CLASS_TEACHER';
  if (!hasReservation || step.vmid !== null) return allocatePhase(context, step);
  await assertPredecessorsDone(context, step);
  if (row === null || row.state === 'PRESENT') {
    const message = `${step.name} was not created because its user already has a VM or has left the class.`;
    throw new StepFailure('leave', { code: 'STATE_CHANGED', message });
  }
  const { pool: saved, isRunning: start = state.recipe.start } = parsePreservedSettings(row) ?? {};
  const hasPool = saved !== undefined && (await listPools(client, { signal })).includes(saved);
  const recipe = {
    ...state.recipe,
    ...(hasPool && { pool: saved }),
    start,
    vmid: row.reservedVmid ?? undefined,
  };
  return allocatePhase(context, { ...step, parameters: formatCloneState({ ...state, recipe }) });
}

/** Handles the PREPARING phase, which also restores the MAC addresses after a reset and switches to DHCP. */
export async function configureStudentPhase(context: StepContext, step: StepRow): Promise<StepRow> {
  const { client, store, signal } = context;
  const row = await findMachineRow(store.prisma, step);
  const preserved = row && parsePreservedSettings(row);
  const adjust = (await readSettings(context, step)).dhcp ? switchToDhcp : undefined;
  if (!preserved) return configurePhase(context, step, adjust);
  const guest = await findOwnGuest(context, step, ['qmconfig', 'qmclone', 'vzclone']);
  if (guest === undefined) return step;
  const { address, config } = guest;
  const set = applyMacAddresses(config.options, preserved);
  if (Object.keys(set).length > 0)
    await updateGuestConfig(client, address, { set, digest: config.digest, signal });
  // A container's fingerprints depend on its MAC addresses.
  const options = { ...config.options, ...set };
  const parameters = formatCloneState({
    ...readCloneState(step),
    made: fingerprintGuest({ address, config: { ...config, options } }),
    machine: fingerprintMachine(options),
  });
  return configurePhase(context, await context.journal.writeStep(step, { parameters }), adjust);
}

async function readSettings({ store }: StepContext, { classId }: StepRow): Promise<ClassSettings> {
  const row = await store.prisma.class.findUnique({ where: { id: classId ?? 0 } });
  return parseClassSettings(row ?? { settings: '{}' });
}

/** Handles the REGISTERING phase: grants access to the finished guest, then records the guest. */
export async function registerStudentPhase(context: StepContext, step: StepRow): Promise<StepRow> {
  const state = readCloneState(step);
  const row = await findMachineRow(context.store.prisma, step);
  const { teacherAccess } = await readSettings(context, step);
  const named = [row?.proxmoxUser, teacherAccess].flatMap((id) => id || []);
  const rules =
    named.length > 0
      ? await readAccessRules(createRetryingClient(context.client), context.signal)
      : undefined;
  const vmid = requireVmid(step);
  const wanted = named.flatMap((id) =>
    !rules || rules.isExempt(id) ? [] : toAclEntry(vmid, id, rules.role),
  );
  const entries = row ? listAclEntries(row, vmid, wanted) : [];
  // Another guest may have the VMID by now. It must neither be opened to the student nor recorded as theirs.
  if (!(await findOwnGuest(context, step, []))) return step;
  const warnings: Reason[] = [];
  // An entry for Template Hub's own account may restrict that account, so it is added last.
  const rank = ({ id }: AclEntry) => Number(isOwnUser(context.client, id));
  for (const entry of entries.toSorted((left, right) => rank(left) - rank(right))) {
    const isTeacherGroup = entry.type === 'group' && entry.id === teacherAccess;
    const problem = isTeacherGroup ? rules?.findGroupProblem(entry.id) : undefined;
    const message = problem ?? (await grantAccess(context, entry));
    if (message !== undefined) warnings.push({ code: 'ACCESS_NOT_GRANTED', message });
  }
  if (row?.savedIdentity && row.reservedVmid !== step.vmid) {
    const message = `${step.name} now has VMID ${step.vmid}, because VMID ${row.reservedVmid} is forbidden, or used by another guest or a leftover volume.`;
    warnings.push({ code: 'VMID_CHANGED', message });
  }
  return completeStep(context, step, { ...state, warnings, write: recordClassMachine });
}

function listAclEntries(row: MachineRow, vmid: number, wanted: readonly AclEntry[]): AclEntry[] {
  const path = `/vms/${vmid}`;
  const saved = (parsePreservedSettings(row)?.acl ?? []).map((entry) => ({ ...entry, path }));
  // An administrator may have given the student or teacher another role.
  return [...saved, ...wanted.filter((entry) => !saved.some(({ id }) => id === entry.id))];
}

/** Adds an ACL entry. Returns a warning if its user, group, token or role does not exist. */
async function grantAccess(context: StepContext, entry: AclEntry): Promise<string | undefined> {
  const { path, type, id, role, propagate } = entry;
  try {
    await addAclEntry(context.client, entry, { signal: context.signal });
    return undefined;
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    // Privileges that come from a pool cannot be passed on with propagation, which has no effect on a guest.
    if (propagate && error.code === 'PARAMETER') return grantAccess(context, { ...entry, propagate: false });
    if (!/does not exist|no such (?:token|user)/.test(error.message)) throw error;
    return `${id} has no access to ${path} because the ${type} or role ${role} does not exist in Proxmox. Create it, then run: pveum acl modify ${path} -${type} ${quoteShell(id)} -role ${quoteShell(role)}`;
  }
}
