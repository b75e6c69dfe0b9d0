const mask = '***';

/** Parameters of a URL that are shown: whatever else there is may be a password. */
const safeParameters = new Set([
  'schema',
  'sslmode',
  'application_name',
  'connection_limit',
  'connect_timeout',
  'statement_timeout',
  'idle_in_transaction_session_timeout',
  'pgbouncer',
]);

/**
 * A DATABASE_URL (or another URL) with its password replaced by `***`, beside its user or among its parameters. Of one
 * that cannot be read, or may be read in two ways, only the scheme is left.
 */
export function redactUrl(text: string): string {
  if (/^file:/i.test(text)) return text;
  const url = parseUnambiguousUrl(text);
  if (!url) return text.replace(/^([a-z][a-z0-9+.-]*:(\/\/)?)?[^]*$/i, `$1${mask}`);
  const user = url.username + (url.password ? `:${mask}` : '');
  const parameters = [...url.searchParams].map(
    ([name, value]) => `${name}=${safeParameters.has(name) ? value : mask}`,
  );
  const query = parameters.length > 0 ? `?${parameters.join('&')}` : '';
  return `${url.protocol}//${user && `${user}@`}${url.host}${url.pathname}${query}`;
}

/** Whether `redactUrl` finds something to hide. A path that lacks its `file:` is a mistake, and no secret. */
export function urlContainsSecret(text: string): boolean {
  return !/^[\w./~-]+$/.test(text) && redactUrl(text).includes(mask);
}

/** Undefined where a "/", "?" or "#" in the password may have ended the host: then an "@" stands behind it. */
export function parseUnambiguousUrl(text: string): URL | undefined {
  const url = URL.parse(text);
  return url === null || `${url.pathname}${url.search}${url.hash}`.includes('@') ? undefined : url;
}
