/** A typical paginated front-end query. */
export const pageDocument = `query Page($first: Int!, $after: String) {
  templates(first: $first, after: $after, orderBy: [{ field: NAME, direction: ASC }]) {
    totalCount
    edges { cursor node { id vmid name node isReplica } }
    pageInfo { hasNextPage endCursor }
  }
}`;

export const statsDocument = `query Stats { stats { totalTemplates originalTemplates replicaTemplates } }`;

/** Tests send this mutation with an unknown cluster ID to get a user error. */
export const pauseDocument = `mutation Pause($input: PauseReplicationInput!) {
  pauseReplication(input: $input) { cluster { clusterId } userErrors { code field message } }
}`;

export const progressDocument = `subscription Progress($id: ID!) {
  replicationRun(id: $id) { id status outcome stepsDone stepsTotal }
}`;

/** Result of `pageDocument`. */
export interface PageData {
  templates: {
    totalCount: number;
    edges: { cursor: string; node: { id: string; vmid: number; name: string } }[];
    pageInfo: { hasNextPage: boolean; endCursor: string | null };
  };
}

/** Result of `statsDocument`. */
export interface StatsData {
  stats: { totalTemplates: number; originalTemplates: number; replicaTemplates: number };
}

/** Result of `pauseDocument`. */
export interface PauseData {
  pauseReplication: {
    cluster: { clusterId: string } | null;
    userErrors: { code: string; field: string[] | null; message: string }[];
  };
}

/** One event of `progressDocument`. */
export interface ProgressData {
  replicationRun: { status: string; outcome: string | null; stepsDone: number } | null;
}
