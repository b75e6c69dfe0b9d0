import type {
  ApiToken,
  AuditEvent,
  Delivery,
  TokenForm,
  Webhook,
  WebhookForm,
} from '../pages/settings/documents.ts';
import { pluralize } from './common.ts';
import { changeLabels } from './states.ts';

export const roleLabels: Readonly<Record<ApiToken['role'], string>> = {
  VIEWER: 'Viewer: read-only access',
  OPERATOR: 'Operator: can read, scan, replicate and deploy',
  ADMIN: 'Administrator: full access, including policies and removals',
};

export const settingsTexts = {
  title: 'Settings',
  views: { server: 'Server', webhooks: 'Webhooks', tokens: 'Tokens', audit: 'Audit log' },
  viewsLabel: 'View',
  you: 'You',
  name: 'Name',
  role: 'Role',
  clusters: 'Clusters',
  allClusters: 'All',
  server: 'This server',
  version: 'Version',
  mode: 'Mode',
  modes: { ONLINE: 'Online', OFFLINE: 'Offline (read-only)' },
  database: 'Database',
  databases: { SQLITE: 'SQLite', POSTGRESQL: 'PostgreSQL' },
  started: 'Started',
  scans: 'Scans',
  replications: 'Replication',
  every: (duration: string) => `Every ${duration}`,
  onRequest: 'On demand only',
  next: 'next',
  effective: 'Effective configuration',
  effectiveHint: 'Secret values are hidden.',
  setting: 'Setting',
  value: 'Value',
};

export const webhooksTexts = {
  title: 'Webhooks',
  none: 'No webhooks yet. A webhook sends a signed HTTP request when an event occurs.',
  create: 'New webhook',
  columns: { url: 'URL', events: 'Events', state: 'State', created: 'Created', actions: 'Actions' },
  everything: 'All events',
  onlyCluster: (events: string, cluster: string | null) =>
    cluster === null ? events : `${events} (${cluster} only)`,
  active: 'Enabled',
  inactive: 'Disabled',
  test: 'Test',
  tested: (status: number | null) => `Delivered${status === null ? '' : ` (HTTP ${status})`}`,
  notDelivered: 'The test delivery failed. Check the URL and the receiver.',
  disable: 'Disable',
  enable: 'Enable',
  deliveries: 'Deliveries',
  delete: 'Delete',
  deleteHint: (url: string) => `${url} will no longer receive events. Pending deliveries will be discarded.`,
  fields: {
    url: ['URL', 'An HTTP or HTTPS URL. Private hosts must be listed in WEBHOOK_ALLOWED_HOSTS.'],
    secret: [
      'Secret',
      'This secret is used to sign webhook requests. Copy it now; it will not be shown again.',
    ],
    clusterId: ['Cluster'],
    events: ['Events', 'Leave both lists empty to receive all events.'],
    kinds: ['Template changes'],
  } satisfies Record<keyof WebhookForm, readonly [string, string?]>,
  allClusters: 'All',
  events: {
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
  } satisfies Record<Webhook['events'][number], string>,
  kinds: changeLabels,
};

export const deliveriesTexts = {
  none: 'No deliveries yet.',
  columns: {
    event: 'Event',
    state: 'State',
    attempts: 'Attempts',
    result: 'Last response',
    queued: 'Queued',
  },
  states: {
    DELIVERED: ['Delivered', 'good'],
    FAILED: ['Failed', 'bad'],
    PENDING: ['Pending', 'busy'],
  } satisfies Record<Delivery['state'], readonly [string, string]>,
  gone: 'Event no longer available',
};

export const tokensTexts = {
  none: 'No tokens yet. Creating the first token turns on authentication.',
  create: 'New token',
  columns: {
    name: 'Name',
    role: 'Role',
    clusters: 'Clusters',
    state: 'State',
    used: 'Last used',
    actions: 'Actions',
  },
  all: 'All',
  never: 'Never',
  states: {
    ACTIVE: ['Expires', 'good'],
    EXPIRED: ['Expired', 'warn'],
    REVOKED: ['Revoked', 'bad'],
  } satisfies Record<ApiToken['state'], readonly [string, string]>,
  rotate: 'Rotate',
  rotateHint: (name: string) =>
    `${name} will get a new secret. The current secret stops working immediately.`,
  revoke: 'Revoke',
  revokeHint: (name: string) =>
    `${name} will stop working and its subscriptions will be closed. This cannot be undone.`,
  first:
    'Creating the first token turns on authentication and signs you in. Choose the Administrator role to keep full access.',
  secretTitle: 'Your new token',
  secretHint: 'Copy the token now. It will not be shown again.',
  fields: {
    name: ['Name', 'The owner or purpose of the token.'],
    role: ['Role'],
    expiresAt: ['Expires'],
    clusterIds: ['Clusters', 'Leave empty to allow all clusters.'],
  } satisfies Record<keyof TokenForm, readonly [string, string?]>,
};

export const auditTexts = {
  none: 'No matching audit events.',
  actor: 'Actor',
  outcome: 'Outcome',
  columns: { action: 'Action', actor: 'Actor', outcome: 'Outcome', when: 'Time', input: 'Input' },
  outcomes: {
    DONE: ['Done', 'good'],
    FAILED: ['Failed', 'warn'],
    DENIED: ['Denied', 'bad'],
    STARTED: ['Started', 'busy'],
  } satisfies Record<AuditEvent['outcome'], readonly [string, string]>,
  from: (actor: string, clientAddress: string | null) =>
    clientAddress === null ? actor : `${actor}, ${clientAddress}`,
  dryRunOnly: 'dry run',
  times: (count: number) => pluralize(count, 'time'),
  show: 'Show',
};
