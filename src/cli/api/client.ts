import { Kind, parse, print, type DocumentNode, type SelectionSetNode } from '@0no-co/graphql.web';
import type { TadaDocumentNode } from 'gql.tada';
import { z } from 'zod';
import { findCliHint } from '../../domain/host-commands.ts';
import { toSingleLine } from '../../telemetry/printable.ts';
import { CommandFailed } from '../errors.ts';

/** A client for the GraphQL API, either in-process or on a remote server. */
export interface ApiClient {
  /**
   * Executes an operation and returns its data.
   *
   * @throws {CommandFailed} If the request fails or the response contains errors.
   */
  request<Data, Input extends Variables>(
    document: TadaDocumentNode<Data, Input>,
    variables: NoInfer<Input>,
  ): Promise<Data>;
  /** Returns whether this process is executing a run, which `close` would interrupt. */
  isExecutingRun?(): boolean;
  close(): Promise<void>;
}

type Variables = Readonly<Record<string, unknown>>;

const resultSchema = z.object({
  data: z.record(z.string(), z.unknown()).nullish(),
  errors: z
    .array(
      z.object({
        message: z.string(),
        extensions: z.looseObject({ code: z.string().optional() }).optional(),
      }),
    )
    .optional(),
});

const limitAdvice =
  '\nTo avoid this limit, run the command on the server itself, without --server or TEMPLATE_HUB_URL.';

/**
 * Returns the data of a GraphQL response.
 *
 * @throws {CommandFailed} with the first error's code, or INVALID_RESPONSE if a selected field is missing.
 */
export function readResult<Data, Input>(result: unknown, document: TadaDocumentNode<Data, Input>): Data {
  const parsed = resultSchema.safeParse(result);
  const { data, errors = [] } = parsed.data ?? {};
  const [first] = errors;
  if (first) {
    const code = first.extensions?.code ?? 'GRAPHQL';
    throw new CommandFailed(
      code,
      joinMessages(errors) + (code === 'OPERATION_TOO_COMPLEX' ? limitAdvice : ''),
    );
  }
  const missing = new Set(findMissingFields(document, data ?? {}));
  if (missing.size > 0) {
    const message = `The response is missing fields (${[...missing].join(', ')}). Check that the server and the CLI have the same version.`;
    throw new CommandFailed('INVALID_RESPONSE', message, { cause: parsed.error });
  }
  // Scalar values are not validated: the server serializes them according to its schema.
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  return data as Data;
}

/** Gives each error one line, because a message may quote text that other people chose. */
function joinMessages(errors: readonly { readonly message: string }[]): string {
  return errors.map(({ message }) => toSingleLine(message)).join('\n');
}

/** Lists the fields that the query selects but `data` lacks. Does not support `@skip` or unions. */
function findMissingFields({ definitions }: DocumentNode, data: object): string[] {
  const fragments = definitions.filter((node) => node.kind === Kind.FRAGMENT_DEFINITION);
  const visit = (node: { selectionSet?: SelectionSetNode } | undefined, value: unknown): string[] => {
    if (!node?.selectionSet || value === null) return [];
    if (Array.isArray(value)) return value.flatMap((item) => visit(node, item));
    return node.selectionSet.selections.flatMap((selection) => {
      if (selection.kind === Kind.INLINE_FRAGMENT) return visit(selection, value);
      if (selection.kind === Kind.FRAGMENT_SPREAD) {
        const fragment = fragments.find(({ name }) => name.value === selection.name.value);
        return visit(fragment, value);
      }
      const key = (selection.alias ?? selection.name).value;
      return typeof value === 'object' && key in value ? visit(selection, Reflect.get(value, key)) : [key];
    });
  };
  const operation = definitions.find((node) => node.kind === Kind.OPERATION_DEFINITION);
  return visit(operation, data);
}

/**
 * Executes a mutation whose root field has the alias `payload`, and returns that field. The document need not
 * select `userErrors`.
 *
 * @throws {CommandFailed} If the request fails or the mutation returns user errors.
 */
export async function mutate<Payload, Input>(
  api: ApiClient,
  document: TadaDocumentNode<{ payload: Payload }, { input: Input }>,
  input: NoInfer<Input>,
): Promise<Payload> {
  const withErrors: TadaDocumentNode<{ payload: Payload & { userErrors: UserError[] } }, { input: Input }> =
    parse(print(document).replace(/payload:[^{]*\{/, '$& userErrors { code message field commands }'));
  const { payload } = await api.request(withErrors, { input });
  throwOnUserErrors(payload.userErrors);
  return payload;
}

type UserError = Readonly<Record<'code' | 'message', string>> & {
  readonly field?: readonly string[] | null;
  readonly commands?: readonly string[];
};

/** Throws `CommandFailed` if a mutation returned user errors. The code is taken from the first error. */
export function throwOnUserErrors(errors: readonly UserError[]): void {
  const [first] = errors;
  const message = joinMessages(errors);
  if (!first) return;
  const hint = findCliHint(first.commands ?? []);
  const error = new CommandFailed(first.code, message).suggest(hint);
  throw Object.assign(error, { commands: hint ? [] : first.commands, field: first.field });
}

interface Page<Row> {
  readonly nodes: readonly Row[];
  readonly pageInfo: { readonly hasNextPage: boolean; readonly endCursor: string | null };
}

/** Fetches every page of a connection. */
export async function collectPages<Row>(
  fetchPage: (after: string | null) => Promise<Page<Row>>,
): Promise<Row[]> {
  const rows: Row[] = [];
  for (let after: string | null = null; ;) {
    const { nodes, pageInfo }: Page<Row> = await fetchPage(after);
    rows.push(...nodes);
    if (!pageInfo.hasNextPage) return rows;
    after = pageInfo.endCursor;
  }
}
