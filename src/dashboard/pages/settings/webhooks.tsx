import { Bell } from 'lucide-preact';
import { useState } from 'preact/hooks';
import { ActionButton } from '../../actions/action.tsx';
import { bindForm, ChecksField, SelectField, TextField } from '../../actions/fields.tsx';
import { FormSheet } from '../../actions/sheets.tsx';
import { DataTable } from '../../components/data-table.tsx';
import { EmptyState } from '../../components/page.tsx';
import { Pager, usePagination } from '../../components/pager.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { Sheet } from '../../components/sheet.tsx';
import { Age } from '../../components/time.tsx';
import { showToast } from '../../components/toasts.tsx';
import { mutate } from '../../live/client.ts';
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
  type CreationProps,
  type Delivery,
  type Webhook,
  type WebhookForm,
} from './documents.ts';

interface OpenDialog {
  readonly kind: 'edit' | 'delete' | 'deliveries';
  readonly webhook: Webhook;
}

/** Renders the settings view where administrators manage webhooks and inspect deliveries. */
export function Webhooks({ isCreating, setCreating }: CreationProps) {
  const result = useQuery(webhooksDocument, {}, { kinds: [] });
  const [opened, setOpened] = useState<OpenDialog>();
  const close = () => {
    setOpened(undefined);
    setCreating(false);
    void result.refetch();
  };
  const remove = async (id: string) => (await mutate(deleteWebhookDocument, { id })).userErrors;
  return (
    <QueryResult result={result}>
      {({ webhooks }) => (
        <>
          {webhooks.length === 0 ? (
            <EmptyState
              icon={Bell}
              title={texts.none}
              docs="guides/webhooks.md"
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
            <WebhookTable webhooks={webhooks} open={setOpened} onDone={result.refetch} />
          )}
          {isCreating && <WebhookSheet onClose={close} />}
          {opened?.kind === 'edit' && <WebhookSheet webhook={opened.webhook} onClose={close} />}
          {opened?.kind === 'deliveries' && (
            <Sheet title={`${texts.deliveries}: ${opened.webhook.url}`} onClose={close}>
              <Deliveries id={opened.webhook.id} />
            </Sheet>
          )}
          {opened?.kind === 'delete' && (
            <FormSheet
              title={texts.deleteWebhook}
              start={texts.deleteWebhook}
              warning={texts.deleteHint(opened.webhook.url)}
              success={texts.deleted}
              action={() => remove(opened.webhook.id)}
              onClose={close}
            />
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
    <DataTable
      label={texts.title}
      rows={webhooks}
      getKey={({ id }) => id}
      columns={[
        {
          name: names.url,
          value: ({ url }) => url,
          render: ({ url }) => <span class="breakable">{url}</span>,
        },
        { name: names.format, value: ({ format }) => texts.formats[format] },
        { name: names.events, isMinor: true, value: describeSubscriptions },
        {
          name: names.state,
          value: ({ active }) => Number(active),
          render: ({ active }) => (
            <span class={active ? 'tag good' : 'tag'}>{active ? texts.active : texts.inactive}</span>
          ),
        },
        {
          name: names.created,
          isMinor: true,
          value: ({ createdAt }) => createdAt,
          render: ({ createdAt }) => <Age at={createdAt} />,
        },
        {
          name: names.actions,
          isActions: true,
          render: (webhook) => (
            <div class="actions">
              <button type="button" onClick={() => open({ kind: 'deliveries', webhook })}>
                {texts.deliveries}
              </button>
              {canActAs('ADMIN') && (
                <>
                  <WebhookButtons webhook={webhook} onDone={onDone} />
                  <button type="button" onClick={() => open({ kind: 'edit', webhook })}>
                    {texts.edit}
                  </button>
                  <button type="button" class="danger" onClick={() => open({ kind: 'delete', webhook })}>
                    {texts.delete}
                  </button>
                </>
              )}
            </div>
          ),
        },
      ]}
    />
  );
}

function WebhookButtons({ webhook, onDone }: { webhook: Webhook; onDone: () => Promise<void> }) {
  const { id, active } = webhook;
  const test = async () => {
    const { test: result, userErrors } = await mutate(testWebhookDocument, { id });
    if (result?.delivered) showToast(texts.tested(result.status));
    const hasFailed = result && !result.delivered;
    return hasFailed ? [{ message: result.error ?? texts.notDelivered, field: null }] : userErrors;
  };
  const toggle = async () => {
    const { userErrors } = await mutate(updateWebhookDocument, { id, active: !active });
    await onDone();
    return userErrors;
  };
  return (
    <>
      <ActionButton action={test}>{texts.test}</ActionButton>
      <ActionButton action={toggle}>{active ? texts.disable : texts.enable}</ActionButton>
    </>
  );
}

function describeSubscriptions({ events, kinds, clusterId }: Webhook): string {
  const labels = [...events.map((event) => texts.events[event]), ...kinds.map((kind) => texts.kinds[kind])];
  return texts.onlyCluster(labels.join(', ') || texts.everything, clusterId);
}

/** Renders the form that edits `webhook`, or creates a webhook if none is given. */
function WebhookSheet({ webhook, onClose }: { webhook?: Webhook; onClose: () => void }) {
  const clusters = useClusterNames();
  const [form, setForm] = useState(() => toWebhookForm(webhook));
  const change = (next: WebhookForm) => {
    const becomesChat = !webhook && form.format === 'JSON' && next.format !== 'JSON';
    const needsDefault = becomesChat && next.events.length + next.kinds.length === 0;
    setForm(needsDefault ? { ...next, events: ['PROBLEM_OPENED', 'PROBLEM_RESOLVED'] } : next);
  };
  const bind = bindForm(form, change, texts.fields);
  const save = async () => {
    const input = { ...form, url: form.url.trim(), clusterId: form.clusterId || null };
    if (!webhook) return (await mutate(createWebhookDocument, input)).userErrors;
    const changes = {
      ...input,
      id: webhook.id,
      url: input.url === webhook.url ? undefined : input.url,
      secret: input.secret || undefined,
    };
    return (await mutate(updateWebhookDocument, changes)).userErrors;
  };
  return (
    <FormSheet
      title={webhook ? texts.editWebhook : texts.create}
      start={texts.save}
      success={texts.saved}
      action={save}
      onClose={onClose}
    >
      <TextField {...bind('url')} type="url" isRequired />
      <SelectField {...bind('format')} labels={texts.formats} />
      {form.format === 'JSON' &&
        (webhook ? (
          <TextField {...bind('secret')} hint={texts.keepSecret} />
        ) : (
          <TextField {...bind('secret')} isRequired />
        ))}
      <SelectField {...bind('clusterId')} labels={{ '': texts.allClusters, ...clusters }} />
      <ChecksField {...bind('events')} labels={texts.events} />
      <ChecksField {...bind('kinds')} labels={texts.kinds} />
    </FormSheet>
  );
}

function toWebhookForm(webhook: Webhook | undefined): WebhookForm {
  if (!webhook)
    return { url: '', format: 'JSON', secret: generateSecret(), clusterId: '', events: [], kinds: [] };
  const { url, format, clusterId, events, kinds } = webhook;
  return { url, format, secret: '', clusterId: clusterId ?? '', events, kinds };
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
        if (!page || page.totalCount === 0)
          return <EmptyState title={deliveriesTexts.none} docs="guides/webhooks.md" />;
        return (
          <>
            <DataTable
              label={texts.deliveries}
              rows={page.nodes}
              getKey={(delivery) => delivery.id}
              columns={[
                { name: names.event, render: describeDelivery },
                {
                  name: names.state,
                  render: ({ state }) => (
                    <span class={`tag ${deliveriesTexts.states[state][1]}`}>
                      {deliveriesTexts.states[state][0]}
                    </span>
                  ),
                },
                { name: names.attempts, isNumeric: true, render: ({ attempts }) => attempts },
                { name: names.result, render: ({ lastStatus, lastError }) => lastError ?? lastStatus },
                { name: names.queued, render: ({ createdAt }) => <Age at={createdAt} /> },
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
