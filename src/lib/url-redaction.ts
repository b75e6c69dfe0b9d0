const mask = '***';

/** Query parameters that are safe to display. Any other parameter could contain a password. */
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

/** Masks a URL's password and unknown parameters. Keeps only the scheme of an invalid or ambiguous URL. */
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

/** Checks whether `redactUrl` would mask anything. A bare file path is not treated as a secret. */
export function urlContainsSecret(text: string): boolean {
  return !/^[\w./~-]+$/.test(text) && redactUrl(text).includes(mask);
}

/**
 * Parses a URL. Returns undefined if an `@` follows the host, because that suggests a password with an
 * unescaped `/`, `?` or `#`.
 */
export function parseUnambiguousUrl(text: string): URL | undefined {
  const url = URL.parse(text);
  return url === null || `${url.pathname}${url.search}${url.hash}`.includes('@') ? undefined : url;
}
