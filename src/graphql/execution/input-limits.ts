/**
 * Limits the values in a request. The checks do not look at types, so they cover every input, and run before any other
 * work on the values. A list in the document needs no check, because the document has fewer tokens than it may have values.
 */
import { GraphQLError, Kind, visit, type ASTNode, type DocumentNode, type ExecutionArgs } from 'graphql';
import type { Plugin } from 'graphql-yoga';
import { maxRosterLength } from '../../domain/roster-file/contents.ts';
import { formatLimit, maxEntries } from '../../lib/input-limits.ts';
import { RequestError } from '../errors.ts';

/** Maximum size of a request without its roster. */
export const maxRequestBytes = 100_000;

/** Maximum number of values in all variables. A variable counts each time that the document uses it. */
const maxValues = 100_000;

/** The input fields with a higher limit than `maxEntries`, by mutation. A client cannot split what a preview has returned. */
const longLists: ReadonlyMap<string, number> = new Map([
  ['approveRemovals.vmids', 50_000],
  ['removeReplicas.previewedVmids', 50_000],
]);

/** The name of the arguments and input fields that take a roster. Their resolvers check its length. */
const rosterField = 'roster';

export const requestTooLargeMessage = `The request is too large. The limit is ${maxRequestBytes / 1000} kB, to which teachers, operators and administrators can add a roster of ${formatLimit(maxRosterLength)} characters.`;

function requestTooLarge(): GraphQLError {
  const extensions = { code: 'BAD_REQUEST', http: { status: 413, spec: false } };
  return new GraphQLError(requestTooLargeMessage, { extensions });
}

/** Returns an error if the text of a document is too long, not counting a roster in it. */
export function checkDocumentLength(document: DocumentNode): GraphQLError | undefined {
  let length = document.loc?.source.body.length ?? 0;
  if (length <= maxRequestBytes) return undefined;
  visit(document, {
    StringValue: ({ loc }, _key, parent) => {
      if (loc && getFieldName(parent) === rosterField) length -= loc.end - loc.start;
    },
  });
  return length > maxRequestBytes ? requestTooLarge() : undefined;
}

/** Rejects an operation whose variables exceed a limit. */
export function useVariableLimits(): Plugin {
  const check = (event: {
    args: ExecutionArgs;
    setResultAndStopExecution: (result: { errors: GraphQLError[] }) => void;
  }): void => {
    const error = checkVariables(event.args);
    if (error) event.setResultAndStopExecution({ errors: [error] });
  };
  return { onExecute: check, onSubscribe: check };
}

function checkVariables({ document, variableValues }: ExecutionArgs): GraphQLError | undefined {
  let remaining = maxValues;

  function check(value: unknown, path: readonly string[], { owner, field }: Place): GraphQLError | undefined {
    remaining -= 1;
    if (remaining < 0) return tooMany(`The variables have more than ${formatLimit(maxValues)} values.`);
    if (typeof value === 'string')
      return value.length > maxRequestBytes && field !== rosterField ? requestTooLarge() : undefined;
    if (typeof value !== 'object' || value === null) return undefined;
    const limit = longLists.get(`${owner}.${field}`) ?? maxEntries;
    if ((Array.isArray(value) ? value : Object.keys(value)).length > limit)
      return tooMany(`"$${path.join('.').slice(0, 200)}" has more than ${formatLimit(limit)} values.`);
    for (const [key, inner] of Object.entries(value)) {
      if (key.length > maxRequestBytes) return requestTooLarge();
      const error = check(inner, [...path, key], { owner, field: key });
      if (error) return error;
    }
    return undefined;
  }

  for (const { name, ...place } of listVariableUses(document)) {
    const error = check(variableValues?.[name], [name], place);
    if (error) return error;
  }
  return undefined;
}

/** Where a value is used. */
interface Place {
  /** The selected field that has the value in its arguments. */
  readonly owner: string | undefined;
  /** The argument or input field whose value it is. */
  readonly field: string | undefined;
}

interface VariableUse extends Place {
  readonly name: string;
}

/** Yoga caches parsed documents, so most requests find their entry. */
const variableUses = new WeakMap<DocumentNode, readonly VariableUse[]>();

function listVariableUses(document: DocumentNode): readonly VariableUse[] {
  return variableUses.getOrInsertComputed(document, () => {
    const uses: VariableUse[] = [];
    let owner: string | undefined;
    visit(document, {
      VariableDefinition: () => false,
      // A field's arguments are visited before its selections.
      Field: ({ name }) => void (owner = name.value),
      Variable: ({ name }, _key, parent) =>
        void uses.push({ name: name.value, owner, field: getFieldName(parent) }),
    });
    return uses;
  });
}

function getFieldName(node: ASTNode | readonly ASTNode[] | undefined): string | undefined {
  if (node === undefined || !('kind' in node)) return undefined;
  return node.kind === Kind.ARGUMENT || node.kind === Kind.OBJECT_FIELD ? node.name.value : undefined;
}

function tooMany(reason: string): RequestError {
  return new RequestError('BAD_USER_INPUT', `${reason} Send fewer, or split the request.`);
}
