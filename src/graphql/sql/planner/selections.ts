import {
  getDirectiveValues,
  GraphQLIncludeDirective,
  GraphQLSkipDirective,
  isAbstractType,
  Kind,
  type FieldNode,
  type FragmentDefinitionNode,
  type GraphQLObjectType,
  type GraphQLSchema,
  type SelectionNode,
  type SelectionSetNode,
  type VariableValues,
} from 'graphql';

export interface SelectionContext {
  readonly schema: GraphQLSchema;
  readonly fragments: ReadonlyMap<string, FragmentDefinitionNode>;
  /** The request's variables, used only to evaluate `@skip` and `@include`. */
  readonly variables: VariableValues;
}

/** All field nodes that share a response key. Their selection sets are merged. */
export interface SelectedField {
  readonly key: string;
  readonly name: string;
  readonly nodes: readonly [FieldNode, ...FieldNode[]];
}

/** Collects the selected fields in response order, like `CollectFields` in the GraphQL specification. */
export function collectFields(
  type: GraphQLObjectType,
  sets: readonly (SelectionSetNode | undefined)[],
  selectionContext: SelectionContext,
): SelectedField[] {
  const fields = new Map<string, [FieldNode, ...FieldNode[]]>();
  const visited = new Set<string>();
  function collect(selections: readonly SelectionNode[]): void {
    for (const selection of selections) {
      if (!isIncluded(selection, selectionContext.variables)) continue;
      if (selection.kind === Kind.FIELD) {
        const key = selection.alias?.value ?? selection.name.value;
        const nodes = fields.get(key);
        if (nodes) nodes.push(selection);
        else fields.set(key, [selection]);
      } else if (selection.kind === Kind.INLINE_FRAGMENT) {
        if (appliesTo(selection.typeCondition?.name.value, type, selectionContext.schema))
          collect(selection.selectionSet.selections);
      } else if (!visited.has(selection.name.value)) {
        visited.add(selection.name.value);
        const fragment = selectionContext.fragments.get(selection.name.value);
        if (fragment && appliesTo(fragment.typeCondition.name.value, type, selectionContext.schema))
          collect(fragment.selectionSet.selections);
      }
    }
  }
  for (const set of sets) collect(set?.selections ?? []);
  return Array.from(fields, ([key, nodes]) => ({ key, name: nodes[0].name.value, nodes }));
}

/** Collects the fields selected directly below a field. */
export function collectSubfields(
  type: GraphQLObjectType,
  { nodes }: SelectedField,
  selectionContext: SelectionContext,
): SelectedField[] {
  return collectFields(
    type,
    nodes.map(({ selectionSet }) => selectionSet),
    selectionContext,
  );
}

function isIncluded(selection: SelectionNode, variables: VariableValues): boolean {
  if (!selection.directives?.length) return true;
  if (getDirectiveValues(GraphQLSkipDirective, selection, variables)?.['if'] === true) return false;
  return getDirectiveValues(GraphQLIncludeDirective, selection, variables)?.['if'] !== false;
}

function appliesTo(condition: string | undefined, type: GraphQLObjectType, schema: GraphQLSchema): boolean {
  if (condition === undefined || condition === type.name) return true;
  const named = schema.getType(condition);
  return isAbstractType(named) && schema.isSubType(named, type);
}

/** Returns whether the named field is selected at any depth, ignoring directives and type conditions. */
export function isSelected(
  name: string,
  nodes: readonly SelectionNode[],
  fragments: SelectionContext['fragments'],
): boolean {
  return nodes.some((node) => {
    if (node.kind === Kind.FIELD && node.name.value === name) return true;
    const set =
      node.kind === Kind.FRAGMENT_SPREAD ? fragments.get(node.name.value)?.selectionSet : node.selectionSet;
    return set !== undefined && isSelected(name, set.selections, fragments);
  });
}
