import { parseInteger, parseList } from '../../actions/input-parsers.ts';
import { pluralize } from '../../texts/format.ts';

/** The keys of a `source` that the form reads. A stored source has more. */
interface SourceRules {
  readonly cluster?: string;
  readonly image?: string;
  readonly mirror?: string;
  readonly packages?: readonly string[];
  readonly options?: {
    readonly ciuser?: string;
    readonly sshkeys?: string | readonly string[];
    readonly net0?: string;
  };
}

/**
 * The JSON in `Family.rules`. `source` replaces `originals` and `version`. Callers who cannot access all
 * clusters get neither `source` nor `originals`.
 */
interface FamilyRules {
  readonly name: string;
  readonly source?: SourceRules;
  readonly originals?: Partial<
    Record<'names' | 'tags' | 'pools' | 'vmids' | 'clusters', (string | number)[]>
  >;
  readonly version?: { from: 'NAME' | 'TAG' | 'CREATED'; pattern?: string; order: string };
  readonly latestAfterMinutes: number;
  readonly channels: 'none' | 'tags';
  readonly aliases?: Readonly<Record<string, string>>;
  readonly keep: { versions?: number; days?: number };
  readonly removeOriginals: boolean;
  readonly graceDays: number;
}

const defaultVersion: NonNullable<FamilyRules['version']> = { from: 'NAME', order: 'SEMVER' };

const defaultRules: FamilyRules = {
  name: '',
  latestAfterMinutes: 0,
  channels: 'none',
  keep: {},
  removeOriginals: false,
  graceDays: 30,
};

function parseRules(json: string | undefined): FamilyRules {
  return json === undefined ? defaultRules : JSON.parse(json);
}

/** Form values, keyed by their path in the rules. */
export type RulesForm = ReturnType<typeof toRulesForm>;

/** Converts `Family.rules` to form values. Without rules, returns the form for a new family. */
export function toRulesForm(json?: string) {
  const rules = parseRules(json);
  const { name, source, originals = {}, version = defaultVersion, keep, removeOriginals } = rules;
  const list = (key: keyof typeof originals) => originals[key]?.join(', ') ?? '';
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
    'version.from': version.from,
    'version.pattern': version.pattern ?? '',
    'version.order': version.order,
    latestAfterMinutes: String(rules.latestAfterMinutes),
    channels: rules.channels === 'tags',
    'keep.versions': String(keep.versions ?? ''),
    'keep.days': String(keep.days ?? ''),
    removeOriginals,
    graceDays: String(rules.graceDays),
  };
}

const bridgeProperty = /(?<=^|,)bridge=([^,]*)/;

/** The field for `net0` holds only the bridge. */
function toLoginForm({ ciuser = '', sshkeys = '', net0 = '' }: SourceRules['options'] = {}) {
  return {
    'source.options.ciuser': ciuser,
    'source.options.sshkeys': [sshkeys].flat().join('\n'),
    'source.options.net0': bridgeProperty.exec(net0)?.[1] ?? '',
  };
}

/** Changes the origin of a new family, and applies the defaults that `template-hub family add` has for a cloud image. */
export function withOrigin(form: RulesForm, origin: RulesForm['origin']): RulesForm {
  const [before, after] = origin === 'image' ? ['', '3'] : ['3', ''];
  const versions = form['keep.versions'] === before ? after : form['keep.versions'];
  return { ...form, origin, removeOriginals: origin === 'image', 'keep.versions': versions };
}

/**
 * Converts form values to the JSON for `saveFamily`. Empty fields are omitted.
 *
 * @param stored - The family's current `rules`. The aliases and `source` keys that the form does not show are kept.
 */
export function toRulesJson(form: RulesForm, stored?: string): string {
  return JSON.stringify({
    name: form.name.trim(),
    ...(form.origin === 'image' ? { source: toSource(form, parseRules(stored).source) } : toSelection(form)),
    latestAfterMinutes: parseOptional(form.latestAfterMinutes),
    channels: form.channels ? 'tags' : 'none',
    aliases: parseRules(stored).aliases,
    keep: { versions: parseOptional(form['keep.versions']), days: parseOptional(form['keep.days']) },
    removeOriginals: form.removeOriginals,
    graceDays: parseOptional(form.graceDays),
  });
}

function toSource(form: RulesForm, stored: SourceRules | undefined): SourceRules {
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
function toOptions(form: RulesForm, stored: SourceRules['options'] = {}): SourceRules['options'] {
  const shown = toLoginForm(stored);
  const read = (key: keyof typeof stored, convert = (text: string) => text) => {
    const text = form[`source.options.${key}`].trim();
    return text === shown[`source.options.${key}`] ? {} : { [key]: convert(text) || undefined };
  };
  const others = (stored.net0 ?? 'virtio').split(',').filter((property) => !bridgeProperty.test(property));
  const toDevice = (bridge: string) => [...others, `bridge=${bridge || 'vmbr0'}`].join(',');
  return { ...stored, ...read('ciuser'), ...read('sshkeys'), ...read('net0', toDevice) };
}

function toSelection(form: RulesForm) {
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

/** Parses a whole number. Other text is returned unchanged, so that the server rejects it. */
function parseOptional(text: string): number | string | undefined {
  return /^\s*\d+\s*$/.test(text) ? Number(text) : text.trim() || undefined;
}

export const describeRetention = ({ 'keep.versions': versions, 'keep.days': days }: RulesForm) => {
  const limits = [
    versions && `the newest ${pluralize(Number(versions), 'version')}`,
    days && `versions from the last ${pluralize(Number(days), 'day')}`,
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
