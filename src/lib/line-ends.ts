/**
 * Turns each CR that no LF follows into LF, which keeps all offsets. YAML and systemd count such a CR as a line end,
 * but the `yaml` library and Node's `parseEnv` do not.
 */
export function replaceLoneCarriageReturns(text: string): string {
  return text.replaceAll(/\r(?!\n)/g, '\n');
}
