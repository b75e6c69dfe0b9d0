import { defaultGraceDays, defaultKeptVersions } from '../../../domain/defaults.ts';
import { parseInteger, parseList } from '../../actions/input-parsers.ts';
import { pluralize } from '../../texts/format.ts';
import type { Definition } from './documents.ts';

type SourceRules = NonNullable<Definition['source']>;

const newFamily: Definition = { name: '', latestAfterMinutes: 0, graceDays: defaultGraceDays };

/** Form values, keyed by their path in the rules. */
export type RulesForm = ReturnType<typeof toRulesForm>;

/** Converts a definition to form values. Without one, returns the form for a new family. */
export function toRulesForm(rules = newFamily) {
  const { name, source, originals, version, keep, removeOriginals } = rules;
  const list = (key: keyof NonNullable<typeof originals>) => originals?.[key]?.join(', ') ?? '';
  return {
    name,
    origin: source ? ('image' as const) : ('templates' as const),
    'source.image': source?.image ?? '',
    'source.cluster': source?.cluster ?? '',
    'source.mirror': source?.mirror ?? '',
    'source.packages': source?.packages?.join(', ') ?? '',
    ...toLoginForm(source?.options),
    'originals.names': list('names'),
    'originals.tags': list('tags'),
    'originals.pools': list('pools'),
    'originals.vmids': list('vmids'),
    'originals.clusters': list('clusters'),
    'version.from': version?.from ?? 'NAME',
    'version.pattern': version?.pattern ?? '',
    'version.order': version?.order ?? 'SEMVER',
    latestAfterMinutes: String(rules.latestAfterMinutes),
    channels: rules.channels === 'TAGS',
    'keep.versions': String(keep?.versions ?? ''),
    'keep.days': String(keep?.days ?? ''),
    removeOriginals: removeOriginals ?? false,
    graceDays: String(rules.graceDays),
  };
}

const bridgeProperty = /(?<=^|,)bridge=([^,]*)/;

/** The field for `net0` holds only the bridge. */
function toLoginForm(options: SourceRules['options']) {
  return {
    'source.options.ciuser': options?.ciuser ?? '',
    'source.options.sshkeys': options?.sshkeys ?? '',
    'source.options.net0': bridgeProperty.exec(options?.net0 ?? '')?.[1] ?? '',
  };
}

/** Sets the origin of a new family, with the defaults that `template-hub family add` has for a cloud image. */
export function withOrigin(form: RulesForm, origin: RulesForm['origin']): RulesForm {
  return origin === 'image'
    ? { ...form, origin, removeOriginals: true, 'keep.versions': String(defaultKeptVersions) }
    : form;
}

/**
 * Converts form values to the definition for `saveFamily`. Empty fields are omitted.
 *
 * @param stored - The family's current definition. The aliases and `source` keys that the form does not show are kept.
 */
export function toDefinition(form: RulesForm, stored?: Definition): Definition {
  return {
    name: form.name.trim(),
    ...(form.origin === 'image' ? { source: toSource(form, stored?.source) } : toSelection(form)),
    latestAfterMinutes: parseOptional(form.latestAfterMinutes),
    channels: form.channels ? 'TAGS' : 'NONE',
    aliases: stored?.aliases,
    keep: { versions: parseOptional(form['keep.versions']), days: parseOptional(form['keep.days']) },
    removeOriginals: form.removeOriginals,
    graceDays: parseOptional(form.graceDays),
  };
}

function toSource(form: RulesForm, stored: Definition['source']): SourceRules {
  return {
    ...stored,
    cluster: form['source.cluster'],
    image: form['source.image'] || undefined,
    mirror: form['source.mirror'].trim() || undefined,
    packages: parseList(form['source.packages']),
    options: toOptions(form, stored?.options),
  };
}

/** Unchanged fields keep their stored spelling, because another one could cause a new build. */
function toOptions(form: RulesForm, stored: SourceRules['options']): SourceRules['options'] {
  const shown = toLoginForm(stored);
  const read = (key: 'ciuser' | 'sshkeys' | 'net0', convert = (text: string) => text) => {
    const text = form[`source.options.${key}`].trim();
    return text === shown[`source.options.${key}`] ? {} : { [key]: convert(text) || undefined };
  };
  const others = (stored?.net0 ?? 'virtio').split(',').filter((property) => !bridgeProperty.test(property));
  const toDevice = (bridge: string) => [...others, `bridge=${bridge || 'vmbr0'}`].join(',');
  return { ...stored, ...read('ciuser'), ...read('sshkeys'), ...read('net0', toDevice) };
}

function toSelection(form: RulesForm): Pick<Definition, 'originals' | 'version'> {
  const clusters = parseList(form['originals.clusters']);
  return {
    originals: {
      names: parseList(form['originals.names']),
      tags: parseList(form['originals.tags']),
      pools: parseList(form['originals.pools']),
      vmids: parseList(form['originals.vmids']).map(parseInteger),
      clusters: clusters.length > 0 ? clusters : undefined,
    },
    version:
      form['version.from'] === 'CREATED'
        ? { from: 'CREATED' }
        : {
            from: form['version.from'],
            pattern: form['version.pattern'].trim() || undefined,
            order: form['version.order'],
          },
  };
}

/** Parses a whole number. Other text becomes -1, which the server rejects even where 0 is valid. */
function parseOptional(text: string): number | undefined {
  if (text.trim() === '') return undefined;
  return /^\s*\d{1,9}\s*$/.test(text) ? Number(text) : -1;
}

/** Names each public key, given one per line, by its comment or else by its last characters. */
export function nameSshKeys(keys: string): string[] {
  return [...keys.matchAll(/ (AAAA\S*)(.*)/g)].map(
    ([, key = '', comment = '']) => comment.trim() || `…${key.slice(-8)}`,
  );
}

export const describeRetention = ({ versions, days }: NonNullable<Definition['keep']>) => {
  const limits = [
    versions && `the newest ${pluralize(versions, 'version')}`,
    days && `versions from the last ${pluralize(days, 'day')}`,
  ];
  return `Keep ${limits.filter(Boolean).join(' and ') || 'all versions'}`;
};

export const ruleFieldTexts: Readonly<Record<keyof RulesForm, readonly [string, string?]>> = {
  name: ['Family name'],
  origin: ['Origin of the templates'],
  'source.image': ['Distribution'],
  'source.cluster': ['Cluster', 'The cluster that builds the templates.'],
  'source.mirror': ['Mirror URL', 'Optional. Replaces the root URL of the publisher.'],
  'source.packages': [
    'Packages',
    'Optional. Separate names with commas, for example qemu-guest-agent, curl.',
  ],
  'source.options.ciuser': ['Login user', 'Defaults to the user of the image, such as debian.'],
  'source.options.sshkeys': [
    'SSH public keys',
    'One key per line. Without a key, set a login on each clone.',
  ],
  'source.options.net0': ['Network bridge', 'Defaults to vmbr0.'],
  'originals.names': [
    'Template names',
    'Separate values with commas and use * as a wildcard, for example debian-*.',
  ],
  'originals.tags': ['Tags'],
  'originals.pools': ['Pools'],
  'originals.vmids': ['VMIDs'],
  'originals.clusters': ['Cluster IDs', 'Defaults to all clusters.'],
  'version.from': ['Version source'],
  'version.pattern': ['Version pattern', 'Example: debian-(?<version>.+)'],
  'version.order': ['Version order'],
  latestAfterMinutes: ['Minutes before a ready version becomes the latest version'],
  channels: ['Show channels as tags in Proxmox'],
  'keep.versions': ['Versions to keep'],
  'keep.days': ['Days to keep'],
  removeOriginals: ['Delete the originals of retired versions'],
  graceDays: ['Days before deletion'],
};

export const versionSourceLabels = { NAME: 'Template name', TAG: 'Tag', CREATED: 'Creation time' };

export const orderLabels: Readonly<Record<string, string>> = {
  SEMVER: 'Semantic version',
  NUMBER: 'Number',
  DATE: 'Date, year first',
  'DD-MM-YYYY': 'Date, DD-MM-YYYY',
  'MM-DD-YYYY': 'Date, MM-DD-YYYY',
};
