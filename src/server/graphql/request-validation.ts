import { GraphQLError } from 'graphql';
import type { GraphQLParams, Plugin } from 'graphql-yoga';
import { isStorable, unstorableMessage } from '../../lib/validation.ts';

/**
 * Takes POSTs of JSON only. Forms and plain text can be sent by any web page without asking first, so they are refused:
 * this prevents cross-site request forgery.
 */
export function useJsonOnly(): Plugin {
  return {
    onRequestParse({ request, setRequestParser }) {
      if (request.method !== 'POST') return;
      const type = request.headers.get('content-type') ?? '';
      if (!/^application\/(?:[\w.]+\+)?json\s*(?:;|$)/i.test(type)) {
        throw badRequestError(
          415,
          'send the operation as JSON, with the header "Content-Type: application/json"',
        );
      }
      setRequestParser(async (sent) => parseParams(await sent.text()));
    },
  };
}

/** Yoga's own parser takes whatever has a `then` for a promise, and fails. */
function parseParams(text: string): GraphQLParams {
  const params = parseJson(text);
  if (typeof params !== 'object' || params === null)
    throw badRequestError(400, 'the body has to be a JSON object');
  if ('then' in params) throw badRequestError(400, 'there is no parameter "then"');
  return params;
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    if (error instanceof SyntaxError) throw badRequestError(400, 'the body is no JSON');
    throw error;
  }
}

/** Deepest nesting of parameters; what reads them goes down level by level. */
const maxNesting = 60;

/**
 * Refuses broken JSON in a URL, and what neither the database nor the executor can take: NUL characters and variables
 * without end.
 */
export function useWellFormedParams(): Plugin {
  return {
    onRequestParse({ requestParser, setRequestParser }) {
      if (requestParser) setRequestParser((request) => rejectInvalidJson(() => requestParser(request)));
    },
    onParams({ params }) {
      for (const [name, value] of Object.entries(params)) validateValue(name, value, 0);
    },
  };
}

/** Yoga's own parser of URLs lets the errors of JSON.parse through. */
async function rejectInvalidJson<Params>(parse: () => Params | Promise<Params>): Promise<Params> {
  try {
    return await parse();
  } catch (error) {
    if (error instanceof SyntaxError)
      throw badRequestError(400, '"variables" and "extensions" of a URL have to be JSON');
    throw error;
  }
}

/** Looks through a parameter, level by level. */
function validateValue(parameter: string, value: unknown, depth: number): void {
  if (depth > maxNesting)
    throw badRequestError(400, `"${parameter}" may be nested ${maxNesting} levels deep`);
  if (typeof value === 'string') return validateString(value);
  if (typeof value !== 'object' || value === null) return;
  for (const [name, inner] of Object.entries(value)) {
    validateString(name);
    validateValue(parameter, inner, depth + 1);
  }
}

function validateString(text: string): void {
  if (!isStorable(text)) throw badRequestError(400, unstorableMessage);
}

/** The error that refuses a request before it is executed, with its status. */
export function badRequestError(status: number, message: string): GraphQLError {
  return new GraphQLError(message, { extensions: { code: 'BAD_REQUEST', http: { status } } });
}
