import { z } from 'zod';
import {
  NodeState,
  PlanVerdictStatus,
  StepPhase,
  TemplateState,
} from '../../../prisma/generated/sqlite/enums.ts';
import { writeFacts } from '../../store/sql/fact.ts';
import type { RowRef } from '../../store/sql/row-ref.ts';
import { all, join, sql, type Sql } from '../../store/sql/sql.ts';
import type { GatheredRead } from '../fields/field-read.ts';
import {
  hasPlaces,
  isPlaceOf,
  selectReplica,
  selectStep,
  selectVerdict,
} from '../../features/replication/places/places.ts';
import { placeOnNode, type Placement } from './place-on-node.ts';

const text = z.string().nullable();
const guestFacts = z
  .tuple([z.int(), z.int(), z.enum(TemplateState)])
  .transform(([id, vmid, state]) => ({ id, vmid, state }));
const stepFacts = z
  .tuple([z.int(), z.enum(StepPhase), z.int().nullable(), text, text])
  .transform(([id, phase, vmid, errorCode, errorMessage]) => ({ id, phase, vmid, errorCode, errorMessage }));
const verdictFacts = z
  .tuple([z.enum(PlanVerdictStatus), z.string(), z.string()])
  .transform(([status, reasonCode, reason]) => ({ status, reasonCode, reason }));
const nodeFacts = z
  .tuple([z.string(), z.enum(NodeState), text, text])
  .transform(([name, state, lastErrorCode, lastErrorMessage]) => ({
    name,
    state,
    lastErrorCode,
    lastErrorMessage,
  }));
const placeFacts = z.tuple([nodeFacts, guestFacts.nullable(), stepFacts.nullable(), verdictFacts.nullable()]);
const placementFacts = z.tuple([guestFacts, z.tuple([text]), z.array(placeFacts)]);

/**
 * What is the case for an original on every node of its cluster, by name. A replica whose original is gone has one
 * placement, where it is; others have none of their own.
 */
export const placements: GatheredRead<Placement[]> = {
  kind: 'gathered',
  write: (template) =>
    writeList([writeGuest(template), writeFacts(template, ['node']), writePlaces(template)]),
  finish: (gathered) => {
    const [template, [home], places] = placementFacts.parse(gathered);
    if (template.state === 'ORPHANED') return home === null ? [] : [placeOrphan(template, home)];
    return places.map(([node, replica, step, verdict]) => {
      const there = node.name === home ? { ...template, isReplica: false } : null;
      const guest = there ?? (replica && { ...replica, isReplica: true });
      return placeOnNode(node, { guest, step, verdict });
    });
  },
};

function placeOrphan({ id, vmid }: { id: number; vmid: number }, node: string): Placement {
  const nothing = { original: false, stepId: null, reasonCode: null, reason: null };
  return { node, status: 'ORPHANED', vmid, templateId: id, ...nothing };
}

function writeGuest(row: RowRef): Sql {
  return writeFacts(row, ['id', 'vmid', 'state']);
}

function writePlaces(original: RowRef): Sql {
  const node = original.beside('Node');
  const place = { original, node };
  const facts = writeList([
    writeFacts(node, ['name', 'state', 'lastErrorCode', 'lastErrorMessage']),
    orNull(selectReplica(place, writeGuest)),
    orNull(
      selectStep(place, (step) => writeFacts(step, ['id', 'phase', 'vmid', 'errorCode', 'errorMessage'])),
    ),
    orNull(selectVerdict(place, (verdict) => writeFacts(verdict, ['status', 'reasonCode', 'reason']))),
  ]);
  return sql`(SELECT concat('[', string_agg(facts, ','), ']') FROM (
    SELECT ${facts} AS facts FROM ${node.from}
    WHERE ${all([hasPlaces(original), isPlaceOf(node, original)])} ORDER BY ${node.column('name')}) AS places)`;
}

function writeList(facts: readonly Sql[]): Sql {
  return sql`concat('[', ${join([...facts], `, ',', `)}, ']')`;
}

function orNull(select: Sql): Sql {
  return sql`coalesce(${select}, 'null')`;
}
