/**
 * Returns the source of a mutation for `mutate`, which takes one input object and selects `fields` from the payload.
 * The result has a literal type, so `graphql` still checks it against the schema.
 */
export function mutation<Name extends string, Fields extends string>(name: Name, fields: Fields) {
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- toUpperCase() is declared to return string.
  const type = (name.charAt(0).toUpperCase() + name.slice(1)) as Capitalize<Name>;
  return `mutation ($input: ${type}Input!) { payload: ${name}(input: $input) { ${fields} } }` as const;
}
