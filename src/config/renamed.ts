/**
 * Settings that were renamed in version 0.2.0, or removed later. Using an old name is an error, because
 * ignoring it would silently restore the default value.
 */

const renamedVariables: ReadonlyMap<string, string> = new Map([
  ['STREAMS_OF_ONE', 'MAX_STREAMS_PER_CLIENT'],
  ['STREAMS_OF_ALL', 'MAX_STREAMS'],
  ['CONNECTIONS', 'MAX_CONNECTIONS'],
  ['AUDIT_KEEP', 'AUDIT_RETENTION'],
  ['SECRET_KEY_FORMER', 'SECRET_KEY_PREVIOUS'],
  ['SECRET_KEY_FORMER_FILE', 'SECRET_KEY_PREVIOUS_FILE'],
  ['WEBHOOK_ALLOW', 'WEBHOOK_ALLOWED_HOSTS'],
]);

const removedVariables: ReadonlySet<string> = new Set([
  'DATABASE_READ_URL',
  'DATABASE_READ_URL_FILE',
  'PERSISTED_ONLY',
  'PERSISTED_OPERATIONS',
  'SQL_PLANNER',
]);

const renamedKeys: ReadonlyMap<string, string> = new Map([
  ['atOnce', 'concurrency'],
  ['entry', 'endpoints'],
  ['separate', 'skip_duplicate_check'],
]);

/** Returns a configuration issue for each environment variable or systemd credential that has an old name. */
export function findRenamedVariables(names: readonly string[]): { where: string; message: string }[] {
  return names.flatMap((name) => {
    if (removedVariables.has(name)) return [{ where: name, message: 'is no longer supported. Unset it.' }];
    const replacement = renamedVariables.get(name);
    return replacement ? [{ where: name, message: describeRename(replacement) }] : [];
  });
}

/** Returns an error message if `key` is the old name of one of `validKeys` in the clusters file. */
export function describeRenamedKey(key: string, validKeys: readonly string[]): string | undefined {
  const replacement = renamedKeys.get(key);
  return replacement && validKeys.includes(replacement) ? describeRename(replacement) : undefined;
}

function describeRename(replacement: string): string {
  return `was renamed in version 0.2.0. Use ${replacement} instead.`;
}
