/** A fault that lasts makes no noise: while nothing changes, a chat gets no false "Resolved", and nothing twice. */
import { z } from 'zod';
import type { Store } from '../../../src/store/store.ts';
import { describeEvent, parseEventProblem } from '../../../src/webhooks/notification.ts';

/** Long enough for two periodic runs, and for the announcement that may follow each. */
const quietMs = 70 * 60_000;

const problemSchema = z.object({ key: z.string(), severity: z.string(), nodes: z.array(z.string()) });

/** What a chat webhook receives by default. */
export interface Message extends z.output<typeof problemSchema> {
  readonly isResolution: boolean;
  readonly text: string;
}

export interface WatchedSite {
  /** Returns all messages since the fault began, oldest first. */
  readonly readMessages: () => Promise<Message[]>;
  /** Lets time pass without skipping any of it. */
  readonly live: (ms: number) => Promise<void>;
  /** Returns the open warnings and errors, including acknowledged ones. */
  readonly readAlarms: () => Promise<readonly { key: string }[]>;
}

/** Reads the messages from `since` (epoch milliseconds) on, whether or not a receiver was there to take them. */
export async function readMessages({ prisma }: Store, since: number): Promise<Message[]> {
  const events = await prisma.hubEvent.findMany({
    where: { kind: { in: ['PROBLEM_OPENED', 'PROBLEM_RESOLVED'] }, at: { gte: new Date(since) } },
    orderBy: { id: 'asc' },
  });
  return events.map((event) => ({
    ...problemSchema.parse(parseEventProblem(event)),
    isResolution: event.kind === 'PROBLEM_RESOLVED',
    text: describeEvent(event).text,
  }));
}

/** Lives through `quietMs` without any action, and describes each false or repeated message. Things must have settled. */
export async function listNoise(site: WatchedSite): Promise<string[]> {
  const earlier = (await site.readMessages()).length;
  await site.live(quietMs);
  const open = new Set((await site.readAlarms()).map(({ key }) => key));
  const messages = await site.readMessages();
  // Two texts that differ only in a time or a run's number tell the reader the same.
  const facts = messages.map(({ isResolution, key, severity, nodes }) =>
    [isResolution, key, severity, ...nodes].join(' '),
  );
  return messages.flatMap(({ isResolution, key, text }, index) => {
    if (index < earlier) return [];
    if (isResolution && open.has(key)) return `${key} is open, but was called resolved: ${text}`;
    return facts.indexOf(facts[index] ?? '') < index ? `a message about ${key} was repeated: ${text}` : [];
  });
}
