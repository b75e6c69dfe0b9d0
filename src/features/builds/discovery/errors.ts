import { HubError } from '../../../lib/hub-error.ts';

type DiscoveryErrorCode =
  /** A request failed, timed out, exceeded a limit or was redirected to plain HTTP or a private address. */
  | 'MIRROR_UNREACHABLE'
  /** A file is missing on the server, or the checksum file does not list the image. */
  | 'IMAGE_NOT_FOUND'
  /** The pattern matches several architectures or variants. */
  | 'PATTERN_AMBIGUOUS'
  /** A checksum file or index is malformed, contradicts itself or has an impossible date. */
  | 'CHECKSUMS_INVALID'
  /** The signature is missing, or the pinned key did not sign this text. */
  | 'SIGNATURE_INVALID'
  /** The key cannot be downloaded, read or parsed. */
  | 'KEY_UNAVAILABLE'
  /** The key does not have the pinned fingerprint. */
  | 'KEY_MISMATCH';

/** The error thrown when the newest build of an image cannot be found or verified. */
export class DiscoveryError extends HubError {
  declare readonly code: DiscoveryErrorCode;

  // oxlint-disable-next-line no-useless-constructor -- Restricts the type of `code`.
  constructor(code: DiscoveryErrorCode, message: string, options?: { cause?: unknown }) {
    super(code, message, options);
  }
}

/** Returns whether a download failed because the server does not have the file. */
export function isNotFound(error: unknown): boolean {
  return error instanceof DiscoveryError && error.code === 'IMAGE_NOT_FOUND';
}
