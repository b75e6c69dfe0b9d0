/** Reads whole databases, to compare them before and after an upgrade. */
import { querySql, type Provider, type Row } from '../../store/support/release-databases.ts';

type Tables = Record<string, Row[]>;

const catalogs = {
  sqlite: {
    tables: "SELECT name FROM sqlite_schema WHERE type = 'table'",
    sequences: 'SELECT name, seq AS last FROM sqlite_sequence',
  },
  postgresql: {
    tables: "SELECT tablename AS name FROM pg_tables WHERE schemaname = 'public'",
    sequences: "SELECT replace(sequencename, '_id_seq', '') AS name, last_value AS last FROM pg_sequences",
  },
};

const bookkeeping = /^(_prisma_migrations|changed_rows|write_counts|sqlite_.*)$/;

/** The current names of tables, and of columns by their table's old name. */
const renamed: Record<string, string> = {
  given_tags: 'applied_tags',
  leaving_originals: 'pending_original_removals',
  loose_guests: 'leftover_guests',
  'audit_events.origin': 'client_address',
  'audit_events.what': 'action',
  'audit_events.who': 'actor',
  'channel_moves.who': 'actor',
  'class_machines.made_here': 'managed',
  'families.place': 'priority',
  'families.remarks': 'warnings',
  'family_versions.appeared_at': 'first_seen_at',
  'link_states.last_turn_at': 'last_scheduled_at',
  'loose_guests.looked_at': 'last_checked_at',
  'replication_steps.copy_node': 'clone_source_node',
  'replication_steps.copy_vmid': 'clone_source_vmid',
  'replication_steps.refused_at': 'rejected_at',
  'replication_steps.way': 'method',
};

/** The tables and columns that each migration converts or drops. The other files in this folder test the conversions. */
const conversions: Record<string, readonly string[]> = {
  '20261225033000_public_names': [
    'hub_events.kind',
    'replication_policies.policy',
    'replication_steps.basis',
    'replication_steps.parameters',
    'template_changes.kind',
  ],
  '20261227000001_after_0_3_0': ['link_states.rules', 'link_states.stored_at'],
  '20261227000002_plan_blockers': ['plan_verdicts', 'clusters.plan_findings'],
  '20261227000003_compared_settings': ['templates.origin_settings'],
  '20261227000005_revoked_builds': ['family_versions.unrevoked_at'],
  '20261229000000_version_machines': ['family_versions.builds', 'channel_moves.from_builds'],
  '20261229104500_merge_same_names': ['replication_policies.policy'],
  '20261231220000_state_names': ['templates.integrity'],
  '20270108161224_stored_forms': [
    'clusters.due_work',
    'clusters.scan_findings',
    'families.warnings',
    'family_versions.builds',
    'hub_events.problem',
    'problem_records.details',
    'replication_runs.trigger',
    'replication_steps.basis',
  ],
  '20270108194304_inheritance': ['templates.password_changed_at', 'templates.visible_digest'],
};

export async function readRows(provider: Provider, url: string): Promise<Tables> {
  const rows: Tables = {};
  for (const { name } of await querySql(url, catalogs[provider].tables))
    if (typeof name === 'string' && !bookkeeping.test(name))
      rows[name] = await querySql(url, `SELECT * FROM "${name}" ORDER BY 1, 2`);
  return rows;
}

/** Reads the last ID that each table has used, by the table's current name. */
export async function readLastIds(provider: Provider, url: string): Promise<Record<string, unknown>> {
  const rows = await querySql(url, catalogs[provider].sequences);
  return Object.fromEntries(rows.map(({ name, last }) => [renamed[String(name)] ?? String(name), last]));
}

/** Lists the columns in which a value of `before` has not survived the migrations, although none of them converts it. */
export function listLosses(before: Tables, after: Tables, migrations: readonly string[]): string[] {
  const converted = new Set(migrations.flatMap((name) => conversions[name] ?? []));
  const losses = Object.entries(before).flatMap(([table, rows]) =>
    rows.flatMap((row, index) => {
      if (converted.has(table)) return [];
      const upgraded = after[renamed[table] ?? table]?.[index];
      if (!upgraded) return table;
      return Object.entries(row).flatMap(([column, value]) => {
        const name = `${table}.${column}`;
        const isKept = JSON.stringify(upgraded[renamed[name] ?? column]) === JSON.stringify(value);
        return isKept || value === null || converted.has(name) ? [] : name;
      });
    }),
  );
  return [...new Set(losses)];
}
