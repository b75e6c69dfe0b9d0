import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';

const permission = z.enum(['yes', 'no', 'anyone']);
const row = z.tuple([
  z.string(),
  permission,
  permission,
  permission,
  permission,
  z.enum(['all', 'scoped', 'no']),
]);

/** The documented permissions of a query, mutation, subscription or route. */
export interface PermissionRow {
  readonly action: string;
  readonly VIEWER: z.output<typeof permission>;
  readonly TEACHER: z.output<typeof permission>;
  readonly OPERATOR: z.output<typeof permission>;
  readonly ADMIN: z.output<typeof permission>;
  /** The access of a cluster-restricted token that has the required role. */
  readonly limited: 'all' | 'scoped' | 'no';
}

/** Parses the permission table in the documentation. */
export function readPermissionTable(): PermissionRow[] {
  const text = readFileSync(
    join(import.meta.dirname, '..', '..', '..', 'docs/reference/permissions.md'),
    'utf8',
  );
  const lines = [
    ...text.slice(text.indexOf('## Routes and operations')).matchAll(/^\| `([^`]+)` +\|(.*)\|$/gm),
  ];
  return lines.map(([, action, cells = '']) => {
    const [name, VIEWER, TEACHER, OPERATOR, ADMIN, limited] = row.parse([
      action,
      ...cells.split('|').map((cell) => cell.trim()),
    ]);
    return { action: name, VIEWER, TEACHER, OPERATOR, ADMIN, limited };
  });
}

/** Lists the rows of a root type, such as `Query`, or those of the routes if `kind` is `/`. */
export function listRows(kind: string): PermissionRow[] {
  return readPermissionTable().filter(({ action }) =>
    kind === '/' ? action.startsWith('/') : action.startsWith(`${kind}.`),
  );
}

export function fieldOf({ action }: PermissionRow): string {
  return action.slice(action.indexOf('.') + 1);
}
