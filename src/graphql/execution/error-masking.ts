import { PothosValidationError } from '@pothos/core';
import { GraphQLError } from 'graphql';
import type { Logger } from '../../telemetry/logger.ts';

/** Where masked errors are told in full. */
export interface MaskOptions {
  readonly logger: Pick<Logger, 'error'>;
  readonly requestId: string;
  readonly redaction: RedactionOptions;
}

/**
 * Prepares an error for the caller: one that was raised for them goes as it is, always with a code; anything else is a
 * bug, told in the log in full and to the caller by the id of the request only.
 */
export function maskError(error: GraphQLError, { logger, requestId, redaction }: MaskOptions): GraphQLError {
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
  logger.error({ requestId, err: originalError, path: error.path }, 'GraphQL field failed');
  const message = `This is a fault of the server. Its log tells more under the request id ${requestId}.`;
  return rewrite(error, message, { code: 'INTERNAL_SERVER_ERROR', requestId });
}

function rewrite(error: GraphQLError, message: string, extensions: Record<string, string>): GraphQLError {
  return new GraphQLError(message, { nodes: error.nodes, path: error.path, extensions });
}

/** Whether names of the schema are told that the client did not write. */
export interface RedactionOptions {
  readonly names: boolean;
}

/**
 * What is told of a fault in a document or its variables, of graphql's own message. It leaves out the object that is
 * repeated at the end: it holds all its fields, secrets too. Which field of which type is wrong is said before.
 */
export function redactErrorMessage(message: string, { names }: RedactionOptions): string {
  const short = hideValues(message);
  return names ? short : hideNames(short);
}

/** Leaves out suggestions, types, and what else would have to be there. */
function hideNames(message: string): string {
  return message
    .replaceAll(/ Did you mean [^?]*\?/g, '')
    .replaceAll(/required field "[^"]*"/g, 'a required field')
    .replaceAll(/Argument "[^"]*" of type "[^"]*" is required/g, 'An argument is required')
    .replaceAll(/ (?:on|of|to) (?:required |non-null )?type "[^"]*"/g, '')
    .replaceAll(/ expecting type "[^"]*"/g, ' expecting another type')
    .replaceAll(/ since type "[^"]*"/g, ' since its type')
    .replaceAll(/ on field "[^".]*\./g, ' on field "')
    .replaceAll(/Enum "[^"]*" cannot/g, 'An enum cannot')
    .replaceAll(/OneOf Input Object(?: type)? "[^"]*"/g, 'a OneOf Input Object')
    .replaceAll(/ in "[^"]*" enum/g, ' in its enum');
}

/** Leaves out what was sent: the object with a wrong field, a number for a text, a text where none may stand. */
function hideValues(message: string): string {
  return message
    .replace(/[,.;] found: [^]*$/i, '.')
    .replace(/\? found: [^]*$/i, '?')
    .replace(/(String cannot represent a non string value): [^]*$/, '$1.')
    .replace(/\b(found|Unexpected) (String|BlockString|Int|Float) "[^]*$/, '$1 $2.');
}
