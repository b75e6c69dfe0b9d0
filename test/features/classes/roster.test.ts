import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readText } from '../../../src/domain/roster-file/text.ts';
import { studentNameSchema, type RosterOptions } from '../../../src/features/classes/input.ts';
import { chooseAddress } from '../../../src/features/classes/live-status.ts';
import { formatStudentName } from '../../../src/features/classes/plan/names.ts';
import { parseRoster, previewRoster } from '../../../src/features/classes/roster.ts';

const file = (name: string) => readText(readFileSync(new URL(`rosters/${name}`, import.meta.url)));
const one = 'Student One|s01@school';
const two = 'Student Two|s02@school';
const skipped = (line: number) => `^Line ${line} `;
const firstIsStudent = (name: string) => `"${name}" .*student.*heading row`;

/** A description, the text, the students as `name|user`, patterns for the warnings, and the options. */
const exports: [string, string, string[], string[]?, RosterOptions?][] = [
  ['a login column', file('login-column.csv'), [one, two]],
  ['Canvas', file('canvas.csv'), ['One, Student|s01@school', 'Two, Student|s02@school'], [2, 5].map(skipped)],
  ['Canvas with grades', file('canvas-graded.csv'), ['One, Student|s01@school'], [2, 3].map(skipped)],
  ['one column', file('one-column.csv'), ['Student One', 'Student Two']],
  ['the surname first', file('surname-first.csv'), ['A Eins', 'B Zwei']],
  ['chosen columns', file('surname-first.csv'), ['Eins 10a', 'Zwei 10a'], [], { nameColumns: ['name', '3'] }],
  ['Moodle', file('moodle.csv'), ['Student One', 'Student Two'], ['"Email address"']],
  [
    'email addresses as logins',
    file('moodle.csv'),
    ['Student One|s01@example.edu@sso', 'Student Two|s02@example.edu@sso'],
    [],
    { userColumn: 'Email address', realm: 'sso' },
  ],
  [
    'shortened email addresses',
    file('moodle.csv'),
    [one, two],
    [],
    { userColumn: 'Email address', realm: 'school', dropDomain: true },
  ],
  [
    'a user among email addresses',
    'A,a@pam\nB,b.c@x.org',
    ['A|a@pam', 'B|b.c@pve'],
    [],
    { realm: 'pve', dropDomain: true },
  ],
  ['UTF-16', file('utf-16.txt'), [one]],
  ['a semicolon in a cell', file('semicolon-in-cell.csv'), [one, two]],
  ['two user columns', file('two-user-columns.csv'), [one]],
  ['an appended realm', file('no-realm.csv'), [one, two], [], { realm: 'school' }],
  [
    'declined logins',
    file('no-realm.csv'),
    ['Student One', 'Student Two'],
    ['"Username"'],
    { userColumn: 'none' },
  ],
  ['some realms', 'A,a@pve\nB,b\nC,c@x.y', ['A|a@pve', 'B|b@x.y', 'C|c@x.y'], [], { realm: '@x.y' }],
  [
    'Blackboard',
    '"Last Name"\t"First Name"\t"Username"\nOne\tStudent\ts01\nDoe_PreviewUser\tJo\tjo_previewuser',
    [one],
    [skipped(3)],
    { realm: 'school' },
  ],
  [
    'a sep line',
    '\uFEFFsep=|\r\nName|Login\r\nA, B; C|a@pve\r\n|\r\nTotal: 1|',
    ['A, B; C|a@pve'],
    [skipped(5)],
  ],
  ['a title', 'Klasse 10a;;\n\nNachname;Vorname;Benutzername\nOne;Student;s01@school', [one], [skipped(1)]],
  ['French headings', 'Nom;Prénom;Identifiant\nOne;Student;s01@school', [one]],
  ['Spanish headings', 'Nombre,Apellido(s),Nombre de usuario\nStudent,One,s01@school', [one]],
  ['repeated headings', 'Name\nA\nName\nB', ['A', 'B'], [skipped(3)]],
  ['logins under an unknown heading', 'Name,Konto\nA,a@pve', ['A'], ['"Konto"']],
  ['a single name', 'Xavier\n', ['Xavier'], []],
  ['an unknown heading', '\nNimi\nA', ['Nimi', 'A'], [firstIsStudent('Nimi')]],
  [
    'unknown headings and a realm',
    'Nimi;Tunnus\nA;a',
    ['Nimi|Tunnus@xy', 'A|a@xy'],
    [firstIsStudent('Nimi')],
    { realm: 'xy' },
  ],
  ['a title above one column', 'Klasse 10a\nTeilnehmer*innen\nA', ['A'], [skipped(1)]],
  ['a title with two cells', 'Kurs:;Linux\nName;Login\nStudent One;s01@school', [one], [skipped(1)]],
  [
    'a surname that looks like a heading',
    'A,B\nC,Last',
    ['A B', 'C Last'],
    [firstIsStudent('A B')],
    { nameColumns: ['1', '2'] },
  ],
  ['an @ in a heading', 'Student,Login,Quiz @ home (17)\nStudent One,s01@school,3', [one]],
  ['joined files', '\uFEFFName\tLogin\nStudent One\ts01@school\n\uFEFF"Name"\tLogin', [one], [skipped(3)]],
  [
    'UTF-16 with a sep line',
    readText(Buffer.from('\uFEFFsep=;\r\nName;Login\r\nStudent One;s01@school', 'utf16le')),
    [one],
  ],
  [
    'German Canvas',
    'Teilnehmer;ID;SIS Login ID\n  Mögliche Punkte;;\nStudent One;1;s01\nTestteilnehmer;2;9f3c',
    [one],
    [2, 4].map(skipped),
    { realm: 'school' },
  ],
  ['French Canvas', 'Étudiant,ID\nPoints possibles,\nA,1\n"test, Étudiant",2', ['A'], [2, 4].map(skipped)],
  [
    'Spanish Canvas',
    'Estudiante,ID\nPuntos posibles,\nA,1\nEstudiante de prueba,2',
    ['A'],
    [2, 4].map(skipped),
  ],
  ['a Moodle report', 'ID,First name / Last name\n1,A\n,Overall average', ['A'], [skipped(3)]],
  ['a German Moodle report', 'ID;Vorname / Nachname\n1;A\n;Gesamtdurchschnitt', ['A'], [skipped(3)]],
  ['Italian headings', 'Nome,Cognome,Username\nStudent,One,s01@school', [one]],
  ['Portuguese headings', 'Nome,Sobrenome,Nome de usuário\nStudent,One,s01@school', [one]],
  ['Dutch headings', 'Voornaam,Achternaam,Gebruikersnaam\nStudent,One,s01@school', [one]],
  ['unknown headings', 'Nimi\nA', ['A'], [], { hasHeader: true }],
  [
    'chosen unknown headings',
    'Tunnus,Nimi\na@pve,A',
    ['A|a@pve'],
    [],
    { nameColumns: ['Nimi'], userColumn: '1' },
  ],
  ['a first student who looks like a heading', 'Nom\nA', ['Nom', 'A'], [], { hasHeader: false }],
  ['chosen columns without headings', 'A,B,a@pve', ['A B'], ['"Column 3"'], { nameColumns: ['1', '2'] }],
  ['namesakes with users', 'A,a@pve\nA,b@pve', ['A|a@pve', 'A|b@pve']],
  ['namesakes with email addresses', 'Name,Email\nA,a@x.org\nA,b@x.org', ['A', 'A'], ['"Email"']],
];

test.each(exports)('a roster is read correctly: %s', (...[, text, students, warnings = [], options]) => {
  const read = parseRoster(text, options).map((entry) => Object.values(entry).filter(Boolean).join('|'));
  expect(read).toEqual(students);
  expect(previewRoster(text, options).warnings).toEqual(
    warnings.map((pattern): unknown => expect.stringMatching(pattern)),
  );
});

test('the preview of an invalid roster still shows its columns', () => {
  expect(previewRoster(file('no-realm.csv'))).toMatchObject({
    columns: ['Name', 'Username'],
    nameColumns: [1],
    userColumn: 2,
    issues: { length: 2 },
  });
});

test('a login that is repeated with and without its realm is refused', () => {
  expect(previewRoster('Name,Login\nA,a\nB,a@pve', { realm: 'pve' }).issues).toEqual([
    expect.stringMatching(/^Line 3/),
  ]);
});

test.each<[string, string, RosterOptions, RegExp]>([
  ['unknown users', 'A,a\nB,b\nC,c', { realm: 'pve' }, /^2 .* b@pve, c@pve/],
  ['email addresses', 'A,a@x.org\nB,b@x.org', { realm: 'pve' }, /drop the email domain/],
  ['a dropped domain without a realm', 'A,a@x.org\nB,b@x.org', { dropDomain: true }, /realm/],
  ['addresses with the same login', 'A,a@x.org\nB,a@y.org', { realm: 'pve', dropDomain: true }, /^Line 2/],
])('there is one issue for %s', (...[, text, options, issue]) => {
  expect(() => parseRoster(text, { ...options, users: new Set(['a@pve']) })).toThrow(
    expect.objectContaining({ issues: [expect.stringMatching(issue)] }),
  );
});

test.each(['0', '3', 'Login'])('the missing column %s is refused', (userColumn) => {
  expect(() => parseRoster(file('no-realm.csv'), { userColumn })).toThrow(/no column/);
});

test.each([
  ['Łukasz Søren Đặng Işık Þór', 'Lukasz-Soren-Dang-Isik-Thor'],
  ['Jörg Weiß', 'Jorg-Weiss'],
  ['Иван 王', 'Ivan-Wang'],
])('the VM name of %s is transliterated', (student, name) => {
  expect(formatStudentName('<student>', { class: 'c', student, number: 1 })).toBe(name);
});

test.each([
  ['commas', '"Ng, Anna", anna@pve\n\n Ben '],
  ['semicolons, a byte order mark and CRLF', '\uFEFFName;User\r\nNg, Anna;anna@pve\r\nBen;\r\n;\r\n'],
  ['tabs', 'Ng, Anna\tanna@pve\nBen\t'],
  ['reordered and extra columns', 'Proxmox user\tEmail\tName\nanna@pve\ta@b.org\tNg, Anna\n\tb@b.org\tBen'],
])('the roster parser accepts a roster with %s', (_format, text) => {
  expect(parseRoster(text)).toEqual([
    { assignedTo: 'Ng, Anna', proxmoxUser: 'anna@pve' },
    { assignedTo: 'Ben', proxmoxUser: null },
  ]);
});

test.each([
  ['several names on one line', 'anna, anna@pve, cleo', [1]],
  ['a user without a realm and a missing name', 'Anna,anna\n\n,ben@pve', [1, 3]],
  ['duplicates', 'Anna,a@pve\nBen,a@pve\nanna', [2, 3]],
  ['a student who is listed twice', 'Name,Email\nA,a@x.org\nA,a@x.org', [3]],
  ['a login without a name', 'Name,Login\n,a@pve', [2]],
  ['a list of users', 'Anna,"a@pve,root@pam"', [1]],
  ['mixed separators', 'Anna;a@pve\nBen,b@pve', [2]],
  ['an unclosed quote', 'Anna\n\n"Ben\nCleo', [3]],
  ['control characters', 'An\u001Bna', [1]],
])('the roster parser reports the line number for %s', (_problem, text, lines) => {
  const issues = lines.map((line): unknown => expect.stringMatching(`^Line ${line}: `));
  expect(() => parseRoster(text)).toThrow(expect.objectContaining({ code: 'INVALID_INPUT', issues }));
});

test.each(['', 'Name,User\n'])('the roster parser rejects the empty roster %j', (text) => {
  expect(() => parseRoster(text)).toThrow(/empty/);
});

test('only externally reachable IP addresses are listed for a guest', () => {
  const addresses = ['127.0.0.1', 'fe80::1', '=1+1', '2001:db8::1', '192.0.2.7'];
  expect(
    chooseAddress([
      { name: 'docker0', addresses: ['172.17.0.1'] },
      { name: 'eth0', addresses },
    ]),
  ).toBe('192.0.2.7');
});

test('an overlong name is rejected for its length alone', () => {
  const { error } = studentNameSchema.safeParse(`${';'.repeat(200)}@`);
  expect(error?.issues.map(({ code }) => code)).toEqual(['too_big']);
});

test('a preview applies the limits of the roster options', () => {
  expect(previewRoster('Anna,anna', { realm: 'x'.repeat(65) })).toMatchObject({
    students: [],
    issues: [expect.stringContaining('realm')],
  });
});
