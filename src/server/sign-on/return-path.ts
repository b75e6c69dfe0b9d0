/** Where a browser goes when it is signed in, unless told. */
const start = '/';
/** Characters: the path waits in a cookie. */
const longest = 2000;

/**
 * The place on this server that a login came from. Anything that leads elsewhere, or to a login again, is the start page:
 * a link to a login must not send people to another site.
 */
export function chooseReturnPath(wanted: unknown): string {
  const here = 'http://here.invalid';
  const url = typeof wanted === 'string' ? URL.parse(wanted, here) : null;
  // A blob: URL has the origin of the URL it wraps, and that whole URL as its path.
  if (url?.origin !== here || url.protocol !== 'http:') return start;
  const path = `${url.pathname}${url.search}`;
  // `/.//elsewhere` has this origin, and its path alone is another's address.
  return path.length > longest || /^\/(?:[/\\]|auth\/)/.test(path) ? start : path;
}
