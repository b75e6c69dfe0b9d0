/** Goes with every advice to create the first token. */
export const firstTokenCaution =
  'Once a token exists, every client needs one, including scripts that use the legacy REST routes.';
