/** The owner and name of a Proxmox API token. */
export interface TokenId {
  /** The token's owner, in the form `name@realm`. The name may itself contain `@`. */
  readonly user: string;
  readonly id: string;
}

export interface ApiToken extends TokenId {
  readonly secret: string;
}

const realm = String.raw`[A-Za-z][A-Za-z0-9.\-_]+`;
// The realm follows the last @, because directory services use names such as jane@example.com.
const user = String.raw`[^\s:/]+@${realm}`;
const tokenName = String.raw`[A-Za-z][A-Za-z0-9.\-_]+`;

const userPattern = new RegExp(`^${user}$`);
const tokenIdPattern = new RegExp(`^(${user})!(${tokenName})$`);
const tokenPattern = new RegExp(String.raw`^(?:PVEAPIToken[=\s])?(${user})!(${tokenName})(?:=|\s)(\S+)$`);

/** Returns whether a string is a Proxmox user ID of the form `name@realm`. */
export function isProxmoxUser(text: string): boolean {
  return userPattern.test(text);
}

export function getRealm(user: string): string {
  return user.slice(user.lastIndexOf('@') + 1);
}

/** Parses `name@realm!id`. Returns undefined if the input is invalid. */
export function parseTokenId(text: string): TokenId | undefined {
  const [, owner, id] = tokenIdPattern.exec(text) ?? [];
  return owner === undefined || id === undefined ? undefined : { user: owner, id };
}

/** Parses `name@realm!id=secret` with an optional `PVEAPIToken=` prefix. Returns undefined if invalid. */
export function parseToken(text: string): ApiToken | undefined {
  const [, owner, id, secret] = tokenPattern.exec(text.trim()) ?? [];
  if (owner === undefined || id === undefined || secret === undefined) return undefined;
  return { user: owner, id, secret };
}

export function formatTokenId({ user, id }: TokenId): string {
  return `${user}!${id}`;
}

export function formatToken(token: ApiToken): string {
  return `${formatTokenId(token)}=${token.secret}`;
}

/** Returns the user who owns a token. If `account` is already a user ID, returns it unchanged. */
export function getAccountUser(account: string): string {
  return parseTokenId(account)?.user ?? account;
}
