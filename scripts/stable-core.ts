/**
 * The stable core: the part of the GraphQL schema that must not break before version 2.0.
 * docs/reference/graphql.md states this promise to clients.
 */
import {
  BreakingChangeType,
  buildASTSchema,
  buildSchema,
  DangerousChangeType,
  findSchemaChanges,
  getNamedType,
  GraphQLSchema,
  isInterfaceType,
  isLeafType,
  isObjectType,
  parse,
  TypeInfo,
  visit,
  visitWithTypeInfo,
  type GraphQLField,
  type InterfaceTypeDefinitionNode,
  type ObjectTypeDefinitionNode,
  type StringValueNode,
} from 'graphql';
import { marked } from 'marked';

/** The texts that define the core in one revision. */
export interface CoreSources {
  /** schema.graphql */
  readonly schema: string;
  /** README.md, all of whose operations are core operations. */
  readonly readme: string;
  /** docs/reference/graphql.md, whose section "Core operations" has the others. */
  readonly reference: string;
}

/** Not read from the descriptions, so that editing one cannot release a field from the promise. */
export const stableRootFields: readonly string[] = [
  'Query.templates',
  'Query.template',
  'Query.templatesByName',
  'Query.nodeDistribution',
  'Query.resolveTemplate',
  'Query.templateClones',
  'Query.stats',
  'Query.replicationRun',
  'Mutation.replicate',
  'Mutation.registerClassTemplate',
  'Mutation.createClass',
];

/** Matches the notes that src/graphql/schema/presentation.ts has for internal and experimental elements. */
const unstableNote = /may change in any release|\bExperimental:/;

/** Another default value is a break too, because it changes what an unchanged request does. */
const breakingTypes: ReadonlySet<string> = new Set([
  ...Object.values(BreakingChangeType),
  DangerousChangeType.ARG_DEFAULT_VALUE_CHANGE,
  DangerousChangeType.INPUT_FIELD_DEFAULT_VALUE_CHANGE,
]);

/**
 * Describes each change that breaks the earlier revision's core, or nothing if the later revision's `version` is 2.0
 * or newer. Deprecation makes no difference.
 */
export function listCoreBreaks(before: CoreSources, after: CoreSources, version: string): string[] {
  if (Number.parseInt(version, 10) >= 2) return [];
  const core = buildCore(before);
  const breaks = listBreaks(core, buildSchema(after.schema));
  if (breaks.length > 0) return breaks;
  // Otherwise one commit could take an element out of the core, and the next one could remove it.
  return listBreaks(core, buildCore(after)).map(
    (change) => `${change} It still exists, but a changed description or example takes it out of the core.`,
  );
}

function listBreaks(before: GraphQLSchema, after: GraphQLSchema): string[] {
  return findSchemaChanges(before, after)
    .filter(({ type }) => breakingTypes.has(type))
    .map(({ description }) => description);
}

/**
 * Builds a schema of the stable root fields, and of each core object's scalar fields, enum fields and fields that
 * lead to a core object. Their arguments, input types and enum values come with them.
 */
function buildCore(sources: CoreSources): GraphQLSchema {
  const schema = buildSchema(sources.schema);
  const rootFields = [schema.getQueryType(), schema.getMutationType()]
    .flatMap((type) => Object.values(type?.getFields() ?? {}))
    .filter((field) => stableRootFields.includes(String(field)));
  const objects = new Set([
    'Template',
    ...rootFields.map((field) => getNamedType(field.type).name),
    ...listCoreOperations(sources).flatMap((operation) => listSelectedTypes(schema, operation)),
  ]);

  const isCoreField = (field: GraphQLField): boolean => {
    if (['Query', 'Mutation'].includes(String(field.parentType))) return rootFields.includes(field);
    const type = getNamedType(field.type);
    return !unstableNote.test(type.description ?? '') && (isLeafType(type) || objects.has(type.name));
  };
  const keepCoreFields = (node: ObjectTypeDefinitionNode | InterfaceTypeDefinitionNode) => {
    const type = schema.getType(node.name.value);
    const fields = isObjectType(type) || isInterfaceType(type) ? Object.values(type.getFields()) : [];
    const names = new Set(fields.filter(isCoreField).map(({ name }) => name));
    return { ...node, fields: node.fields?.filter(({ name }) => names.has(name.value)) };
  };
  const removeUnstable = (node: { readonly description?: StringValueNode | undefined }) =>
    unstableNote.test(node.description?.value ?? '') ? null : undefined;

  const retained = visit(parse(sources.schema), {
    ObjectTypeDefinition: keepCoreFields,
    InterfaceTypeDefinition: keepCoreFields,
    FieldDefinition: removeUnstable,
    InputValueDefinition: removeUnstable,
    EnumValueDefinition: removeUnstable,
  });
  const pruned = buildASTSchema(retained, { assumeValid: true });
  // A schema that is given only its roots has only the types that they reach.
  return new GraphQLSchema({
    query: pruned.getQueryType(),
    mutation: pruned.getMutationType(),
    assumeValid: true,
  });
}

function listCoreOperations({ readme, reference }: CoreSources): string[] {
  const section = reference.split(/^## /m).find((text) => text.startsWith('Core operations\n')) ?? '';
  return [readme, section]
    .flatMap((page) => marked.lexer(page))
    .flatMap((token) => (token.type === 'code' && token.lang === 'graphql' ? [String(token.text)] : []));
}

/** Returns the type name of each field that a GraphQL document selects. */
function listSelectedTypes(schema: GraphQLSchema, document: string): string[] {
  const typeInfo = new TypeInfo(schema);
  const names: string[] = [];
  const record = (): void => {
    const type = getNamedType(typeInfo.getType());
    if (type) names.push(type.name);
  };
  visit(parse(document), visitWithTypeInfo(typeInfo, { Field: record }));
  return names;
}
