import { ZodError } from 'zod';
import { describeError } from '../../lib/hub-error.ts';
import { controlStepSchema, type ControlReport, type ControlStepInput } from '../control/schema.ts';
import { ControlError } from '../errors.ts';
import type { SimulatorState } from '../state.ts';
import type { World } from '../world/schema.ts';
import { receiveBody } from './decode.ts';
import type { RawRequest, SimulatorResponse } from './message.ts';

/** Handles the `/simulator/*` routes. Returns undefined for any other request. */
export async function handleControlRequest(
  simulator: SimulatorBackend,
  request: RawRequest,
): Promise<SimulatorResponse | undefined> {
  switch (`${request.method} ${request.path}`) {
    case 'GET /simulator/state':
      return compose(200, 'OK', simulator.state());
    case 'GET /simulator/snapshot':
      return compose(200, 'OK', simulator.snapshot());
    case 'POST /simulator/control':
      return runControl(simulator, (await receiveBody(request)).toString());
    default:
      return undefined;
  }
}

async function runControl(simulator: SimulatorBackend, body: string): Promise<SimulatorResponse> {
  try {
    const step = controlStepSchema.parse(JSON.parse(body));
    return compose(200, 'OK', await simulator.control(step));
  } catch (error) {
    const isClientError =
      error instanceof ZodError || error instanceof ControlError || error instanceof SyntaxError;
    if (!isClientError) throw error;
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

/** The simulator operations exposed over HTTPS. */
export interface SimulatorBackend {
  /**
   * Handles a request in-process.
   *
   * @throws {ConnectionDropped} If a real connection would be refused or reset.
   */
  handle(request: RawRequest): Promise<SimulatorResponse>;
  /** Executes a control step, which changes state without going through the Proxmox API. */
  control(step: ControlStepInput): Promise<ControlReport>;
  /** Returns the simulator's current internal state. */
  state(): SimulatorState;
  /** Exports the current state as a world definition that another simulator can load. */
  snapshot(): World;
}
