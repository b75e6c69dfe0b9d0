import { z } from 'zod';
import type { AckTracker } from './ack-tracker.ts';

const payloadSchema = z.looseObject({ userErrors: z.array(z.unknown()).max(0) });
const responseSchema = z.object({ errors: z.never().optional(), data: z.record(z.string(), payloadSchema) });

/** What a mutation answered that was done. */
export type Payload = z.output<typeof payloadSchema>;

/** A mutation, and the thing whose state it changes. */
export interface Write {
  readonly thing: string;
  readonly state: string;
  readonly mutation: string;
  readonly input: object;
  /** What is asked of the payload beside its errors. */
  readonly fields?: string;
}

/** A client of one life of a server. */
export interface Client {
  /** Sends a mutation that is called done only when its answer has come. @throws when it has not, or refuses it. */
  write(write: Write): Promise<Payload>;
  /** A mutation whose answer says which thing there is from now on. */
  mutate(write: Pick<Write, 'mutation' | 'input' | 'fields'>): Promise<Payload>;
  readonly tracker: AckTracker;
}

/** Connects to a server; `token` is an administrator's. */
export function connectClient({
  url,
  token,
  book: tracker,
}: {
  url: string;
  token: string;
  book: AckTracker;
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
    const answer = responseSchema.safeParse(JSON.parse(text)).data?.data[mutation];
    if (!answer) throw new RangeError(`${mutation} was not done: ${text.slice(0, 500)}`);
    return answer;
  };
  return {
    tracker,
    mutate,
    write: async ({ thing, state, ...asked }) => {
      tracker.send(thing, state);
      const payload = await mutate(asked);
      tracker.acknowledge(thing, state);
      return payload;
    },
  };
}
