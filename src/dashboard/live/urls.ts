import { options, type VNode } from 'preact';

/**
 * Prefixes a root-relative path with the sub-path that the dashboard is served under. Use it for `route` and
 * `fetch`. The `href` of a link is prefixed automatically.
 */
export function withBasePath(path: string): string {
  return new URL(document.baseURI).pathname + path.slice(1);
}

/** Returns whether a URL's host name can only mean the browser's own computer. */
export function isLoopbackHost(hostname: string): boolean {
  return /^(?:(?:.+\.)?localhost|127(?:\.\d+){3}|\[::1\])$/.test(hostname);
}

/** Returns the absolute URL of a root-relative path, for example to show in a command. */
export function toAbsoluteUrl(path: string): string {
  return location.origin + withBasePath(path);
}

/**
 * Makes every rendered link of the form `/path` or `?query` work under the base path, and shows it as text if
 * the user cannot open it. Call once at startup.
 */
export function installLinkResolver(canOpen: (path: string) => boolean): void {
  const basePath = withBasePath('/');
  const next = options.vnode;
  options.vnode = (vnode: VNode) => {
    const { type, props } = vnode;
    if (type === 'a' && 'href' in props && typeof props.href === 'string') {
      const { href } = props;
      if (/^\/(?!\/)/.test(href)) props.href = canOpen(href) ? basePath + href.slice(1) : undefined;
      else if (href.startsWith('?')) props.href = location.pathname + href;
    }
    next?.(vnode);
  };
}
