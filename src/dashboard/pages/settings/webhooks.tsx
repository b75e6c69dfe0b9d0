import { Bell } from 'lucide-preact';
import { useState } from 'preact/hooks';
import { isCode } from '../../../domain/problem-codes.ts';
import { getDiscriminator } from '../../../domain/problem.ts';
import { detectWebhookFormat } from '../../../domain/webhook-format.ts';
import { ActionButton, type Action } from '../../actions/action.tsx';
import { bindForm, ChecksField, SelectField, TextField } from '../../actions/fields.tsx';
import { FormSheet } from '../../actions/sheets.tsx';
import { useEdits } from '../../actions/use-edits.ts';
import { DataTable } from '../../components/data-table.tsx';
import { EmptyState } from '../../components/page.tsx';
import { Pager, usePagination } from '../../components/pager.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { Sheet } from '../../components/sheet.tsx';
import { StateTag } from '../../components/state-tag.tsx';
import { Age, createAgeColumn } from '../../components/time.tsx';
import { mutate } from '../../live/client.ts';
import { usePageQuery } from '../../live/page-query.ts';
import { useQuery } from '../../live/queries.ts';
import { canActAs } from '../../live/session.ts';
import { useClusterNames } from '../../live/use-clusters.ts';
import { changeLabels } from '../../texts/states.ts';
import {
  createWebhookDocument,
  deleteWebhookDocument,
  deliveriesDocument,
  testWebhookDocument,
  updateWebhookDocument,
  webhooksDocument,
  type CreationProps,
  type Delivery,
  type ListedProblem,
  type Webhook,
  type WebhookForm,
} from './documents.ts';

interface OpenDialog {
  readonly kind: 'edit' | 'delete' | 'deliveries';
  readonly webhook: Webhook;
}

/** Renders the settings view where administrators manage webhooks and inspect deliveries. */
export function Webhooks({ isCreating, setCreating }: CreationProps) {
  const result = usePageQuery(webhooksDocument, {}, { kinds: ['clusters'] });
  const [chosen, setOpened] = useState<OpenDialog>();
  const current = result.data?.webhooks.find(({ id }) => id === chosen?.webhook.id);
  const opened = chosen && { ...chosen, webhook: current ?? chosen.webhook };
  const close = () => {
    setOpened(undefined);
    setCreating(false);
    void result.refetch();
  };
  return (
    <QueryResult result={result}>
      {({ webhooks, problems }) => (
        <>
          {webhooks.length === 0 ? (
            <EmptyState
              icon={Bell}
              title="No webhooks yet"
              docs="guides/webhooks.md"
              action={
                canActAs('ADMIN') && (
                  <button type="button" onClick={() => setCreating(true)}>
                    Add a webhook
                  </button>
                )
              }
            >
              Send notifications about failed runs, unreachable clusters and new versions to Slack, Discord,
              ntfy, Gotify or your own service.
            </EmptyState>
          ) : (
            <WebhookTable webhooks={webhooks} problems={problems} open={setOpened} onDone={result.refetch} />
          )}
          {isCreating && <WebhookSheet onClose={close} />}
          {opened?.kind === 'edit' && <WebhookSheet webhook={opened.webhook} onClose={close} />}
          {opened?.kind === 'deliveries' && (
            <Sheet title={`Deliveries: ${opened.webhook.url}`} onClose={close}>
              <Deliveries id={opened.webhook.id} />
            </Sheet>
          )}
          {opened?.kind === 'delete' && (
            <FormSheet
              title="Delete webhook"
              start="Delete webhook"
              warning={`${opened.webhook.url} will no longer receive events. Pending deliveries will be discarded.`}
              success="Webhook deleted."
              action={() =>
                mutate(deleteWebhookDocument, { id: opened.webhook.id, expectedUrl: opened.webhook.url })
              }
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
  readonly problems: readonly ListedProblem[];
  open(dialog: OpenDialog): void;
  onDone(): Promise<void>;
}

const formatLabels = {
  JSON: 'Signed JSON',
  SLACK: 'Slack-compatible',
  DISCORD: 'Discord',
  NTFY: 'ntfy',
  GOTIFY: 'Gotify',
} satisfies Record<Webhook['format'], string>;

function WebhookTable({ webhooks, problems, open, onDone }: WebhookTableProps) {
  const failing = new Set(
    problems.filter(({ code }) => isCode(code, 'WEBHOOK_FAILING')).map(getDiscriminator),
  );
  return (
    <DataTable
      label="Webhooks"
      rows={webhooks}
      hasFilter
      getKey={({ id }) => id}
      columns={[
        {
          name: 'URL',
          value: ({ url, databaseId }) => `${url} webhook ${databaseId}`,
          render: ({ url, databaseId }) => (
            <span class="breakable">
              {url} <small>webhook&nbsp;{databaseId}</small>
            </span>
          ),
        },
        { name: 'Format', value: ({ format }) => formatLabels[format] },
        { name: 'Events', isMinor: true, value: describeSubscriptions },
        {
          name: 'State',
          value: ({ active }) => Number(active),
          render: ({ active, databaseId }) =>
            failing.has(String(databaseId)) ? (
              <span class="tag warn">{active ? 'Failing' : 'Failing, disabled'}</span>
            ) : (
              <span class="tag">{active ? 'Enabled' : 'Disabled'}</span>
            ),
        },
        { ...createAgeColumn('Created', 'createdAt'), isMinor: true },
        {
          name: 'Actions',
          isActions: true,
          render: (webhook) => (
            <div class="actions">
              <button type="button" onClick={() => open({ kind: 'deliveries', webhook })}>
                Deliveries
              </button>
              {canActAs('ADMIN') && (
                <>
                  <WebhookButtons webhook={webhook} onDone={onDone} />
                  <button type="button" onClick={() => open({ kind: 'edit', webhook })}>
                    Edit
                  </button>
                  <button type="button" class="danger" onClick={() => open({ kind: 'delete', webhook })}>
                    Delete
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

function WebhookButtons({ webhook, onDone }: { webhook: Webhook } & Pick<WebhookTableProps, 'onDone'>) {
  const { id, active } = webhook;
  const toggle = async () => {
    const outcome = await mutate(updateWebhookDocument, { id, active: !active });
    await onDone();
    return outcome;
  };
  return (
    <>
      <ActionButton action={() => mutate(testWebhookDocument, { id })}>Test</ActionButton>
      <ActionButton action={toggle} success={active ? 'Webhook disabled.' : 'Webhook enabled.'}>
        {active ? 'Disable' : 'Enable'}
      </ActionButton>
    </>
  );
}

const eventLabels = {
  PROBLEM_OPENED: 'Problem opened',
  PROBLEM_RESOLVED: 'Problem resolved',
  CLUSTER_UNREACHABLE: 'Cluster unreachable',
  CLUSTER_RECOVERED: 'Cluster recovered',
  CLUSTER_CERTIFICATE_CHANGED: 'Certificate changed',
  CLUSTER_AUTH_FAILED: 'Cluster authentication failed',
  RUN_FINISHED: 'Run finished',
  RUN_FAILED: 'Run failed',
  VERSION_DISCOVERED: 'Version discovered',
  VERSION_READY: 'Version ready',
  VERSION_REVOKED: 'Version revoked',
  CHANNEL_MOVED: 'Channel moved',
} satisfies Record<Webhook['events'][number], string>;

function describeSubscriptions({ events, kinds, clusterId }: Webhook): string {
  const labels = [...events.map((event) => eventLabels[event]), ...kinds.map((kind) => changeLabels[kind])];
  const list = labels.join(', ') || 'All events';
  return clusterId === null ? list : `${list} (${clusterId} only)`;
}

const fieldTexts = {
  url: ['URL', 'An HTTP or HTTPS URL. Private hosts must be listed in WEBHOOK_ALLOWED_HOSTS.'],
  format: ['Format', 'A Gotify URL ends with /message?token=<token>.'],
  secret: [
    'Secret',
    'This secret is used to sign webhook requests. Copy it now; it will not be shown again.',
  ],
  clusterId: ['Cluster'],
  events: ['Events', 'Leave both lists empty to receive all events.'],
  kinds: ['Template changes'],
} satisfies Record<keyof WebhookForm, readonly [string, string?]>;

interface WebhookSheetProps {
  readonly webhook?: Webhook;
  onClose(): void;
}

/** Renders the form that edits `webhook`, or creates a webhook if none is given. */
function WebhookSheet({ webhook, onClose }: WebhookSheetProps) {
  const clusters = useClusterNames();
  const [blank] = useState(createBlankForm);
  const edits = useEdits(webhook ? toWebhookForm(webhook) : blank);
  const { form } = edits;
  const change = (edited: WebhookForm) => {
    const detected = edited.url === form.url ? undefined : detectWebhookFormat(edited.url);
    const next = { ...edited, format: detected ?? edited.format };
    const becomesChat = !webhook && form.format === 'JSON' && next.format !== 'JSON';
    const needsDefault = becomesChat && next.events.length + next.kinds.length === 0;
    edits.change(needsDefault ? { ...next, events: ['PROBLEM_OPENED', 'PROBLEM_RESOLVED'] } : next);
  };
  const bind = bindForm(form, change, fieldTexts);
  const save: Action = ({ idempotencyKey }) => {
    const input = { ...form, url: form.url.trim(), clusterId: form.clusterId || null };
    // Only the JSON format shows its secret.
    const secret = form.format === 'JSON' ? form.secret : blank.secret;
    if (!webhook) return mutate(createWebhookDocument, { ...input, secret, idempotencyKey });
    return edits.save((changes, { secret: _secret, ...expected }) =>
      mutate(updateWebhookDocument, {
        ...changes,
        // Without a format, the server would derive one from a new URL.
        ...(changes.url !== undefined && { url: input.url, format: form.format }),
        ...(changes.clusterId !== undefined && { clusterId: input.clusterId }),
        id: webhook.id,
        expected,
      }),
    );
  };
  return (
    <FormSheet
      title={webhook ? 'Edit webhook' : 'New webhook'}
      start="Save webhook"
      success="Webhook saved."
      action={save}
      onClose={onClose}
    >
      <TextField {...bind('url')} type="url" isRequired />
      <SelectField {...bind('format')} labels={formatLabels} />
      {form.format === 'JSON' &&
        (webhook ? (
          <TextField {...bind('secret')} hint="Leave empty to keep the current secret." />
        ) : (
          <TextField {...bind('secret')} isRequired />
        ))}
      <SelectField {...bind('clusterId')} labels={{ '': 'All', ...clusters }} />
      <ChecksField {...bind('events')} labels={eventLabels} />
      <ChecksField {...bind('kinds')} labels={changeLabels} />
    </FormSheet>
  );
}

function createBlankForm(): WebhookForm {
  return { url: '', format: 'JSON', secret: generateSecret(), clusterId: '', events: [], kinds: [] };
}

function toWebhookForm({ url, format, clusterId, events, kinds }: Webhook): WebhookForm {
  return { url, format, secret: '', clusterId: clusterId ?? '', events, kinds };
}

/** Generates a secret in the Standard Webhooks format. */
function generateSecret(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(24));
  return `whsec_${btoa(String.fromCodePoint(...bytes))}`;
}

/** Lists the deliveries of a webhook, newest first. */
function Deliveries({ id }: { id: string }) {
  const pagination = usePagination('Deliveries', id);
  const kinds = ['changes', 'runs', 'clusters'] as const;
  const result = useQuery(deliveriesDocument, { id, after: pagination.after }, { kinds, isPolled: true });
  return (
    <QueryResult result={result}>
      {({ node }) => {
        const page = node && 'deliveries' in node ? node.deliveries : undefined;
        if (!page || page.totalCount === 0)
          return (
            <EmptyState title="No events were sent yet" docs="guides/webhooks.md">
              Tests are not listed here.
            </EmptyState>
          );
        return (
          <>
            <DataTable
              label="Deliveries"
              rows={page.nodes}
              getKey={(delivery) => delivery.id}
              columns={[
                { name: 'Event', render: describeDelivery },
                {
                  name: 'State',
                  render: ({ state }) => <StateTag state={state} />,
                },
                { name: 'Attempts', isNumeric: true, render: ({ attempts }) => attempts },
                { name: 'Last response', render: ({ lastStatus, lastError }) => lastError ?? lastStatus },
                { name: 'Queued', render: ({ createdAt }) => <Age at={createdAt} /> },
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
  if (change) return `${change.name}: ${changeLabels[change.kind]}`;
  return event
    ? [event.clusterId, eventLabels[event.kind]].filter(Boolean).join(': ')
    : 'Event no longer available';
}
