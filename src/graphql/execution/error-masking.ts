import { PothosValidationError } from '@pothos/core';
import { GraphQLError, type ExecutionResult } from 'graphql';
import { handleStreamOrSingleExecutionResult, type Plugin } from 'graphql-yoga';
import { z } from 'zod';
import { isShutdown } from '../../lib/shutdown.ts';
import type { Logger } from '../../telemetry/logger.ts';
import type { GraphqlContext } from '../context.ts';

/** Masks the errors in the results of queries, mutations and subscriptions. */
export function useErrorMasking(
  logger: Pick<Logger, 'error'>,
  redaction: RedactionOptions,
): Plugin<GraphqlContext> {
  const maskResult =
    ({ requestId }: GraphqlContext) =>
    ({ result, setResult }: { result: ExecutionResult; setResult: (masked: ExecutionResult) => void }) => {
      const errors = result.errors?.map((error) => maskError(error, { logger, requestId, redaction }));
      if (errors) setResult({ ...result, errors });
    };
  return {
    onExecute: ({ context }) => ({
      onExecuteDone: (done) => handleStreamOrSingleExecutionResult(done, maskResult(context)),
    }),
    onSubscribe: ({ context }) => ({
      onSubscribeResult: (done) => handleStreamOrSingleExecutionResult(done, maskResult(context)),
    }),
  };
}

/** The part of Yoga's context that has the request ID. See `ServerContext`. */
const requestSchema = z.object({ hub: z.object({ requestId: z.string() }) });

/** Masks an error that occurs outside of a resolver. Errors other than `GraphQLError` are logged. */
export function maskRequestError(
  error: unknown,
  logger: Pick<Logger, 'error'>,
  context: unknown,
): GraphQLError {
  if (!(error instanceof GraphQLError)) {
    const requestId = requestSchema.safeParse(context).data?.hub.requestId;
    logger.error({ requestId, err: error }, 'GraphQL request failed');
    return toInternalError(new GraphQLError('Request failed'), requestId);
  }
  if (typeof error.extensions['code'] === 'string') return error;
  return rewrite(error, error.message, { ...error.extensions, code: 'BAD_REQUEST' });
}

interface MaskOptions {
  readonly logger: Pick<Logger, 'error'>;
  readonly requestId: string;
  readonly redaction: RedactionOptions;
}

/**
 * Prepares an error for the client. Expected errors keep their message and always get a code. Unexpected
 * errors are logged and replaced with a generic message that contains the request ID.
 */
function maskError(error: GraphQLError, { logger, requestId, redaction }: MaskOptions): GraphQLError {
  if (typeof error.extensions['code'] === 'string') return error;
  const { originalError } = error;
  if (originalError === undefined)
    return rewrite(error, redactErrorMessage(error.message, redaction), { code: 'BAD_USER_INPUT' });
  if (originalError instanceof GraphQLError || originalError instanceof PothosValidationError) {
    const code = originalError instanceof GraphQLError ? originalError.extensions['code'] : undefined;
    return rewrite(error, redactErrorMessage(error.message, redaction), {
      code: typeof code === 'string' ? code : 'BAD_USER_INPUT',
    });
  }
  if (isShutdown(originalError))
    return rewrite(error, 'The server is shutting down.', { code: 'NOT_AVAILABLE' });
  logger.error({ requestId, err: originalError, path: error.path }, 'GraphQL field failed');
  return toInternalError(error, requestId);
}

function toInternalError(error: GraphQLError, requestId: string | undefined): GraphQLError {
  const message = `Internal server error. See the server log for request ID ${requestId}.`;
  return rewrite(error, message, { code: 'INTERNAL_SERVER_ERROR', requestId });
}

function rewrite(error: GraphQLError, message: string, extensions: Record<string, unknown>): GraphQLError {
  return new GraphQLError(message, { nodes: error.nodes, path: error.path, extensions });
}

/** Options for redacting error messages. If `names` is false, type and field names are removed. */
export interface RedactionOptions {
  readonly names: boolean;
}

/** A message can repeat any amount of input, so it is cut before the patterns run. */
const maxMessageLength = 2000;

/**
 * Removes input values, which may contain secrets, from a graphql-js error message. If `names` is false, also
 * removes type and field names.
 */
export function redactErrorMessage(message: string, { names }: RedactionOptions): string {
  const short = hideValues(message.slice(0, maxMessageLength));
  return names ? short : hideNames(short);
}

/** Removes suggestions and the names of types, required fields and arguments from an error message. */
function hideNames(message: string): string {
  return message
    .replaceAll(/ Did you mean [^?]*\?/g, '')
    .replaceAll(/required field "[^"]*"/g, 'a required field')
    .replaceAll(
      /Argument "[^"]*" of type "[^"]*" is required, but it was not provided/g,
      'A required argument is missing',
    )
    .replaceAll(/ (?:on|of|to) (?:required |non-null )?type "[^"]*"/g, '')
    .replaceAll(/ expecting type "[^"]*"/g, ' expecting another type')
    .replaceAll(/ since type "[^"]*"/g, ' since its type')
    .replaceAll(/ on field "[^".]*\./g, ' on field "')
    .replaceAll(/Enum "[^"]*" cannot/g, 'An enum cannot')
    .replaceAll(/OneOf Input Object(?: type)? "[^"]*"/g, 'a OneOf Input Object')
    .replaceAll(/ in "[^"]*" enum/g, ' in its enum');
}

/** Removes the input values that graphql-js echoes in its messages. */
function hideValues(message: string): string {
  return message
    .replace(/[,.;] found: [^]*$/i, '.')
    .replace(/\? found: [^]*$/i, '?')
    .replace(/(String cannot represent a non string value): [^]*$/, '$1.')
    .replace(/(cannot represent [^:]*): ["[{][^]*$/, '$1.')
    .replace(/\b(found|Unexpected) (String|BlockString|Int|Float) "[^]*$/, '$1 $2.');
}
