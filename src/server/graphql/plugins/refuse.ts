import { GraphQLError } from 'graphql';

/** The error that refuses a request before it is executed, with its status. */
export function refuse(status: number, message: string): GraphQLError {
  return new GraphQLError(message, { extensions: { code: 'BAD_REQUEST', http: { status } } });
}
