/** Presents the schema: the core comes first, and every client can read its introspection result. */
import {
  DirectiveLocation,
  GraphQLDirective,
  GraphQLObjectType,
  GraphQLSchema,
  type GraphQLNamedType,
} from 'graphql';

/** The order of the root fields, with one line for the core and one for each feature. */
const rootFields = {
  Query: `templates template nodeDistribution stats
    resolveTemplate nearestTemplate templatesByName templateChanges templateClones keptImages currentOriginals
    clusters cluster problems storageUsage
    replicationRuns replicationRun pendingRemovals
    classes class
    families family
    links
    viewer apiTokens auditEvents webhooks server servers node
    headline placementCounts rosterPreview imagePresets listingDelays`,
  Mutation: `replicate registerClassTemplate
    cancelReplicationRun retryReplicationRun pauseReplication resumeReplication setReplicationPolicy resetReplicationPolicy
    removeReplicas approveRemovals adoptTemplate discardTemplateEdits recoverTemplate
    scanCluster diagnoseCluster forgetCluster acknowledgeProblem unacknowledgeProblem
    createClass updateClass deployClass publishClass setClassPower attachClassMachine deleteClass
    addStudents updateStudent resetStudents removeStudents
    saveFamily deleteFamily buildFamily checkFamilySource
    promoteVersion rollbackChannel removeChannel revokeVersion unrevokeVersion
    planLinks pauseLink resumeLink
    createToken rotateToken revokeToken createWebhook updateWebhook testWebhook deleteWebhook`,
};

const stable = 'Stable: no breaking change before version 2.0.';
export const forOwnClients =
  "Exists only for Template Hub's own dashboard and CLI, and may change in any release.";
const experimental = "Experimental: sending a family's versions over a link.";

/** The sentences that end the descriptions of some root fields. */
const notes: Readonly<Partial<Record<string, string>>> = {
  templates: stable,
  template: stable,
  templatesByName: stable,
  nodeDistribution: stable,
  resolveTemplate: stable,
  templateClones: stable,
  stats: stable,
  replicationRun: stable,
  replicate: stable,
  registerClassTemplate: stable,
  createClass: stable,
  headline: forOwnClients,
  placementCounts: forOwnClients,
  rosterPreview: forOwnClients,
  imagePresets: forOwnClients,
  listingDelays: forOwnClients,
  links: experimental,
  planLinks: experimental,
};

/** Returns a schema with the same behaviour, whose root types and their core fields come first. */
export function presentSchema(schema: GraphQLSchema): GraphQLSchema {
  const description = [
    'Template Hub tracks the templates of Proxmox VE clusters, and copies each to the nodes that need it.',
    'Begin with the queries `templates`, `nodeDistribution` and `stats`. To find what to clone on a node, use `resolveTemplate` with a name or a VMID.',
    'The main mutations are `replicate`, `recoverTemplate` and `registerClassTemplate`.',
  ].join('\n\n');
  const config = schema.toConfig();
  const query = config.query && orderFields(config.query, rootFields.Query);
  const mutation = config.mutation && orderFields(config.mutation, rootFields.Mutation);
  const roots: GraphQLNamedType[] = [query, mutation, config.subscription].flatMap((type) => type ?? []);
  const others = config.types.filter(({ name }) => !roots.some((root) => root.name === name));
  const directives = config.directives.map(omitDraftLocations);
  return new GraphQLSchema({
    ...config,
    description,
    query,
    mutation,
    types: [...roots, ...others],
    directives,
  });
}

/** @throws {TypeError} If a field has no place in the order. */
function orderFields(type: GraphQLObjectType, order: string): GraphQLObjectType {
  const config = type.toConfig();
  const names = order.split(/\s+/);
  const fields = Object.entries(config.fields).map(([name, field]) => {
    if (!names.includes(name))
      throw new TypeError(`Add ${type.name}.${name} to src/graphql/schema/presentation.ts`);
    return [
      name,
      { ...field, description: [field.description, notes[name] ?? []].flat().join(' ') },
    ] as const;
  });
  fields.sort(([a], [b]) => names.indexOf(a) - names.indexOf(b));
  return new GraphQLObjectType({ ...config, fields: Object.fromEntries(fields) });
}

/** graphql-js 17 lets `@deprecated` mark a directive. That is not in the published specification, and older clients fail on it. */
function omitDraftLocations(directive: GraphQLDirective): GraphQLDirective {
  const locations = directive.locations.filter(
    (location) => location !== DirectiveLocation.DIRECTIVE_DEFINITION,
  );
  return locations.length === directive.locations.length
    ? directive
    : new GraphQLDirective({ ...directive.toConfig(), locations });
}
