/** Applies the assertion on advice to each problem that a server announces, and to what webhooks would receive. */
import { z } from 'zod';
import type { HubEvent } from '../../../prisma/types.ts';
import { describeError } from '../../../src/lib/hub-error.ts';
import type { Store } from '../../../src/store/store.ts';
import { createEventMessage } from '../../../src/webhooks/message.ts';
import { parseEventProblem } from '../../../src/webhooks/notification.ts';
import { watchStore } from '../../support/environment/watched-store.ts';
import { adviceFields, adviceSchema } from '../../support/remedies.ts';
import { listAdviceDefects, listMessageDefects } from './advice.ts';
import type { Lab } from './lab.ts';

const announcementShape = z.object({ id: z.int(), kind: z.literal('PROBLEM_OPENED') });
const problemsShape = z.array(adviceSchema.extend({ key: z.string() }));

export class MessageWatch {
  /** These are collected, because they must not be thrown into the server. */
  readonly defects: string[] = [];

  /** Returns the store that a starting server must use. `query` is called once after each announcement's commit. */
  wrapStore(store: Store, query: Lab['query']): Store {
    const eventIds: number[] = [];
    return watchStore(store, {
      run: async (name, operation) => {
        const result = await operation();
        const announcement = name === 'hubEvent.create' && announcementShape.safeParse(result).data;
        if (announcement) eventIds.push(announcement.id);
        if (name === 'transaction')
          for (const id of eventIds.splice(0)) {
            const defects = await checkEvent(store, id, query).catch((error: unknown) => [
              describeError(error),
            ]);
            this.defects.push(...defects);
          }
        return result;
      },
    });
  }
}

async function checkEvent({ prisma }: Store, id: number, query: Lab['query']): Promise<string[]> {
  const event = await prisma.hubEvent.findUniqueOrThrow({ where: { id } });
  const problems = await query(`{ result: problems { key ${adviceFields} } }`, problemsShape);
  return problems
    .filter(({ key }) => key === parseEventProblem(event)['key'])
    .flatMap((problem) => [
      ...listAdviceDefects(problem),
      ...listMessages(event).flatMap((message) => listMessageDefects(problem, message)),
    ]);
}

/** Returns the JSON body with plain quotes, and a chat message. The other chat formats differ only in their markup. */
function listMessages(event: HubEvent): string[] {
  const delivery = { id: 1, webhookId: 1 };
  return [
    createEventMessage(delivery, event).body.replaceAll('\\"', '"'),
    createEventMessage({ ...delivery, format: 'NTFY' }, event).body,
  ];
}
