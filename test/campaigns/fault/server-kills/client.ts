import { z } from 'zod';
import type { AckTracker } from './ack-tracker.ts';

const payloadSchema = z.looseObject({ userErrors: z.array(z.unknown()).max(0) });
const responseSchema = z.object({ errors: z.never().optional(), data: z.record(z.string(), payloadSchema) });

/** Payload of a successful mutation. */
export type Payload = z.output<typeof payloadSchema>;

/** A mutation and the resource state that it should produce. */
export interface Write {
  readonly resource: string;
  readonly state: string;
  readonly mutation: string;
  readonly input: object;
  /** Payload fields to select in addition to `userErrors`. */
  readonly fields?: string;
}

/** A client of one server process. */
export interface Client {
  /** Sends a mutation and tracks its acknowledgement. Throws if the server rejects it or does not respond. */
  write(write: Write): Promise<Payload>;
  /** Sends a mutation without tracking it, for resources whose ID is known only from the response. */
  mutate(write: Pick<Write, 'mutation' | 'input' | 'fields'>): Promise<Payload>;
  readonly tracker: AckTracker;
}

/** Creates a client. `token` must have the administrator role. */
export function connectClient({
  url,
  token,
  tracker,
}: {
  url: string;
  token: string;
  tracker: AckTracker;
}): Client {
  const mutate: Client['mutate'] = async ({ mutation, input, fields = '' }) => {
    const type = `${mutation.charAt(0).toUpperCase()}${mutation.slice(1)}Input!`;
    const query = `mutation ($input: ${type}) { ${mutation}(input: $input) { userErrors { code message } ${fields} } }`;
    const response = await fetch(`${url}/graphql`, {
      method: 'POST',
      headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
      body: JSON.stringify({ query, variables: { input } }),
    });
    const text = await response.text();
    const payload = responseSchema.safeParse(JSON.parse(text)).data?.data[mutation];
    if (!payload) throw new RangeError(`${mutation} failed: ${text.slice(0, 500)}`);
    return payload;
  };
  return {
    tracker,
    mutate,
    write: async ({ resource, state, ...request }) => {
      tracker.send(resource, state);
      const payload = await mutate(request);
      tracker.acknowledge(resource, state);
      return payload;
    },
  };
}
