import {
  BreakingChangeType,
  buildASTSchema,
  buildSchema,
  findSchemaChanges,
  GraphQLSchema,
  isInterfaceType,
  parse,
  visit,
  type ASTNode,
  type DocumentNode,
} from 'graphql';

/** Describes each breaking change between two SDL schemas. Ignores elements that were already deprecated. */
export function listBreakingChanges(before: string, after: string): string[] {
  const supported = buildWithoutDeprecated(parse(before, { noLocation: true }));
  const breaking: ReadonlySet<string> = new Set(Object.values(BreakingChangeType));
  return findSchemaChanges(supported, buildSchema(after))
    .filter(({ type }) => breaking.has(type))
    .map(({ description }) => description);
}

/** Builds a schema without deprecated elements or the types that are reachable only through them. */
function buildWithoutDeprecated(document: DocumentNode): GraphQLSchema {
  const removeDeprecated = (node: ASTNode) =>
    'directives' in node && node.directives?.some(({ name }) => name.value === 'deprecated')
      ? null
      : undefined;
  const retained = visit(document, {
    FieldDefinition: removeDeprecated,
    InputValueDefinition: removeDeprecated,
    EnumValueDefinition: removeDeprecated,
  });
  const schema = buildASTSchema(retained, { assumeValid: true });
  const interfaces = Object.values(schema.getTypeMap()).filter(isInterfaceType);
  return new GraphQLSchema({
    query: schema.getQueryType(),
    mutation: schema.getMutationType(),
    subscription: schema.getSubscriptionType(),
    directives: schema.getDirectives(),
    types: interfaces.flatMap((type) => schema.getPossibleTypes(type)),
    assumeValid: true,
  });
}

/** Returns whether a version change permits breaking changes: a major increase, or a minor increase before 1.0. */
function isBreakingRelease(before: string, after: string): boolean {
  const [oldMajor = 0, oldMinor = 0] = before.split('.').map(Number);
  const [major = 0, minor = 0] = after.split('.').map(Number);
  return major === 0 && oldMajor === 0 ? minor > oldMinor : major > oldMajor;
}

/** Returns why a version may break the schema of an earlier commit's version, or undefined if it may not. */
export function explainAcceptance(before: string, after: string): string | undefined {
  if (after.endsWith('-dev')) return `${after} is a development version`;
  return isBreakingRelease(before, after) ? `the version changed from ${before} to ${after}` : undefined;
}
