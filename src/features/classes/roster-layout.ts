/** Finds the heading row of a roster and the columns that hold names and Proxmox users. */
import anyAscii from 'any-ascii';
import { RosterError } from './errors.ts';
import type { RosterOptions } from './input.ts';

// Headings of Moodle, Canvas, Blackboard and hand-made lists in English, German, French, Spanish, Italian,
// Portuguese and Dutch, as `toKey` returns them.
const fullName =
  /^((student|full|display)?names?|firstname(last|sur)name|vornamenachname|(student|participant|pupil|etudiant|eleve|alumno|estudiante)s?|(schuler|teilnehmer)(in|innen)?|vollstandigername|nom(complet)?|nombre(completo)?)$/;
const firstName = /^(first(name)?|givenname|forename|vorname|prenom|nombre|nome|voornaam)$/;
const lastName =
  /^(last(name)?|surname|familyname|nachname|familienname|nomdefamille|apellidos?|cognome|sobrenome|achternaam)$/;
/** Means the other part of the name if it stands next to a first or last name. */
const anyName = /^(name|nom)$/;
/** In order of preference. */
const userHeadings = [
  /^proxmox(user(name|id)?|login)$/,
  /^(user(name)?|(sis)?login(id|name)?|benutzer(name)?|anmeldename|identifiant|nomdutilisateur|(nombrede|nomede)?usuario|gebruikersnaam)$/,
  /^userid$/,
];
const headings = [fullName, firstName, lastName, ...userHeadings];
const maxTitleRows = 3;

/** Reduces a cell to lowercase ASCII letters and digits. */
export function toKey(cell: string): string {
  return anyAscii(cell)
    .toLowerCase()
    .replaceAll(/[^a-z\d]/g, '');
}

/** Returns the index of the heading row, which may follow title rows, or -1. */
export function findHeader(rows: readonly (readonly string[])[], options: RosterOptions): number {
  if (options.hasHeader === false) return -1;
  const chosen = [...(options.nameColumns ?? []), options.userColumn ?? ''].map(toKey);
  const named = new Set(chosen.filter((key) => /\D/.test(key)));
  const isHeading = (key: string) => named.has(key) || headings.some((heading) => heading.test(key));
  const hasLogin = (cells: readonly string[]) => cells.some((cell) => /\S@\S/.test(cell));
  const count = (cells: readonly string[] = []) =>
    hasLogin(cells) ? 0 : cells.map(toKey).filter(isHeading).length;
  const firstWide = rows.findIndex((cells) => cells.filter(Boolean).length > 1);
  const likely = [firstWide, 0].find((index) => count(rows[index]) > 0);
  if (likely !== undefined) return likely;
  // Further down, one matching cell among several can be part of a student's name.
  const later = rows
    .slice(0, maxTitleRows + 1)
    .findIndex((cells) => count(cells) > (firstWide === -1 ? 0 : 1));
  if (later !== -1 && !rows.slice(0, later).some(hasLogin)) return later;
  return options.hasHeader ? 0 : -1;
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
