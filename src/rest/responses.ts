import { z } from 'zod';

/** A time without a zone, with six digits of a second where they are not zero. */
const legacyTime = z
  .string()
  .regex(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d{6})?$/)
  .describe(
    'UTC without a zone, 2024-01-15T10:30:00; a fraction has six digits and is left out when it is zero.',
  );

/** A time as GraphQL answers it, written as the contract wants it. */
const formattedTime = z.string().transform(formatLegacyTime).nullable();

/** A template as a row of a list. */
export const templateRow = z.object({
  id: z.int().describe('Number of the row.'),
  name: z.string(),
  proxmox_vmid: z.int().describe('Its VMID.'),
  cluster_ip: z.string().nullable().describe('Address of its cluster.'),
  node: z.string().nullable().describe('Name of the node it is on.'),
  is_replica: z.boolean(),
  source_vmid: z.int().nullable().describe('VMID of the original it was made from.'),
  source_node: z.string().nullable().describe('Node of that original.'),
  is_class_template: z.boolean(),
  class_id: z.int().nullable().describe('Number of the class it belongs to.'),
  source_cluster_id: z
    .string()
    .optional()
    .describe('Only of copies that came from another cluster: its id. There `source_vmid` is the original.'),
  last_verified_at: legacyTime.nullable().describe('When a scan last saw it.'),
});

/** The answer of /api/templates/nodes. */
export const nodesResponse = z.object({
  template_vmid: z.int(),
  template_name: z.string(),
  cluster_ip: z.string().nullable(),
  nodes: z.record(
    z.string(),
    z.object({
      vmid: z.int(),
      name: z.string(),
      is_original: z.boolean(),
      last_verified_at: legacyTime.nullable(),
    }),
  ),
});

/** The answer of /api/templates/stats. */
export const statsResponse = z.object({
  total_templates: z.int(),
  original_templates: z.int(),
  replica_templates: z.int(),
  class_templates: z.int(),
  templates_by_node: z.record(z.string(), z.int()),
});

/** The answer to a request that can not be served. */
export const errorResponse = z.object({
  error: z.string(),
  code: z.string().optional().describe('The same as a word for programs, where there is one.'),
});

/** Name under which rows without a node are counted. */
const unknownNode = 'unknown';

/** What the nodes document answers. */
export const nodesResult = z.object({
  data: z.object({
    nodeDistribution: z
      .object({
        templateVmid: z.int(),
        templateName: z.string(),
        clusterIp: z.string().nullable(),
        otherClusters: z.array(z.string()),
        nodes: z.array(
          z.object({
            node: z.string().nullable(),
            vmid: z.int(),
            name: z.string(),
            isOriginal: z.boolean(),
            lastVerifiedAt: formattedTime,
          }),
        ),
      })
      .nullable(),
  }),
});

/** An original and its replicas, as the nodes document answers them. */
export type DistributionResult = NonNullable<z.output<typeof nodesResult>['data']['nodeDistribution']>;

/** What the stats document answers, as the contract wants it. */
export const statsResult = z
  .object({
    data: z.object({
      stats: z.looseObject({
        templatesByNode: z.array(z.object({ node: z.string().nullable(), count: z.int() })),
      }),
    }),
  })
  .transform(({ data: { stats } }) => {
    const { templatesByNode, ...counts } = stats;
    return { ...counts, templates_by_node: sumByNode(templatesByNode) };
  });

/** The counts where there is nothing to count. */
export const emptyStats: z.output<typeof statsResponse> = {
  total_templates: 0,
  original_templates: 0,
  replica_templates: 0,
  class_templates: 0,
  templates_by_node: {},
};

/** Writes the map of nodes. On one node the original goes before a replica, and a lower id before a higher. */
export function toNodesResponse({
  nodes,
  ...distribution
}: DistributionResult): z.input<typeof nodesResponse> {
  const first = new Map<string, z.input<typeof nodesResponse>['nodes'][string]>();
  for (const { node, vmid, name, isOriginal, lastVerifiedAt } of nodes) {
    const key = node ?? unknownNode;
    if (!first.has(key))
      first.set(key, { vmid, name, is_original: isOriginal, last_verified_at: lastVerifiedAt });
  }
  return {
    template_vmid: distribution.templateVmid,
    template_name: distribution.templateName,
    cluster_ip: distribution.clusterIp,
    nodes: Object.fromEntries(first),
  };
}

function sumByNode(counts: readonly { node: string | null; count: number }[]): Record<string, number> {
  const byNode = new Map<string, number>();
  for (const { node, count } of counts) {
    const key = node ?? unknownNode;
    byNode.set(key, (byNode.get(key) ?? 0) + count);
  }
  return Object.fromEntries(byNode);
}

/** Writes a time of GraphQL as the predecessor did: UTC, no zone, six digits of a second where they are not zero. */
function formatLegacyTime(at: string): string {
  const [seconds, fraction] = at.slice(0, -1).split('.');
  return fraction === '000' ? `${seconds}` : `${seconds}.${fraction}000`;
}

const pageInfoSchema = z.object({ hasNextPage: z.boolean(), endCursor: z.string().nullable() });

/** Rows as the contract has them, in JSON, with commas between them. */
export interface SerializedRows {
  readonly text: string;
  /** Where the next rows begin; null behind the last one. */
  readonly next: string | null;
}

/**
 * Cuts the rows out of what the list document answers, as JSON. The aliases of the document give them their keys and
 * their order, so that hardly anything has to be written anew.
 */
export function extractPage(answer: string): SerializedRows {
  const [head, pageInfo = '{}'] =
    /^\{"data":\{"templates":\{"pageInfo":(\{[^}]*\}),"nodes":\[/.exec(answer) ?? [];
  if (head === undefined) throw new TypeError('the list document answers something else');
  const { hasNextPage, endCursor } = pageInfoSchema.parse(JSON.parse(pageInfo));
  return {
    text: rewriteRows(answer.slice(head.length, -']}}}'.length)),
    next: hasNextPage ? endCursor : null,
  };
}

/** The same for what the by-name document answers: all rows at once. */
export function extractList(answer: string): string {
  const head = '{"data":{"templatesByName":[';
  if (!answer.startsWith(head)) throw new TypeError('the by-name document answers something else');
  return rewriteRows(answer.slice(head.length, -']}}'.length));
}

/**
 * The times as the predecessor wrote them, and the cluster that a copy came from only where there is one: it knew of
 * none. In a text the quotes of such keys would have backslashes before them.
 */
function rewriteRows(rows: string): string {
  return rows
    .replaceAll('"source_cluster_id":null,', '')
    .replaceAll(
      /"last_verified_at":"([^"]*)"/g,
      (_all, time: string) => `"last_verified_at":"${formatLegacyTime(time)}"`,
    );
}

/** The answer of /api/families/{family}/channels/{channel}: the template to clone from. */
export const channelResponse = z.object({
  family: z.string(),
  version: z.string().describe('The version that the channel points to.'),
  vmid: z.int().describe('VMID of the template to clone from.'),
  name: z.string(),
  node: z.string().describe('Name of the node it is on.'),
  cluster_id: z.string().describe('Id of its cluster.'),
  is_replica: z.boolean(),
  linked_clones: z
    .boolean()
    .nullable()
    .describe('Whether linked clones of it are possible; null: not known.'),
});

/** What the channel document answers. */
const channelResult = z.object({
  data: z.object({
    resolveTemplate: z.object({
      family: z.string(),
      version: z.string().nullable(),
      template: z
        .object({
          vmid: z.int(),
          name: z.string(),
          node: z.string(),
          cluster_id: z.string(),
          is_replica: z.boolean(),
          linked_clones: z.boolean().nullable(),
        })
        .nullable(),
      reasonCode: z.string().nullable(),
      reason: z.string().nullable(),
    }),
  }),
});

/** The template to clone from, or the status and the words that say why there is none. */
export type ChannelLookup =
  | { readonly found: z.output<typeof channelResponse> }
  | { readonly status: number; readonly error: string; readonly code: string };

/** What was revoked was there; everything else is not found, unless the request does not say enough. */
const statusByReason: Readonly<Record<string, number>> = { REVOKED: 410, NODE_AMBIGUOUS: 400 };

/** Reads what the channel document answers. */
export function readChannel(answer: string): ChannelLookup {
  const { family, version, template, reason, reasonCode } = channelResult.parse(JSON.parse(answer)).data
    .resolveTemplate;
  if (template && version !== null) return { found: { family, version, ...template } };
  const code = reasonCode ?? 'NOT_ON_NODE';
  return {
    status: statusByReason[code] ?? 404,
    error: reason ?? 'It is not there any more; ask again.',
    code,
  };
}

/** Whether a client would rather have the VMID alone than JSON. */
export function prefersText(accept: string | undefined): boolean {
  const types = (accept ?? '').split(',').map((type) => type.split(';')[0]?.trim().toLowerCase());
  const text = types.indexOf('text/plain');
  const json = types.indexOf('application/json');
  return text >= 0 && (json < 0 || text < json);
}
