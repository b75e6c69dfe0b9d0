import { isIPv4, isIPv6 } from 'node:net';
import { isProxmoxUser, parseTokenId } from '../../domain/account.ts';
import { splitList } from '../engine/property-string.ts';

/** Returns the Proxmox error message for an invalid value, or undefined for a valid one. */
type FormatCheck = (value: string) => string | undefined;

const label = '[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?';
const dnsName = new RegExp(`^(?:${label}\\.)*${label}$`);
const storageId = /^[a-z][a-z0-9\-_.]*[a-z0-9]$/i;
const volumeId = /^[a-z][a-z0-9\-_.]*[a-z0-9]:.+$/i;

function matching(pattern: Pick<RegExp, 'test'>, formatError: (value: string) => string): FormatCheck {
  return (value) => (pattern.test(value) ? undefined : formatError(value));
}

/** Creates a format validator that reports `value does not look like a valid <kind>`. */
function like(test: (value: string) => boolean, kind: string): FormatCheck {
  return matching({ test }, () => `value does not look like a valid ${kind}\n`);
}

/** Creates a validator that rejects invalid characters in a role or group name. */
function naming(kind: string): FormatCheck {
  return matching(/^[A-Za-z0-9.\-_]+$/, (value) => `${kind} name '${value}' contains invalid characters\n`);
}

const checks: Readonly<Record<string, FormatCheck>> = {
  'pve-vmid': like((value) => /^[1-9][0-9]{2,8}$/.test(value), 'VM ID'),
  'pve-node': like((value) => new RegExp(`^${label}$`).test(value), 'node name'),
  'pve-storage-id': matching(storageId, (value) => `storage ID '${value}' contains illegal characters\n`),
  'dns-name': like((value) => dnsName.test(value), 'DNS name'),
  'pve-poolid': checkPoolName,
  'pve-configid': matching(/^[a-z][a-z0-9_-]+$/i, (value) => `invalid configuration ID '${value}'\n`),
  'pve-tag': matching(/^[a-z0-9_][a-z0-9_\-+.]*$/i, () => 'invalid characters in tag\n'),
  'pve-userid': checkUserName,
  'pve-tokenid': matching(
    { test: (value) => parseTokenId(value) !== undefined },
    (value) => `value '${value}' does not look like a valid token ID\n`,
  ),
  'pve-roleid': naming('role'),
  'pve-groupid': naming('group'),
  'pve-realm': matching(
    /^[A-Za-z][A-Za-z0-9.\-_]+$/,
    (value) => `value does not look like a valid realm: ${value}\n`,
  ),
  'pve-storage-content': matching(
    /^(images|rootdir|vztmpl|iso|backup|snippets|import|none|vm-vol|ct-vol|vm-state)$/,
    (value) => `invalid content type '${value}'\n`,
  ),
  'pve-volume-id': checkVolumeId,
  'pve-volume-id-or-absolute-path': (value) => (value.startsWith('/') ? undefined : checkVolumeId(value)),
  'pve-volume-id-or-qm-path': (value) =>
    /^(?:none$|cdrom$|\/)/.test(value) ? undefined : checkVolumeId(value),
  'storage-pair': checkStoragePair,
  'pve-bridge-id': matching(/^[-_.\w]+$/, (value) => `invalid bridge ID '${value}'\n`),
  'pve-qm-bootdisk': matching(
    /^(?:ide[0-3]|sata[0-5]|scsi(?:[12]?\d|30)|virtio(?:\d|1[0-5])|efidisk0|tpmstate0)$/,
    (value) => `invalid boot disk '${value}'\n`,
  ),
  'pve-qm-bootdev': matching(
    /^(?:ide[0-3]|sata[0-5]|scsi(?:[12]?\d|30)|virtio(?:\d|1[0-5])|net(?:[12]?\d|3[01])|(?:usb|hostpci)\d+)$/,
    (value) => `invalid boot device '${value}'\n`,
  ),
  'pve-startup-order': matching(
    /^(?:\s*(?:(?:order=)?\d+|up=\d+|down=\d+)?(?:,|$))+$/,
    () => 'unable to parse startup options\n',
  ),
  'pve-hotplug-features': (value) =>
    value === '0' || value === '1'
      ? undefined
      : findListError(
          value,
          matching(
            /^(?:network|disk|cpu|memory|usb|cloudinit)$/,
            (item) => `invalid hotplug feature '${item}'\n`,
          ),
        ),
  'pve-cpuset': matching(/^\d+(?:-\d+)?(?:,\d+(?:-\d+)?)*$/, () => 'unable to parse cpuset option\n'),
  'pve-task-status-type': matching(
    /^(?:ok|error|warning|unknown)$/i,
    (value) => `invalid status '${value}'\n`,
  ),
  'disk-size': matching(
    /^\d+(?:\.\d+)?(?:[KMGT](?:iB)?)?$/,
    (value) => `value does not look like a valid disk size: ${value}\n`,
  ),
  urlencoded: matching(/^[-%a-zA-Z0-9_.!~*'()]*$/, (value) => `invalid urlencoded string: ${value}\n`),
  'mac-addr': like((value) => /^[a-f0-9][02468ace](?::[a-f0-9]{2}){5}$/i.test(value), 'unicast MAC address'),
  address: matching(
    { test: (value) => isIPv4(value) || isIPv6(value) || dnsName.test(value) },
    (value) => `value does not look like a valid address: ${value}\n`,
  ),
  ipv4: like(isIPv4, 'IPv4 address'),
  ipv6: like(isIPv6, 'IPv6 address'),
  CIDR: like((value) => isNetwork(value, 4) || isNetwork(value, 6), 'CIDR network'),
  'pve-ipv4-config': like(
    (value) => /^(?:dhcp|manual)$/.test(value) || isNetwork(value, 4),
    'ipv4 network configuration',
  ),
  'pve-ipv6-config': like(
    (value) => /^(?:auto|dhcp|manual)$/.test(value) || isNetwork(value, 6),
    'ipv6 network configuration',
  ),
};

/** Validates a value against a named schema format. Unknown formats accept any value. */
export function checkFormat(format: string, value: string): string | undefined {
  const direct = checks[format];
  if (direct) return direct(value);
  const itemCheck = format.endsWith('-list') ? checks[format.slice(0, -'-list'.length)] : undefined;
  return itemCheck && findListError(value, itemCheck);
}

function findListError(list: string, check: FormatCheck): string | undefined {
  return splitList(list)
    .map((item) => check(item))
    .find((issue) => issue !== undefined);
}

function checkPoolName(value: string): string | undefined {
  if (value.split('/').length > 3) return `pool name '${value}' nested too deeply (max levels = 3)\n`;
  if (/^[A-Za-z0-9.\-_]+(?:\/[A-Za-z0-9.\-_]+){0,2}$/.test(value)) return undefined;
  return `pool name '${value}' contains invalid characters\n`;
}

function checkUserName(value: string): string | undefined {
  if (value.length < 3) return `user name '${value}' is too short\n`;
  if (value.length > 64) return `user name '${value}' is too long (${value.length} > 64)\n`;
  return isProxmoxUser(value) ? undefined : `value '${value}' does not look like a valid user name\n`;
}

function checkVolumeId(value: string): string | undefined {
  return volumeId.test(value) ? undefined : `unable to parse volume ID '${value}'\n`;
}

/** Validates a storage mapping: `source:target`, a target storage, or `1` (keep the storage ID). */
function checkStoragePair(value: string): string | undefined {
  const parts = /^[^:]+:[^:]+$/.test(value) ? value.split(':') : [value];
  const invalid = value === '1' ? undefined : parts.find((part) => !storageId.test(part));
  if (invalid === undefined) return undefined;
  return `entry '${value}' contains invalid ID - storage ID '${invalid}' contains illegal characters\n\n\n`;
}

/** Returns whether the text is in CIDR notation with a prefix length of at least 8 bits. */
function isNetwork(text: string, version: 4 | 6): boolean {
  const [, address = '', bits = ''] = /^([^/]+)\/(\d+)$/.exec(text) ?? [];
  const isAddress = version === 4 ? isIPv4(address) : isIPv6(address);
  return isAddress && Number(bits) > 7 && Number(bits) <= (version === 4 ? 32 : 128);
}
