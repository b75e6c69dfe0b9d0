import type { LinkRules } from './link-rules.ts';

/** How the source's nodes get into the other cluster. It stands in the clusters file only, as every secret does. */
export interface LinkAccess {
  /** Ids of the two clusters. */
  readonly from: string;
  readonly to: string;
  /** An API token of the target; `reveal` gives `user@realm!tokenid=secret`. */
  readonly token: { reveal(): string };
  /** SHA-256 of the certificate that the source's nodes see. */
  readonly fingerprint?: string;
  /** Where the source's nodes reach nodes of the target. */
  readonly entries: readonly Entry[];
}

/** How originals of one cluster are brought to another. */
export interface Link extends LinkAccess, Readonly<LinkRules> {
  /** When its rules were set through the API; undefined while those of the clusters file hold. */
  readonly storedAt?: Date;
}

/** A node of the target as the source's nodes reach it. */
export interface Entry {
  readonly host: string;
  readonly port: number;
}

/** What a name of the source is at the target. */
export function translate(map: Readonly<Record<string, string>>, name: string): string {
  return map[name] ?? map['*'] ?? name;
}
