import { whereActsAsOriginal } from '../../domain/template-role.ts';
import { whereListed } from '../../store/clusters.ts';
import type { Store } from '../../store/store.ts';

/** The VMID and node to use in example queries if the database has no templates. */
const defaultExample: GraphiqlExample = { vmid: 9000, name: 'debian-13', node: 'pve1' };

/** Picks an existing template and a target node to use in the example queries. */
export async function findGraphiqlExample({ prisma }: Store): Promise<GraphiqlExample> {
  const original = await prisma.template.findFirst({
    where: { ...whereListed, ...whereActsAsOriginal, state: 'PRESENT', clusterId: { not: null } },
    orderBy: { id: 'asc' },
    select: { vmid: true, name: true, node: true, clusterId: true },
  });
  if (!original) return defaultExample;
  const { vmid, name, node, clusterId } = original;
  const other = await prisma.node.findFirst({
    where: { clusterId: clusterId ?? '', name: { not: node ?? '' } },
    orderBy: { name: 'asc' },
    select: { name: true },
  });
  return { vmid, name, node: other?.name ?? node ?? defaultExample.node };
}

/** The template and target node used in example queries. */
export interface GraphiqlExample {
  readonly vmid: number;
  readonly name: string;
  readonly node: string;
  /** Inputs that the mutation tabs really apply. Only the demo has them; otherwise both tabs are dry runs. */
  readonly demoInputs?: {
    readonly replicate: { readonly clusterId: string; readonly vmids: readonly number[] };
    readonly registerClassTemplate: {
      readonly classId: number;
      readonly vmid: number;
      readonly sourceVmid: number;
    };
  };
}

/** Returns the example operations for GraphiQL's default tabs, with the five core operations first. */
export function createGraphiqlTabs(example: GraphiqlExample): readonly string[] {
  return [
    templatesTab,
    distributionTab(example),
    statsTab,
    replicateTab(example),
    registerTab(example),
    runsTab,
    progressTab,
  ];
}

const templatesTab = `# List original templates and their replicas.
query Templates {
  templates(
    where: { role: { eq: ORIGINAL } }
    orderBy: { field: NAME }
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

function distributionTab({ vmid, name, node }: GraphiqlExample): string {
  return `# Show which nodes have a template
# or one of its replicas.
query NodeDistribution {
  nodeDistribution(vmid: ${vmid}) {
    templateName
    clusterId
    nodes { node vmid isOriginal lastVerifiedAt }
    otherClusters
  }
  # What to clone on a node, for a name:
  byName: resolveTemplate(
    name: ${JSON.stringify(name)}
    node: ${JSON.stringify(node)}
  ) { vmid node reason }
  # The same for a VMID:
  byVmid: resolveTemplate(
    vmid: ${vmid}
    node: ${JSON.stringify(node)}
  ) { vmid node reason }
}
`;
}

const statsTab = `# Show template counts and cluster status.
query Stats {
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

function replicateTab({ demoInputs }: GraphiqlExample): string {
  if (!demoInputs) return previewReplicationTab;
  const { clusterId, vmids } = demoInputs.replicate;
  return `# Copy a template to the nodes that lack it.
# The Runs tab shows the progress.
mutation Replicate {
  replicate(
    input: { clusterId: ${JSON.stringify(clusterId)}, vmids: ${JSON.stringify(vmids)} }
  ) {
    runs { id clusterId status }
    userErrors { code field message }
  }
}
`;
}

const previewReplicationTab = `# Preview replication.
# Set dryRun: false to run it in the background.
mutation Replicate {
  replicate(input: { dryRun: true }) {
    runs { id status }
    plans {
      clusterId
      lines { sourceName targetNode status method bytes reason }
    }
    userErrors { code field message }
  }
}
`;

function registerTab({ vmid: original, demoInputs }: GraphiqlExample): string {
  const placeholders = { classId: 1, vmid: 9500, sourceVmid: original };
  const { classId, vmid, sourceVmid } = demoInputs?.registerClassTemplate ?? placeholders;
  const hint = demoInputs
    ? 'Stats then counts it as a class template.'
    : 'Enter your own IDs, then set dryRun: false.';
  return `# Record a template (vmid) as a class's copy
# of an original (sourceVmid).
# ${hint}
mutation RegisterClassTemplate {
  registerClassTemplate(
    input: {
      classId: ${classId}
      vmid: ${vmid}
      sourceVmid: ${sourceVmid}
      dryRun: ${!demoInputs}
    }
  ) {
    registration {
      name vmid node className sourceName
    }
    template { id isClassTemplate }
    userErrors { code field message }
  }
}
`;
}

const runsTab = `# List recent runs. Copy an ID to the next tab
# to follow its progress.
query Runs {
  replicationRuns(first: 5) {
    nodes {
      id
      clusterId
      status
      outcome
      errorMessage
      percent
      stepsDone
      stepsTotal
      steps { name targetNode phase percent errorMessage }
    }
  }
}
`;

const progressTab = `# Follow a run over server-sent events.
# Check the outcome: a BLOCKED run
# also ends at 100 percent.
subscription Progress($id: ID! = "UmVwbGljYXRpb25SdW46MQ==") {
  replicationRun(id: $id) {
    status
    outcome
    errorCode
    errorMessage
    percent
    steps { name targetNode phase percent }
  }
}
`;
