import type { Socket } from 'node:net';
import { ConnectionDropped, HttpError } from '../errors.ts';

/** The request line and headers. */
export interface RequestHead {
  readonly method: string;
  readonly target: string;
  /** The request's HTTP version, such as `HTTP/1.1`. The response uses the same version. */
  readonly protocol: string;
  readonly minorVersion: number;
  /** The request headers, keyed by lowercase name. */
  readonly headers: Readonly<Record<string, string | undefined>>;
}

/** The outcome of reading the request line and headers. */
export type HeadResult =
  | { readonly kind: 'head'; readonly head: RequestHead }
  | { readonly kind: 'rejected'; readonly error: HttpError; readonly protocol: string }
  | { readonly kind: 'too large' }
  | { readonly kind: 'closed' };

/** Maximum number of header lines, including the empty line that ends the headers. */
const maxLines = 64;
const maxBytes = 8192;
/** The HTTP version used for an error response if the request's version is not known yet. */
const fallbackProtocol = 'HTTP/1.0';

/** Parses the request line and reads the headers that follow it. */
export async function readHead(reader: ByteReader, line: string): Promise<HeadResult> {
  const match = /(\S+) (\S+) HTTP\/(\d+)\.(\d+)/.exec(line);
  if (!match) return rejectHead('bad request', 400);
  const [, method = '', target = ''] = match;
  const [major, minor] = [Number(match[3]), Number(match[4])];
  if (major !== 1) return rejectHead(`http protocol version ${major}.${minor} not supported`, 506);
  if (/^[^/]*@/.test(target)) return rejectHead('invalid url', 400);
  const protocol = `HTTP/${major}.${minor}`;
  const headers = new Map<string, string>();
  let last: string | undefined;
  for (let lines = 1, bytes = 0; ; lines += 1) {
    const text = await reader.readLine();
    if (text === undefined) return { kind: 'closed' };
    bytes += text.length;
    if (lines >= maxLines || bytes >= maxBytes) return { kind: 'too large' };
    if (text === '') break;
    const field = /^([^:\s]+)\s*:\s*(.*)/.exec(text);
    const more = field ? undefined : /^\s+(.*)/.exec(text)?.[1];
    if (field) last = addHeader(headers, field[1] ?? '', field[2] ?? '');
    else if (more !== undefined) headers.set(last ?? '', `${headers.get(last ?? '') ?? ''} ${more}`);
    else return rejectHead('unable to parse request header', 506, protocol);
  }
  return {
    kind: 'head',
    head: { method, target, protocol, minorVersion: minor, headers: Object.fromEntries(headers) },
  };
}

/** Checks whether the client requests keep-alive. HTTP/1.0 clients must opt in. */
export function wantsKeepAlive({ headers, minorVersion }: RequestHead): boolean {
  const header = headers['connection'];
  return header === undefined || header === '' ? minorVersion >= 1 : !/close/i.test(header);
}

/** Adds a header, joining repeated values with commas. Returns the lowercase name. */
function addHeader(headers: Map<string, string>, name: string, value: string): string {
  const key = name.toLowerCase();
  const before = headers.get(key);
  headers.set(key, before === undefined ? value : `${before}, ${value}`);
  return key;
}

function rejectHead(text: string, status: number, protocol = fallbackProtocol): HeadResult {
  return { kind: 'rejected', error: new HttpError(status, text, text), protocol };
}

/** Idle timeout while reading a request body. */
const bodyTimeoutMs = 5000;

/** A request body that is read lazily and at most once. */
export class IncomingBody {
  readonly #reader: ByteReader;
  readonly #socket: Socket;
  readonly #length: number;
  #received: Promise<Buffer> | undefined;

  constructor(reader: ByteReader, socket: Socket, { headers }: RequestHead) {
    this.#reader = reader;
    this.#socket = socket;
    this.#length = Number(headers['content-length'] ?? 0) || 0;
  }

  receive(): Promise<Buffer> {
    this.#received ??= this.#read();
    return this.#received;
  }

  async #read(): Promise<Buffer> {
    this.#socket.setTimeout(bodyTimeoutMs);
    const bytes = await this.#reader.read(this.#length);
    if (!bytes) throw new ConnectionDropped('ECONNRESET');
    this.#socket.setTimeout(0);
    return bytes;
  }
}

/** Reads lines or fixed numbers of bytes from a socket. Reads must not overlap. */
export class ByteReader {
  #buffer: Buffer = Buffer.alloc(0);
  #isEnded = false;
  #wake: () => void = () => undefined;

  constructor(socket: Socket) {
    socket.on('data', (part: Buffer) => {
      this.#buffer = this.#buffer.length === 0 ? part : Buffer.concat([this.#buffer, part]);
      this.#wake();
    });
    const end = (): void => {
      this.#isEnded = true;
      this.#wake();
    };
    socket.on('end', end).on('close', end);
  }

  /** Reads a line without its terminator. Returns undefined if the connection closes first. */
  async readLine(): Promise<string | undefined> {
    let end = this.#buffer.indexOf('\n');
    while (end < 0) {
      const from = this.#buffer.length;
      if (!(await this.#more())) return undefined;
      end = this.#buffer.indexOf('\n', from);
    }
    const line = this.#buffer.subarray(0, end).toString('latin1');
    this.#buffer = this.#buffer.subarray(end + 1);
    return line.endsWith('\r') ? line.slice(0, -1) : line;
  }

  /** Reads `count` bytes. Returns undefined if the connection closes first. */
  async read(count: number): Promise<Buffer | undefined> {
    while (this.#buffer.length < count) if (!(await this.#more())) return undefined;
    const bytes = this.#buffer.subarray(0, count);
    this.#buffer = this.#buffer.subarray(count);
    return bytes;
  }

  /** Waits for more data. Returns false at the end of the stream. */
  async #more(): Promise<boolean> {
    if (this.#isEnded) return false;
    const before = this.#buffer.length;
    await new Promise<void>((resolve) => (this.#wake = resolve));
    return this.#buffer.length > before;
  }
}
