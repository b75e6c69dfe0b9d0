export type Json = null | boolean | number | string | Json[] | { [key: string]: Json };

/** Returns a string unchanged and serializes any other value. */
export function toText(value: Json | undefined): string {
  return typeof value === 'string' ? value : JSON.stringify(value ?? null);
}
