/** Parses JSON. Returns undefined if the text is malformed. */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    // Discard the syntax error: it quotes the text, which may contain a secret.
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}
