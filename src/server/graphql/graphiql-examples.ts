import type { Store } from '../../store/store.ts';

/** As the documents have it, while there is no template. */
const defaultExample: GraphiqlExample = { vmid: 9000, node: 'pve1' };

/** The oldest original that is there, and another node of its cluster where there is one. */
export async function findGraphiqlExample({ prisma }: Store): Promise<GraphiqlExample> {
  const original = await prisma.template.findFirst({
    where: { isReplica: false, isClassTemplate: false, state: 'PRESENT', clusterId: { not: null } },
    orderBy: { id: 'asc' },
    select: { vmid: true, node: true, clusterId: true },
  });
  if (!original) return defaultExample;
  const { vmid, node, clusterId } = original;
  const other = await prisma.node.findFirst({
    where: { clusterId: clusterId ?? '', name: { not: node ?? '' } },
    orderBy: { name: 'asc' },
    select: { name: true },
  });
  return { vmid, node: other?.name ?? node ?? defaultExample.node };
}

/** A template that is there, and a node that it could be cloned on. */
export interface GraphiqlExample {
  readonly vmid: number;
  readonly node: string;
}

/** What GraphiQL opens with: the main queries, each with a word about it, on a template that is there. */
export function createGraphiqlTabs(example: GraphiqlExample): readonly string[] {
  return [templatesTab, distributionTab(example), overviewTab, replicateTab, runsTab, progressTab];
}

const templatesTab = `# Which templates are there? The newest look at every one of them.
query Templates {
  templates(
    where: { isReplica: { eq: false }, isClassTemplate: { eq: false } }
    orderBy: [{ field: NAME, direction: ASC }]
    first: 20
  ) {
    totalCount
    nodes {
      id
      name
      vmid
      node
      state
      lastVerifiedAt
      cluster { clusterId name }
      replicas { vmid node state }
    }
    pageInfo { hasNextPage endCursor }
  }
}
`;

function distributionTab({ vmid, node }: GraphiqlExample): string {
  return `# Where is a template? The original and its replicas, node by node.
query Distribution {
  nodeDistribution(vmid: ${vmid}) {
    templateName
    clusterId
    nodes { node vmid isOriginal lastVerifiedAt }
    otherClusters
  }
  nearestTemplate(vmid: ${vmid}, node: ${JSON.stringify(node)}) {
    vmid
    node
  }
}
`;
}

const overviewTab = `# How many are there, and how are the clusters?
query Overview {
  stats {
    totalTemplates
    originalTemplates
    replicaTemplates
    classTemplates
    totalBytes
    templatesByNode { node count bytes }
  }
  clusters {
    clusterId
    name
    version
    status
    statusSince
    lastScanAt
    lastErrorMessage
    nodes { name state }
  }
}
`;

const replicateTab = `# What would a replication do? With dryRun: false it is done, in the background.
mutation Replicate {
  replicate(input: { dryRun: true }) {
    runs { id status }
    plans {
      clusterId
      lines { sourceName targetNode state way bytes reason }
    }
    userErrors { code field message }
  }
}
`;

const runsTab = `# Which runs were there? Take an id to the next tab to watch one.
query Runs {
  replicationRuns(first: 5) {
    nodes {
      id
      clusterId
      status
      outcome
      percent
      stepsDone
      stepsTotal
      steps { name targetNode phase percent errorMessage }
    }
  }
}
`;

const progressTab = `# A run as it goes, over server-sent events.
subscription Progress($id: ID! = "UmVwbGljYXRpb25SdW46MQ==") {
  replicationRun(id: $id) {
    status
    outcome
    percent
    steps { name targetNode phase percent }
  }
}
`;
