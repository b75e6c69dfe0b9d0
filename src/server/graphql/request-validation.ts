import { GraphQLError } from 'graphql';
import type { GraphQLParams } from 'graphql-yoga';
import type { YogaPlugin } from '../../graphql/execution/yoga.ts';
import { parseJson } from '../../lib/json.ts';
import { isStorable, unstorableMessage } from '../../lib/validation.ts';

/**
 * Rejects non-JSON POST requests to prevent CSRF: any web page can send forms or plain text without a
 * preflight.
 */
export function useJsonOnly(): YogaPlugin {
  return {
    onRequestParse({ request, setRequestParser }) {
      if (request.method !== 'POST') return;
      const type = request.headers.get('content-type') ?? '';
      if (!/^application\/(?:[\w.]+\+)?json\s*(?:;|$)/i.test(type)) {
        throw badRequestError(
          415,
          'Unsupported content type. Send JSON with the header "Content-Type: application/json".',
        );
      }
      setRequestParser(async (sent) => parseParams(await sent.text()));
    },
  };
}

/** Parses a request body. Replaces Yoga's parser, which treats an object with a `then` key as a promise. */
function parseParams(text: string): GraphQLParams {
  const params = parseJson(text);
  if (params === undefined) throw badRequestError(400, 'The request body is not valid JSON.');
  if (typeof params !== 'object' || params === null)
    throw badRequestError(400, 'The request body must be a JSON object.');
  if ('then' in params) throw badRequestError(400, 'Unknown request parameter "then".');
  return params;
}

/** Maximum nesting depth of request parameters. Prevents stack overflows in recursive processing. */
const maxNesting = 60;

/** Rejects malformed JSON in URLs, NUL characters and excessively nested parameters. */
export function useWellFormedParams(): YogaPlugin {
  return {
    onRequestParse({ requestParser, setRequestParser }) {
      if (requestParser) setRequestParser((request) => rejectInvalidJson(() => requestParser(request)));
    },
    onParams({ params }) {
      for (const [name, value] of Object.entries(params)) validateValue(name, value, 0);
    },
  };
}

/** Yoga implements the draft parameter `onError` only in part. It is treated like any other unknown parameter. */
export function useNoErrorBehavior(): YogaPlugin {
  return {
    onParams({ params: { onError, ...params }, request, setParams }) {
      if (onError === undefined || onError === null) return;
      if (request.method === 'POST') throw badRequestError(400, 'Unknown request parameter "onError".');
      setParams(params);
    },
  };
}

/** Runs Yoga's request parser and converts any JSON syntax error into an HTTP 400 error. */
async function rejectInvalidJson<Params>(parse: () => Params | Promise<Params>): Promise<Params> {
  try {
    return await parse();
  } catch (error) {
    if (error instanceof SyntaxError)
      throw badRequestError(400, 'The URL parameters "variables" and "extensions" must be valid JSON.');
    throw error;
  }
}

function validateValue(parameter: string, value: unknown, depth: number): void {
  if (depth > maxNesting)
    throw badRequestError(400, `"${parameter}" exceeds the maximum nesting depth of ${maxNesting}.`);
  if (typeof value === 'string') {
    validateString(value);
    return;
  }
  if (typeof value !== 'object' || value === null) return;
  for (const [name, inner] of Object.entries(value)) {
    validateString(name);
    validateValue(parameter, inner, depth + 1);
  }
}

function validateString(text: string): void {
  if (!isStorable(text)) throw badRequestError(400, unstorableMessage);
}

/** Creates a `BAD_REQUEST` error with the given HTTP status. */
function badRequestError(status: number, message: string): GraphQLError {
  return new GraphQLError(message, { extensions: { code: 'BAD_REQUEST', http: { status } } });
}
