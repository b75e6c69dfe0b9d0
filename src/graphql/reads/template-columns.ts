/** Loads fewer columns for the long lists of the REST API. A whole row has almost four times as many. */
import { Kind, type FieldNode, type GraphQLResolveInfo } from 'graphql';

/** The columns that the REST list returns. */
const summaryColumns = {
  id: true,
  proxmoxName: true,
  vmid: true,
  clusterIp: true,
  node: true,
  isReplica: true,
  isClassTemplate: true,
  classId: true,
  sourceVmid: true,
  sourceNode: true,
  sourceClusterId: true,
  lastVerifiedAt: true,
} as const;

/** Returns the columns to load for a connection of templates, or undefined to leave that to the Prisma plugin. */
export function selectTemplateColumns(info: GraphQLResolveInfo): typeof summaryColumns | undefined {
  return selectsSummary(info) ? summaryColumns : undefined;
}

/** Returns whether a connection query needs only `summaryColumns`. Fragments and edges are not inspected. */
function selectsSummary({ fieldNodes }: GraphQLResolveInfo): boolean {
  const everyField = (parent: FieldNode, test: (name: string, field: FieldNode) => boolean) =>
    (parent.selectionSet?.selections ?? []).every(
      (field) => field.kind === Kind.FIELD && test(field.name.value, field),
    );
  const isSummary = (name: string) =>
    name === 'databaseId' || name === 'name' || Object.hasOwn(summaryColumns, name);
  return fieldNodes.every((connection) =>
    everyField(connection, (name, field) =>
      name === 'nodes' ? everyField(field, isSummary) : name !== 'edges',
    ),
  );
}
