import type {
  ApiToken,
  AuditEvent,
  Delivery,
  TokenForm,
  Webhook,
  WebhookForm,
} from '../pages/settings/documents.ts';
import { pluralize } from './common.ts';

export const roleLabels: Readonly<Record<ApiToken['role'], string>> = {
  VIEWER: 'Viewer: reads',
  OPERATOR: 'Operator: also scans, replicates and deploys',
  ADMIN: 'Administrator: also decides on policies and removals',
};

export const settingsTexts = {
  title: 'Settings',
  views: { server: 'Server', webhooks: 'Webhooks', tokens: 'Tokens', audit: 'Audit' },
  viewsLabel: 'View',
  you: 'You',
  name: 'Name',
  role: 'Role',
  clusters: 'Clusters',
  allClusters: 'all',
  server: 'This server',
  version: 'Version',
  mode: 'Mode',
  modes: { ONLINE: 'online', OFFLINE: 'offline: shows what is stored and changes nothing' },
  database: 'Database',
  databases: { SQLITE: 'SQLite', POSTGRESQL: 'PostgreSQL' },
  started: 'Started',
  scans: 'Scans',
  replications: 'Replication',
  every: (duration: string) => `every ${duration}`,
  onRequest: 'only when asked for',
  next: 'next',
  effective: 'Effective configuration',
  effectiveHint: 'Secrets are not shown, only whether they are set.',
  setting: 'Setting',
  value: 'Value',
};

export const webhooksTexts = {
  none: 'No webhook yet. One is told over HTTP of what happens, signed.',
  create: 'New webhook',
  columns: { url: 'Where', about: 'Of what', state: 'State', made: 'Made', actions: 'Do' },
  everything: 'everything',
  onlyCluster: (about: string, cluster: string | null) =>
    cluster === null ? about : `${about}, of ${cluster} only`,
  active: 'on',
  inactive: 'off',
  test: 'Test',
  tested: (status: number | null) => `Taken${status === null ? '' : `, status ${status}`}.`,
  notDelivered: 'It was not taken.',
  switchOff: 'Switch off',
  switchOn: 'Switch on',
  deliveries: 'Deliveries',
  delete: 'Delete',
  deleteHint: (url: string) => `${url} is told nothing more; what is waiting is not sent.`,
  fields: {
    url: ['Where', 'http or https. Your own network has to be allowed by WEBHOOK_ALLOW.'],
    secret: ['Secret', 'It signs the messages. Copy it to the receiver now: it is not shown again.'],
    clusterId: ['Cluster'],
    events: ['Events', 'Nothing chosen in both lists: everything.'],
    kinds: ['Changes to templates'],
  } satisfies Record<keyof WebhookForm, readonly [string, string?]>,
  allClusters: 'all',
  events: {
    CLUSTER_UNREACHABLE: 'cluster can not be reached',
    CLUSTER_RETURNED: 'cluster answers again',
    CLUSTER_CERTIFICATE_CHANGED: 'certificate changed',
    CLUSTER_LOGIN_REFUSED: 'login refused',
    RUN_FINISHED: 'run is over',
    RUN_FAILED: 'run failed',
    VERSION_APPEARED: 'new version',
    VERSION_READY: 'version is ready',
    VERSION_REVOKED: 'version revoked',
    CHANNEL_MOVED: 'channel moved',
  } satisfies Record<Webhook['events'][number], string>,
  kinds: {
    APPEARED: 'appeared',
    FOUND: 'replica found',
    MOVED: 'moved',
    ORPHANED: 'original gone',
    OUTDATED: 'outdated',
    REBUILT: 'rebuilt',
    REGISTERED: 'registered for a class',
    REMOVED: 'removed',
    RENAMED: 'renamed',
    REPLICATED: 'replicated',
    RETURNED: 'returned',
    VANISHED: 'vanished',
  } satisfies Record<Webhook['kinds'][number], string>,
};

export const deliveriesTexts = {
  none: 'It was told nothing yet.',
  columns: { what: 'What', state: 'State', attempts: 'Tries', answer: 'Last answer', queued: 'Queued' },
  states: {
    DELIVERED: ['taken', 'good'],
    FAILED: ['given up', 'bad'],
    PENDING: ['waiting', 'busy'],
  } satisfies Record<Delivery['state'], readonly [string, string]>,
  gone: 'no longer stored',
};

export const tokensTexts = {
  none: 'No token yet. The first one closes the server: from then on it answers only those it knows.',
  create: 'New token',
  columns: {
    name: 'Name',
    role: 'Role',
    clusters: 'Clusters',
    state: 'State',
    used: 'Last used',
    actions: 'Do',
  },
  all: 'all',
  never: 'never',
  states: {
    ACTIVE: ['expires', 'good'],
    EXPIRED: ['expired', 'warn'],
    REVOKED: ['revoked', 'bad'],
  } satisfies Record<ApiToken['state'], readonly [string, string]>,
  rotate: 'New secret',
  rotateHint: (name: string) => `The secret that ${name} has now is no longer good from then on.`,
  revoke: 'Revoke',
  revokeHint: (name: string) =>
    `${name} is let in no more, and what is watched with it ends. It can not be undone.`,
  first:
    'After this one the server answers only those it knows. Make it an administrator’s: you go on with it.',
  once: 'The new token',
  onceHint: 'It is shown this once. Copy it to where it is used.',
  fields: {
    name: ['Name', 'Whose it is, or what it is for.'],
    role: ['Role'],
    expiresAt: ['Good until'],
    clusterIds: ['Clusters', 'None chosen: all.'],
  } satisfies Record<keyof TokenForm, readonly [string, string?]>,
};

export const auditTexts = {
  none: 'Nothing fits.',
  who: 'Who',
  outcome: 'Outcome',
  all: 'all',
  columns: { what: 'What', who: 'Who', outcome: 'Outcome', when: 'When', input: 'Input' },
  outcomes: {
    DONE: ['done', 'good'],
    FAILED: ['not possible', 'warn'],
    REFUSED: ['refused', 'bad'],
    BEGUN: ['begun', 'busy'],
  } satisfies Record<AuditEvent['outcome'], readonly [string, string]>,
  from: (who: string, origin: string | null) => (origin === null ? who : `${who}, ${origin}`),
  dryRunOnly: 'only asked for the plan',
  times: (many: number) => pluralize(many, 'time'),
  show: 'Show',
};
