import {
  getNamedType,
  isCompositeType,
  isEnumType,
  isInputObjectType,
  isListType,
  isNonNullType,
  isObjectType,
  isRequiredArgument,
  type GraphQLArgument,
  type GraphQLField,
  type GraphQLInputType,
  type GraphQLNamedType,
  type GraphQLSchema,
} from 'graphql';

/** Source of the generator's random choices. */
export interface RandomSource {
  below(limit: number): number;
  chance(probability: number): boolean;
  pick<Item>(items: readonly Item[]): Item;
}

/** Sample argument values, keyed by argument name (`templates.after` or `after`) or by type name. */
export type ArgumentSamples = Readonly<Record<string, readonly unknown[]>>;

export interface GeneratedDocument {
  readonly source: string;
  readonly variables: Record<string, unknown>;
}

/** Generates a random query for a schema, including fragments, directives, variables and aliases. */
export function generateDocument(
  schema: GraphQLSchema,
  samples: ArgumentSamples,
  random: RandomSource,
): GeneratedDocument {
  const writer = new DocumentGenerator(schema, samples, random);
  const query = schema.getQueryType();
  if (!query) throw new TypeError('the schema has no queries');
  const selection = writer.writeSelections(query, 4);
  const declared = writer.declarations.length > 0 ? `(${writer.declarations.join(', ')})` : '';
  return {
    source: [`query Any${declared} { ${selection} }`, ...writer.fragments].join('\n'),
    variables: writer.variables,
  };
}

/** Types that describe the process or the caller and cannot be read with SQL. */
const nonDatabaseTypes: ReadonlySet<string> = new Set(['Server', 'Viewer']);

class DocumentGenerator {
  readonly declarations: string[] = [];
  readonly fragments: string[] = [];
  readonly variables: Record<string, unknown> = {};
  readonly #schema: GraphQLSchema;
  readonly #samples: ArgumentSamples;
  readonly #random: RandomSource;
  #names = 0;

  constructor(schema: GraphQLSchema, samples: ArgumentSamples, random: RandomSource) {
    this.#schema = schema;
    this.#samples = samples;
    this.#random = random;
  }

  /** Generates a non-empty selection set for a type. */
  writeSelections(type: GraphQLNamedType, depth: number): string {
    const random = this.#random;
    const count = type === this.#schema.getQueryType() ? 1 + random.below(2) : 1 + random.below(4);
    const selections = Array.from({ length: count }, () => this.#writeSelection(type, depth));
    return (
      [random.chance(0.3) ? '__typename' : '', ...selections, '__typename']
        .slice(0, random.chance(0.5) ? undefined : -1)
        .join(' ')
        .trim() || '__typename'
    );
  }

  #writeSelection(type: GraphQLNamedType, depth: number): string {
    const random = this.#random;
    if (depth > 0 && random.chance(0.12))
      return `...${this.#writeCondition(type)}${this.#writeDirective()} { ${this.writeSelections(type, depth - 1)} }`;
    if (depth > 0 && random.chance(0.12))
      return `...${this.#writeFragment(type, depth - 1)}${this.#writeDirective()}`;
    if (!isObjectType(type)) return this.#writeAbstract(type, depth);
    if (type.getInterfaces().length > 0 && random.chance(0.1)) return '... on Node { __typename id }';
    const fields = Object.values(type.getFields()).filter(
      (field) =>
        !nonDatabaseTypes.has(getNamedType(field.type).name) &&
        (depth > 0 || !isCompositeType(getNamedType(field.type))),
    );
    return fields.length === 0 ? '__typename' : this.#writeField(random.pick(fields), depth);
  }

  #writeAbstract(type: GraphQLNamedType, depth: number): string {
    const random = this.#random;
    const possible = this.#schema.getPossibleTypes(Object(type));
    if (depth <= 0 || random.chance(0.3)) return 'id';
    const inner = random.pick(possible);
    return `... on ${inner.name}${this.#writeDirective()} { ${this.writeSelections(inner, depth - 1)} }`;
  }

  #writeCondition(type: GraphQLNamedType): string {
    return this.#random.chance(0.3) ? '' : ` on ${type.name}`;
  }

  #writeFragment(type: GraphQLNamedType, depth: number): string {
    const name = `F${(this.#names += 1)}`;
    this.fragments.push(`fragment ${name} on ${type.name} { ${this.writeSelections(type, depth)} }`);
    return name;
  }

  #writeDirective(): string {
    const random = this.#random;
    if (!random.chance(0.25)) return '';
    const included = random.chance(0.7);
    const name = random.pick(['include', 'skip']);
    const value = name === 'include' ? included : !included;
    if (random.chance(0.5)) return ` @${name}(if: ${value})`;
    return ` @${name}(if: $${this.#addVariable('Boolean!', value)})`;
  }

  #writeField(field: GraphQLField<unknown, unknown>, depth: number): string {
    const random = this.#random;
    const type = getNamedType(field.type);
    const chosen = field.args.filter((argument) => isRequiredArgument(argument) || random.chance(0.4));
    const args = chosen.map((argument) => this.#writeArgument(field, argument));
    const alias = args.length > 0 || random.chance(0.15) ? `a${(this.#names += 1)}: ` : '';
    const call = args.length > 0 ? `(${args.join(', ')})` : '';
    const inner = isCompositeType(type) ? ` { ${this.writeSelections(type, depth - 1)} }` : '';
    return `${alias}${field.name}${call}${this.#writeDirective()}${inner}`;
  }

  #writeArgument(field: GraphQLField<unknown, unknown>, argument: GraphQLArgument): string {
    const random = this.#random;
    const value = this.#generateValue(argument.type, [`${field.name}.${argument.name}`, argument.name]);
    if (random.chance(0.5)) return `${argument.name}: ${print(value, argument.type)}`;
    return `${argument.name}: $${this.#addVariable(String(argument.type), value)}`;
  }

  #addVariable(type: string, value: unknown): string {
    const name = `v${(this.#names += 1)}`;
    this.declarations.push(`$${name}: ${type}`);
    this.variables[name] = value;
    return name;
  }

  #generateValue(type: GraphQLInputType, names: readonly string[]): unknown {
    const random = this.#random;
    if (!isNonNullType(type)) return random.chance(0.1) ? null : this.#sampleValue(type, names);
    for (;;) {
      const value = this.#sampleValue(type.ofType, names);
      if (value !== null) return value;
    }
  }

  #sampleValue(type: GraphQLInputType, names: readonly string[]): unknown {
    const random = this.#random;
    const named = getNamedType(type);
    const supplied = isInputObjectType(named) ? undefined : names.find((name) => this.#samples[name]);
    if (supplied !== undefined) return random.pick(this.#samples[supplied] ?? []);
    if (isListType(type))
      return Array.from({ length: random.below(3) }, () => this.#generateValue(type.ofType, names));
    if (isEnumType(named)) return random.pick(named.getValues()).name;
    if (isInputObjectType(named)) {
      const fields = Object.values(named.getFields()).filter(
        (field) => isNonNullType(field.type) || random.chance(2 / Object.keys(named.getFields()).length),
      );
      return Object.fromEntries(
        fields.map((field) => [field.name, this.#generateValue(field.type, [field.name])]),
      );
    }
    const ofType = this.#samples[named.name];
    if (!ofType) throw new TypeError(`No sample values for type ${named.name}`);
    return random.pick(ofType);
  }
}

function print(value: unknown, type: GraphQLInputType): string {
  if (isNonNullType(type)) return print(value, type.ofType);
  if (value === null || value === undefined) return 'null';
  if (Array.isArray(value))
    return `[${value.map((item) => print(item, isListType(type) ? type.ofType : type)).join(', ')}]`;
  if (isEnumType(type) && typeof value === 'string') return value;
  if (typeof value === 'object' && isInputObjectType(type)) {
    const fields = type.getFields();
    const entries = Object.entries(value).map(([name, inner]) => {
      const field = fields[name];
      return `${name}: ${field ? print(inner, field.type) : 'null'}`;
    });
    return `{ ${entries.join(', ')} }`;
  }
  return JSON.stringify(value);
}
