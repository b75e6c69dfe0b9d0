import type { Json } from './json.ts';
import type { RecordedRequest } from './line-formats.ts';
import { pairElements } from './pair.ts';

const UPID = /^UPID:[^:\s]+:[0-9A-F]{8}:[0-9A-F]{8,9}:[0-9A-F]{8}:/i;

/** Other values that are generated in each run: tickets, CSRF tokens, secrets, digests and the names of backups. */
const GENERATED_VALUES: readonly RegExp[] = [
  /^PVE:[^:\s]+:[0-9A-F]{8}::/i,
  /^[0-9A-F]{8}:[A-Za-z0-9+/=]{20,}$/i,
  /^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$/i,
  /^[0-9a-f]{40}$/i,
  /^[\w-]+:backup\/vzdump-/,
];

const GUEST_IN_PATH = /(\/qemu\/|\bqemu%2F)(\d+)\b/gi;
const GUEST_IN_PARAMETER = /\b(vmid|newid)=(\d+)\b/g;

/**
 * Maps recorded identifiers to replayed ones. Tickets, CSRF tokens, secrets, UPIDs and digests are learned
 * from response pairs. VMIDs are mapped if a different guest wins a race in the replay.
 */
export class Translation {
  readonly #replayed = new Map<string, string>();
  /** Replacement for each encoding of each recorded value. */
  readonly #replacements = new Map<string, string>();
  readonly #recorded = new Map<string, string>();
  readonly #guests = new Map<string, string>();
  readonly #guestsBack = new Map<string, string>();

  getReplayed(recorded: string): string | undefined {
    return this.#replayed.get(recorded);
  }

  /** Maps a recorded value to a replayed value, replacing any earlier mapping. */
  put(recorded: string, replayed: string): void {
    this.#replayed.set(recorded, replayed);
    for (const encode of [String, encodeURIComponent, encodeStrictly]) {
      this.#replacements.set(encode(recorded), encode(replayed));
    }
    this.#recorded.set(replayed, recorded);
  }

  /** Maps a recorded VMID to the VMID that had the same outcome in the replay. */
  putGuest(recorded: string, replayed: string): void {
    this.#guests.set(recorded, replayed);
    this.#guestsBack.set(replayed, recorded);
  }

  /** Maps all generated values that appear at the same path in both bodies. */
  learn(recorded: Json, replayed: Json): void {
    if (typeof recorded === 'string' && typeof replayed === 'string') this.#learnText(recorded, replayed);
    else if (Array.isArray(recorded) && Array.isArray(replayed)) {
      const { pairs } = pairElements(recorded, replayed, this.readName);
      for (const pair of pairs) this.learn(pair.recorded, pair.replayed);
    } else if (isObject(recorded) && isObject(replayed)) {
      for (const [key, value] of Object.entries(recorded)) this.learn(value, replayed[key] ?? null);
    }
  }

  /** Maps a replayed identifier back to the recorded one, for pairing list elements. */
  readonly readName = (key: string, value: string | number): string | number => {
    if (key === 'vmid') return Number(this.#guestsBack.get(String(value)) ?? value);
    const text = String(value);
    const guest = key === 'id' ? /^(qemu\/)?(\d+)$/.exec(text) : null;
    if (guest !== null) return `${guest[1] ?? ''}${this.#guestsBack.get(guest[2] ?? '') ?? guest[2] ?? ''}`;
    return this.#recorded.get(text) ?? value;
  };

  /** Replaces the recorded identifiers in a request. */
  translate(request: RecordedRequest): RecordedRequest {
    const body = request.body === null ? null : this.#translateText(this.#translateGuests(request.body));
    const headers = Object.entries(request.headers).map(([name, value]) => [
      name,
      this.#translateText(value),
    ]);
    const translated: RecordedRequest = {
      ...request,
      path: this.#translateText(this.#translateGuests(request.path)),
      headers: Object.fromEntries(headers),
      body,
    };
    return withLength(translated, request);
  }

  #learnText(recorded: string, replayed: string): void {
    if (GENERATED_VALUES.some((pattern) => pattern.test(recorded) && pattern.test(replayed)))
      this.put(recorded, replayed);
    if (!UPID.test(recorded) || !UPID.test(replayed)) {
      this.#learnQuoted(recorded, replayed);
      return;
    }
    // The response that started a task is authoritative. Task lists may only add mappings.
    if (!this.#replayed.has(recorded) && !this.#recorded.has(replayed)) this.put(recorded, replayed);
  }

  /** Maps a UPID that is quoted in a log line, such as a task on another node. */
  #learnQuoted(recorded: string, replayed: string): void {
    const [from, to] = [recorded, replayed].map((text) => /'(UPID:[^']+)'/.exec(text)?.[1]);
    if (from !== undefined && to !== undefined) this.#learnText(from, to);
  }

  #translateText(text: string): string {
    let translated = text;
    for (const [from, to] of this.#replacements) {
      if (translated.includes(from)) translated = translated.replaceAll(from, () => to);
    }
    return translated;
  }

  #translateGuests(text: string): string {
    if (this.#guests.size === 0) return text;
    const put = (_: string, before: string, vmid: string) => `${before}${this.#guests.get(vmid) ?? vmid}`;
    return text
      .replaceAll(GUEST_IN_PATH, put)
      .replaceAll(GUEST_IN_PARAMETER, (_, name: string, vmid: string) => put(_, `${name}=`, vmid));
  }
}

/** Updates Content-Length after replacements, unless it was already wrong in the recording. */
function withLength(translated: RecordedRequest, recorded: RecordedRequest): RecordedRequest {
  const name = Object.keys(recorded.headers).find((key) => key.toLowerCase() === 'content-length');
  if (name === undefined || recorded.body === null || translated.body === null) return translated;
  if (Number(recorded.headers[name]) !== Buffer.byteLength(recorded.body)) return translated;
  const headers = { ...translated.headers, [name]: String(Buffer.byteLength(translated.body)) };
  return { ...translated, headers };
}

/** Percent-encodes all but letters, digits and `_.-~`, as other clients do. */
function encodeStrictly(text: string): string {
  return encodeURIComponent(text).replaceAll(
    /[!'()*]/g,
    (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`,
  );
}

function isObject(value: Json): value is { [key: string]: Json } {
  return value !== null && typeof value === 'object' && !Array.isArray(value);
}
