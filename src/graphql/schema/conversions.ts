/** Converts epoch milliseconds to a nullable DateTime value. */
export function toDate(epochMs: number | undefined): Date | null {
  return epochMs === undefined ? null : new Date(epochMs);
}

/** Splits a list on semicolons (used by Proxmox for tags) or commas (used by Template Hub). */
export function splitList(text: string | null): string[] {
  return (text ?? '').split(/[,;]/).filter((item) => item !== '');
}
