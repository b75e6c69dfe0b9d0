import { KeyRound } from 'lucide-preact';
import { useState } from 'preact/hooks';
import { bindForm, ChecksField, SelectField, TextField } from '../../actions/fields.tsx';
import { FormSheet } from '../../actions/sheets.tsx';
import { DataTable } from '../../components/data-table.tsx';
import { EmptyState } from '../../components/page.tsx';
import { Pager, usePagination } from '../../components/pager.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { Sheet } from '../../components/sheet.tsx';
import { Snippet } from '../../components/snippet.tsx';
import { Age } from '../../components/time.tsx';
import { mutate } from '../../live/client.ts';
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
  type CreationProps,
  type TokenForm,
} from './documents.ts';

interface OpenDialog {
  readonly kind: 'rotate' | 'revoke';
  readonly token: ApiToken;
}

/** Lists API tokens and lets administrators create, rotate and revoke them. */
export function Tokens({ isCreating, setCreating }: CreationProps) {
  const pagination = usePagination('tokens');
  const result = useQuery(tokensDocument, { after: pagination.after }, { kinds: [] });
  const [opened, setOpened] = useState<OpenDialog>();
  const [secret, setSecret] = useState<string>();
  const close = () => {
    setOpened(undefined);
    setCreating(false);
    void result.refetch();
  };
  const show = async (token: string) => {
    await ensureSession(token);
    setSecret(token);
  };
  const change = async ({ kind, token: { id } }: OpenDialog) => {
    if (kind === 'revoke') return (await mutate(revokeTokenDocument, { id })).userErrors;
    const { token, userErrors } = await mutate(rotateTokenDocument, { id });
    if (token !== null) await show(token);
    return userErrors;
  };
  return (
    <QueryResult result={result}>
      {({ apiTokens }) => (
        <>
          {apiTokens.totalCount === 0 ? (
            <EmptyState
              icon={KeyRound}
              title={texts.none}
              docs="operations/authentication.md"
              action={
                canActAs('ADMIN') && (
                  <button type="button" onClick={() => setCreating(true)}>
                    {texts.createFirst}
                  </button>
                )
              }
            >
              {texts.noneHint}
            </EmptyState>
          ) : (
            <>
              <TokenTable tokens={apiTokens.nodes} open={setOpened} />
              <Pager page={apiTokens} pagination={pagination} />
            </>
          )}
          {isCreating && <NewToken isFirst={apiTokens.totalCount === 0} onCreated={show} onClose={close} />}
          {opened && (
            <FormSheet
              title={texts[`${opened.kind}Token`]}
              start={texts[`${opened.kind}Token`]}
              warning={texts[`${opened.kind}Hint`](opened.token.name)}
              success={texts.done[opened.kind]}
              action={() => change(opened)}
              onClose={close}
            />
          )}
          {secret !== undefined && !opened && !isCreating && (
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
  const clusters = useClusterNames();
  const names = texts.columns;
  return (
    <DataTable
      label={texts.title}
      rows={tokens}
      getKey={({ id }) => id}
      columns={[
        { name: names.name, value: ({ name }) => name },
        { name: names.role, value: ({ role }) => roleLabels[role].split(':')[0] },
        {
          name: names.clusters,
          isMinor: true,
          value: ({ clusterIds }) => clusterIds?.map((id) => clusters[id] ?? id).join(', ') ?? texts.all,
        },
        {
          name: names.state,
          value: ({ state, expiresAt }) => `${state} ${expiresAt}`,
          render: ({ state, expiresAt }) => (
            <span class={`tag ${texts.states[state][1]}`}>
              {texts.states[state][0]} {state === 'ACTIVE' && <Age at={expiresAt} />}
            </span>
          ),
        },
        {
          name: names.used,
          isMinor: true,
          value: ({ lastUsedAt }) => lastUsedAt,
          render: ({ lastUsedAt }) => <Age at={lastUsedAt} fallback={texts.never} />,
        },
        {
          name: names.actions,
          isActions: true,
          render: (token) =>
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
        },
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
    const { token, userErrors } = await mutate(createTokenDocument, input);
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
