import { useState } from 'preact/hooks';
import { bindForm, ChecksField, SelectField, TextField } from '../../actions/fields.tsx';
import { FormSheet } from '../../actions/sheets.tsx';
import { Pager, usePagination } from '../../components/pager.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { Sheet } from '../../components/sheet.tsx';
import { Snippet } from '../../components/snippet.tsx';
import { Table } from '../../components/table.tsx';
import { Age } from '../../components/time.tsx';
import { send } from '../../live/client.ts';
import { useQuery } from '../../live/queries.ts';
import { canActAs, ensureSession } from '../../live/session.ts';
import { useClusterNames } from '../../live/use-clusters.ts';
import { roleLabels, tokensTexts as texts } from '../../texts/settings.ts';
import {
  createTokenDocument,
  revokeTokenDocument,
  rotateTokenDocument,
  tokensDocument,
  type ApiToken,
  type TokenForm,
} from './documents.ts';

type OpenDialog = { readonly kind: 'new' } | { readonly kind: 'rotate' | 'revoke'; readonly token: ApiToken };

/** Lists API tokens and lets administrators create, rotate and revoke them. */
export function Tokens() {
  const pagination = usePagination('tokens');
  const result = useQuery(tokensDocument, { after: pagination.after }, { kinds: [] });
  const [opened, setOpened] = useState<OpenDialog>();
  const [secret, setSecret] = useState<string>();
  const close = () => {
    setOpened(undefined);
    void result.refetch();
  };
  const show = async (token: string) => {
    await ensureSession(token);
    setSecret(token);
  };
  const change = async ({ kind, token: { id } }: Extract<OpenDialog, { token: ApiToken }>) => {
    if (kind === 'revoke') return (await send(revokeTokenDocument, { input: { id } })).revokeToken.userErrors;
    const { token, userErrors } = (await send(rotateTokenDocument, { input: { id } })).rotateToken;
    if (token !== null) await show(token);
    return userErrors;
  };
  return (
    <QueryResult result={result}>
      {({ apiTokens }) => (
        <>
          {canActAs('ADMIN') && (
            <div class="actions above">
              <button type="button" class="primary" onClick={() => setOpened({ kind: 'new' })}>
                {texts.create}
              </button>
            </div>
          )}
          {apiTokens.totalCount === 0 ? (
            <p class="empty">{texts.none}</p>
          ) : (
            <>
              <TokenTable tokens={apiTokens.nodes} open={setOpened} />
              <Pager page={apiTokens} pagination={pagination} />
            </>
          )}
          {opened?.kind === 'new' && (
            <NewToken isFirst={apiTokens.totalCount === 0} onCreated={show} onClose={close} />
          )}
          {opened && opened.kind !== 'new' && (
            <FormSheet
              title={texts[opened.kind]}
              start={texts[opened.kind]}
              isDestructive
              action={() => change(opened)}
              onClose={close}
            >
              <p>{texts[`${opened.kind}Hint`](opened.token.name)}</p>
            </FormSheet>
          )}
          {secret !== undefined && !opened && (
            <Sheet title={texts.secretTitle} onClose={() => setSecret(undefined)}>
              <p>{texts.secretHint}</p>
              <Snippet text={secret} label={texts.secretTitle} />
            </Sheet>
          )}
        </>
      )}
    </QueryResult>
  );
}

function TokenTable({ tokens, open }: { tokens: readonly ApiToken[]; open: (dialog: OpenDialog) => void }) {
  const names = texts.columns;
  return (
    <Table
      label={names.name}
      rows={tokens}
      getKey={({ id }) => id}
      columns={[
        [names.name, ({ name }) => name],
        [names.role, ({ role }) => roleLabels[role].split(':')[0]],
        [names.clusters, ({ clusterIds }) => clusterIds?.join(', ') ?? texts.all],
        [
          names.state,
          ({ state, expiresAt }) => (
            <span class={`tag ${texts.states[state][1]}`}>
              {texts.states[state][0]} {state === 'ACTIVE' && <Age at={expiresAt} />}
            </span>
          ),
        ],
        [names.used, ({ lastUsedAt }) => <Age at={lastUsedAt} fallback={texts.never} />],
        [
          names.actions,
          (token) =>
            canActAs('ADMIN') &&
            token.state !== 'REVOKED' && (
              <div class="actions">
                <button type="button" onClick={() => open({ kind: 'rotate', token })}>
                  {texts.rotate}
                </button>
                <button type="button" class="danger" onClick={() => open({ kind: 'revoke', token })}>
                  {texts.revoke}
                </button>
              </div>
            ),
        ],
      ]}
    />
  );
}

const defaultLifetimeMs = 90 * 86_400_000;

interface NewTokenProps {
  /** Whether this is the server's first token. */
  readonly isFirst: boolean;
  /** Called with the new token's secret, which the server returns only once. */
  onCreated(token: string): Promise<void>;
  onClose(): void;
}

function NewToken({ isFirst, onCreated, onClose }: NewTokenProps) {
  const clusters = useClusterNames();
  const [form, setForm] = useState<TokenForm>(() => ({
    name: '',
    role: isFirst ? 'ADMIN' : 'VIEWER',
    expiresAt: new Date(Date.now() + defaultLifetimeMs).toISOString().slice(0, 10),
    clusterIds: [],
  }));
  const bind = bindForm(form, setForm, texts.fields);
  const create = async () => {
    const { name, role, expiresAt, clusterIds } = form;
    const input = {
      name: name.trim(),
      role,
      expiresAt: `${expiresAt}T23:59:59Z`,
      clusterIds: clusterIds.length > 0 ? [...clusterIds] : null,
    };
    const { token, userErrors } = (await send(createTokenDocument, { input })).createToken;
    if (token !== null) await onCreated(token);
    return userErrors;
  };
  return (
    <FormSheet title={texts.create} start={texts.create} action={create} onClose={onClose}>
      {isFirst && <p class="notice warn">{texts.first}</p>}
      <TextField {...bind('name')} isRequired />
      <SelectField {...bind('role')} labels={roleLabels} />
      <TextField {...bind('expiresAt')} type="date" isRequired />
      <ChecksField {...bind('clusterIds')} labels={clusters} />
    </FormSheet>
  );
}
