import { KeyRound } from 'lucide-preact';
import { useState } from 'preact/hooks';
import { defaultTokenDays } from '../../../domain/defaults.ts';
import { firstTokenCaution } from '../../../domain/first-token.ts';
import { bindForm, ChecksField, SelectField, TextField } from '../../actions/fields.tsx';
import { FormSheet } from '../../actions/sheets.tsx';
import { DataTable } from '../../components/data-table.tsx';
import { useSearchParams } from '../../components/hooks.ts';
import { EmptyState } from '../../components/page.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { Sheet } from '../../components/sheet.tsx';
import { Snippet } from '../../components/snippet.tsx';
import { Age, createAgeColumn } from '../../components/time.tsx';
import { mutate } from '../../live/client.ts';
import type { Outcome } from '../../live/outcome.ts';
import { useOfferedQuery } from '../../live/page-query.ts';
import { useAllPages } from '../../live/queries.ts';
import { canActAs, ensureSession, session, useSessionEnd } from '../../live/session.ts';
import { useClusterNames } from '../../live/use-clusters.ts';
import {
  createTokenDocument,
  revokeTokenDocument,
  rotateTokenDocument,
  tokensDocument,
  type ApiToken,
  type CreationProps,
  type TokenForm,
} from './documents.ts';

interface OpenDialog {
  readonly kind: 'rotate' | 'revoke';
  readonly token: ApiToken;
}

/** Lists API tokens and lets administrators create, rotate and revoke them. */
export function Tokens({ isCreating, setCreating }: CreationProps) {
  useOfferedQuery(tokensDocument);
  const result = useAllPages(tokensDocument, []);
  const [opened, setOpened] = useState<OpenDialog>();
  const [secret, setSecret] = useState<string>();
  useSessionEnd(() => setSecret(undefined));
  const close = () => {
    setOpened(undefined);
    setCreating(false);
    void result.refetch();
  };
  const show = async (payload: Outcome & { token: string | null }) => {
    if (payload.token === null) return payload;
    await ensureSession(payload.token);
    setSecret(payload.token);
    return payload;
  };
  return (
    <QueryResult result={result}>
      {(tokens) => (
        <>
          {tokens.length === 0 ? (
            <EmptyState
              icon={KeyRound}
              title="No tokens yet"
              docs="operations/authentication.md"
              action={
                canActAs('ADMIN') && (
                  <button type="button" onClick={() => setCreating(true)}>
                    Create the first token
                  </button>
                )
              }
            >
              Creating the first token turns on authentication.
            </EmptyState>
          ) : (
            <TokenTable tokens={tokens} open={setOpened} />
          )}
          {isCreating && <NewToken onCreated={show} onClose={close} />}
          {opened?.kind === 'rotate' && <RotateToken token={opened.token} onCreated={show} onClose={close} />}
          {opened?.kind === 'revoke' && (
            <FormSheet
              title="Revoke token"
              start="Revoke token"
              warning={`${opened.token.name} will stop working and its subscriptions will be closed. This cannot be undone.${opened.token.isOwn ? ' You are signed in with this token, so you will be signed out.' : ''}`}
              success="Token revoked."
              action={() => mutate(revokeTokenDocument, { id: opened.token.id })}
              onClose={close}
            />
          )}
          {secret !== undefined && !opened && !isCreating && (
            <Sheet title="Your new token" unsaved="the token" onClose={() => setSecret(undefined)}>
              <p>Copy the token now. It will not be shown again.</p>
              <Snippet text={secret} label="Your new token" />
            </Sheet>
          )}
        </>
      )}
    </QueryResult>
  );
}

export const roleLabels: Readonly<Record<ApiToken['role'], string>> = {
  VIEWER: 'Viewer: read-only access',
  TEACHER: 'Teacher: can manage only their own classes',
  OPERATOR: 'Operator: can read, scan, replicate and deploy',
  ADMIN: 'Administrator: full access, including policies and removals',
};

const stateLabels = {
  ACTIVE: ['Expires', ''],
  EXPIRED: ['Expired', 'warn'],
  REVOKED: ['Revoked', 'bad'],
} satisfies Record<ApiToken['state'], readonly [string, string]>;

function TokenTable({ tokens, open }: { tokens: readonly ApiToken[]; open: (dialog: OpenDialog) => void }) {
  const clusters = useClusterNames();
  const [{ text }] = useSearchParams();
  return (
    <DataTable
      key={text}
      label="Tokens"
      hasFilter
      initialFilter={text}
      rows={tokens}
      getKey={({ id }) => id}
      columns={[
        {
          name: 'Name',
          value: ({ name, databaseId }) => `${name} token ${databaseId}`,
          render: ({ name, databaseId }) => (
            <span class="breakable">
              {name} <small>token&nbsp;{databaseId}</small>
            </span>
          ),
        },
        { name: 'Role', value: ({ role }) => roleLabels[role].split(':')[0] },
        {
          name: 'Clusters',
          isMinor: true,
          value: ({ clusterIds }) => clusterIds?.map((id) => clusters[id] ?? id).join(', ') ?? 'All',
        },
        {
          name: 'State',
          value: ({ state, expiresAt }) => `${state} ${expiresAt}`,
          render: ({ state, expiresAt }) => (
            <span class={`tag ${stateLabels[state][1]}`}>
              {stateLabels[state][0]} {state === 'ACTIVE' && <Age at={expiresAt} />}
            </span>
          ),
        },
        { ...createAgeColumn('Last used', 'lastUsedAt', 'Never'), isMinor: true },
        {
          name: 'Actions',
          isActions: true,
          render: (token) =>
            canActAs('ADMIN') &&
            token.state !== 'REVOKED' && (
              <div class="actions">
                <button type="button" onClick={() => open({ kind: 'rotate', token })}>
                  Rotate
                </button>
                <button type="button" class="danger" onClick={() => open({ kind: 'revoke', token })}>
                  Revoke
                </button>
              </div>
            ),
        },
      ]}
    />
  );
}

const defaultLifetimeMs = defaultTokenDays * 86_400_000;

interface NewTokenProps {
  /** Called with the new token's secret, which the server returns only once. */
  onCreated(payload: Outcome & { token: string | null }): Promise<Outcome>;
  onClose(): void;
}

/** Replaces a token's secret. It suggests the lifetime of a new token, unless the token already lasts longer. */
function RotateToken({
  token: { id, name, expiresAt },
  onCreated,
  onClose,
}: NewTokenProps & { token: ApiToken }) {
  const suggested = new Date(Math.max(Date.parse(expiresAt), Date.now() + defaultLifetimeMs));
  const [day, setDay] = useState(suggested.toISOString().slice(0, 10));
  const rotate = () => mutate(rotateTokenDocument, { id, expiresAt: `${day}T23:59:59Z` }).then(onCreated);
  return (
    <FormSheet
      title="Rotate token"
      start="Rotate token"
      warning={`${name} will get a new secret. The current secret stops working immediately.`}
      success="Token rotated."
      action={rotate}
      onClose={onClose}
    >
      <TextField name="expiresAt" type="date" label="New expiry" value={day} change={setDay} isRequired />
    </FormSheet>
  );
}

const fieldTexts = {
  name: ['Name', 'The owner or purpose of the token.'],
  role: ['Role'],
  expiresAt: ['Expires'],
  clusterIds: ['Clusters', 'Leave empty to allow all clusters.'],
} satisfies Record<keyof TokenForm, readonly [string, string?]>;

function NewToken({ onCreated, onClose }: NewTokenProps) {
  // The user is signed in with the first token, so any other role would lock them out of this page.
  const isFirst = session.state.value.data?.viewer.isAnonymous;
  const clusters = useClusterNames();
  const [form, setForm] = useState<TokenForm>(() => ({
    name: '',
    role: isFirst ? 'ADMIN' : 'VIEWER',
    expiresAt: new Date(Date.now() + defaultLifetimeMs).toISOString().slice(0, 10),
    clusterIds: [],
  }));
  const bind = bindForm(form, setForm, fieldTexts);
  const create = () => {
    const { name, role, expiresAt, clusterIds } = form;
    const input = {
      name: name.trim(),
      role,
      expiresAt: `${expiresAt}T23:59:59Z`,
      clusterIds: clusterIds.length > 0 ? [...clusterIds] : null,
    };
    return mutate(createTokenDocument, input).then(onCreated);
  };
  return (
    <FormSheet title="New token" start="New token" action={create} onClose={onClose}>
      {isFirst && (
        <p class="notice warn">
          The first token is an administrator token, and signs you in. {firstTokenCaution}
        </p>
      )}
      <TextField {...bind('name')} isRequired />
      {!isFirst && <SelectField {...bind('role')} labels={roleLabels} />}
      <TextField {...bind('expiresAt')} type="date" isRequired />
      {!isFirst && <ChecksField {...bind('clusterIds')} labels={clusters} />}
    </FormSheet>
  );
}
