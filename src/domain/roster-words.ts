/** The words that rosters use: their headings, and the values that are not names. */
import anyAscii from 'any-ascii';
import { cutCell, maxCellLength } from './roster-file/contents.ts';

/** What a heading says about its column. */
export type Heading = keyof typeof headings;

/**
 * Headings of Moodle, Canvas, Blackboard, Brightspace, Google and hand-made lists in English, German, French,
 * Spanish, Italian, Portuguese, Dutch, Polish and Russian, as `toKey` returns them. The first match applies.
 */
const headings = {
  /** The full name, or its other part beside a first or last name. */
  name: /^(name|nom)$/,
  /** Without a last name beside it, this is the whole name. */
  firstName: /^((name)?first(name)?|givenname|forename|vorname|prenom|nombre|nome|voornaam|imie|imya)$/,
  /** A comma also splits "Name (Last, First)" into this and a first name. */
  lastName:
    /^((full)?name)?(last(name)?|surname|familyname|(nach|zu|familien)name|nomdefamille|apellidos?|cognome|sobrenome|achternaam|nazwisko|familiya)$/,
  fullName:
    /^(names|(full|display|sortable|anzeige|schuler|teilnehmer)name|(name)?(first(name)?(and)?(last(name)?|surname)|(last(name)?|surname)(and)?first(name)?)|vor(name)?(und)?(nach)?name|(nach|familien)?name(und)?vorname|vollstandigername|nom(complet|(et)?prenom)|prenom(et)?nom|nom(bre|e)completo|nombrey?apellidos?|apellidosy?nombres?|cognomee?nome|nomee?cognome|naam|imiei?nazwisko|nazwiskoi?imie|fio|familiyaimya(otchestvo)?)$/,
  /** Usually the full name, but these words also occur as titles, as roles and above IDs. */
  person:
    /^((student|participant|pupil|learner|etudiant|eleve|alumno|estudiante)s?|(schuler|teilnehmer)(in|innen)?|uchenik)$/,
  proxmoxUser: /^proxmox(user(name|id)?|login)$/,
  login:
    /^(user(name)?|(sis)?login(id|name)?|benutzer(name)?|anmeldename|identifiant|nomdutilisateur|(nombrede|nomede)?usuario|gebruikersnaam)$/,
  userId: /^userid$/,
  email: /^e?mail(address|adresse)?$/,
} as const;
const kinds = Object.keys(headings).filter((kind): kind is Heading => kind in headings);

/** The words around a heading that say whose name it is, as in "Student First Name" or "What is your name?". */
const owner =
  /^(students?|pupils?|participants?|learners?|legal|(whatis)?your|dein|ihr)(?=.{3})|(ofstudent|desschulers|deleleve|delalumno)$/;
const remark = /(required|optional|readonly)$/;

/** Returns a cell with plain spaces and composed accents. A cell that is too long is only cut. */
export function cleanCell(cell: string): string {
  if (cell.length > maxCellLength) return cutCell(cell);
  // Sorting a long run of accents is slow, and no language has one.
  const composed = /\p{M}{30}/u.test(cell) ? cell : cell.normalize();
  return composed.trim().replaceAll(/\p{Zs}+/gu, ' ');
}

/** Reduces a cell to lowercase ASCII letters and digits. */
export function toKey(cell: string): string {
  return anyAscii(cell)
    .toLowerCase()
    .replaceAll(/[^a-z\d]/g, '');
}

/** Returns the key of a heading without a remark such as "[Required]". */
export function toHeadingKey(cell: string): string {
  return toKey(cell).replace(remark, '');
}

/** Returns what a cell means as a heading. */
export function readHeading(cell: string): Heading | undefined {
  // Most cells of a grade book are empty or a short number, and no known heading is long.
  if (cell.length < 3 || cell.length > 100) return undefined;
  const key = toHeadingKey(cell);
  // The s of "Students" can also begin the next word, as in "Student Surname".
  const keys = [key, key.replace(owner, ''), key.replace(/^student/, '')];
  for (const candidate of new Set(keys)) {
    const found = kinds.find((kind) => headings[kind].test(candidate));
    if (found) return found;
  }
  return undefined;
}

/** Returns what a heading such as "Apellido 2" or "1st surname" means without its number. */
export function readNumberedHeading(cell: string): Heading | undefined {
  const unnumbered = cell.replace(/^\d{1,2}\S{0,3} |\d{1,2}\)?$| I{1,3}$/, '');
  return unnumbered === cell ? undefined : readHeading(unnumbered);
}

/** Returns whether a heading says that it is about the student, who may be listed beside a parent or teacher. */
export function isAboutStudent(heading: string): boolean {
  return owner.test(toHeadingKey(heading));
}

/** Returns whether a cell is a Proxmox user or an email address. */
export function isLogin(cell: string): boolean {
  return /^[^\s@,;|]+@[^\s,;|]+$/.test(cell);
}

/** Returns whether a login is an email address. Unlike most realms, its domain has a dot. */
export function isAddress(login: string): boolean {
  return /@[^@.]*\./.test(login);
}

/** Returns whether a cell is a login, or becomes one with the realm, as `aberg` and `S1024` do, but not `Berg`. */
export function mayBeLogin(cell: string, realm: string | undefined): boolean {
  return cell.includes('@') || (Boolean(realm?.trim()) && /^\p{Ll}|\d/u.test(cell) && !cell.includes(' '));
}

const month = String.raw`(jan|ene|f[eé][bv]|m[aä]r|mrz|a[pvb]r|ma[iy]|ju[iln]|aug|ao[uû]|ago|sep|o[ck]t|nov|d[eéi][cz])\p{L}{0,6}`;
const weekday = /^(\p{L}{3,6}(day|tag)|mittwoch),? (?=\d+\W+\w+\W+\d)/iu;
const numbersAndDates = [
  // Exports write `="007"` to keep leading zeros. Any other formula is text.
  /^(?!=[^"])[^\p{L}\d]*\d\P{L}*$/u,
  // Excel shows a long number as 1.2E+11.
  /^\d[\d.,]*e[+-]\d+$/i,
  /^\d{1,4}[-./]\d{1,2}[-./]\d{1,4}/,
  new RegExp(String.raw`^\d{1,2}(-${month}$|[-. ]+${month}[-., ]+\d{2})`, 'iu'),
  new RegExp(String.raw`^(\p{L}{3,9}, )?${month}\.? \d{1,2},? \d{4}`, 'iu'),
];

export function isNumberOrDate(cell: string): boolean {
  const value = cell.replace(weekday, '');
  return numbersAndDates.some((pattern) => pattern.test(value));
}

/** The labels of rows that grade books and spreadsheets add, as `toKey` returns them. */
const summary =
  /^((max(imum)?)?points(possibles?)?|(mogliche)?punkte|puntos(posibles)?|(due)?date|datum|fecha|(grand)?total(students)?|sum(me)?|count|gesamt(durchschnitt)?|anzahl|(overall|class)?average|mean|median|m(ax|in)imum|(klassen)?durchschnitt|mittelwert|moyenne|promedio)\d*$/;
const footer =
  /^((exported|generated|printed|created|downloaded|erstellt|exportiert|gedruckt|stand|page|seite)\b.*[\d:]|\d+ (students?|participants?|rows?|records?|schüler|teilnehmer)( in total)?$)/i;
/** A comment, a rule or the fence of a Markdown code block. */
const comment = /^(# |```|[-=_*]+$)/;

/** Returns whether the text in a name column labels a row of points, dates or totals, or is a footer or comment. */
export function isSummary(name: string): boolean {
  return summary.test(toKey(name)) || footer.test(name) || comment.test(name);
}

const titles = [
  /^(class|course|section|period|semester|term|klasse|kurs|classe|cours|clase|curso|turma|klas|klasa|класс|курс)(\s|$)/i,
  /\b(roster|report|(class|student|name|attendance) ?list|list of|(klassen|kurs|namens|teilnehmer|schüler)liste|list[ae] de)/i,
  // A label such as "Teacher: Kern".
  /:(\s|$)/,
  // The number of a course, a year, or a class such as 7a.
  /\p{L}.*\s\d{3,4}\b|\b[A-Z]{2,4}-?\d{3}\b|(^|\s)\d{1,2}[a-zA-Z]\b/u,
];

/** Returns whether the first cell of a row describes the list, as "Class list" and "Linux 101" do. */
export function isTitle(cell: string): boolean {
  return titles.some((pattern) => pattern.test(cell.slice(0, 200)));
}

/** Returns whether a name is that of the account with which a teacher previews a course in Canvas or Blackboard. */
export function isTestStudent(name: string): boolean {
  return /^((student|teilnehmer|etudiant)test|test(student|teilnehmer|etudiant)|estudiantedeprueba)\d*$|previewuser$/.test(
    toKey(name),
  );
}
