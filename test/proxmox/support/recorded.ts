import { readFileSync } from 'node:fs';
import { z } from 'zod';
import {
  createProxmoxClient,
  type ProxmoxClient,
  type ProxmoxClientOptions,
} from '../../../src/proxmox/client.ts';
import type { Transport, TransportRequest, TransportResponse } from '../../../src/proxmox/http/transport.ts';
import { ManualClock } from '../../support/manual-clock.ts';

const exchange = z.object({
  series: z.string(),
  pve: z.string(),
  note: z.string(),
  request: z.object({
    method: z.enum(['GET', 'POST', 'PUT', 'DELETE']),
    path: z.string(),
    body: z.string().nullable(),
  }),
  response: z.object({
    status: z.number(),
    reason: z.string(),
    body: z.unknown(),
    raw_body: z.string().optional(),
  }),
});

/** One exchange with a real Proxmox VE. */
export type Exchange = z.output<typeof exchange>;

const file = new URL('../../data/recorded.jsonl', import.meta.url);

/** All recorded exchanges, in the order of the file. */
export const recorded: Exchange[] = readFileSync(file, 'utf8')
  .split('\n')
  .filter((line) => line !== '')
  .map((line) => exchange.parse(JSON.parse(line)));

/** Converts a recording to a transport response. */
export function toResponse({ response }: Exchange): TransportResponse {
  const body = response.raw_body ?? JSON.stringify(response.body);
  return { status: response.status, reason: response.reason, body };
}

/**
 * Converts a recording to the format used before Proxmox VE 8.4, which has no `message` field or plain-text
 * body.
 */
export function toOldResponse(found: Exchange): TransportResponse {
  const { status, reason, body } = toResponse(found);
  if (!body.startsWith('{')) return { status, reason, body: '' };
  const { message: _message, ...rest } = z.record(z.string(), z.unknown()).parse(JSON.parse(body));
  return { status, reason, body: JSON.stringify(rest) };
}

/** Creates a token client that uses `transport` and records its requests. */
export function createTestClient(
  transport: Transport,
  options: Partial<ProxmoxClientOptions> = {},
): { client: ProxmoxClient; clock: ManualClock; requests: TransportRequest[] } {
  const requests: TransportRequest[] = [];
  const clock = new ManualClock();
  const client = createProxmoxClient({
    connection: { clusterId: 'lab', host: '127.0.0.1', token: 'hub@pve!hub=s3cret', tls: { mode: 'system' } },
    clock,
    random: () => 0.5,
    attempts: 1,
    transport: (request) => {
      requests.push(request);
      return transport(request);
    },
    ...options,
  });
  return { client, clock, requests };
}

/** Decodes a request's path segments and its query and form parameters. */
export function readRequest({ method, path, body }: { method: string; path: string; body?: string | null }) {
  const url = new URL(path, 'https://any');
  const parts = url.pathname.replace(/^\/api2\/json/, '').split('/');
  const parameters = new URLSearchParams([...url.searchParams, ...new URLSearchParams(body ?? '')]);
  return { method, parts: parts.slice(1).map(decodeURIComponent), parameters };
}
