/**
 * The assertion that the workflows and the people campaign apply to every problem that they read: its advice is short
 * and safe. It reads the printed commands, and judges what they would delete by the simulator's disks.
 */
import { isDeepStrictEqual } from 'node:util';
import { parseMarker } from '../../../src/inventory/lineage/marker.ts';
import type { SimulatorState } from '../../../src/simulator/state.ts';
import { listDisks, listGuests } from '../../campaigns/fault/sweep/world.ts';
import { splitGuard, type Advice, type Remedy } from '../../support/remedies.ts';
import type { ImageCopy } from './lab.ts';

const maxSummaryWords = 40;

const bannedFromSummaries = {
  'a command': /\b(?:template-hub|qm|pct|pvesm|pvesh|pveum|pvecm|systemctl) [a-z]|\s--[a-z]/,
  'a request path': /\b(?:GET|POST|PUT|DELETE) \/|\/api2\/|\/(?:nodes|cluster)\/\w/,
  'a fingerprint': /(?:[\da-f]{2}:){7}|[\da-f]{40}/i,
  'an ISO timestamp': /\d{4}-\d\d-\d\dT\d\d/,
};

/** The problems of a copy that does not fit on a storage. */
const shortageCodes = new Set(['NO_SPACE', 'NO_SPACE_ON_SOURCE']);

export function listImageCopies(state: SimulatorState): ImageCopy[] {
  return listGuests(state).flatMap((guest) => {
    const { clusterId, vmid, template, config } = guest;
    const volumes = listDisks(state, guest).map(({ volume }) => volume);
    const label = volumes[0]?.image;
    if (!template || label === undefined || volumes.includes(undefined)) return [];
    const kind = parseMarker(config['description'], vmid)?.kind;
    const bytes = volumes.reduce((sum, volume) => sum + (volume?.size ?? 0), 0);
    return { clusterId, vmid, label, bytes, isOriginal: kind !== 'replica' && kind !== 'link-copy' };
  });
}

/**
 * Describes everything that is wrong with a problem's advice.
 *
 * @param copies - Those of all clusters. Without them, a remedy is believed about whether it deletes last copies.
 */
export function listAdviceDefects(problem: Advice, copies: readonly ImageCopy[] = []): string[] {
  return [
    ...listSummaryDefects(problem).map((defect) => `the summary ${defect}: ${problem.summary}`),
    ...problem.remedies.flatMap((remedy) =>
      listRemedyDefects(problem, remedy, copies).map((defect) => `the remedy "${remedy.label}" ${defect}`),
    ),
    ...listOrderDefects(problem, copies),
  ].map((defect) => `${problem.code}: ${defect}`);
}

/** Describes what a message about a problem leaves out: with a command of the first remedy, it needs its label and caution. */
export function listMessageDefects({ code, remedies: [first] }: Advice, message: string): string[] {
  if (!first?.steps.some(({ command }) => message.includes(command))) return [];
  return [first.label, first.caution ?? '']
    .filter((text) => !message.includes(text))
    .map((text) => `${code}: a message gives a command without "${text}": ${message}`);
}

function listSummaryDefects({ code, summary }: Advice): string[] {
  const defects = [];
  const words = summary.match(/\S+/g)?.length ?? 0;
  if (words === 0 || words > maxSummaryWords) defects.push(`has ${words} words`);
  for (const [name, pattern] of Object.entries(bannedFromSummaries))
    if (pattern.test(summary)) defects.push(`has ${name}`);
  if (shortageCodes.has(code) && readMissingBytes(summary) === undefined)
    defects.push('does not say how much is missing');
  return defects;
}

function readMissingBytes(summary: string): number | undefined {
  const [, amount, unit] = /([\d.]+) ([KMGT])iB is missing/.exec(summary) ?? [];
  return unit === undefined ? undefined : Number(amount) * 1024 ** ('KMGT'.indexOf(unit) + 1);
}

function listRemedyDefects(problem: Advice, remedy: Remedy, copies: readonly ImageCopy[]): string[] {
  const defects = [];
  for (const { command, node } of remedy.steps) {
    if (!isGuarded(command, node)) defects.push(`may hit another guest with the same VMID: ${command}`);
    const isDeletion = listDeletedVmids(command).length > 0 || command.includes('pvesm free ');
    if (isDeletion && !remedy.isDestructive) defects.push('is not marked as destructive');
  }
  const deleted = selectCopies(problem, remedy, copies, listDeletedVmids);
  const freedBytes = deleted.reduce((sum, { bytes }) => sum + bytes, 0);
  if (deleted.length > 0 && freedBytes < (readMissingBytes(problem.summary) ?? 0))
    defects.push('cannot free as much as is missing');
  const left = copies.filter((copy) => !deleted.includes(copy));
  const lost = deleted.find(({ label }) => !left.some((copy) => copy.label === label));
  if (lost && !remedy.deletesLastCopies)
    defects.push(`is not marked, but deletes the last copy of ${lost.label} (${lost.vmid})`);
  if (remedy.deletesLastCopies && !/\b(?:last|only) (?:\w+ )?cop(?:y|ies)\b/.test(remedy.caution ?? ''))
    defects.push('has no caution about the last copies');
  return defects;
}

function listOrderDefects(problem: Advice, copies: readonly ImageCopy[]): string[] {
  const defects = [];
  const [first, ...others] = problem.remedies;
  const printed = problem.commands.map((command) => command.replace(/ # as root on .*/, ''));
  if (!isDeepStrictEqual(printed, first?.steps.map(({ command }) => command) ?? []))
    defects.push('its commands are not those of the first remedy');
  if (first?.deletesLastCopies) defects.push('the first remedy deletes last copies');
  if (first?.steps.some(({ command }) => isPoolChange(command)) && problem.code.startsWith('SAME_NAME'))
    defects.push("the first remedy gives the name to another pool's template");
  const losses = others.filter((remedy) => remedy.deletesLastCopies);
  if (first && losses.length > 0) {
    const atStake = losses.flatMap((remedy) => selectCopies(problem, remedy, copies, listDeletedVmids));
    // Renaming the very template that would otherwise be deleted is the way to keep it, and displaces no other.
    const displaced = selectCopies(problem, first, copies, listRenamedVmids).filter(
      (copy) => !atStake.includes(copy),
    );
    const deleted = selectCopies(problem, first, copies, listDeletedVmids);
    const original = [...deleted, ...displaced].find(({ isOriginal }) => isOriginal);
    if (original) defects.push(`the first remedy decides against the intact original ${original.vmid}`);
  }
  return defects;
}

/** Returns whether a command deletes or unprotects a guest only after a check of that guest's digest or lock has passed. */
function isGuarded(command: string, node: string | null): boolean {
  if (!/\b(?:qm|pct) destroy |--protection 0|--delete protection/.test(command)) return true;
  const { guard, rest } = splitGuard(command);
  if (guard) return guard.node === node && actsOnlyOn(rest, guard.kind === 'lxc' ? 'pct' : 'qm', guard.vmid);
  const [, tool, vmid, whileLocked = ''] =
    /^(qm|pct) config (\d+) \| grep -qx 'lock: [\w-]+' && (.+)$/.exec(command) ?? [];
  return tool !== undefined && actsOnlyOn(whileLocked, tool, Number(vmid));
}

/** Only `&&` may join the commands, because the shell goes on after any other operator. */
function actsOnlyOn(commands: string, tool: string, vmid: number): boolean {
  const pattern = new RegExp(`^${tool} \\w+ ${vmid}(?: [\\w-]+)*$`);
  return commands.split(' && ').every((command) => pattern.test(command));
}

function isPoolChange(command: string): boolean {
  return /^pveum pool modify .*--vms /.test(command);
}

function listDeletedVmids(command: string): number[] {
  const destroyed = command.match(/(?<=\b(?:qm|pct) destroy )\d+/g) ?? [];
  const removed =
    /^template-hub (?:replicate remove|removal approve) ([\d ]*\d)/.exec(command)?.[1]?.split(' ') ?? [];
  return [...destroyed, ...removed].map(Number);
}

function listRenamedVmids(command: string): number[] {
  return command.match(/(?<=\b(?:qm|pct) set )\d+(?= --(?:host)?name )/g)?.map(Number) ?? [];
}

/** Selects the copies whose VMIDs `listVmids` finds in the commands of a remedy. */
function selectCopies(
  problem: Advice,
  { steps }: Remedy,
  copies: readonly ImageCopy[],
  listVmids: (command: string) => number[],
): ImageCopy[] {
  return steps.flatMap(({ command, clusterId }) => {
    const cluster = /--cluster (\S+)/.exec(command)?.[1] ?? clusterId ?? problem.clusterId;
    const vmids = listVmids(command);
    return copies.filter((copy) => copy.clusterId === cluster && vmids.includes(copy.vmid));
  });
}
