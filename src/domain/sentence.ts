const finalCommand = /: (?:template-hub|qm|pct|pvesm|pvesr|pveum|ha-manager|ssh) (?!.*\. )/;

/** Adds the final period to a message, unless it ends with a command that the period would be copied with. */
export function endSentence(message: string): string {
  return /[.?!]$/.test(message) || finalCommand.test(message) ? message : `${message}.`;
}
