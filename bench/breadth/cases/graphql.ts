import { builtFamily, mainCluster, type Subjects } from '../shape.ts';

const cluster = `clusterId: "${mainCluster}"`;
const refusal = 'userErrors { message }';

/** Returns the GraphQL documents by name. Each selected field must have a value in at least one row. */
export function listDocuments({
  template,
  deleted,
  node,
  family,
  version,
}: Subjects): Record<string, string> {
  const { vmid, name } = template;
  return {
    stats: '{ stats { totalTemplates totalBytes replicaBytes templatesByNode { node count } } }',
    template: `{ template(${cluster}, vmid: ${vmid}) { name linkedClones replicas { vmid } placements { node status } } }`,
    'template page': '{ templates(first: 100) { nodes { name vmid node replicas { vmid } } } }',
    'template search': `{ templates(where: { name: { contains: "${vmid}" } }) { totalCount nodes { name } } }`,
    matrix:
      '{ templates(first: 100, where: { isReplica: { eq: false } }) { nodes { name placements { node status } } } }',
    changes: '{ templateChanges(first: 100) { totalCount nodes { kind vmid template { name } } } }',
    clusters:
      '{ clusters { status templateCount nodes { name state } storages { name templateBytes reserveBytes } } }',
    'storage usage': '{ storageUsage { clusterId originalBytes replicaBytes classBytes plannedBytes } }',

    'lookup by name': `{ resolveTemplate(${cluster}, name: "${name}", node: "${node}") { vmid } }`,
    'lookup by channel': `{ resolveTemplate(name: "${family}", channel: "stable", node: "${node}") { vmid version } }`,
    'lookup nearest': `{ nearestTemplate(vmid: ${vmid}, node: "${node}") { vmid } }`,
    'lookup distribution': `{ nodeDistribution(vmid: ${vmid}) { nodes { node vmid } } }`,

    'status headline': '{ headline { state text } }',
    'status problems': '{ problems { code summary } }',
    'status counts': '{ placementCounts { status count } }',
    'status servers': '{ servers { pid clusters { clusterId } } }',

    'replication plan': `mutation { replicate(input: { dryRun: true }) { plans { lines { status } } ${refusal} } }`,
    'replication runs':
      '{ replicationRuns(first: 50) { nodes { title outcome percent steps { name phase percent } } } }',
    scan: `mutation { scanCluster(input: { ${cluster} }) { cluster { status } ${refusal} } }`,
    doctor: `mutation { diagnoseCluster(input: { ${cluster} }) { findings { level message } ${refusal} } }`,

    'class list':
      '{ classes { nodes { name state image students { state } baseTemplates { vmid } runs { outcome } } } }',
    class: '{ class(id: 1) { name state csv students { name vmid state power currentNode consoleUrl } } }',
    'class plan': `mutation { deployClass(input: { classId: 1, students: 60, dryRun: true }) { plan { create { node } } ${refusal} } }`,

    'family list':
      '{ families { name channels { name version } versions { name state originals { vmid } } } }',
    family: `{ family(name: "${family}") { moves { channel } versions { name state originals { placements { status } } } } }`,
    'family promotion': `mutation {
      promoteVersion(input: { family: "${family}", version: "${version}", channel: "stable", dryRun: true }) { moved { toVersion } ${refusal} }
    }`,
    builds: `{ family(name: "${builtFamily}") { builds { state version } } }`,

    'link list': '{ links { toClusterId copies { vmid state sourceCluster { name } } } }',
    'link plan': `mutation { planLinks(input: {}) { plans { lines { status } } ${refusal} } }`,

    clones: `{ templateClones(${cluster}, vmid: ${vmid}) { images { clones { vmid evidence } } } }`,
    'removal list': '{ pendingRemovals { vmid reason needsApproval } }',
    'removal plan': `mutation { removeReplicas(input: { ${cluster}, sourceVmids: [${vmid}], dryRun: true }) { remove { vmid } ${refusal} } }`,
    'kept images': `{ keptImages(${cluster}) { name copy { vmid } } }`,
    'recovery plan': `mutation { recoverTemplate(input: { ${cluster}, name: "${deleted.name}", dryRun: true }) { digest ${refusal} } }`,

    webhooks: '{ webhooks { url deliveries(first: 10) { totalCount nodes { state change { kind } } } } }',
    tokens: '{ apiTokens { nodes { name state } } }',
    audit: '{ auditEvents(first: 100) { totalCount nodes { action actor outcome target input } } }',
  };
}
