/** The definition of a family. The output and input types have the same fields, so a client can save what it has read. */
import { z } from 'zod';
import {
  familySchema,
  hideCloudConfig,
  imageSourceSchema,
  toApiDefinition,
} from '../../../features/families/index.ts';
import { dropAllNulls } from '../../../lib/validation.ts';
import { builder } from '../builder.ts';
import { defineOptionEnum, defineOptionTypes } from '../option-types.ts';
import { MutationError } from '../payloads.ts';
import { VmidRange, selectorFields } from '../replication/policy.ts';
import { readSpec } from './types.ts';

const { shape } = familySchema.in;
const text = { output: 'String', input: 'String' } as const;

const SigningKey = defineOptionTypes('ImageSigningKey', imageSourceSchema.shape.key.unwrap(), {
  description: 'The OpenPGP key that signs a checksum file.',
  fields: {
    url: { description: 'URL of the public key.' },
    file: { description: 'Absolute path of the public key on the Template Hub server.' },
    fingerprint: { description: 'Full fingerprint of the primary key.' },
  },
});

const VmOptions = defineOptionTypes('ImageVmOptions', imageSourceSchema.shape.options.unwrap(), {
  description: 'Proxmox VM options of a built template. An option that is not set has its default.',
  fields: {
    cpu: { description: 'CPU type, such as `host`.' },
    cores: { description: 'Number of cores per socket.' },
    sockets: { description: 'Number of CPU sockets.' },
    memory: { description: 'Memory in MiB.' },
    balloon: { description: 'Minimum memory in MiB. 0 disables the balloon device.' },
    numa: { description: 'Whether to enable NUMA.' },
    kvm: { description: 'Whether to use hardware virtualization.' },
    bios: { type: text, description: 'The firmware: `seabios` or `ovmf` (UEFI).' },
    machine: { description: 'Machine type, such as `q35`.' },
    vga: { description: 'Display type.' },
    agent: {
      description: 'The guest agent: `true`, `false` or a Proxmox value such as `1,fstrim_cloned_disks=1`.',
    },
    ostype: { description: 'Operating system type, such as `l26`.' },
    net0: { description: 'The network device, such as `virtio,bridge=vmbr0,tag=20`.' },
    tags: { description: 'Tags, separated by semicolons.' },
    ciuser: { description: 'Login user of clones.' },
    sshkeys: { description: 'Public SSH keys, one per line.' },
    ipconfig0: { description: 'IP configuration of clones, such as `ip=dhcp`.' },
    nameserver: { description: 'DNS servers.' },
    searchdomain: { description: 'DNS search domains.' },
    ciupgrade: { description: 'Whether a clone upgrades its packages on its first boot.' },
  },
});

const ImageSource = defineOptionTypes('ImageSource', imageSourceSchema, {
  description:
    'A cloud image, and how templates are built from it. Has exactly one of `image`, `url` and `checksums`.',
  fields: {
    cluster: { description: 'ID of the cluster that builds the templates.' },
    image: { type: text, description: 'Name of a preset from `imagePresets`.' },
    mirror: { description: "Replaces the publisher's root URL of a preset." },
    url: { description: 'URL of a fixed image file. Requires `digest`.' },
    digest: { description: 'Digest of the file at `url`: `sha256:<hex>` or `sha512:<hex>`.' },
    checksums: { description: 'URL of a checksum file. The images are in the same directory.' },
    pattern: { description: 'Glob for the file name in `checksums`. The newest match is used.' },
    signature: { description: 'URL of a detached signature of `checksums`.' },
    key: { type: SigningKey, description: 'The key that signs the checksums.' },
    node: { description: 'The node that builds the templates.' },
    storage: { description: "The storage for the template's disks." },
    importStorage: { description: 'The file-based storage for downloaded images and cloud-init seeds.' },
    pool: { description: 'Resource pool for the templates.' },
    vmidRange: { type: VmidRange, description: 'The VMIDs that builds may use.' },
    diskGiB: { description: 'Minimum disk size in GiB.' },
    options: { type: VmOptions, description: 'Hardware and cloud-init options.' },
    packages: { description: 'Packages to install in the template.' },
    cloudConfig: {
      type: { output: 'JSON', input: 'JSON' },
      description: 'Cloud-config that is applied once during the build.',
      outputNote: 'It may hold secrets, so the value is `{ "redacted": true }`, or null if there is none.',
      inputNote: 'An object or YAML text. `{ "redacted": true }` keeps the stored value.',
    },
    buildAddress: { description: "Static address of the build's guests, in the format of `ipconfig0`." },
    bootTest: { description: 'Whether a clone must boot before the template becomes a version.' },
    timeoutMinutes: { description: 'Time limit for each boot, in minutes.' },
    schedule: { description: 'Cron schedule of the checks for a new image. If not set, they run daily.' },
    staleAfterDays: { description: 'Image age in days at which the family is reported as stale.' },
  },
});

const Originals = defineOptionTypes('FamilyOriginals', shape.originals.unwrap(), {
  description: 'Selects the originals that match any listed name, tag, pool or VMID.',
  fields: { ...selectorFields, clusters: { description: 'If set, limits the selection to these clusters.' } },
});

const VersionSource = defineOptionEnum('VersionSource', {
  description: 'The property of an original from which its version is derived.',
  values: { NAME: 'Its name.', TAG: 'One of its tags.', CREATED: 'Its creation time.' },
});

const VersionRule = defineOptionTypes('VersionRule', shape.version.unwrap().in, {
  description: 'How versions are derived from originals and sorted.',
  fields: {
    from: { type: VersionSource, description: 'The property that holds the version.' },
    pattern: { description: 'RE2 expression for the whole name or tag, with a group named `version`.' },
    order: { description: '`SEMVER`, `DATE`, `NUMBER` or a date format such as `DD-MM-YYYY`.' },
  },
});

const ChannelDisplay = defineOptionEnum<z.output<typeof shape.channels>>('ChannelDisplay', {
  description: 'How channels appear in Proxmox.',
  values: { none: 'Channels add no tags.', tags: 'The templates of each channel get a tag.' },
});

const aliasSchema = z.object({ channel: z.string(), name: z.string() });
const aliasListSchema = z.array(aliasSchema);

const ChannelAlias = defineOptionTypes('ChannelAlias', aliasSchema, {
  description: 'The stable template name of a channel.',
  fields: {
    channel: { description: 'Name of the channel.' },
    name: { description: 'Name in Proxmox. `<node>` stands for the name of the node.' },
  },
});

const Retention = defineOptionTypes('FamilyRetention', shape.keep.unwrap(), {
  description:
    'A version is retired when no channel points to it and it exceeds every limit that is set. A version that a promotion left is kept for seven days, for a rollback.',
  fields: {
    versions: { description: 'Number of most recent versions to keep.' },
    days: { description: 'Number of days to keep a version after it is first seen.' },
  },
});

// The defaults of these options depend on `source`. Here, they only make the output fields non-null.
const defaulted = { aliases: aliasListSchema.default([]), removeOriginals: z.boolean().default(false) };
const restrictedNote = 'Null unless the caller has access to all clusters.';

export const FamilyDefinition = defineOptionTypes(
  'FamilyDefinition',
  { shape: { ...shape, ...defaulted } },
  {
    description: 'The settings of a family, with defaults applied.',
    inputDescription:
      'A complete family, with either `source`, or `originals` and `version`. Omitted fields are reset to their defaults.',
    fields: {
      name: { description: 'Name of the family.' },
      source: {
        type: ImageSource,
        description: 'The cloud image to build, if any.',
        outputNote: restrictedNote,
      },
      originals: {
        type: Originals,
        description: 'The templates of a family without a source.',
        outputNote: restrictedNote,
      },
      version: { type: VersionRule, description: 'How versions are derived in a family without a source.' },
      latestAfterMinutes: { description: 'Minutes that a version must be READY before it becomes `latest`.' },
      channels: { type: ChannelDisplay, description: 'How channels appear in Proxmox.' },
      aliases: {
        type: ChannelAlias,
        description: 'The stable template names of channels.',
        inputNote: "With a `source`, defaults to the family's name for `latest`.",
      },
      keep: { type: Retention, description: 'Retention limits. Without a limit, all versions are kept.' },
      removeOriginals: {
        description: 'Whether to permanently remove the originals of retired versions.',
        inputNote: 'Default true with a `source`, and false otherwise.',
      },
      graceDays: { description: 'Days between scheduling an original for removal and removing it.' },
    },
  },
);

builder.prismaObjectField('Family', 'definition', (t) =>
  t.field({
    type: FamilyDefinition.output,
    description: 'The settings of the family, in the form that `saveFamily` accepts.',
    resolve: (family, _args, context) => {
      const spec = readSpec(family, context);
      return context.store.scope?.clusters
        ? { ...toApiDefinition({ ...spec, source: undefined }), originals: undefined }
        : toApiDefinition(hideCloudConfig(spec));
    },
  }),
);

const convertedFields = z.looseObject({
  aliases: aliasListSchema.optional(),
  source: z.looseObject({ options: z.looseObject({}).default({}) }).optional(),
});
const withCloudConfig = z.object({ cloudConfig: z.unknown() });

/**
 * Converts a definition from its GraphQL input format to the format of the clusters file.
 *
 * @throws {MutationError} `INVALID_INPUT` if a channel has two aliases.
 */
export function toFamilyConfig(input: typeof FamilyDefinition.input.$inferInput): unknown {
  const { aliases, source, ...rest } = convertedFields.parse(dropAllNulls(input));
  const names = new Map(aliases?.map(({ channel, name }) => [channel, name]));
  if (aliases && names.size < aliases.length) {
    const message = 'aliases: a channel is listed twice. Remove the duplicate.';
    throw new MutationError('INVALID_INPUT', message, ['input', 'definition', 'aliases']);
  }
  if (source) {
    const { agent } = source.options;
    if (agent === 'true' || agent === 'false') source.options['agent'] = agent === 'true';
    // Within a cloud-config, null is a value.
    source['cloudConfig'] &&= withCloudConfig.parse(input['source']).cloudConfig;
  }
  return { ...rest, source, aliases: aliases && Object.fromEntries(names) };
}
