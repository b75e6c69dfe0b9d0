/**
 * Reduces a guest configuration to the settings that clones inherit, so that a copy can be compared with its
 * original. Only hashes are kept, because values such as `args` can contain secrets.
 */
import { hash } from 'node:crypto';
import { compareStrings } from '../lib/compare.ts';
import { isDriveKey, parseDisk } from '../proxmox/guests/disks.ts';
import { parseProperties } from '../proxmox/guests/host-requirements.ts';

/** Hashes of setting values by configuration key. A network card's bridge has its own key: `net0.bridge`. */
export type Settings = Readonly<Record<string, string>>;

/**
 * Matches the configuration keys that comparisons ignore: keys that are unique to a guest, not inherited by
 * clones, or changed on copies by Template Hub.
 */
const ownKey =
  /^(?:name|hostname|description|tags|template|digest|lock|parent|snaptime|snapstate|vmstate|running.*|meta|vmgenid|protection|onboot|unused\d+)$/;

export const macAddress = /(?:[0-9a-f]{2}:){5}[0-9a-f]{2}/i;

type Options = Readonly<Record<string, string>>;

/** Extracts the inherited settings from a guest's configuration options. */
export function readSettings(options: Options): Settings {
  return hashOptions(withoutAppendedDrives(options));
}

/**
 * Returns a copy's options without a side effect of ejecting an ISO: Proxmox appends the emptied drive to the boot
 * order (`update_vm_api` in qemu-server). Empty CD drives are dropped from the end of the boot order only if the result
 * matches the baseline in the copy's notes exactly, so that a real edit is not hidden.
 */
export function withoutAppendedDrives(options: Options): Options {
  const baseline = readBaselineNote(options['description'] ?? '');
  if (baseline === undefined) return options;
  const candidates = listShorterBootOrders(options).map((boot) => ({ ...options, boot }));
  return candidates.find((earlier) => digestSettings(hashOptions(earlier)) === baseline) ?? options;
}

/** Lists the values that the `boot` setting may have had before ISOs were ejected. Returns undefined if there are none. */
export function readEarlierBootOrders(options: Options): string[] | undefined {
  const orders = listShorterBootOrders(options);
  return orders.length > 0 ? orders.map(digest) : undefined;
}

/** Drops the empty CD drives from the end of the boot order, one by one. */
function listShorterBootOrders(options: Options): string[] {
  const [, boot, drive = ''] = /^(order=.+);(\w+)$/.exec(options['boot'] ?? '') ?? [];
  if (boot === undefined || !options[drive]?.startsWith('none,')) return [];
  return [boot, ...listShorterBootOrders({ ...options, boot })];
}

function hashOptions(options: Options): Settings {
  const entries = Object.entries(options).flatMap(([key, value]) => normalize(key, value));
  return Object.fromEntries(entries.sort(byKey).map(([key, value]) => [key, digest(value)]));
}

/** Removes the parts of an option that cloning and migration change. */
function normalize(key: string, value: string): [string, string][] {
  if (ownKey.test(key)) return [];
  if (isDriveKey(key)) {
    const { cdrom, cloudinit, options } = parseDisk(key, value);
    if (cdrom || cloudinit) return [[key, cdrom ? 'cdrom' : 'cloudinit']];
    return [[key, formatProperties(Object.entries(options), ['size', 'format', 'media'])]];
  }
  if (/^net\d+$/.test(key)) return normalizeCard(key, value);
  if (key !== 'smbios1') return [[key, value.trim()]];
  const properties = formatProperties(parseProperties(value, ''), ['uuid', 'base64']);
  return properties === '' ? [] : [[key, properties]];
}

function normalizeCard(key: string, value: string): [string, string][] {
  const properties = parseProperties(value, 'model');
  // `virtio=<MAC>` is short for `model=virtio,macaddr=<MAC>`.
  const expanded = [...properties].map(([name, text]): [string, string] =>
    /^(?:hwaddr|macaddr|ip6|gw6)$/.test(name) || !macAddress.test(text) ? [name, text] : ['model', name],
  );
  return [
    [key, formatProperties(expanded, ['hwaddr', 'macaddr', 'bridge', 'type'])],
    [`${key}.bridge`, properties.get('bridge') ?? ''],
  ];
}

function formatProperties(
  properties: Iterable<readonly [string, string]>,
  ignored: readonly string[],
): string {
  return [...properties]
    .filter(([name]) => !ignored.includes(name))
    .map(([name, value]) => `${name}=${value}`)
    .sort()
    .join(',');
}

/** Returns the settings with each network device connected to the given bridge. */
export function withBridges(
  settings: Settings,
  networkDevices: readonly { key: string; bridge: string }[],
): Settings {
  return {
    ...settings,
    ...Object.fromEntries(networkDevices.map(({ key, bridge }) => [`${key}.bridge`, digest(bridge)])),
  };
}

/** Applies a bridge mapping in the Proxmox syntax `a:b,c:d` to a guest's configuration options. */
export function mapBridges(options: Options, mapping = ''): Record<string, string> {
  const targets = parseProperties(mapping.replaceAll(':', '='), '');
  const map = (card: string) => card.replace(/(?<=(?:^|,)bridge=)[^,]+/, (name) => targets.get(name) ?? name);
  return Object.fromEntries(
    Object.entries(options).map(([key, value]) => [key, /^net\d+$/.test(key) ? map(value) : value]),
  );
}

/** Lists the configuration keys whose values differ, in sorted order. */
export function diffSettings(first: Settings, second: Settings): string[] {
  const keys = Object.keys({ ...first, ...second }).filter((key) => first[key] !== second[key]);
  return [...new Set(keys.map((key) => key.replace(/\.bridge$/, '')))].sort();
}

/** Hashes all settings to 16 hexadecimal digits, independently of their order. */
export function digestSettings(settings: Settings): string {
  return digest(JSON.stringify(Object.entries(settings).sort(byKey)));
}

function byKey([a]: [string, string], [b]: [string, string]): number {
  return compareStrings(a, b);
}

function digest(text: string): string {
  return hash('sha256', text).slice(0, 16);
}

const baselineLine = /^template-hub-settings: ([0-9a-f]{16})$\n*/m;

/** Returns the digest of the settings that Template Hub last gave a copy, according to the copy's notes. */
export function readBaselineNote(description: string): string | undefined {
  return baselineLine.exec(description)?.[1];
}

/**
 * Lists the keys in which a copy differs. Ignores a hook script that was removed during copying because the
 * target node does not have the file.
 */
export function listDifferences(
  copy: { settings: Settings; description: string },
  expected: Settings,
): string[] {
  const isScriptOmitted = !('hookscript' in copy.settings) && copy.description.includes(omittedScriptNote);
  return diffSettings(copy.settings, expected).filter((key) => key !== 'hookscript' || !isScriptOmitted);
}

/** The line that a copy's notes contain if its hook script was removed on purpose. */
export const omittedScriptNote = "Template Hub removed the original's hook script from this copy.";

/** Reduces a copy's notes to the lines that Template Hub wrote about its settings. */
export function keepSettingsNotes(description: string): string {
  const omitted = description.includes(omittedScriptNote) ? omittedScriptNote : '';
  return `${baselineLine.exec(description)?.[0].trim() ?? ''}\n${omitted}`.trim();
}

/** Records a digest of the settings in a guest's notes, or removes the digest if `settings` is undefined. */
export function writeBaselineNote(description: string, settings: Settings | undefined): string {
  const line = settings ? `template-hub-settings: ${digestSettings(settings)}\n\n` : '';
  if (baselineLine.test(description)) return description.replace(baselineLine, line).trimEnd();
  return settings ? `${description.trimEnd()}\n\n${line}`.trim() : description;
}
