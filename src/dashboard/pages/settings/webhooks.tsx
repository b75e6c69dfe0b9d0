import { useState } from 'preact/hooks';
import { ActionButton } from '../../actions/action.tsx';
import { bindForm, ChecksField, SelectField, TextField } from '../../actions/fields.tsx';
import { FormSheet } from '../../actions/sheets.tsx';
import { Pager, usePagination } from '../../components/pager.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { Sheet } from '../../components/sheet.tsx';
import { Table } from '../../components/table.tsx';
import { Age } from '../../components/time.tsx';
import { send } from '../../live/client.ts';
import { useQuery } from '../../live/queries.ts';
import { canActAs } from '../../live/session.ts';
import { useClusterNames } from '../../live/use-clusters.ts';
import { deliveriesTexts, webhooksTexts as texts } from '../../texts/settings.ts';
import {
  createWebhookDocument,
  deleteWebhookDocument,
  deliveriesDocument,
  testWebhookDocument,
  updateWebhookDocument,
  webhooksDocument,
  type Delivery,
  type Webhook,
  type WebhookForm,
} from './documents.ts';

type OpenDialog =
  | { readonly kind: 'new' }
  | { readonly kind: 'delete' | 'deliveries'; readonly webhook: Webhook };

/** Renders the settings view where administrators manage webhooks and inspect deliveries. */
export function Webhooks() {
  const result = useQuery(webhooksDocument, {}, { kinds: [] });
  const [opened, setOpened] = useState<OpenDialog>();
  const close = () => {
    setOpened(undefined);
    void result.refetch();
  };
  const remove = async (id: string) =>
    (await send(deleteWebhookDocument, { input: { id } })).deleteWebhook.userErrors;
  return (
    <QueryResult result={result}>
      {({ webhooks }) => (
        <>
          {canActAs('ADMIN') && (
            <div class="actions above">
              <button type="button" class="primary" onClick={() => setOpened({ kind: 'new' })}>
                {texts.create}
              </button>
            </div>
          )}
          {webhooks.length === 0 ? (
            <p class="empty">{texts.none}</p>
          ) : (
            <WebhookTable webhooks={webhooks} open={setOpened} onDone={result.refetch} />
          )}
          {opened?.kind === 'new' && <NewWebhook onClose={close} />}
          {opened?.kind === 'deliveries' && (
            <Sheet title={`${texts.deliveries}: ${opened.webhook.url}`} onClose={close}>
              <Deliveries id={opened.webhook.id} />
            </Sheet>
          )}
          {opened?.kind === 'delete' && (
            <FormSheet
              title={texts.delete}
              start={texts.delete}
              isDestructive
              action={() => remove(opened.webhook.id)}
              onClose={close}
            >
              <p>{texts.deleteHint(opened.webhook.url)}</p>
            </FormSheet>
          )}
        </>
      )}
    </QueryResult>
  );
}

interface WebhookTableProps {
  readonly webhooks: readonly Webhook[];
  open(dialog: OpenDialog): void;
  onDone(): Promise<void>;
}

function WebhookTable({ webhooks, open, onDone }: WebhookTableProps) {
  const names = texts.columns;
  return (
    <Table
      label={texts.title}
      rows={webhooks}
      getKey={({ id }) => id}
      columns={[
        [names.url, ({ url }) => url],
        [names.events, describeSubscriptions],
        [
          names.state,
          ({ active }) => (
            <span class={active ? 'tag good' : 'tag'}>{active ? texts.active : texts.inactive}</span>
          ),
        ],
        [names.created, ({ createdAt }) => <Age at={createdAt} />],
        [
          names.actions,
          (webhook) => (
            <div class="actions">
              <button type="button" onClick={() => open({ kind: 'deliveries', webhook })}>
                {texts.deliveries}
              </button>
              {canActAs('ADMIN') && <WebhookButtons webhook={webhook} onDone={onDone} />}
              {canActAs('ADMIN') && (
                <button type="button" class="danger" onClick={() => open({ kind: 'delete', webhook })}>
                  {texts.delete}
                </button>
              )}
            </div>
          ),
        ],
      ]}
    />
  );
}

function WebhookButtons({ webhook, onDone }: { webhook: Webhook; onDone: () => Promise<void> }) {
  const [successMessage, setSuccessMessage] = useState<string>();
  const { id, active } = webhook;
  const test = async () => {
    setSuccessMessage(undefined);
    const { test: result, userErrors } = (await send(testWebhookDocument, { input: { id } })).testWebhook;
    if (result?.delivered) setSuccessMessage(texts.tested(result.status));
    const hasFailed = result && !result.delivered;
    return hasFailed ? [{ message: result.error ?? texts.notDelivered, field: null }] : userErrors;
  };
  const toggle = async () => {
    const result = await send(updateWebhookDocument, { input: { id, active: !active } });
    await onDone();
    return result.updateWebhook.userErrors;
  };
  return (
    <>
      <ActionButton action={test}>{texts.test}</ActionButton>
      {successMessage !== undefined && (
        <span class="tag good" role="status">
          {successMessage}
        </span>
      )}
      <ActionButton action={toggle}>{active ? texts.disable : texts.enable}</ActionButton>
    </>
  );
}

function describeSubscriptions({ events, kinds, clusterId }: Webhook): string {
  const labels = [...events.map((event) => texts.events[event]), ...kinds.map((kind) => texts.kinds[kind])];
  return texts.onlyCluster(labels.join(', ') || texts.everything, clusterId);
}

function NewWebhook({ onClose }: { onClose: () => void }) {
  const clusters = useClusterNames();
  const [form, setForm] = useState<WebhookForm>(() => ({
    url: '',
    secret: generateSecret(),
    clusterId: '',
    events: [],
    kinds: [],
  }));
  const bind = bindForm(form, setForm, texts.fields);
  const create = async () => {
    const input = { ...form, url: form.url.trim(), clusterId: form.clusterId || null };
    return (await send(createWebhookDocument, { input })).createWebhook.userErrors;
  };
  return (
    <FormSheet title={texts.create} start={texts.create} action={create} onClose={onClose}>
      <TextField {...bind('url')} type="url" isRequired />
      <TextField {...bind('secret')} isRequired />
      <SelectField {...bind('clusterId')} labels={{ '': texts.allClusters, ...clusters }} />
      <ChecksField {...bind('events')} labels={texts.events} />
      <ChecksField {...bind('kinds')} labels={texts.kinds} />
    </FormSheet>
  );
}

/** Generates a secret in the Standard Webhooks format. */
function generateSecret(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(24));
  return `whsec_${btoa(String.fromCodePoint(...bytes))}`;
}

/** Lists the deliveries of a webhook, newest first. */
function Deliveries({ id }: { id: string }) {
  const pagination = usePagination(id);
  const kinds = ['changes', 'runs', 'clusters'] as const;
  const result = useQuery(deliveriesDocument, { id, after: pagination.after }, { kinds });
  const names = deliveriesTexts.columns;
  return (
    <QueryResult result={result}>
      {({ node }) => {
        const page = node && 'deliveries' in node ? node.deliveries : undefined;
        if (!page || page.totalCount === 0) return <p class="empty">{deliveriesTexts.none}</p>;
        return (
          <>
            <Table
              label={texts.deliveries}
              rows={page.nodes}
              getKey={(delivery) => delivery.id}
              columns={[
                [names.event, describeDelivery],
                [
                  names.state,
                  ({ state }) => (
                    <span class={`tag ${deliveriesTexts.states[state][1]}`}>
                      {deliveriesTexts.states[state][0]}
                    </span>
                  ),
                ],
                [names.attempts, ({ attempts }) => attempts],
                [names.result, ({ lastStatus, lastError }) => lastError ?? lastStatus],
                [names.queued, ({ createdAt }) => <Age at={createdAt} />],
              ]}
            />
            <Pager page={page} pagination={pagination} />
          </>
        );
      }}
    </QueryResult>
  );
}

function describeDelivery({ change, event }: Delivery): string {
  if (change) return `${change.name}: ${texts.kinds[change.kind]}`;
  return event
    ? [event.clusterId, texts.events[event.kind]].filter(Boolean).join(': ')
    : deliveriesTexts.gone;
}
