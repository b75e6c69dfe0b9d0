import { isIPv4, isIPv6 } from 'node:net';
import { isProxmoxUser, parseTokenId } from '../../lib/account.ts';
import { splitList } from '../engine/property-string.ts';

/** Checks of named formats: undefined when the value is fine, else the complaint as Proxmox words it. */

type FormatCheck = (value: string) => string | undefined;

const label = '[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?';
const dnsName = new RegExp(`^(?:${label}\\.)*${label}$`);
const storageId = /^[a-z][a-z0-9\-_.]*[a-z0-9]$/i;
const volumeId = /^[a-z][a-z0-9\-_.]*[a-z0-9]:.+$/i;

function matching(pattern: Pick<RegExp, 'test'>, complain: (value: string) => string): FormatCheck {
  return (value) => (pattern.test(value) ? undefined : complain(value));
}

/** A complaint that does not depend on the value. */
function like(test: (value: string) => boolean, what: string): FormatCheck {
  return matching({ test }, () => `value does not look like a valid ${what}\n`);
}

/** Checks for names of one kind: `role name 'a b' contains invalid characters`. */
function naming(what: string): FormatCheck {
  return matching(/^[A-Za-z0-9.\-_]+$/, (value) => `${what} name '${value}' contains invalid characters\n`);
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
    /^(images|rootdir|vztmpl|iso|backup|snippets|import|none)$/,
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

/** Checks a value against a format of the schema; unknown formats accept everything. */
export function checkFormat(format: string, value: string): string | undefined {
  const direct = checks[format];
  if (direct) return direct(value);
  const ofItems = format.endsWith('-list') ? checks[format.slice(0, -'-list'.length)] : undefined;
  return ofItems && findListError(value, ofItems);
}

function findListError(list: string, check: FormatCheck): string | undefined {
  return splitList(list)
    .map((item) => check(item))
    .find((complaint) => complaint !== undefined);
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

/** `a:b`, one storage for all, or `1` for the same ones. */
function checkStoragePair(value: string): string | undefined {
  const parts = /^[^:]+:[^:]+$/.test(value) ? value.split(':') : [value];
  const wrong = value === '1' ? undefined : parts.find((part) => !storageId.test(part));
  if (wrong === undefined) return undefined;
  return `entry '${value}' contains invalid ID - storage ID '${wrong}' contains illegal characters\n\n\n`;
}

/** An address with the length of its network, which has at least 8 bits. */
function isNetwork(text: string, version: 4 | 6): boolean {
  const [, address = '', bits = ''] = /^([^/]+)\/(\d+)$/.exec(text) ?? [];
  const isAddress = version === 4 ? isIPv4(address) : isIPv6(address);
  return isAddress && Number(bits) > 7 && Number(bits) <= (version === 4 ? 32 : 128);
}
