import { z } from 'zod';
import { roles, type Caller, type Role } from '../../access/caller.ts';
import type { SignOnConfig } from '../../config/sign-on.ts';
import { toPrintable } from '../../telemetry/printable.ts';

/** What counts here of what an issuer says about somebody. */
export const identitySchema = z.strictObject({
  /** For the audit: how people call them, and the subject, which no one else has. */
  name: z.string(),
  /** Values that give a role. */
  groups: z.array(z.string()),
  /** Ids of clusters, or `*`. */
  clusters: z.array(z.string()),
});
export type Identity = z.output<typeof identitySchema>;

/** Claims of a token, by their names. */
export type Claims = Readonly<Record<string, unknown>>;

/** Who somebody is here, or why they are nobody. */
export type Standing = { readonly caller: Caller } | { readonly reason: string };

/** Characters of a name that people may have chosen themselves: the subject behind it must be seen. */
const longestName = 100;

/** Reads what counts here of an issuer's claims. */
export function readIdentity(claims: Claims, config: SignOnConfig): Identity {
  const known = new Set(Object.values(config.roles).flat());
  return {
    name: nameSubject(claims),
    groups: listValues(claims, config.roleClaim).filter((value) => known.has(value)),
    clusters: config.clustersClaim === undefined ? [] : listValues(claims, config.clustersClaim),
  };
}

/** Decides by the configuration what an identity may: the highest of its roles, of the clusters that are named. */
export function judgeIdentity(
  { name, groups, clusters }: Identity,
  { roles: valuesOf, roleClaim, clustersClaim }: SignOnConfig,
): Standing {
  const role = roles.findLast((one: Role) => valuesOf[one].some((value) => groups.includes(value)));
  if (!role) return { reason: `you have no role here: the claim "${roleClaim}" names none that gives one` };
  if (clustersClaim === undefined || clusters.includes('*'))
    return { caller: { name, role, clusters: null, tokenId: null } };
  if (clusters.length === 0)
    return { reason: `there is no cluster for you: the claim "${clustersClaim}" names none` };
  return { caller: { name, role, clusters, tokenId: null } };
}

function nameSubject({ sub, preferred_username: username, email }: Claims): string {
  const subject = String(sub);
  const called = [username, email].filter((text) => typeof text === 'string').find((text) => text !== '');
  if (called === undefined || called === subject) return toPrintable(subject);
  return toPrintable(`${called.slice(0, longestName)} (${subject})`);
}

/** A claim is one text or a list. Its name may have dots itself (`https://example.org/roles`), and goes before a path. */
function listValues(claims: Claims, path: string): string[] {
  const value = claims[path] ?? path.split('.').reduce<unknown>(readKey, claims);
  return (Array.isArray(value) ? value : [value]).filter((one) => typeof one === 'string');
}

function readKey(value: unknown, key: string): unknown {
  if (typeof value !== 'object' || value === null || !Object.hasOwn(value, key)) return undefined;
  return Reflect.get(value, key);
}
