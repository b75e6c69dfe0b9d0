import { GraphQLError } from 'graphql';

/**
 * Values of `extensions.code` in top-level errors. Mutations return correctable errors in `userErrors`
 * instead.
 */
export type RequestErrorCode =
  | 'BAD_USER_INPUT'
  | 'CLUSTER_NOT_FOUND'
  | 'CLUSTER_UNREACHABLE'
  | 'FORBIDDEN'
  | 'GRAPHQL_PARSE_FAILED'
  | 'GRAPHQL_VALIDATION_FAILED'
  | 'INTERNAL_SERVER_ERROR'
  | 'NOT_AVAILABLE'
  | 'OPERATION_TOO_COMPLEX'
  | 'OUTCOME_UNKNOWN'
  | 'REQUEST_TIMEOUT'
  | 'TEMPLATE_NOT_FOUND';

/** An expected request failure, whose message is sent to the client unchanged. */
export class RequestError extends GraphQLError {
  constructor(code: RequestErrorCode, message: string) {
    super(message, { extensions: { code } });
  }
}
