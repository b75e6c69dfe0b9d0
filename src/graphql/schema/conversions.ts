/** Converts epoch milliseconds to a nullable DateTime value. */
export function toDate(epochMs: number | undefined): Date | null {
  return epochMs === undefined ? null : new Date(epochMs);
}

/** Splits a stored list; Proxmox separates tags by semicolons, Template Hub by commas. */
export function splitList(text: string | null): string[] {
  return (text ?? '').split(/[,;]/).filter((item) => item !== '');
}
