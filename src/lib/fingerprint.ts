/**
 * Normalizes a SHA-256 fingerprint to the Proxmox format, uppercase hex with colons. Ignores case, separators
 * and a `SHA256:` prefix. Returns undefined if the input is invalid.
 */
export function parseFingerprint(text: string): string | undefined {
  const digits = text
    .trim()
    .replace(/^sha-?256[:=/ ]?(?=[0-9a-f])/i, '')
    .replaceAll(/[:\s]/g, '')
    .toUpperCase();
  return /^[0-9A-F]{64}$/.test(digits) ? (digits.match(/../g) ?? []).join(':') : undefined;
}
