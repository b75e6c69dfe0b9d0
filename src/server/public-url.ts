import type { FastifyRequest } from 'fastify';

declare module 'fastify' {
  interface FastifyRequest {
    /** The value of `PUBLIC_URL`. Its path ends with a slash. */
    readonly publicUrl?: URL | undefined;
  }
}

type PublicRequest = Pick<FastifyRequest, 'publicUrl'>;

/** Converts a route's path, such as `/graphql`, to the path that clients use, such as `/hub/graphql`. */
export function toPublicPath({ publicUrl }: PublicRequest, path: string): string {
  return publicUrl ? `${publicUrl.pathname}${path.slice(1)}` : path;
}

/** Converts a route's path to an absolute URL. Without `PUBLIC_URL`, the request determines the origin. */
export function toPublicUrl(request: FastifyRequest, path: string): string {
  const origin = request.publicUrl?.origin ?? `${request.protocol}://${request.host}`;
  return `${origin}${toPublicPath(request, path)}`;
}

/**
 * Removes the path of `PUBLIC_URL` from a request URL. Other URLs are unchanged, so that probes and local
 * clients need not know the public path.
 */
export function toRoutePath({ publicUrl }: PublicRequest, url: string): string {
  const prefix = publicUrl?.pathname.slice(0, -1);
  if (!prefix || !url.startsWith(prefix)) return url;
  const rest = url.slice(prefix.length);
  if (rest.startsWith('/')) return rest;
  return rest === '' || rest.startsWith('?') ? `/${rest}` : url;
}
