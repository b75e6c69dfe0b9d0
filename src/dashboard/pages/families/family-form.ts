import { parseInteger, parseList } from '../../actions/input-parsers.ts';

/** The keys of a `source` that the form reads. A stored source has more. */
interface SourceRules {
  readonly cluster?: string;
  readonly image?: string;
  readonly mirror?: string;
  readonly packages?: readonly string[];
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
  };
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
