import { readFile } from 'node:fs/promises';
import { basename, extname } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { z } from 'zod';
import { HubError, describeError } from '../../../src/lib/hub-error.ts';
import { controlStepSchema } from '../../../src/simulator/control/schema.ts';

/**
 * Reference to an exchange: a zero-based position, or a note, which selects the first exchange that has it.
 */
const exchangeRefSchema = z.union([z.int().nonnegative(), z.string().min(1)]);

const stepSchema = z.union([
  /** Advances the clock by this many seconds. */
  z.strictObject({ pause: z.number().nonnegative() }),
  /** Waits for the task that this exchange started. */
  z.strictObject({ wait: exchangeRefSchema }),
  /** Sends SIGKILL to the worker that this exchange started. */
  z.strictObject({ kill: exchangeRefSchema }),
  /** Sends an unrecorded request as `user` and waits for its task. */
  z.strictObject({
    request: z.strictObject({
      method: z.enum(['GET', 'POST', 'PUT', 'DELETE']),
      /** Relative to /api2/json, such as `/nodes/pve1/qemu`. */
      path: z.string().startsWith('/'),
      body: z.string().optional(),
      user: z.string().default('root@pam'),
      /** An exchange that queries the task of this request. Its caller replaces `user`. */
      queriedBy: exchangeRefSchema.optional(),
      /** Stops the task after this many seconds. */
      stopAfter: z.number().positive().optional(),
    }),
  }),
  /** Any simulator control step (see src/simulator/control/schema.ts). */
  controlStepSchema,
]);

/** Steps by exchange. A numeric key is a position, and any other key is a note. */
const stepsSchema = z.record(z.string().min(1), z.array(stepSchema));

const burstSchema = z.strictObject({
  /** First and last of the concurrent exchanges. */
  exchanges: z.tuple([exchangeRefSchema, exchangeRefSchema]),
  /**
   * The exchanges whose tasks won a race, in order of completion. Used only to map recorded winners to
   * replayed winners; the simulator never sees it.
   */
  winners: z.array(exchangeRefSchema).default([]),
});

const seriesSchema = z.strictObject({
  /**
   * Layers of the initial world, merged in order. A missing layer is looked up in other setups of the same
   * version. `<setup>/<layer>` selects a setup by its file name without the extension.
   */
  start: z.array(z.string()).min(1),
  /** Unrecorded steps just before an exchange is sent. */
  before: stepsSchema.default({}),
  /** Unrecorded steps after the response arrives. */
  after: stepsSchema.default({}),
  together: z.array(burstSchema).default([]),
  /** Whether the client waited for each task that it started, without recording that. */
  awaitsTasks: z.boolean().optional(),
});

/** A partial cluster of a world file. Scalars override earlier layers, and list entries are merged by ID. */
const layerSchema = z.record(z.string(), z.json());

const setupSchema = z.strictObject({
  description: z.string().optional(),
  /** The version of the recordings that this setup is for. */
  pve: z.string(),
  /** Maps recorded addresses to node names. Defaults to the map of another setup of the same version. */
  addresses: z.record(z.string(), z.string()).default({}),
  /** Definitions of YAML anchors. */
  parts: z.json().optional(),
  layers: z.record(z.string(), layerSchema).default({}),
  /** Layers that every unlisted series starts with. If empty, this setup is not used for unlisted series. */
  base: z.array(z.string()).default([]),
  /** Further layers in chronological order. An unlisted series gets as many as it needs for its guests. */
  later: z.array(z.string()).default([]),
  series: z.record(z.string(), seriesSchema).default({}),
});

export type ExchangeRef = z.output<typeof exchangeRefSchema>;
export type Step = z.output<typeof stepSchema>;
export type Layer = z.output<typeof layerSchema>;
export type SeriesSetup = z.output<typeof seriesSchema>;
/** The initial state and unrecorded steps of each series of one installation. */
export type Setup = z.output<typeof setupSchema> & {
  /** File name without the extension. */
  readonly name: string;
};

export class SetupError extends HubError {}

/** Reads and validates a YAML or JSON setup file, which has one document per installation. */
export async function readSetups(path: string): Promise<Setup[]> {
  const text = await readFile(path, 'utf8').catch((cause: unknown) => {
    throw new SetupError('SETUP_UNREADABLE', `Cannot read the setup ${path}: ${describeError(cause)}`, {
      cause,
    });
  });
  return parseSetups(text, path);
}

/** Parses and validates a setup file. `origin` is its path, for error messages. */
export function parseSetups(text: string, origin: string): Setup[] {
  return parseAllDocuments(text, { merge: true }).map((document) => {
    const [error] = document.errors;
    if (error !== undefined) throw new SetupError('SETUP_SYNTAX', `${origin} is not YAML: ${error.message}`);
    const parsed = setupSchema.safeParse(document.toJS());
    if (parsed.success) return { ...parsed.data, name: basename(origin, extname(origin)) };
    throw new SetupError('SETUP_INVALID', `${origin}:\n${z.prettifyError(parsed.error)}`);
  });
}
