/** Reads the standing orders of class bases. `bases.ts` has their rules. */
import { z } from 'zod';
import type { Class, Template } from '../../../prisma/types.ts';
import type { VmidRange } from '../../domain/vmid.ts';
import { splitNames } from '../../proxmox/lenient-schemas.ts';
import type { Database } from '../../store/database.ts';

/** What a class decides about the copies of its bases. */
export interface BaseOrder {
  readonly classId: number;
  /** Empty if the class names none. */
  readonly nodes: readonly string[];
  readonly storage?: string;
  readonly pool?: string;
  readonly vmidRange?: VmidRange;
  readonly allowFullClones?: boolean;
}

/** The keys of `Class.settings` that concern copies. */
const settingsSchema = z.object({ storage: z.string().optional(), allowFullClones: z.boolean().optional() });

export function toBaseOrder({
  id,
  nodes,
  pool,
  vmidFirst: first,
  vmidLast: last,
  settings,
}: Class): BaseOrder {
  return {
    ...settingsSchema.parse(JSON.parse(settings)),
    classId: id,
    nodes: splitNames(nodes),
    pool: pool ?? undefined,
    vmidRange: first === null || last === null ? undefined : { first, last },
  };
}

/** Reads the orders that are in force for some templates, by class ID. Sends no statement if none has an order. */
export async function readBaseOrders(
  database: Pick<Database, 'class'>,
  templates: readonly Pick<Template, 'classId' | 'replicate'>[],
): Promise<Map<number, BaseOrder>> {
  const ids = new Set(templates.flatMap(({ classId, replicate }) => (replicate ? (classId ?? []) : [])));
  if (ids.size === 0) return new Map();
  const classes = await database.class.findMany({ where: { id: { in: [...ids] }, deletedAt: null } });
  return new Map(classes.map((row) => [row.id, toBaseOrder(row)]));
}
