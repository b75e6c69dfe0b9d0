/** Loads what the search can find, and decides what matches. */
import { collectPages, send } from '../live/client.ts';
import { graphql } from '../live/graphql.ts';
import { canOpen, isHubAdmin } from '../live/session.ts';
import { parseNumber, whereText } from '../live/template-search.ts';
import { nameRun } from '../texts/states.ts';

export interface SearchResult {
  readonly path: string;
  readonly name: string;
  readonly versionedName?: string;
  readonly detail?: string;
  /** The item's ID. A search term must match the whole ID. */
  readonly id?: string | number | null;
}

/** Returns the matching results that the user may open. Those with exactly this ID come first. */
export function selectResults(candidates: readonly SearchResult[], text: string): SearchResult[] {
  const term = text.toLowerCase();
  const hasId = ({ id }: SearchResult) => id?.toString().toLowerCase() === term;
  const hasName = ({ name, versionedName = '' }: SearchResult) =>
    `${name} ${versionedName}`.toLowerCase().includes(term);
  const allowed = candidates.filter(({ path }) => canOpen(path));
  return [...new Set([...allowed.filter(hasId), ...allowed.filter(hasName)])];
}

const foundFields = graphql(`
  fragment Found on TemplateConnection {
    nodes {
      name
      versionedName
      vmid
      clusterId
      node
      role
    }
  }
`);

/** Copies have a list of their own, so that they cannot crowd out the originals. */
const searchDocument = graphql(
  `
    query Find($matching: TemplateWhere!, $number: Int!, $id: ID!) {
      originals: templates(
        first: 8
        orderBy: [{ field: LINEAGE, direction: ASC }]
        where: { AND: [$matching], role: { in: [ORIGINAL, LINK_COPY] } }
      ) {
        ...Found
      }
      copies: templates(
        first: 8
        orderBy: [{ field: NAME, direction: ASC }]
        where: { AND: [$matching], role: { in: [REPLICA, CLASS_BASE] } }
      ) {
        ...Found
      }
      numbered: templates(first: 8, where: { vmid: { eq: $number } }) {
        ...Found
      }
      replicationRun(id: $id) {
        databaseId
        title
        kind
        family
        stepsTotal
        clusterId
      }
    }
  `,
  [foundFields],
);

const roleLabels = {
  ORIGINAL: 'template',
  LINK_COPY: 'template',
  REPLICA: 'replica',
  CLASS_BASE: 'class base',
};

/** Searches the templates and runs, of which there are too many to load. */
export async function findOnServer(text: string): Promise<SearchResult[]> {
  if (!text) return [];
  const number = parseNumber(text) ?? 0;
  const cluster = { OR: [{ configured: { eq: true } }, { lastScanAt: { isNull: false } }] };
  const runId = parseNumber(text.replace(/^run /i, '')) ?? 0;
  const variables = { matching: { ...whereText(text), cluster }, number, id: String(runId) };
  const { originals, copies, numbered, replicationRun } = await send(searchDocument, variables);
  const templates = [...numbered.nodes, ...originals.nodes, ...copies.nodes].flatMap(
    ({ name, versionedName, vmid, clusterId, node, role }) => {
      if (clusterId === null) return [];
      const path = `/templates/${encodeURIComponent(clusterId)}/${vmid}`;
      const place = role === 'REPLICA' || role === 'CLASS_BASE' ? ` on ${node}` : '';
      return {
        path,
        name,
        versionedName,
        id: vmid,
        detail: `${roleLabels[role]} ${vmid}${place}, ${clusterId}`,
      };
    },
  );
  return [
    ...new Map(templates.map((result) => [result.path, result])).values(),
    ...(replicationRun ? [replicationRun] : []).map((run) => ({
      path: `/runs/${run.databaseId}`,
      name: nameRun(run),
      id: number === runId ? runId : `run ${runId}`,
      detail: `run ${run.databaseId}, ${run.clusterId}`,
    })),
  ];
}

/** Loads the items that are searched in the browser. */
export async function loadIndex(): Promise<SearchResult[]> {
  const parts = [loadClustersAndFamilies(), loadClasses(), ...(isHubAdmin.value ? [loadAccess()] : [])];
  return (await Promise.all(parts)).flat();
}

const indexDocument = graphql(`
  query SearchIndex {
    clusters {
      clusterId
      name
    }
    families {
      name
    }
  }
`);

async function loadClustersAndFamilies(): Promise<SearchResult[]> {
  const { clusters, families } = await send(indexDocument, {});
  return [
    ...clusters.map(({ clusterId, name }) => ({
      path: `/clusters/${encodeURIComponent(clusterId)}`,
      name,
      id: clusterId,
      detail: 'cluster',
    })),
    ...families.map(({ name }) => ({
      path: `/families/${encodeURIComponent(name)}`,
      name,
      detail: 'family',
    })),
  ];
}

const classesDocument = graphql(`
  query SearchClasses($after: String) {
    classes(first: 25, after: $after) {
      nodes {
        databaseId
        name
        students {
          name
          assignedTo
          vmid
        }
      }
      pageInfo {
        hasNextPage
        endCursor
      }
    }
  }
`);

async function loadClasses(): Promise<SearchResult[]> {
  const fetchPage = async (after: string | null) => (await send(classesDocument, { after })).classes;
  const { rows: classes } = await collectPages(fetchPage, Infinity);
  return [
    ...classes.map(({ databaseId: id, name }) => ({ path: `/classes/${id}`, name, id, detail: 'class' })),
    ...classes.flatMap(({ databaseId, name: className, students }) =>
      students.map(({ name, assignedTo, vmid }) => ({
        path: `/classes/${databaseId}`,
        name: [assignedTo, name].filter(Boolean).join(' · '),
        id: vmid,
        detail: vmid === null ? `student in ${className}` : `VM ${vmid} in class ${className}`,
      })),
    ),
  ];
}

const tokensDocument = graphql(`
  query SearchTokens($after: String) {
    apiTokens(first: 100, after: $after) {
      nodes {
        databaseId
        name
        state
      }
      pageInfo {
        hasNextPage
        endCursor
      }
    }
  }
`);

const webhooksDocument = graphql(`
  query SearchWebhooks {
    webhooks {
      databaseId
      url
    }
  }
`);

async function loadAccess(): Promise<SearchResult[]> {
  const fetchPage = async (after: string | null) => (await send(tokensDocument, { after })).apiTokens;
  const [tokens, { webhooks }] = await Promise.all([
    collectPages(fetchPage, Infinity),
    send(webhooksDocument, {}),
  ]);
  return [
    ...tokens.rows.map(({ databaseId, name, state }) => ({
      path: `/settings?${new URLSearchParams({ view: 'tokens', text: name })}`,
      name,
      id: `token ${databaseId}`,
      detail: `token ${databaseId}${state === 'ACTIVE' ? '' : `, ${state.toLowerCase()}`}`,
    })),
    ...webhooks.map(({ databaseId, url }) => ({
      path: '/settings?view=webhooks',
      name: url,
      id: `webhook ${databaseId}`,
      detail: `webhook ${databaseId}`,
    })),
  ];
}
