/** Presents an error as a page if a person has opened its address in a browser. */
import { hash } from 'node:crypto';
import type { FastifyRequest } from 'fastify';
import { isProgramPath, splitUrl } from '../paths.ts';
import { toPublicPath } from '../public-url.ts';

export interface PageLink {
  readonly label: string;
  readonly href: string;
}

export interface ErrorPage {
  /** Defaults to a title for the HTTP status. */
  readonly title?: string;
  readonly message: string;
  /** The ways to go on. A link to the home page always follows them. */
  readonly links?: readonly PageLink[];
}

/** Returns whether a browser navigates to an address that is meant for people. */
export function wantsPage({ method, url, headers }: Pick<FastifyRequest, 'method' | 'url' | 'headers'>) {
  const acceptsHtml = (headers.accept ?? '').includes('text/html');
  return method === 'GET' && acceptsHtml && !isProgramPath(splitUrl(url).path);
}

const titles: Readonly<Partial<Record<number, string>>> = {
  400: 'This address is not valid',
  401: 'Sign-in required',
  403: 'Access denied',
  404: 'Page not found',
  414: 'This address is not valid',
  429: 'Too many requests',
};

/** The page must work without the dashboard, which may be turned off. */
const style = `
  :root { color-scheme: light dark; font: 1rem/1.5 system-ui, sans-serif }
  body { background: light-dark(#f5f7f9, #10151b); color: light-dark(#17212c, #e7ecf2) }
  main { max-width: 34rem; margin: 15vh auto 0; padding: 0 1rem; overflow-wrap: anywhere }
  h1 { font-size: 1.5rem }
  ul { display: flex; flex-wrap: wrap; gap: 0.75rem 1.5rem; padding: 0; list-style: none }
  a { color: light-dark(#1a58b5, #8ab8ff) }
`;

export const errorPageHeaders = {
  'content-type': 'text/html; charset=utf-8',
  'cache-control': 'no-store',
  'content-security-policy': `default-src 'none'; style-src 'sha256-${hash('sha256', style, 'base64')}'; frame-ancestors 'none'`,
  // The address of a failed sign-in can hold an authorization code.
  'referrer-policy': 'no-referrer',
};

export function renderErrorPage(
  request: Pick<FastifyRequest, 'publicUrl'>,
  status: number,
  { title = titles[status] ?? 'Something went wrong', message, links = [] }: ErrorPage,
): string {
  const items = [...links, { label: 'Back to Template Hub', href: toPublicPath(request, '/') }].map(
    ({ label, href }) => `<li><a href="${escapeHtml(href)}">${escapeHtml(label)}</a></li>`,
  );
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeHtml(title)} – Template Hub</title>
<style>${style}</style>
<main>
<h1>${escapeHtml(title)}</h1>
<p>${escapeHtml(message)}</p>
<ul>${items.join('')}</ul>
</main>
</html>
`;
}

function escapeHtml(text: string): string {
  return text.replaceAll(/[&<>"]/g, (character) => `&#${character.codePointAt(0)};`);
}
