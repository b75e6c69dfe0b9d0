import { computed } from '@preact/signals';
import { send } from './client.ts';
import { isSignedOut } from './connection.ts';
import { graphql } from './graphql.ts';
import { createLiveQuery, refetchAll } from './queries.ts';

const sessionDocument = graphql(`
  query Session {
    viewer {
      name
      role
      clusterIds
    }
    server {
      version
      graphiql
      mode
      nextRunAt
    }
  }
`);

const roles = ['VIEWER', 'OPERATOR', 'ADMIN'] as const;
type Role = (typeof roles)[number];

/** Who looks at the page, and which server it is. Asked again after signing in, and whenever clusters change. */
export const session = createLiveQuery({ kinds: ['clusters'], fetch: () => send(sessionDocument, {}) });

const sessionData = computed(() => session.state.value.data);

/** Whether the server only shows what is stored: nothing can be done. */
export const isReadOnly = computed(() => sessionData.value?.server.mode === 'OFFLINE');

/** Whether whoever looks at the page may do what needs this role. What they may not do is not offered. */
export function canActAs(role: Role): boolean {
  const viewer = sessionData.value?.viewer;
  return viewer !== undefined && !isReadOnly.value && roles.indexOf(viewer.role) >= roles.indexOf(role);
}

/** Whether questions can be opened in GraphiQL. */
export const hasGraphiql = computed(() => sessionData.value?.server.graphiql === true);

/** Gives this browser a session for a token. Answers why not; undefined when it was taken. */
export async function signIn(token: string): Promise<string | undefined> {
  const response = await fetch('/auth/session', {
    method: 'POST',
    headers: { authorization: `Bearer ${token}` },
  });
  if (!response.ok) {
    const answer: unknown = await response.json().catch(() => undefined);
    return String(Object(answer).error ?? response.statusText);
  }
  isSignedOut.value = false;
  refetchAll();
  return undefined;
}

/**
 * Signs in with a new token where the server no longer knows who looks: it was open until there was a token, or the one
 * that they are signed in with has another secret now.
 */
export async function ensureSession(token: string): Promise<void> {
  const { ok } = await fetch('/auth/session');
  if (!ok) await signIn(token);
}

/** Ends the session, and leads to where that of single sign-on ends. */
export async function signOut(): Promise<void> {
  const headers = { accept: 'application/json' };
  const response = await fetch('/auth/logout', { method: 'POST', headers });
  const { next }: { next?: string } = await response.json();
  location.assign(next ?? '/');
}

/** Where single sign-on begins, which comes back to this page; undefined where this server has none. */
export async function findLoginUrl(): Promise<string | undefined> {
  const { headers } = await fetch('/auth/session');
  const [, path] = /authorization_uri="([^"]+)"/.exec(headers.get('www-authenticate') ?? '') ?? [];
  return path && `${path}?to=${encodeURIComponent(location.pathname + location.search)}`;
}
