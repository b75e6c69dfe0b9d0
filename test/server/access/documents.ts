import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { findDashboard } from '../../../src/server/routes/dashboard.ts';
import type { AccessFixtures } from './fixtures.ts';

/** Builds a request from the fixtures of one cluster. */
type RequestBuilder<Written> = (fixtures: AccessFixtures) => Written;

const templateFields =
  '{ name versionedName clusterNode { name } family { name } version { name } channels { name } clusterId clusterIp node class { name cluster { clusterId } } replicas { name } source { name } placements { node } }';

/** Fields that the planner leaves to the resolvers. */
const placementFields = '{ name clusterId placements { node template { name } step { name } } }';

function globalId(type: string, id: number | string): string {
  return Buffer.from(`${type}:${id}`).toString('base64');
}

/** One document per Query field. Each returns cluster data if the caller has access. */
export const queries: Readonly<Record<string, RequestBuilder<string>>> = {
  apiTokens: () => '{ apiTokens { totalCount nodes { name } } }',
  auditEvents: () => '{ auditEvents(actor: "an admin user") { totalCount nodes { actor action } } }',
  class: ({ classId }) => `{ class(id: ${classId}) { name cluster { clusterId } baseTemplates { name } } }`,
  classes: () => '{ classes { totalCount nodes { name cluster { clusterId } } } }',
  cluster: ({ clusterId }) =>
    `{ cluster(clusterId: "${clusterId}") { clusterId nodes { name } storages { name } } }`,
  clusters: () =>
    '{ clusters(includeRemoved: true) { clusterId nodes { name templates { name } } storages { name } } }',
  imagePresets: () => '{ imagePresets { name } }',
  families: () =>
    '{ families { name channels { name version } versions { name originals { name clusterId } clones { name clusterId } } } }',
  family: ({ clusterId }) =>
    `{ family(name: "family-of-${clusterId}") { name versions { name originals { clusterId } } moves { channel } } }`,
  links: () => '{ links { fromClusterId copies { name } } clusters { clusterId } }',
  listingDelays: () => '{ listingDelays(family: "debian", channel: "latest") { clusterId node reason } }',
  nearestTemplate: ({ clusterId, vmid }) =>
    `{ nearestTemplate(vmid: ${vmid}, node: "node-of-${clusterId}") ${templateFields} }`,
  node: ({ templateId }) =>
    `{ node(id: "${globalId('Template', templateId)}") { ... on Template ${templateFields} } }`,
  nodeDistribution: ({ vmid }) =>
    `{ nodeDistribution(vmid: ${vmid}) { clusterId nodes { node name cloneable } otherClusters original ${templateFields} } }`,
  currentOriginals: () =>
    `{ currentOriginals(name: "same-name") { handMadeVmids original ${templateFields} } }`,
  keptImages: ({ clusterId }) => `{ keptImages(clusterId: "${clusterId}") { name copy { clusterId node } } }`,
  pendingRemovals: () => '{ pendingRemovals { clusterId name node } }',
  problems: () => '{ problems { kind code clusterId nodes vmid message commands } }',
  storageUsage: () => '{ storageUsage { clusterId originalBytes replicaBytes classBytes plannedBytes } }',
  // The headline names a cluster only to callers who can see several.
  headline: () => '{ headline { state text } clusters { clusterId } }',
  placementCounts: () => '{ placementCounts { clusterId status count } }',
  replicationRun: ({ runId }) =>
    `{ replicationRun(id: ${runId}) { clusterId steps { name } cluster { name } } }`,
  replicationRuns: () => '{ replicationRuns { totalCount nodes { clusterId steps { name } } } }',
  resolveTemplate: ({ clusterId }) =>
    `{ resolveTemplate(name: "family-of-${clusterId}", channel: "1", clusterId: "${clusterId}") { vmid clusterId template ${templateFields} reasonCode } }`,
  rosterPreview: () => '{ rosterPreview(roster: "an admin") { students { name } } }',
  server: () => '{ server { version mode } clusters { clusterId } }',
  servers: () => '{ servers { host clusters { clusterId } } clusters { clusterId } }',
  stats: () => '{ stats { totalTemplates templatesByCluster { clusterId } templatesByNode { node } } }',
  template: ({ clusterId, vmid }) =>
    `{ template(clusterId: "${clusterId}", vmid: ${vmid}) ${templateFields} }`,
  templateClones: ({ clusterId, vmid }) =>
    `{ templateClones(clusterId: "${clusterId}", vmid: ${vmid}) { clusterId } }`,
  templateChanges: () =>
    '{ templateChanges { totalCount nodes { clusterId name node template { name clusterId } } } }',
  templates: () =>
    `{ templates(first: 100) { totalCount nodes ${templateFields} } placed: templates(first: 100) { nodes ${placementFields} } }`,
  templatesByName: () => `{ templatesByName(name: "same-name") ${templateFields} }`,
  viewer: () => '{ viewer { role clusterIds } clusters { clusterId } }',
  webhooks: () => '{ webhooks { url clusterId } }',
};

/** Replacements for the queries that select fields which teachers cannot read. */
export const teacherQueries: Readonly<Record<string, RequestBuilder<string>>> = {
  cluster: ({ clusterId }) => `{ cluster(clusterId: "${clusterId}") { clusterId nodes { name } } }`,
  clusters: () => '{ clusters(includeRemoved: true) { clusterId nodes { name } } }',
  families: () => '{ families { name channels { name version } versions { originals { clusterId } } } }',
  family: ({ clusterId }) => `{ family(name: "family-of-${clusterId}") { name versions { name } } }`,
};

/** One input per Mutation field. */
export const mutations: Readonly<Record<string, RequestBuilder<Record<string, unknown>>>> = {
  acknowledgeProblem: ({ problemKey }) => ({ key: problemKey }),
  addStudents: ({ classId }) => ({ classId, count: 1 }),
  recoverTemplate: ({ clusterId }) => ({ clusterId, name: 'noble' }),
  discardTemplateEdits: ({ clusterId }) => ({ clusterId, vmid: 4712 }),
  adoptTemplate: ({ clusterId }) => ({ clusterId, vmid: 4712 }),
  approveRemovals: ({ clusterId }) => ({ clusterId }),
  attachClassMachine: ({ classId }) => ({ classId, vmid: 900 }),
  cancelReplicationRun: ({ runId }) => ({ id: String(runId) }),
  createClass: ({ clusterId, vmid }) => ({ clusterId, name: 'New', sourceVmid: vmid }),
  createToken: () => ({ name: 'New', role: 'ADMIN', expiresAt: '2999-01-01T00:00:00Z' }),
  createWebhook: () => ({ url: 'https://example.org', secret: 'sixteen characters' }),
  deleteClass: ({ classId }) => ({ classId }),
  forgetCluster: () => ({ cluster: '192.0.2.1' }),
  deleteWebhook: () => ({ id: '1' }),
  deployClass: ({ classId }) => ({ classId }),
  publishClass: ({ classId }) => ({ classId }),
  diagnoseCluster: ({ clusterId }) => ({ clusterId }),
  pauseReplication: ({ clusterId }) => ({ clusterId }),
  planLinks: ({ clusterId }) => ({ fromClusterId: clusterId }),
  promoteVersion: () => ({ family: 'x', version: '1', channel: 'stable' }),
  registerClassTemplate: ({ clusterId, classId, vmid }) => ({
    clusterId,
    classId,
    vmid,
    sourceVmid: vmid,
    node: 'pve1',
  }),
  removeChannel: () => ({ family: 'x', channel: 'stable' }),
  deleteFamily: () => ({ name: 'x' }),
  removeReplicas: ({ clusterId }) => ({ clusterId, vmids: [4712] }),
  replicate: ({ clusterId }) => ({ clusterId }),
  removeStudents: ({ classId }) => ({ classId, numbers: [1] }),
  resumeLink: ({ clusterId }) => ({ fromClusterId: clusterId, toClusterId: clusterId }),
  resetReplicationPolicy: ({ clusterId }) => ({ clusterId }),
  resetStudents: ({ classId }) => ({ classId, numbers: [1] }),
  resumeReplication: ({ clusterId }) => ({ clusterId }),
  retryReplicationRun: ({ runId }) => ({ id: String(runId) }),
  revokeVersion: () => ({ family: 'x', version: '1', reason: 'x' }),
  unrevokeVersion: () => ({ family: 'x', version: '1' }),
  revokeToken: () => ({ id: '1' }),
  rollbackChannel: () => ({ family: 'x', channel: 'stable' }),
  rotateToken: () => ({ id: '1' }),
  buildFamily: () => ({ family: 'debian' }),
  checkFamilySource: () => ({ family: 'debian' }),
  saveFamily: () => ({ definition: { name: 'debian' } }),
  scanCluster: ({ clusterId }) => ({ clusterId }),
  setClassPower: ({ classId }) => ({ classId, action: 'START' }),
  pauseLink: ({ clusterId }) => ({ fromClusterId: clusterId, toClusterId: clusterId }),
  setReplicationPolicy: ({ clusterId }) => ({ clusterId, policy: {} }),
  testWebhook: () => ({ id: '1' }),
  unacknowledgeProblem: ({ problemKey }) => ({ key: problemKey }),
  updateClass: ({ classId }) => ({ classId }),
  updateStudent: ({ classId }) => ({ classId, number: 1 }),
  updateWebhook: () => ({ id: '1', active: false }),
};

/** One document per Subscription field. The first event of each contains cluster data. */
export const subscriptions: Readonly<Record<string, RequestBuilder<string>>> = {
  activity: ({ cursor }) =>
    `subscription { activity(after: "${cursor}") { templates { name clusterId } families { name } runs { clusterId } steps { name } changes { name } } }`,
  replicationRun: ({ runId }) => `subscription { replicationRun(id: ${runId}) { clusterId } }`,
  templateChanged: () => 'subscription { templateChanged(after: 0) { clusterId name node } }',
};

/** One path per route, prefixed with the method unless it is GET. "same-name" exists in both clusters. */
export const routes: Readonly<Record<string, RequestBuilder<string>>> = {
  '/': () => '/',
  '/assets/*': () =>
    `/assets/${readdirSync(join(findDashboard() ?? '', 'assets')).find((name) => name.endsWith('.js'))}`,
  '/templates': () => '/templates',
  '/templates/*': () => '/templates/any',
  '/runs': () => '/runs',
  '/runs/*': () => '/runs/any',
  '/clusters': () => '/clusters',
  '/clusters/*': () => '/clusters/any',
  '/families': () => '/families',
  '/links': () => '/links',
  '/families/*': () => '/families/any',
  '/links/*': () => '/links/any',
  '/classes': () => '/classes',
  '/classes/*': () => '/classes/any',
  '/changes': () => '/changes',
  '/changes/*': () => '/changes/any',
  '/settings': () => '/settings',
  '/settings/*': () => '/settings/any',
  '/api/families/:family/channels/:channel': ({ clusterId }) =>
    `/api/families/family-of-${clusterId}/channels/1?cluster_id=${clusterId}`,
  '/api/templates': () => '/api/templates',
  '/api/templates/by-name/:name': () => '/api/templates/by-name/same-name',
  '/api/templates/nodes': ({ vmid }) => `/api/templates/nodes?vmid=${vmid}`,
  '/api/templates/resolve/:name': ({ clusterId }) =>
    `/api/templates/resolve/family-of-${clusterId}@1?cluster_id=${clusterId}`,
  '/api/templates/stats': () => '/api/templates/stats',
  '/auth/callback': () => '/auth/callback?code=x&state=x',
  '/auth/login': () => '/auth/login',
  '/auth/logout': () => 'POST /auth/logout',
  '/auth/session': () => '/auth/session',
  '/graphiql': () => '/graphiql',
  '/graphql': () => `/graphql?query=${encodeURIComponent('{ clusters { clusterId } }')}`,
  '/health': () => '/health',
  '/health/live': () => '/health/live',
  '/health/ready': () => '/health/ready',
  '/livez': () => '/livez',
  '/metrics': () => '/metrics',
  '/openapi.json': () => '/openapi.json',
  '/readyz': () => '/readyz',
};
