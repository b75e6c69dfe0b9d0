import { z } from 'zod';
import { toText, type Json } from './json.ts';

/** The caller of a request, for recordings that omit authentication headers. */
export type Caller =
  | { readonly kind: 'anonymous' }
  /** Logged in with a password: the ticket and its CSRF token are sent. */
  | { readonly kind: 'ticket'; readonly user: string }
  | { readonly kind: 'token'; readonly user: string; readonly id: string };

const requestSchema = z.object({
  method: z.string().min(1),
  /** Path with query, percent-encoded exactly as it was sent. */
  path: z.string().startsWith('/'),
  headers: z.record(z.string(), z.string()),
  body: z.string().nullable(),
  /** The parts of an upload, in order. A file part names a fixture instead of holding its content. */
  multipart: z
    .array(
      z.union([
        z.object({ name: z.string(), filename: z.string(), fixture: z.string() }),
        z.object({ name: z.string(), value: z.string() }),
      ]),
    )
    .optional(),
  chunked: z.boolean().optional(),
});

const responseSchema = z.object({
  status: z.number().int(),
  reason: z.string(),
  /** Pairs in their original order; a header may occur twice. */
  headers: z.array(z.tuple([z.string(), z.string()])),
  /** The parsed JSON, or the raw text of a non-JSON response. */
  body: z.json(),
  /** The exact text of a non-JSON response, which may be empty. Absent for JSON. */
  raw_body: z.string().optional(),
});

const metadataSchema = z.object({
  series: z.string().min(1),
  /** Proxmox VE version of the server. */
  pve: z.string().min(1),
  /** Description of the exchange. */
  note: z.string(),
  /** Address the request was sent to, or the node's name. */
  node: z.string(),
  /** Time from opening the connection until the server closed it. */
  seconds: z.number().nonnegative(),
});

/** A request body that was recorded as its fields, before they were form-encoded. */
const formFieldsSchema = z
  .record(z.string(), z.union([z.string(), z.number().transform(String)]))
  .transform((fields) => new URLSearchParams(fields).toString());

/** Line format that includes the request headers. */
const sentFormSchema = metadataSchema.extend({ request: requestSchema, response: responseSchema });

/**
 * Line format that names the caller instead. Request bodies are form-encoded and response headers are an
 * object.
 */
const callerFormSchema = metadataSchema
  .extend({
    auth: z.string().nullable(),
    request: requestSchema
      .omit({ headers: true })
      .extend({ body: requestSchema.shape.body.or(formFieldsSchema) }),
    response: responseSchema.extend({ headers: z.record(z.string(), z.string()) }),
  })
  .transform(({ auth, request, response, ...place }, context): RecordedLine => {
    const caller = readCaller(auth);
    if (caller === undefined) {
      context.addIssue({ code: 'custom', path: ['auth'], message: `'${auth}' is not a valid caller` });
      return z.NEVER;
    }
    return {
      ...place,
      caller,
      request: { ...request, headers: describeForm(request.body) },
      response: withRawBody({ ...response, headers: Object.entries(response.headers) }),
    };
  });

export type RecordedRequest = z.infer<typeof requestSchema>;
export type RecordedResponse = z.infer<typeof responseSchema>;
/** A line of a recording, normalized from either format. */
export type RecordedLine = z.infer<typeof sentFormSchema> & { readonly caller?: Caller };

/** Validates a parsed line. Returns an error message if it is not a recorded exchange. */
export function readLine(value: unknown): RecordedLine | string {
  const namesCaller = typeof value === 'object' && value !== null && 'auth' in value;
  const parsed = (namesCaller ? callerFormSchema : sentFormSchema).safeParse(value);
  if (parsed.success) return parsed.data;
  const [first, ...others] = parsed.error.issues;
  const rest = others.length > 0 ? ` (and ${others.length} more)` : '';
  return `${first?.path.join('.') ?? ''}: ${first?.message}${rest}`;
}

/** Parses `root@pam ticket` or `user@realm!token`. An empty value, `none` or `-` means anonymous. */
function readCaller(auth: string | null): Caller | undefined {
  if (auth === null || /^(?:|-|none)$/.test(auth)) return { kind: 'anonymous' };
  const [, user, id, isTicket] = /^([^\s!]+@[^\s!@]+)(?:!([^\s!=]+)|( ticket))$/.exec(auth) ?? [];
  if (user === undefined) return undefined;
  if (id !== undefined) return { kind: 'token', user, id };
  return isTicket === undefined ? undefined : { kind: 'ticket', user };
}

/** Returns the headers for a form-encoded body. */
export function describeForm(body: string | null): Record<string, string> {
  if (body === null) return {};
  const length = { 'Content-Length': String(Buffer.byteLength(body)) };
  return body === '' ? length : { 'Content-Type': 'application/x-www-form-urlencoded', ...length };
}

/** Sets `raw_body` if the content type is not JSON. */
function withRawBody(response: RecordedResponse): RecordedResponse {
  const isJson = response.headers.some(
    ([name, value]) => name.toLowerCase() === 'content-type' && value.startsWith('application/json'),
  );
  if (isJson || response.raw_body !== undefined) return response;
  const body: Json = response.body ?? '';
  return { ...response, body, raw_body: toText(body) };
}
