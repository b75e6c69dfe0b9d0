/** The `source` of a family: where its cloud image comes from, and how a template is built from the image. */
import { isAbsolute } from 'node:path';
import { unescape } from 'node:querystring';
import { z } from 'zod';
import { vmidRangeSchema } from '../../domain/vmid.ts';
import { isLoopbackAddress } from '../../lib/address-rule.ts';
import { parseCloudConfig } from '../../lib/cloud-config.ts';
import { parseCron } from '../../lib/cron.ts';
import { suggestAlternatives } from '../../lib/suggestions.ts';
import { parseUnambiguousUrl } from '../../lib/url-redaction.ts';
import { maxLength } from '../../lib/validation.ts';
import { imagePresetNames, imagePresets } from './presets.ts';

/** Returns the disk format that a file name implies. Cloud images named `.img`, such as Ubuntu's, are qcow2. */
export function findImageFormat(fileName: string): 'qcow2' | 'raw' | 'vmdk' | undefined {
  const name = fileName.toLowerCase().replace(/\.img$/, '.qcow2');
  return (['qcow2', 'raw', 'vmdk'] as const).find((format) => name.endsWith(`.${format}`));
}

/** Returns the reason why Proxmox cannot import a file with this name, or undefined if it can. */
function validateImageName(fileName: string): string | undefined {
  if (/\.(gz|tgz|xz|txz|zst|bz2|lzo|zip|tar|ova)$/i.test(fileName))
    return 'must not name a compressed image or an archive, because Proxmox cannot import it; use an uncompressed .qcow2, .img, .raw or .vmdk file';
  if (/\.iso$/i.test(fileName))
    return "must not name an ISO file, because installers are not supported; use the distribution's cloud image, which is usually a .qcow2 file";
  return findImageFormat(fileName) ? undefined : 'must end in .qcow2, .img, .raw or .vmdk';
}

/** Returns the reason why a URL is invalid. The reason never repeats the URL, which may hold a secret. */
function validateUrl(text: string): string | undefined {
  const url = /^https?:\/\/[^\s\\\p{Cc}]+$/iu.test(text) ? URL.parse(text) : null;
  if (url === null) return 'must be an http:// or https:// URL';
  if (url.username !== '' || url.password !== '' || parseUnambiguousUrl(text) === undefined)
    return 'must not contain credentials or "@", because the URL appears in logs and template notes';
  return /[?#]/.test(text)
    ? 'must not contain a query or fragment, because the URL appears in logs and template notes'
    : undefined;
}

/** Returns whether responses from the URL could be forged in transit. */
export function isRemoteHttp(text: string | undefined): boolean {
  const url = URL.parse(text ?? '');
  if (url?.protocol !== 'http:') return false;
  return url.hostname !== 'localhost' && !isLoopbackAddress(url.hostname.replaceAll(/[[\]]/g, ''));
}

/** Recognizes the OpenSSH, PEM and PuTTY formats. */
export function isPrivateKey(text: string): boolean {
  return /PRIVATE KEY|PuTTY-User-Key-File/.test(text);
}

/** Returns whether each line is a comment or a public key whose fields are complete (RFC 4253, section 6.6). */
export function arePublicKeys(text: string): boolean {
  return (text.match(/^[^\S\r\n]*[^#\s].*/gm) ?? []).every((key) => {
    const blob = Buffer.from(/(?:^|\s)(?:ssh|ecdsa|sk)-\S+\s+(AAAA\S+)/.exec(key)?.[1] ?? '', 'base64');
    let end = 0;
    while (end + 4 <= blob.length) end += 4 + blob.readUInt32BE(end);
    // Ed25519 keys are the shortest. Certificates have fields without a length.
    return blob.length >= 51 && (end === blob.length || key.includes('-cert-v01@'));
  });
}

function checkedText(validate: (value: string) => string | undefined) {
  return z
    .string()
    .trim()
    .check(maxLength(2000))
    .superRefine((value, context) => {
      const message = validate(value);
      if (message !== undefined) context.addIssue({ code: 'custom', message });
    });
}

const httpUrl = checkedText(validateUrl);
const line = z
  .string()
  .trim()
  .regex(/^[ -~]{1,500}$/, 'must be one line of 1–500 ASCII characters');
const proxmoxId = z
  .string()
  .trim()
  .regex(/^\w[\w.-]{0,99}$/, 'must be 1–100 letters, digits, ".", "_" or "-"');
const sshKeys = z
  .string()
  .trim()
  // `qm config` shows the keys URL-encoded.
  .overwrite((text) => (/\s/.test(text) ? text : unescape(text).trim()))
  .min(1, 'must not be empty')
  .refine((text) => !isPrivateKey(text), 'must contain public keys, not a private key')
  .refine((text) => text === '' || /\s/.test(text), 'must be plain text, such as "ssh-ed25519 AAAA…"');

const keySchema = z
  .strictObject({
    /** The URL of the OpenPGP public key, armored or binary. */
    url: httpUrl.optional(),
    /** The absolute path of the key on the Template Hub server. */
    file: checkedText((path) => (isAbsolute(path) ? undefined : 'must be an absolute path')).optional(),
    /** The fingerprint of the primary key. Spaces and case are ignored. */
    fingerprint: z
      .string()
      .overwrite((text) => text.replaceAll(/\s/g, '').toUpperCase())
      .refine(
        (text) => /^([\dA-F]{40}|[\dA-F]{64})$/.test(text),
        'must be the full fingerprint of the primary key (40 or 64 hexadecimal digits), as shown by "gpg --show-keys"',
      )
      .optional(),
  })
  .refine(({ url, file }) => url === undefined || file === undefined, 'must not have both "url" and "file"');

/** Also accepts Proxmox's spellings, and converts them so that the spelling does not change the recipe. */
const flag = z.union(
  [z.boolean(), z.literal([0, 1]).transform(Boolean), z.stringbool()],
  'must be true, false, 1 or 0',
);

function wholeNumber(range: z.ZodInt) {
  const digits = z.string().regex(/^\d+$/, 'must be a whole number').transform(Number);
  return z.union([range, digits.pipe(range)], 'must be a whole number');
}

/** The Proxmox VM options that an API token can set and that a build does not manage itself. */
const optionsSchema = z.strictObject({
  cpu: line.optional(),
  cores: wholeNumber(z.int().min(1).max(1024)).optional(),
  sockets: wholeNumber(z.int().min(1).max(64)).optional(),
  /** Memory in MiB. */
  memory: z
    .preprocess(
      (value) => (typeof value === 'string' ? value.replace(/^current=/, '') : value),
      wholeNumber(z.int().min(16)),
    )
    .optional(),
  /** Minimum memory in MiB. 0 disables the balloon device. */
  balloon: wholeNumber(z.int().min(0)).optional(),
  numa: flag.optional(),
  /** Whether to use hardware virtualization. Turn it off on nodes that are VMs without nested virtualization. */
  kvm: flag.optional(),
  /** The firmware. With `ovmf` (UEFI), the template gets an EFI disk without Secure Boot keys. */
  bios: z.enum(['seabios', 'ovmf'], 'must be "seabios" or "ovmf" (UEFI)').optional(),
  machine: line.optional(),
  vga: line.optional(),
  /** Whether Proxmox uses the guest agent, or a Proxmox value such as `1,fstrim_cloned_disks=1`. */
  agent: z.union([line, flag], 'must be true, false, 1, 0 or a value such as "enabled=1"').optional(),
  ostype: line.optional(),
  /** The network device, such as `virtio,bridge=vmbr0,tag=20`. */
  net0: line.optional(),
  /** Tags, separated by semicolons. */
  tags: line.optional(),
  ciuser: line.optional(),
  /** Public SSH keys as plain text with one key per line, or as a list. */
  sshkeys: z.union([sshKeys, z.array(sshKeys).min(1, 'must not be empty')]).optional(),
  ipconfig0: line.optional(),
  nameserver: line.optional(),
  searchdomain: line.optional(),
  ciupgrade: flag.optional(),
});

/** An entry is a shell script or an argument list. cloud-init skips null entries. */
const commandsSchema = z
  .array(
    z.union(
      [z.string(), z.array(z.unknown()), z.null()],
      'must be a string or a list; quote a command that contains a colon',
    ),
    'must be a list',
  )
  .nullish();

/** The cloud-config keys that a build merges with generated values. cloud-init validates all other keys in the guest. */
export const mergedKeysSchema = z.object({
  bootcmd: commandsSchema,
  runcmd: commandsSchema,
  packages: z.array(z.unknown(), 'must be a list').nullish(),
});

const cloudConfigForms =
  'must be a mapping, valid YAML text that starts with "#cloud-config", or { file: <path> }';

const cloudConfigValues = z.record(z.string(), z.json(), cloudConfigForms).superRefine((config, context) => {
  const reject = (key: string, message: string) => context.addIssue({ code: 'custom', path: [key], message });
  if ('power_state' in config)
    reject('power_state', 'must not be set, because the build powers the guest off to signal success');
  // The API returns this key in place of a stored cloud-config.
  if ('redacted' in config) reject('redacted', 'is only a placeholder; enter the complete cloud-config');
  // The clusters file and the CLI have already replaced a path with the file's text.
  if ('file' in config)
    reject(
      'file',
      'works only as the sole key, in the clusters file or with "template-hub family save"; send the text instead',
    );
  for (const { path, message } of mergedKeysSchema.safeParse(config).error?.issues ?? [])
    context.addIssue({ code: 'custom', path, message });
});

const cloudConfigSchema = z
  .union([z.string(), z.record(z.string(), z.unknown())], cloudConfigForms)
  .refine(
    (value) => typeof value !== 'string' || !/^\s*##\s*template:/i.test(value),
    'must not be a Jinja template; remove the "## template" line and its variables',
  )
  .transform((value): unknown => (typeof value === 'string' ? parseCloudConfig(value) : value))
  .pipe(cloudConfigValues);

const sourceFields = z.strictObject({
  /** The cluster that builds the templates. */
  cluster: z.string().trim().min(1, 'must not be empty').check(maxLength(200)),
  /** The name of a preset. Exactly one of `image`, `url` and `checksums` is required. */
  image: z
    .enum(imagePresetNames, {
      error: ({ input }) =>
        `must be the name of a preset${suggestAlternatives(typeof input === 'string' ? input.slice(0, 100) : '', imagePresetNames)}`,
    })
    .optional(),
  /** Replaces the publisher's root URL of a preset. The key still comes from the publisher. */
  mirror: httpUrl.optional(),
  /** The URL of a fixed image file. Requires `digest`. */
  url: checkedText((text) => validateUrl(text) ?? validateImageName(text)).optional(),
  /** The digest of the file at `url`: `sha256:<hex>` or `sha512:<hex>`. */
  digest: z
    .string()
    .trim()
    .toLowerCase()
    .refine(
      (text) => /^(sha256:[\da-f]{64}|sha512:[\da-f]{128})$/.test(text),
      'must be "sha256:" and 64 hexadecimal digits, or "sha512:" and 128',
    )
    .optional(),
  /** The URL of a checksum file in GNU or BSD format. The images are in the same directory. */
  checksums: httpUrl.optional(),
  /** A glob for the whole file name in `checksums`. The newest match wins; numbers compare numerically. */
  pattern: checkedText((text) =>
    text.includes('/') ? 'must match a file name, without a directory' : validateImageName(text),
  ).optional(),
  /** The URL of a detached signature of `checksums`. Without it, a file with a `key` must be clear-signed. */
  signature: httpUrl.optional(),
  /** The key that signs the checksums. For a preset, it overrides the key's location or fingerprint. */
  key: keySchema.optional(),
  /** The node that builds the templates. */
  node: proxmoxId.optional(),
  /** The storage for the template's disks. */
  storage: proxmoxId.optional(),
  /** The file-based storage for downloaded images and cloud-init seeds. */
  importStorage: proxmoxId.optional(),
  /** The pool for the templates. */
  pool: z
    .string()
    .trim()
    .regex(/^[\w.-]+(\/[\w.-]+){0,2}$/, 'must be a Proxmox pool name, such as "templates"')
    .optional(),
  /** The VMIDs that builds may use. */
  vmidRange: vmidRangeSchema.optional(),
  /** The minimum disk size in GiB. A larger image keeps its size. */
  diskGiB: z.int().min(1).max(65_536).default(10),
  /** Hardware and cloud-init options that override the defaults. */
  options: optionsSchema.default({}),
  /** Packages to install in the template. */
  packages: z
    .array(
      z
        .string()
        .regex(/^[A-Za-z0-9][\w.+:~=-]{0,199}$/, 'must be a package name, such as "qemu-guest-agent"'),
    )
    .max(500, 'must list at most 500 packages')
    .default([]),
  /** Cloud-config to apply once during the build, as a mapping or as text. It may hold secrets, so it is never shown or logged. */
  cloudConfig: cloudConfigSchema.optional(),
  /** The address of the build's guests on a network without DHCP, in the format of `ipconfig0`. Clones do not inherit it. */
  buildAddress: checkedText((text) => {
    const [, address, gateway = '0.0.0.0'] = /^ip=([^,]+)(?:,gw=(.+))?$/.exec(text) ?? [];
    const isValid = z.cidrv4().safeParse(address).success && z.ipv4().safeParse(gateway).success;
    return isValid
      ? undefined
      : 'must be an IPv4 address and gateway, such as "ip=192.0.2.10/24,gw=192.0.2.1"';
  }).optional(),
  /** Whether a clone must boot before the build becomes a version. */
  bootTest: z.boolean().default(true),
  /** The time limit for each boot, in minutes. */
  timeoutMinutes: z.int().min(1).max(1440).default(20),
  /** A cron expression for checks for a new image. By default, a check runs 24 hours after the last one. */
  schedule: checkedText((text) =>
    // The cron library also accepts a date, which would run only once.
    text.includes(':') || !parseCron(text) ? 'must be a cron expression, such as "0 3 * * *"' : undefined,
  ).optional(),
  /** The image age in days at which the family is reported as stale. A preset has its own default. */
  staleAfterDays: z.int().min(1).max(36_500).optional(),
});

export type ImageSource = z.output<typeof sourceFields>;

interface Conflict {
  readonly path: string[];
  readonly message: string;
}

/** The keys that locate an image, and the keys that apply to each of them. */
const dependentKeys = {
  image: ['mirror', 'key'],
  url: ['digest'],
  checksums: ['pattern', 'signature', 'key'],
} as const;

function* findConflicts(source: ImageSource): Generator<Conflict> {
  const [kind, ...others] = (['image', 'url', 'checksums'] as const).filter(
    (key) => source[key] !== undefined,
  );
  if (kind === undefined || others.length > 0) {
    yield { path: [], message: 'must have exactly one of "image", "url" and "checksums"' };
    return;
  }
  const allowed: readonly string[] = dependentKeys[kind];
  for (const key of new Set(Object.values(dependentKeys).flat()))
    if (source[key] !== undefined && !allowed.includes(key))
      yield { path: [key], message: `cannot be used with "${kind}"` };
  if (kind === 'url' && source.digest === undefined)
    yield { path: ['digest'], message: 'is required with "url", for example "sha256:<hex>"' };
  if (kind === 'checksums') yield* findChecksumConflicts(source);
  if (source.image === undefined || imagePresets[source.image].key !== undefined) return;
  const reason = `because the publisher of ${source.image} does not sign its checksums`;
  if (source.key !== undefined) yield { path: ['key'], message: `cannot be used, ${reason}` };
  if (isRemoteHttp(source.mirror)) yield { path: ['mirror'], message: `must use https://, ${reason}` };
}

function* findChecksumConflicts({ checksums, pattern, signature, key }: ImageSource): Generator<Conflict> {
  if (pattern === undefined)
    yield { path: ['pattern'], message: 'is required with "checksums", for example "image-*.qcow2"' };
  if (key === undefined) {
    if (signature !== undefined) yield { path: ['key'], message: 'is required to verify "signature"' };
    if (isRemoteHttp(checksums))
      yield { path: ['checksums'], message: 'must use https:// unless the file is signed and "key" is set' };
    return;
  }
  if (key.url === undefined && key.file === undefined)
    yield { path: ['key'], message: 'must have "url" or "file"' };
  if (key.fingerprint === undefined)
    yield { path: ['key', 'fingerprint'], message: 'is required, so that a replaced key is detected' };
}

/** Validates a family's `source`. The output is JSON and parses again to the same value. */
export const imageSourceSchema = sourceFields.superRefine((source, context) => {
  for (const conflict of findConflicts(source)) context.addIssue({ code: 'custom', ...conflict });
});
