/**
 * Keeps a phase handler from looping unnoticed. An attempt lasts until the step fails or changes its phase. Within one
 * attempt, each write request to Proxmox is sent at most once: repeating it fails the attempt, so that backoff and the
 * limit on attempts apply. The reason for each wait is stored on the step, so that users can see it.
 */
import type { ProxmoxClient } from '../proxmox/client.ts';
import { encodeForm, type Call } from '../proxmox/http/call.ts';
import { wrapClient } from '../proxmox/wrapper.ts';
import type { StepContext, StepResources } from './handlers.ts';
import { guardClient } from './lease.ts';
import type { StepRow } from './rows.ts';
import { StepFailure } from './step-failure.ts';

/** The code of the failure that is thrown instead of sending the same write request a second time. */
export const repeatedWriteCode = 'REQUEST_REPEATED';

/**
 * Builds the key by which a repeated write request is recognized. The `digest` parameter is omitted, because it only
 * guards against concurrent edits: the same change with a newer digest is still a repetition.
 */
function identifyWrite(clusterId: string, { method, path, parameters }: Call<unknown>): string {
  return `${clusterId} ${method} ${path}?${encodeForm({ ...parameters, digest: undefined })}`;
}

/** One attempt at one phase of a step. The engine may call the phase's handler several times during it. */
export class Attempt {
  readonly #writes = new Set<string>();
  readonly #step: Pick<StepRow, 'id'>;
  /**
   * Mirrors the step's `waitingFor` column, so that an unchanged reason is not written again. Any other update of the
   * step clears the column, and therefore this field too.
   */
  #waitingFor: string | null;

  constructor(step: Pick<StepRow, 'id' | 'waitingFor'>) {
    this.#step = step;
    this.#waitingFor = step.waitingFor;
  }

  /** Returns the context for one call of the phase's handler. */
  createContext(resources: StepResources): StepContext {
    const { journal, lease, clock, settings, signal } = resources;
    const guard = (client: ProxmoxClient) => this.#refuseRepeatedWrites(guardClient(client, lease));
    return {
      ...resources,
      client: guard(resources.client),
      guardClient: guard,
      journal: {
        ...journal,
        writeStep: (...update) => {
          this.#waitingFor = null;
          return journal.writeStep(...update);
        },
      },
      waitFor: async (subject, ms = settings.guestPollMs) => {
        if (subject !== this.#waitingFor) await journal.writeStep(this.#step, { waitingFor: subject });
        this.#waitingFor = subject;
        await clock.sleep(ms, signal);
      },
    };
  }

  #refuseRepeatedWrites(client: ProxmoxClient): ProxmoxClient {
    return wrapClient(client, async (call) => {
      if (call.method === 'GET') return client.call(call);
      const write = identifyWrite(client.clusterId, call);
      if (this.#writes.has(write)) {
        const message = `Cluster ${client.clusterId}, ${call.method} ${call.path}: the request did not have the expected effect.`;
        throw new StepFailure('retry', { code: repeatedWriteCode, message });
      }
      this.#writes.add(write);
      return client.call(call);
    });
  }
}
