/** A moment in epoch milliseconds as the API tells it. */
export function toDate(moment: number | undefined): Date | null {
  return moment === undefined ? null : new Date(moment);
}

/** Splits a stored list; Proxmox separates tags by semicolons, Template Hub by commas. */
export function splitList(text: string | null): string[] {
  return (text ?? '').split(/[,;]/).filter((word) => word !== '');
}
