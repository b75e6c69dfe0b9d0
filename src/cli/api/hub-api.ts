import type { TadaDocumentNode } from 'gql.tada';
import { z } from 'zod';
import { CommandFailed } from '../cli-error.ts';

/** Template Hub as commands see it: its GraphQL API, in this process or at a running server. */
export interface HubApi {
  /**
   * Executes an operation and returns its data.
   *
   * @throws {CommandFailed} when there is no answer or it holds errors.
   */
  ask<Data, Input extends Variables>(
    document: TadaDocumentNode<Data, Input>,
    variables: NoInfer<Input>,
  ): Promise<Data>;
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

/**
 * Returns the data of a GraphQL response.
 *
 * @throws {CommandFailed} with the first error's code, or SERVER_ANSWER if the response has no data.
 */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters
export function readResult<Data>(result: unknown): Data {
  const parsed = resultSchema.safeParse(result);
  const { data, errors = [] } = parsed.data ?? {};
  const [first] = errors;
  if (first) {
    throw new CommandFailed(
      first.extensions?.code ?? 'GRAPHQL',
      errors.map((error) => error.message).join('\n'),
    );
  }
  if (!data) {
    const message = 'The response contains no GraphQL data. Check that --server points to Template Hub.';
    throw new CommandFailed('SERVER_ANSWER', message, { cause: parsed.error });
  }
  // The server validates the document against its schema, so the data has the selected shape.
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  return data as Data;
}

/** Fails with the first of a payload's errors. */
export function refuseUserErrors(errors: readonly { code: string; message: string }[]): void {
  const [first] = errors;
  if (first) throw new CommandFailed(first.code, errors.map((error) => error.message).join('\n'));
}
