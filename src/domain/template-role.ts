/**
 * The role of a template, which is not stored but follows from three columns.
 *
 * | `isClassTemplate` | `isReplica` | `sourceClusterId` | Role         |
 * | ----------------- | ----------- | ----------------- | ------------ |
 * | true              | any         | any               | `class-base` |
 * | false             | true        | any               | `replica`    |
 * | false             | false       | set               | `link-copy`  |
 * | false             | false       | null              | `original`   |
 *
 * For example, a link transfers the original 100 to another cluster, where it becomes the link copy 500. That
 * cluster's policy copies 500 to the replica 501, and a class clones 500 to the class base 700.
 *
 * `isReplica` alone does not identify a replica: as in the legacy application, most class bases have that flag too.
 */

/** The copies of a class base on other nodes are also class bases. */
export type TemplateRole = 'original' | 'replica' | 'link-copy' | 'class-base';

export interface RoleColumns {
  readonly isReplica: boolean;
  readonly isClassTemplate: boolean;
  readonly sourceClusterId: string | null;
}

/** Selects the `RoleColumns` in a query. */
export const roleColumns = { isReplica: true, isClassTemplate: true, sourceClusterId: true } as const;

/** Returns a template's role, whatever its state and integrity. */
export function getTemplateRole({ isReplica, isClassTemplate, sourceClusterId }: RoleColumns): TemplateRole {
  if (isClassTemplate) return 'class-base';
  if (isReplica) return 'replica';
  return sourceClusterId === null ? 'original' : 'link-copy';
}

/** Returns whether a template is an original or a link copy, which its own cluster treats as an original. */
export function actsAsOriginal(template: RoleColumns): boolean {
  const role = getTemplateRole(template);
  return role === 'original' || role === 'link-copy';
}

/** Returns whether a template is a link copy that has just arrived, so that no scan has read it yet. */
export function isUnscannedLinkCopy(row: { sourceClusterId: string | null; generation: string | null }) {
  return row.sourceClusterId !== null && row.generation === null;
}

/** The query condition for `actsAsOriginal`. */
export const whereActsAsOriginal = { isReplica: false, isClassTemplate: false } as const;

/** The query condition for the role `replica`. */
export const whereReplica = { isReplica: true, isClassTemplate: false } as const;

/** The query condition for each role. */
export const whereRole = {
  original: { ...whereActsAsOriginal, sourceClusterId: null },
  replica: whereReplica,
  'link-copy': { ...whereActsAsOriginal, sourceClusterId: { not: null } },
  'class-base': { isClassTemplate: true },
} as const satisfies Record<TemplateRole, object>;
