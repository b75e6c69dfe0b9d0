/**
 * Describes what a clone inherits besides its disks and the settings in `../settings.ts`: the firewall, the cloud-init
 * password, a container's raw `lxc.*` lines and the media in the CD drives. None of these is updated in place, and none
 * is part of the baseline in a copy's notes. Everything here is pure.
 */
import { hash, scryptSync } from 'node:crypto';
import { z } from 'zod';
import { compareStrings } from '../../lib/compare.ts';
import type { GuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import type { FirewallFields, GuestFirewall } from '../../proxmox/endpoints/guest-firewall.ts';
import type { HostRequirements } from '../../proxmox/guests/host-requirements.ts';
import { sortKeys } from '../../proxmox/lenient-schemas.ts';

const valuesSchema = z.record(z.string(), z.string());

/**
 * Digests under the keys in `digestKeys`, and the volume ID of each CD drive under the drive's key. An empty text means
 * that there is no password, raw line or medium. A key is absent if its value could not be read.
 */
export type InheritedValues = Readonly<z.output<typeof valuesSchema>>;

export const digestKeys = ['firewall', 'cipassword', 'lxc'] as const;

const isoSchema = z.object({
  drive: z.string(),
  storage: z.string(),
  volume: z.string(),
  /** In bytes, as it was when the image was inserted. */
  size: z.number().optional(),
  isInBootOrder: z.boolean(),
});

export type InsertedIso = z.output<typeof isoSchema>;

const recordSchema = z.object({
  values: valuesSchema.default({}),
  isos: z.array(isoSchema).default([]),
  /** A copy's own values when they were first read, last matched its source, or were accepted. */
  baseline: valuesSchema.optional(),
  /**
   * Values of the source for which the copy's `baseline` is as good as a match, because a new copy would differ too, or
   * because someone accepted the difference.
   */
  copiedFrom: valuesSchema.optional(),
});

/** The content of `Template.inheritance`. */
export type InheritanceRecord = z.output<typeof recordSchema>;

export type Inheritance = Pick<InheritanceRecord, 'values' | 'isos'>;

export const unknownInheritance: Inheritance = { values: {}, isos: [] };

export function parseInheritance(json: string | null | undefined): InheritanceRecord {
  return json ? recordSchema.parse(JSON.parse(json)) : unknownInheritance;
}

/** Equal records give equal text, so that an unchanged row is not written again. */
export function formatInheritance({ values, isos, baseline, copiedFrom }: InheritanceRecord): string {
  return JSON.stringify({
    values: sortKeys(values),
    isos,
    baseline: baseline && sortKeys(baseline),
    copiedFrom: copiedFrom && sortKeys(copiedFrom),
  });
}

/** Returns what a configuration shows. That is neither the firewall nor, if there is one, the password. */
export function describeInheritance(
  { disks, options, rawLxcLines }: GuestConfig,
  { bootCds = [] }: HostRequirements,
): Inheritance {
  const cds = disks.filter(({ cdrom }) => cdrom);
  const values = {
    ...Object.fromEntries(
      cds.map(({ drive, volume, hostDrive }) => [drive, volume ?? (hostDrive ? 'host' : '')]),
    ),
    lxc: rawLxcLines?.length ? digest(rawLxcLines) : '',
    ...(!('cipassword' in options) && { cipassword: '' }),
  };
  const isos = cds.flatMap(({ drive, storage, volume, size }) => {
    if (storage === undefined || volume === undefined) return [];
    return { drive, storage, volume, size, isInBootOrder: bootCds.some((cd) => cd.drive === drive) };
  });
  return { values, isos };
}

/**
 * Comments are left out like a guest's notes. Proxmox derives the other fields, partly from the datacenter's firewall,
 * so they can differ between clusters.
 */
const ignoredFields = new Set(['comment', 'digest', 'pos', 'errors', 'ipversion']);

/**
 * Hashes a firewall. Only the order of the rules counts, because Proxmox sorts the rest and drops repeated entries
 * whenever it writes the file, as in a remote migration (`save_vmfw_conf` in pve-firewall).
 */
export function digestFirewall({ options, rules, aliases, ipsets }: GuestFirewall): string {
  const formatSet = (items: readonly FirewallFields[]) => [...new Set(items.map(formatFields))].sort();
  const sets = ipsets
    .toSorted((a, b) => compareStrings(a.name, b.name))
    .map(({ name, entries }) => [name, formatSet(entries)]);
  return digest([formatFields(options), rules.map(formatFields), formatSet(aliases), sets]);
}

/**
 * The values that a firewall option has if it is not set. The schema's default for `dhcp` is 0, but the rules treat an
 * unset option as 1 (`vm_option_properties` and `ruleset_create_vm_chain` in pve-firewall).
 */
const defaultFirewallOptions = {
  enable: [0],
  dhcp: [0, 1],
  ipfilter: [0],
  log_level_in: ['nolog'],
  log_level_out: ['nolog'],
  macfilter: [1],
  ndp: [1],
  policy_in: ['DROP'],
  policy_out: ['ACCEPT'],
  radv: [0],
};

let unusedFirewalls: ReadonlySet<string> | undefined;

/**
 * Returns whether a digest is that of a firewall that is off and has only default options, like a guest without a
 * firewall file. A record keeps only the digest, so it is looked up among those of all 1,536 such files.
 */
export function isUnusedFirewall(firewall: string): boolean {
  unusedFirewalls ??= new Set(
    listDefaultOptions().map((options) => digestFirewall({ options, rules: [], aliases: [], ipsets: [] })),
  );
  return unusedFirewalls.has(firewall);
}

function listDefaultOptions(): FirewallFields[] {
  let files: FirewallFields[] = [{}];
  for (const [key, values] of Object.entries(defaultFirewallOptions))
    files = files.flatMap((file) => [file, ...values.map((value) => ({ ...file, [key]: value }))]);
  return files;
}

function formatFields(fields: FirewallFields): string {
  const kept = Object.entries(fields).filter(([key]) => !ignoredFields.has(key));
  return kept
    .map(([key, value]) => `${key}=${String(value)}`)
    .sort()
    .join('\n');
}

/** What Proxmox takes for a hash, and stores unchanged (`update_vm_api` in qemu-server). */
const passwordHash = /^\$(?:[156]|2[ay])\$.+\$./;
const plainPrefix = 'plain:';

/**
 * Hashes a stored cloud-init password. Most are hashes already, whose salt the digest does not reveal. Proxmox stores
 * plain text for Windows and for a password that was set when the VM was created, so that gets a slow hash.
 */
export function digestPassword(password: string): string {
  if (passwordHash.test(password)) return digest(password);
  return plainPrefix + scryptSync(password, 'template-hub cipassword', 8).toString('hex');
}

/** Returns whether a remote migration could have turned the password `sent` into `received`, by hashing it. */
export function mayBeRehashed(sent = '', received = ''): boolean {
  return sent.startsWith(plainPrefix) && isSalted(received);
}

/** Returns whether a result of `digestPassword` is that of a salted hash. */
export function isSalted(password = ''): boolean {
  return password !== '' && !password.startsWith(plainPrefix);
}

function digest(value: unknown): string {
  return hash('sha256', JSON.stringify(value)).slice(0, 16);
}
