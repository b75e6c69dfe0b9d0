/** The fields through which a client confirms exactly what it has shown. See `domain/confirmation.ts`. */
import type { Digested } from '../../domain/confirmation.ts';
import type { InputFields } from './inputs.ts';
import type { MutationResult } from './payloads.ts';

/** Defines the `expectedDigest` field of a mutation's input. `source` says where the client gets the value. */
export function expectedDigestField(t: InputFields, source = 'The `digest` of a dry run') {
  return t.string({
    description: `${source}. If what it covers has changed, the mutation fails with \`STATE_CHANGED\` and does nothing.`,
  });
}

/** The options of the `digest` field of a mutation's payload. */
export const digestField = {
  type: 'String',
  nullable: true,
  description:
    'Identifies what a dry run would do. Send it as `expectedDigest` to do exactly that. Null on error.',
  resolve: ({ result }: MutationResult<Partial<Digested>>) => result?.digest,
} as const;

/** Describes the `expected` field of a mutation that changes single fields. See `domain/edits.ts`. */
export const expectedDescription =
  'The values that were shown for the fields to change. If one has another value by now, the mutation fails with `STATE_CHANGED` and does nothing.';
