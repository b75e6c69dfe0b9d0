/** Finds the heading row of a roster and the columns that hold names and Proxmox users. */
import anyAscii from 'any-ascii';
import { RosterError } from './errors.ts';
import type { RosterOptions } from './input.ts';

// Headings of Moodle, Canvas, Blackboard and hand-made lists in English, German, French and Spanish, as `toKey`
// returns them.
const fullName =
  /^((student|full|display)?names?|(student|participant|pupil|etudiant|eleve|alumno|estudiante)s?|(schuler|teilnehmer)(in|innen)?|vollstandigername|nom(complet)?|nombre(completo)?)$/;
const firstName = /^(first(name)?|givenname|forename|vorname|prenom|nombre)$/;
const lastName = /^(last(name)?|surname|familyname|nachname|familienname|nomdefamille|apellidos?)$/;
/** Means the other part of the name if it stands next to a first or last name. */
const anyName = /^(name|nom)$/;
/** In order of preference. */
const userHeadings = [
  /^proxmox(user(name|id)?|login)$/,
  /^(user(name)?|(sis)?login(id|name)?|benutzer(name)?|anmeldename|identifiant|nomdutilisateur|(nombrede)?usuario)$/,
  /^userid$/,
];
const headings = [fullName, firstName, lastName, ...userHeadings];

/** Reduces a cell to lowercase ASCII letters and digits. */
export function toKey(cell: string): string {
  return anyAscii(cell)
    .toLowerCase()
    .replaceAll(/[^a-z\d]/g, '');
}

/** Returns the index of the heading row, which may follow title rows with a single cell, or -1. */
export function findHeader(rows: readonly (readonly string[])[], options: RosterOptions): number {
  if (options.hasHeader === false) return -1;
  const chosen = [...(options.nameColumns ?? []), options.userColumn ?? ''].map(toKey);
  const named = new Set(chosen.filter((key) => /\D/.test(key)));
  const isHeader = (cells: readonly string[] = []) =>
    !cells.some((cell) => cell.includes('@')) &&
    cells.map(toKey).some((key) => named.has(key) || headings.some((heading) => heading.test(key)));
  const firstWide = rows.findIndex((cells) => cells.filter(Boolean).length > 1);
  return [firstWide, 0].find((index) => isHeader(rows[index])) ?? (options.hasHeader ? 0 : -1);
}

/**
 * Returns the indexes of the name columns, of the user column (-1 for none), and of the other columns that look
 * like logins.
 *
 * @param columns - The headings, or placeholders if the roster has none.
 * @param rows - The cells below the headings.
 * @throws {RosterError} If a chosen column does not exist.
 */
export function chooseColumns(
  columns: readonly string[],
  rows: readonly (readonly string[])[],
  { nameColumns = [], userColumn, hasHeader }: RosterOptions,
): { names: number[]; user: number; logins: number[] } {
  const keys = columns.map(toKey);
  const find = (...patterns: RegExp[]) =>
    patterns.map((pattern) => keys.findIndex((key) => pattern.test(key))).find((index) => index >= 0) ?? -1;
  const resolve = (column: string) => {
    const index = /^\d+$/.test(column) ? Number(column) - 1 : keys.indexOf(toKey(column));
    if (index in columns) return index;
    throw new RosterError([`The roster has no column "${column}". Its columns are: ${columns.join(', ')}.`]);
  };
  const parts = [find(firstName, anyName), find(lastName, anyName)];
  const isSplit = !parts.includes(-1) && parts[0] !== parts[1];
  const detected = isSplit ? parts : [Math.max(find(fullName, lastName, firstName), 0)];
  const names = nameColumns.length > 0 ? [...new Set(nameColumns)].map(resolve) : detected;
  let user = hasHeader || names.includes(1) || columns.length < 2 ? find(...userHeadings) : 1;
  if (userColumn !== undefined) user = /^(none)?$/.test(userColumn) ? -1 : resolve(userColumn);
  const looksLikeLogins = (key: string, index: number) =>
    userHeadings.some((heading) => heading.test(key)) || rows.some((cells) => cells[index]?.includes('@'));
  const logins = keys.flatMap((key, index) => (index !== user && looksLikeLogins(key, index) ? [index] : []));
  return { names, user, logins };
}
