import { z } from 'zod';

const legacyTime = z
  .string()
  .regex(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d{6})?$/)
  .describe(
    'UTC timestamp without a time zone, such as 2024-01-15T10:30:00. Fractional seconds have six digits and are omitted if zero.',
  );

/** Converts a GraphQL timestamp to the legacy format. */
const formattedTime = z.coerce.date().transform(formatLegacyTime).nullable();

export const templateRow = z.object({
  id: z.int().describe('Database ID.'),
  name: z.string(),
  proxmox_vmid: z.int().describe('Proxmox VMID.'),
  cluster_ip: z.string().nullable().describe('Cluster address.'),
  node: z.string().nullable().describe('Node that hosts the template.'),
  is_replica: z.boolean(),
  source_vmid: z
    .int()
    .nullable()
    .describe('VMID of the original template from which this template was copied.'),
  source_node: z
    .string()
    .nullable()
    .describe('Node that hosted the original template when this copy was created.'),
  is_class_template: z.boolean(),
  class_id: z.int().nullable().describe('Database ID of the associated class.'),
  source_cluster_id: z
    .string()
    .optional()
    .describe('ID of the cluster that `source_vmid` refers to. Present only on copies from another cluster.'),
  last_verified_at: legacyTime
    .nullable()
    .describe('Time of the most recent cluster scan that found the template.'),
});

/** Response body of /api/templates/nodes. */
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

/** Response body of /api/templates/stats. */
export const statsResponse = z.object({
  total_templates: z.int(),
  original_templates: z.int(),
  replica_templates: z.int(),
  class_templates: z.int(),
  templates_by_node: z.record(z.string(), z.int()),
});

export const errorResponse = z.object({
  error: z.string(),
  code: z.string().optional().describe('Machine-readable error code, if available.'),
});

/** The node name used in responses for templates whose node is unknown. */
const unknownNode = 'unknown';

/** GraphQL result of `documents.nodes`. */
export const nodesResult = z.object({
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
});

export type DistributionResult = NonNullable<z.output<typeof nodesResult>['nodeDistribution']>;

/** Converts the GraphQL result of `documents.stats` to the legacy response. */
export const statsResult = z
  .object({
    stats: z.looseObject({
      templatesByNode: z.array(z.object({ node: z.string().nullable(), count: z.int() })),
    }),
  })
  .transform(({ stats }) => {
    const { templatesByNode, ...counts } = stats;
    return { ...counts, templates_by_node: sumByNode(templatesByNode) };
  });

/**
 * Builds the response that maps each node to one template. If a node has several templates, the original is
 * preferred, followed by the replica with the lowest ID.
 */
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

/**
 * Converts a time to the legacy format, which is UTC without a time zone suffix. Fractional seconds
 * have six digits and are omitted if zero.
 */
function formatLegacyTime(at: Date): string {
  const text = at.toISOString();
  return text.endsWith('.000Z') ? text.slice(0, -'.000Z'.length) : `${text.slice(0, -1)}000`;
}

/** A template as a list document selects it. */
interface SelectedTemplate extends Omit<
  z.output<typeof templateRow>,
  'source_cluster_id' | 'last_verified_at'
> {
  readonly source_cluster_id: string | null;
  readonly last_verified_at: Date | null;
}

/** Converts templates to the legacy format. GraphQL has checked their fields, and to repeat that would slow down lists. */
const listedTemplates = z.custom<SelectedTemplate[]>(Array.isArray).transform((rows) =>
  rows.map((row): z.output<typeof templateRow> => ({
    ...row,
    source_cluster_id: row.source_cluster_id ?? undefined,
    last_verified_at: row.last_verified_at && formatLegacyTime(row.last_verified_at),
  })),
);

/** GraphQL result of `documents.list`. */
export const listResult = z.object({
  templates: z.object({
    pageInfo: z.object({ hasNextPage: z.boolean(), endCursor: z.string().nullable() }),
    nodes: listedTemplates,
  }),
});

/** GraphQL result of `documents.byName`. */
export const byNameResult = z.object({ templatesByName: listedTemplates });

/** Response body of the two lookup routes. */
export const channelResponse = z.object({
  family: z.string(),
  version: z
    .string()
    .nullable()
    .describe('The version that the channel points to. Null for a template name.'),
  vmid: z.int().describe('VMID of the template to clone from.'),
  name: z.string(),
  node: z.string().describe('Node that hosts the template.'),
  cluster_id: z.string().describe('Cluster ID.'),
  is_replica: z.boolean(),
  linked_clones: z
    .boolean()
    .nullable()
    .describe('Whether the template supports linked clones. Null if unknown.'),
});

/** GraphQL result of `documents.channel`. */
const channelResult = z.object({
  resolveTemplate: z.object({
    family: z.string(),
    version: z.string().nullable(),
    template: channelResponse.omit({ family: true, version: true }).nullable(),
    reasonCode: z.string().nullable(),
    reason: z.string().nullable(),
  }),
});

/** The result of a channel lookup: the matching template, or an HTTP status and error message. */
export type ChannelLookup =
  | { readonly found: z.output<typeof channelResponse> }
  | { readonly status: number; readonly error: string; readonly code: string };

/** Maps the reason for a failed channel lookup to an HTTP status. Unlisted reasons result in 404. */
const statusByReason: Readonly<Record<string, number>> = {
  REVOKED: 410,
  NODE_AMBIGUOUS: 400,
  NAME_AMBIGUOUS: 409,
  NOT_CLONEABLE: 503,
};

/** Converts the GraphQL result of `documents.channel`. */
export function readChannel(data: unknown): ChannelLookup {
  const { family, version, template, reason, reasonCode } = channelResult.parse(data).resolveTemplate;
  if (template) return { found: { family, version, ...template } };
  // The routes address every name as a family.
  const code = reasonCode === 'TEMPLATE_NOT_FOUND' ? 'FAMILY_NOT_FOUND' : (reasonCode ?? 'NOT_ON_NODE');
  return {
    status: statusByReason[code] ?? 404,
    error:
      reason ?? 'The selected template was deleted while the request was being processed. Retry the request.',
    code,
  };
}

/** Returns whether the Accept header lists text/plain and does not list application/json earlier. */
export function prefersText(accept: string | undefined): boolean {
  const types = (accept ?? '').split(',').map((type) => type.split(';')[0]?.trim().toLowerCase());
  const text = types.indexOf('text/plain');
  const json = types.indexOf('application/json');
  return text >= 0 && (json < 0 || text < json);
}
