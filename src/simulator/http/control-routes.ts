import { ZodError } from 'zod';
import { describeError } from '../../lib/hub-error.ts';
import { controlStepSchema, type ControlReport, type ControlStepInput } from '../control/schema.ts';
import { ControlError } from '../errors.ts';
import type { SimulatorState } from '../state.ts';
import type { World } from '../world/schema.ts';
import { receiveBody } from './decode.ts';
import type { SimulatorRequest, SimulatorResponse } from './message.ts';

/** `POST /simulator/control`, `GET /simulator/state`, `GET /simulator/snapshot`; undefined for all other paths. */
export async function handleControlRequest(
  simulator: SimulatorBackend,
  request: SimulatorRequest,
): Promise<SimulatorResponse | undefined> {
  switch (`${request.method} ${request.path}`) {
    case 'GET /simulator/state':
      return compose(200, 'OK', simulator.state());
    case 'GET /simulator/snapshot':
      return compose(200, 'OK', simulator.snapshot());
    case 'POST /simulator/control':
      return runControl(simulator, (await receiveBody(request)) ?? '');
    default:
      return undefined;
  }
}

async function runControl(simulator: SimulatorBackend, body: string): Promise<SimulatorResponse> {
  try {
    const step = controlStepSchema.parse(JSON.parse(body));
    return compose(200, 'OK', await simulator.control(step));
  } catch (error) {
    const isTheirs =
      error instanceof ZodError || error instanceof ControlError || error instanceof SyntaxError;
    if (!isTheirs) throw error;
    return compose(400, 'Bad Request', { error: describeError(error) });
  }
}

function compose(status: number, reason: string, value: unknown): SimulatorResponse {
  const body = JSON.stringify(value);
  const headers = [
    ['Content-Type', 'application/json'],
    ['Content-Length', String(Buffer.byteLength(body))],
  ] as const;
  return { status, reason, headers, body };
}

/** What is served over HTTPS: the installations, and what may be done to them from outside their API. */
export interface SimulatorBackend {
  /** Answers a request without a socket. Rejects with ConnectionCut where a socket would be refused or cut. */
  handle(request: SimulatorRequest): Promise<SimulatorResponse>;
  /** Does something to the installations from outside their API. */
  control(step: ControlStepInput): Promise<ControlReport>;
  /** The books as they are. */
  state(): SimulatorState;
  /** A world from which another simulator goes on. */
  snapshot(): World;
}
