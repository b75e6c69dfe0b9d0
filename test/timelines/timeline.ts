/** Records the writes that a simulated cluster receives, as text for people to read. */
import type { SimulatorRequest, SimulatorResponse } from '../../src/simulator/http/message.ts';

/** The user of the lab's server. Every other user is a person or their script. */
const serverUser = 'template-hub@pve';

/** These values are long, and hold hashes or random IDs that would change with unrelated code. */
const elidedParameters = new Set(['description', 'digest']);

export class Timeline {
  readonly #now: () => number;
  readonly #startedAt: number;
  readonly #lines: string[];

  /** @param now - Returns the simulated time in epoch milliseconds. */
  constructor(introduction: readonly string[], now: () => number) {
    this.#now = now;
    this.#startedAt = now();
    this.#lines = [
      ...introduction.map((line) => `# ${line}`),
      '',
      formatRow('second', 'who', 'write to Proxmox'),
    ];
  }

  /** Adds a remark about what the test does next, or what it has checked. */
  note(text: string): void {
    this.#lines.push('', `# ${text}`);
  }

  /** Adds a request at the time of its response, unless it only reads. */
  record(request: SimulatorRequest, { status }: SimulatorResponse): void {
    if (request.method === 'GET') return;
    const second = Math.floor((this.#now() - this.#startedAt) / 1000);
    const who = request.headers?.['authorization']?.includes(serverUser) ? 'hub' : 'admin';
    const failure = status === 200 ? '' : ` (fails with ${status})`;
    this.#lines.push(formatRow(String(second), who, formatRequest(request) + failure));
  }

  format(): string {
    return `${this.#lines.join('\n')}\n`;
  }
}

function formatRow(second: string, who: string, write: string): string {
  return `${second.padStart(6)}  ${who.padEnd(5)}  ${write}`;
}

function formatRequest({ method, path, body }: SimulatorRequest): string {
  const { pathname, searchParams } = new URL(path, 'https://127.0.0.1');
  const parameters = [...searchParams, ...new URLSearchParams(body)].map(
    ([name, value]) => `${name}=${elidedParameters.has(name) ? '…' : value}`,
  );
  return [method.padEnd(6), pathname.replace('/api2/json', ''), ...parameters].join(' ');
}
