/**
 * The template fields that the list routes select. The aliases and their order match the keys of the legacy
 * REST responses.
 */
const row = `{
  id: databaseId
  name
  proxmox_vmid: vmid
  cluster_ip: clusterIp
  node
  is_replica: isReplica
  source_vmid: sourceVmid
  source_node: sourceNode
  is_class_template: isClassTemplate
  class_id: classId
  source_cluster_id: sourceClusterId
  last_verified_at: lastVerifiedAt
}`;

export const documents = {
  list: `query RestTemplates($where: TemplateWhere!, $first: Int!, $after: String) {
    templates(where: $where, first: $first, after: $after) { pageInfo { hasNextPage endCursor } nodes ${row} }
  }`,
  byName: `query RestTemplatesByName($name: String!, $clusterIp: String, $clusterId: String) {
    templatesByName(name: $name, clusterIp: $clusterIp, clusterId: $clusterId) ${row}
  }`,
  nodes: `query RestNodes($vmid: Int!, $clusterIp: String, $clusterId: String) {
    nodeDistribution(vmid: $vmid, clusterIp: $clusterIp, clusterId: $clusterId) {
      templateVmid
      templateName
      clusterIp
      otherClusters
      nodes { node vmid name isOriginal lastVerifiedAt }
    }
  }`,
  channel: `query RestChannel($family: String!, $channel: String!, $node: String, $clusterId: String) {
    resolveTemplate(name: $family, channel: $channel, node: $node, clusterId: $clusterId) {
      family: requested
      version
      template {
        vmid
        name
        node
        cluster_id: clusterId
        is_replica: isReplica
        linked_clones: linkedClones
      }
      reasonCode
      reason
    }
  }`,
  stats: `query RestStats($clusterIp: String, $clusterId: String) {
    stats(clusterIp: $clusterIp, clusterId: $clusterId) {
      total_templates: totalTemplates
      original_templates: originalTemplates
      replica_templates: replicaTemplates
      class_templates: classTemplates
      templatesByNode { node count }
    }
  }`,
} as const;
