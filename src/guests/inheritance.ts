/** What steps check and record of a copy's firewall, password, raw lines and CD media (see `inventory/inheritance/`). */
import { listDifferingDigests } from '../inventory/inheritance/comparison.ts';
import { readFirewall, readInheritedValues, readPassword } from '../inventory/inheritance/reading.ts';
import { parseInheritance, type InheritedValues } from '../inventory/inheritance/values.ts';
import { isCopyRow } from '../inventory/scan/inheritance.ts';
import type { TemplateRow } from '../inventory/template-rows.ts';
import type { StepContext, StepRow } from '../jobs/index.ts';
import type { GuestAddress } from '../proxmox/guests/address.ts';
import type { Database } from '../store/database.ts';
import type { PresentGuest } from './inspection.ts';
import { readCloneState } from './step-state.ts';

/**
 * Returns whether someone has edited the firewall of a copy that is about to be cloned. Scans take a day to notice that,
 * and each new copy would differ from the original again. The edit is recorded, so that the next scan withdraws the copy.
 */
export async function noticeFirewallEdit(
  context: StepContext,
  address: GuestAddress,
  row: TemplateRow,
): Promise<boolean> {
  const record = parseInheritance(row.inheritance);
  if (!isCopyRow(row) || !('firewall' in record.values)) return false;
  const current = await readFirewall(context, address);
  // The baseline still shows an edit that another step has just recorded.
  if (listDifferingDigests(current, record.baseline ?? record.values).length === 0) return false;
  const inheritance = JSON.stringify({ ...record, values: { ...record.values, ...current } });
  // `lastVerifiedAt` prevents a scan that started earlier from overwriting the row.
  const data = { inheritance, lastVerifiedAt: new Date(context.clock.now()) };
  await context.store.prisma.template.update({ where: { id: row.id }, data });
  return true;
}

/** Returns whether a template's cloud-init password is known to be the one that a scan has recorded. */
export async function hasRecordedPassword(
  context: StepContext,
  address: GuestAddress,
  { inheritance }: TemplateRow,
): Promise<boolean> {
  const { cipassword } = await readPassword(context, address);
  return cipassword !== undefined && cipassword === parseInheritance(inheritance).values['cipassword'];
}

/**
 * Reads what a transfer is about to send. The copy may arrive with other values: the target hashes a plain password, and
 * drops the firewall lines that its version does not know (`mtunnel` in qemu-server).
 */
export async function readSentValues(context: StepContext, clone: PresentGuest): Promise<InheritedValues> {
  const { firewall, cipassword } = await readInheritedValues(context, clone);
  return { ...(firewall && { firewall }), ...(cipassword && { cipassword }) };
}

/**
 * Returns `Template.inheritance` for the copy that a step has made. It names the differences that another copy would
 * have too: what a transfer has sent, and the original's ISO images, in case their drives have stayed empty.
 */
export async function describeNewCopy(
  { template }: Pick<Database, 'template'>,
  step: StepRow,
): Promise<string | null> {
  const { sent, recipe } = readCloneState(step);
  if (sent === undefined && recipe.detach.length === 0) return null;
  const source = await template.findFirst({
    where: { clusterId: step.clusterId, vmid: step.sourceVmid, state: { not: 'MISSING' } },
    select: { inheritance: true },
  });
  const ejected = parseInheritance(source?.inheritance).isos.filter(({ drive }) =>
    recipe.detach.includes(drive),
  );
  return JSON.stringify({
    baseline: Object.fromEntries(ejected.map(({ drive }) => [drive, ''])),
    copiedFrom: { ...sent, ...Object.fromEntries(ejected.map(({ drive, volume }) => [drive, volume])) },
  });
}
