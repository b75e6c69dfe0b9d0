/**
 * Prefixes a root-relative path with the sub-path that the dashboard is served under. Use it for `route` and
 * `fetch`. The `href` of a link is prefixed automatically.
 */
export function withBasePath(path: string): string {
  return document.querySelector('base') ? new URL(document.baseURI).pathname + path.slice(1) : path;
}

/** Returns the absolute URL of a root-relative path, for example to show in a command. */
export function toAbsoluteUrl(path: string): string {
  return location.origin + withBasePath(path);
}
