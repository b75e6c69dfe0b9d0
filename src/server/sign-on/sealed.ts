import type { z } from 'zod';
import { SecretKeyError, type Vault } from '../../lib/vault.ts';

/** Values that browsers keep for this server, and can neither read nor change. */
export interface Sealed<Value> {
  seal(value: Value): string;
  /** Undefined of what was not sealed here, or with a key that is no longer the current one. */
  open(text: string): Value | undefined;
}

/** Seals values with a vault that is there for nothing else. */
export function createSealed<Value>(vault: Vault, schema: z.ZodType<Value>): Sealed<Value> {
  return {
    seal: (value) => vault.seal(JSON.stringify(value)),
    open: (text) => {
      // A vault gives back as it is what never was sealed: anybody could write that.
      const clear = vault.isCurrent(text) ? tryToOpen(vault, text) : undefined;
      return clear === undefined ? undefined : schema.safeParse(JSON.parse(clear)).data;
    },
  };
}

function tryToOpen(vault: Vault, text: string): string | undefined {
  try {
    return vault.open(text);
  } catch (error) {
    if (error instanceof SecretKeyError) return undefined;
    throw error;
  }
}
