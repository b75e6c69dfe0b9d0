/** Converts epoch milliseconds or an ISO 8601 time to a nullable DateTime value. */
export function toDate(time: number | string | null | undefined): Date | null {
  return time === undefined || time === null ? null : new Date(time);
}

/** Splits a list on semicolons (used by Proxmox for tags) or commas (used by Template Hub). */
export function splitList(text: string | null): string[] {
  return (text ?? '').split(/[,;]/).filter((item) => item !== '');
}
