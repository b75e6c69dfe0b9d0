import { parseInteger, parseList } from '../../actions/input-parsers.ts';

/** The JSON in `Family.rules`. `originals` is absent for callers who cannot access all clusters. */
interface FamilyRules {
  readonly name: string;
  readonly originals?: Partial<
    Record<'names' | 'tags' | 'pools' | 'vmids' | 'clusters', (string | number)[]>
  >;
  readonly version: { from: 'NAME' | 'TAG' | 'CREATED'; pattern?: string; order: string };
  readonly latestAfterMinutes: number;
  readonly channels: 'none' | 'tags';
  readonly keep: { versions?: number; days?: number };
  readonly removeOriginals: boolean;
  readonly graceDays: number;
}

const defaultRules: FamilyRules = {
  name: '',
  version: { from: 'NAME', order: 'SEMVER' },
  latestAfterMinutes: 0,
  channels: 'none',
  keep: {},
  removeOriginals: false,
  graceDays: 30,
};

/** Form values, keyed by their path in the rules. */
export type RulesForm = ReturnType<typeof toRulesForm>;

/** Converts `Family.rules` to form values. Without rules, returns the form for a new family. */
export function toRulesForm(json?: string) {
  const rules: FamilyRules = json === undefined ? defaultRules : JSON.parse(json);
  const { name, originals = {}, version, keep, removeOriginals } = rules;
  const list = (key: keyof typeof originals) => originals[key]?.join(', ') ?? '';
  return {
    name,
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

/** Converts form values to the JSON for `saveFamily`. Empty fields are omitted. */
export function toRulesJson(form: RulesForm): string {
  const clusters = parseList(form['originals.clusters']);
  return JSON.stringify({
    name: form.name.trim(),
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
    latestAfterMinutes: parseOptional(form.latestAfterMinutes),
    channels: form.channels ? 'tags' : 'none',
    keep: { versions: parseOptional(form['keep.versions']), days: parseOptional(form['keep.days']) },
    removeOriginals: form.removeOriginals,
    graceDays: parseOptional(form.graceDays),
  });
}

/** Parses a whole number. Other text is returned unchanged, so that the server rejects it. */
function parseOptional(text: string): number | string | undefined {
  return /^\s*\d+\s*$/.test(text) ? Number(text) : text.trim() || undefined;
}
