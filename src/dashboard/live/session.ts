import { computed, useSignalEffect } from '@preact/signals';
import { readRefusal, send, unreachableMessage } from './client.ts';
import { isSignedOut } from './connection.ts';
import { claimDrafts, clearDrafts } from './drafts.ts';
import { graphql, type ResultOf } from './graphql.ts';
import { fail, succeeded, type Outcome } from './outcome.ts';
import { createLiveQuery, refetchAll } from './queries.ts';
import { notifyTabs } from './tabs.ts';
import { withBasePath } from './urls.ts';

const sessionDocument = graphql(`
  query Session {
    viewer {
      name
      callerId
      role
      isAnonymous
      clusterIds
    }
    server {
      version
      graphiql
      mode
      isDemo
    }
  }
`);

const linksDocument = graphql(`
  query SessionLinks {
    links {
      fromClusterId
    }
  }
`);

type Session = ResultOf<typeof sessionDocument> & Partial<ResultOf<typeof linksDocument>>;

const roles = ['VIEWER', 'TEACHER', 'OPERATOR', 'ADMIN'] as const;
type Role = (typeof roles)[number];

/** Several tokens can have one name. Only the built-in administrators have no ID. */
const getUserId = ({ callerId, name }: Session['viewer']): string => callerId ?? name;

/** The current user and server information. Refetched after sign-in and when a cluster changes. */
export const session = createLiveQuery<Session>({
  kinds: ['clusters'],
  isDeferred: true,
  fetch: async (onPartial) => {
    const data = await send(sessionDocument, {});
    claimDrafts(getUserId(data.viewer));
    // Teachers may not ask for links, and no page has to wait for the answer.
    if (data.viewer.role === 'TEACHER') return data;
    onPartial(data);
    return { ...data, ...(await send(linksDocument, {})) };
  },
});

const sessionData = computed(() => session.state.value.data);

/** Identifies the current user. Undefined until the session has loaded. */
export const userId = computed(() => sessionData.value && getUserId(sessionData.value.viewer));

/** Whether the server is in offline mode, which disables all actions. */
export const isReadOnly = computed(() => sessionData.value?.server.mode === 'OFFLINE');

/** Returns whether the user can perform actions that require `role`. */
export function canActAs(role: Role): boolean {
  const viewer = sessionData.value?.viewer;
  return viewer !== undefined && !isReadOnly.value && roles.indexOf(viewer.role) >= roles.indexOf(role);
}

/** Returns whether the user can act with a role in all clusters, as actions on families require. */
export function canActEverywhereAs(role: Role): boolean {
  return canActAs(role) && sessionData.value?.viewer.clusterIds === null;
}

/** Whether the user administers all clusters, and may therefore see tokens, webhooks and the audit log. */
export const isHubAdmin = computed(() => {
  const viewer = sessionData.value?.viewer;
  return viewer?.role === 'ADMIN' && viewer.clusterIds === null;
});

/** Changes when a sign-in changes what the user may see. What a page holds must not outlast it. */
export const accessKey = computed(() => {
  const { role, clusterIds } = sessionData.value?.viewer ?? {};
  return JSON.stringify([role, clusterIds, role === 'TEACHER' && userId.value]);
});

export const hasLinks = computed(() => Boolean(sessionData.value?.links?.length));

export const isTeacher = computed(() => sessionData.value?.viewer.role === 'TEACHER');

/** Returns whether the user may open a root-relative path. Teachers have only their classes and the runs of those. */
export function canOpen(path: string): boolean {
  return !isTeacher.value || /^\/(classes|runs\/|assets\/|auth\/)/.test(path);
}

/** The start of a `curl` command for this server, with a placeholder for the token if one is required. */
export const curlCommand = computed(() =>
  sessionData.value?.viewer.isAnonymous ? 'curl' : 'curl -H "Authorization: Bearer $API_TOKEN"',
);

export const hasGraphiql = computed(() => sessionData.value?.server.graphiql === true && !isTeacher.value);

/** Returns undefined if there is no response, or only a proxy's. */
async function requestAuth(path: string, options?: RequestInit): Promise<Response | undefined> {
  const response = await fetch(withBasePath(path), options).catch(() => undefined);
  return response?.status === 502 || response?.status === 504 ? undefined : response;
}

/** Exchanges a token for a browser session. Ignores the quotes and invisible characters that chats and mail add. */
export async function signIn(pasted: string): Promise<Outcome> {
  const token = pasted.replaceAll(/[\s\p{Cf}“”„‘’«»]/gu, '');
  if (!/^[!-ÿ]+$/.test(token))
    return fail('This text has characters that no token has. Copy the token again.');
  const headers = { authorization: `Bearer ${token}` };
  const response = await requestAuth('/auth/session', { method: 'POST', headers });
  if (!response) return fail(`${unreachableMessage} Try again.`);
  if (!response.ok) {
    const reason = (await readRefusal(response)) ?? `Cannot sign in (HTTP ${response.status}). Try again.`;
    // Advice about the header is meant for programs.
    return fail(
      reason.includes('Authorization:') ? 'Invalid token. Check that you copied all of it.' : reason,
    );
  }
  isSignedOut.value = false;
  refetchAll();
  notifyTabs('signed-in');
  return succeeded;
}

/**
 * Signs in with `token` if the browser has no valid session. Access is otherwise lost when a user rotates
 * their own token, or enables authentication by creating the first token.
 */
export async function ensureSession(token: string): Promise<void> {
  const response = await requestAuth('/auth/session');
  if (!response?.ok) await signIn(token);
}

/** Ends the session in all tabs, and at the single sign-on provider. */
export async function signOut(): Promise<Outcome> {
  const headers = { accept: 'application/json' };
  const response = await requestAuth('/auth/logout', { method: 'POST', headers });
  if (!response?.ok) {
    const reason = (response && (await readRefusal(response))) ?? unreachableMessage;
    return fail(`${reason} You may still be signed in, so sign out again.`);
  }
  clearDrafts();
  notifyTabs('signed-out');
  const { next }: { next?: string } = await response.json().catch(() => ({}));
  leave(next);
  return succeeded;
}

/**
 * Opens the provider's logout page in another tab, because a provider returns only to addresses that were registered
 * for that purpose. This tab stays with us, unless the browser blocks the other one.
 */
function leave(next: string | undefined): void {
  const home = withBasePath('/');
  const isDone = next === undefined || next === home || open(next) !== null;
  location.assign(isDone ? home : next);
}

/** Returns whether the user must sign in. Any other request would be recorded as denied. */
export async function needsSignIn(): Promise<boolean> {
  const response = await requestAuth('/auth/session');
  return response?.status === 401;
}

/** Calls `forget` when the session ends. The page stays behind the sign-in form, and the next user may be another. */
export function useSessionEnd(forget: () => void): void {
  useSignalEffect(() => {
    if (!isSignedOut.value) return;
    // A request from before the user's new token was set can still be refused, although the session is valid.
    void requestAuth('/auth/session').then((response) => response?.ok || forget());
  });
}

export interface SignInOptions {
  /** A single sign-on URL that redirects back to this page, if SSO is configured. */
  readonly loginUrl?: string;
  /** What the server asks the user to do if authentication is off, so that no token exists yet. */
  readonly advice?: string;
}

export async function findSignInOptions(): Promise<SignInOptions> {
  const response = await requestAuth('/auth/session');
  if (!response) return {};
  const challenge = response.headers.get('www-authenticate') ?? '';
  if (challenge.includes('authentication="off"')) return { advice: await readRefusal(response) };
  const [, path] = /authorization_uri="([^"]+)"/.exec(challenge) ?? [];
  const target = encodeURIComponent(location.pathname + location.search);
  return { loginUrl: path && `${new URL(path, location.origin).href}?to=${target}` };
}
