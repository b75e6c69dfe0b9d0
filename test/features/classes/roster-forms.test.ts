import { expect, onTestFinished, test, vi } from 'vitest';
import type { RosterOptions } from '../../../src/features/classes/input.ts';
import { parseRoster, previewRoster } from '../../../src/features/classes/roster.ts';

const read = (text: string, options?: RosterOptions) =>
  parseRoster(text, options).map((entry) => Object.values(entry).filter(Boolean).join('|'));
const mia = 'Mia Roth|mia@pve';
const marks = '\u0301\u0316'.repeat(10_000);
const table = 'Name;Login\nMia Roth;mia@pve';

test.each<[string, string, string[], RosterOptions?]>([
  [
    'Google Classroom',
    'Last Name,First Name,Email Address,Quiz\nDate,,,3-Feb-27\nPoints,,,20\nClass average,,,18\nRoth,Mia,mia@example.edu,18',
    ['Mia Roth'],
  ],
  [
    'German Google Classroom',
    'Nachname,Vorname,Test\nDatum,,03.02.27\nPunkte,,20\nRoth,Mia,18',
    ['Mia Roth'],
  ],
  ['Google Forms', 'Timestamp,Username,Your name\n2027/02/03 8:01:44 AM GMT+1,mia@pve,Mia Roth', [mia]],
  ['a question', 'Timestamp,What is your full name?\n2/3/2027 8:01:44,Mia Roth', ['Mia Roth']],
  ['an anonymous form', 'Id,Email,Name,Your name\n1,anonymous,,Mia Roth', ['Mia Roth']],
  [
    'Google Admin',
    'First Name [Required],Last Name [Required],Email Address [Required]\nMia,Roth,mia@example.edu',
    [mia],
    { userColumn: 'Email Address', realm: 'pve', dropDomain: true },
  ],
  [
    'Brightspace',
    'OrgDefinedId,Username,Last Name,First Name,End-of-Line Indicator\n#31,#mia,Roth,Mia,#',
    [mia],
    { realm: 'pve' },
  ],
  ['French Brightspace', 'Identifiant,Nom,Prénom,Indicateur de fin de ligne\n#mia@pve,Roth,Mia,#', [mia]],
  ['a login that starts with #', 'Name,Login\nMia Roth,#mia@pve', ['Mia Roth|#mia@pve']],
  [
    '"Student First Name"',
    'Student ID,Student First Name,Student Last Name,Username\n7,Mia,Roth,mia@pve',
    [mia],
  ],
  ['names of parents', "Parent Name,Student's Name,Login\nEva Roth,Mia Roth,mia@pve", [mia]],
  ['a name beside the name of the student', 'Name,Student Name\nEva Roth,Mia Roth', ['Mia Roth']],
  ['a full name beside a first name', 'Name,First name\nMia Roth,Mia', ['Mia Roth']],
  ['a student beside the same surname', 'Student;Surname\nROTH, Mia;Roth', ['ROTH, Mia']],
  ['numbers under "Student"', 'Student,Name,Login\ns7,Mia Roth,mia@pve', [mia]],
  ['"Name, Vorname"', 'Matrikelnummer;Name, Vorname;Login\n7;Roth, Mia;mia@pve', ['Roth, Mia|mia@pve']],
  ['"Name, Vorname" beside a class', 'Name, Vorname;Klasse\nRoth, Mia;7a', ['Roth, Mia']],
  ['"Name (Last, First)"', 'ID,"Name (Last, First)"\n7,"Roth, Mia"', ['Roth, Mia']],
  ['Russian headings', '№;Фамилия;Имя;Логин\n1;Орлова;Вера;vera@pve', ['Вера Орлова|vera@pve']],
  ['one column of "Last, First"', 'Name\nRoth, Mia\nBo\n"Ek, Jr., Per"', ['Roth, Mia', 'Bo', 'Ek, Jr., Per']],
  ['"Last, First" without a heading', 'Roth, Mia\nvan Dijk, Éva Marie', ['Roth, Mia', 'van Dijk, Éva Marie']],
  ['dates as headings', 'Name;03.02.2027;10.02.2027\nMia Roth;x;', ['Mia Roth']],
  ['a heading on two lines', '"Student\nname",Login\nMia Roth,mia@pve', [mia]],
  ['vertical bars', 'Name|Login\nMia Roth|mia@pve', [mia]],
  ['other spaces and decomposed accents', 'Name\n\u200BZoe\u0308\u00A0 Roth', ['Zoë Roth']],
  ['a title with another separator', `Kurs 7a, Frühjahr\n${table}`, [mia]],
  ['a quoted title with another separator', `"Kurs 7a","Frühjahr"\n${table}`, [mia]],
  ['a title with a tab', `Kurs\t7a\n${table}`, [mia]],
  ['a title with a semicolon', 'Lab; spring\nName,Login\nMia Roth,mia@pve', [mia]],
  ['forty title rows', `${'Raum;A1\n'.repeat(40)}${table}`, [mia]],
  ['many titles above one column', `${'Kurs 7a\n'.repeat(6)}Name\nMia Roth`, ['Mia Roth']],
  ['many titles above one known heading', `${'Raum;A1\n'.repeat(6)}Schüler;Kurs\nMia Roth;7a`, ['Mia Roth']],
  ['an address in a title', `Kurs;7a\nLehrer;kern@example.edu\n${table}`, [mia]],
  ['only an address as title', `Teacher;kern@example.edu\n${table}`, [mia]],
  ['a title that is a heading', 'Students\nName\nMia Roth', ['Mia Roth']],
  ['a title with the label "Name"', 'Name:;Linux\nName;Kurs\nMia Roth;7a', ['Mia Roth']],
  ['a count of students as title', `Teilnehmer;1\n${table}`, [mia]],
  ['a title and no headings', 'Linux 101\nMia Roth\nBo', ['Mia Roth', 'Bo']],
  ['titles above logins', 'Class list,\nTeacher: Kern,\n03.02.2027,\nMia Roth,mia@pve', [mia]],
  ['a title with another separator and no headings', 'Kurs 7a, Herbst\nMia Roth;mia@pve', [mia]],
  ['a title above "Last, First"', 'Klasse 7a;Herbst\nRoth, Mia\nEk, Bo', ['Roth, Mia', 'Ek, Bo']],
  ['titles that an empty line ends', 'Hill School\nSpring 2027\n\nMia Roth\nBo', ['Mia Roth', 'Bo']],
  ['a title above chosen columns', 'Kurs 7a\n1;Mia Roth\n2;Bo', ['Mia Roth', 'Bo'], { nameColumns: ['2'] }],
  ['a title above an empty line among students', 'Kurs 7a\nAl\n\nBo\nCy', ['Al', 'Bo', 'Cy']],
  ['a title as wide as the list', 'Kurs 7a, Herbst\nMia Roth,mia@pve', [mia]],
  ['a label above logins', 'Kurs:;Linux\nMia Roth;mia@pve', [mia]],
  ['a heading as the title of two columns', 'Students\nMia Roth,mia@pve', [mia]],
  ['codes as titles', 'CS101\n7a\nMia Roth', ['Mia Roth']],
  ['an unquoted "Name (Last, First)"', 'Student Name (Last, First)\nRoth, Mia', ['Mia Roth']],
  ['"Name (First)"', 'Name (Last),Name (First)\nRoth,Mia', ['Mia Roth']],
  ['legal names', 'Legal First Name,Legal Last Name\nMia,Roth', ['Mia Roth']],
  ['an unknown kind of name', 'Trainee name\nMia Roth', ['Mia Roth']],
  ['statistics', 'Name,Quiz\nMax,3\nMin,1\nMaximum,3\nMedian,2\nMean,2', ['Max', 'Min']],
  ['a date with its weekday', 'Name\nWednesday 3 February 2027\nAl\nBo', ['Al', 'Bo']],
  ['a title and a footer', 'Kurs 7a\nBo\nExported: 3 Feb 2027', ['Bo']],
  ['a declared first student without a login', 'Al\nMia Roth,mia@pve', ['Al', mia], { hasHeader: false }],
  ['a declared title above logins', 'Networks\nMia Roth,mia@pve', [mia], { hasHeader: true }],
  ['a declared title in a table', 'Networks\t\nMia Roth\tmia', [mia], { hasHeader: true, realm: 'pve' }],
  ['several students without a login', 'Al\nMia Roth,mia@pve\nBo', ['Al', mia, 'Bo']],
  ['addresses and no headings', 'Mia Roth\tmia@example.edu\nBo\tbo@example.edu', ['Mia Roth', 'Bo']],
  ['an address among users', 'Mia Roth,mia@pve\nBo,bo@example.edu', [mia, 'Bo']],
  ['chosen addresses', 'Bo,bo@ad.example', ['Bo|bo@ad.example'], { userColumn: '2' }],
  ['addresses and a realm', 'Bo,bo@example.edu', ['Bo|bo@example.edu@sso'], { realm: 'sso' }],
  ['a realm with a dot under a heading', 'Name,Proxmox user\nBo,bo@ad.example', ['Bo|bo@ad.example']],
  ['numbers as logins', 'Mia Roth;0731', ['Mia Roth|0731@pve'], { realm: 'pve' }],
  ['an empty column before the logins', 'Mia Roth;;mia@pve', [mia]],
  ['a first name beside marks and numbers', 'Nombre;Grupo;Nota\nMia Roth;B;7', ['Mia Roth']],
  ['a first name beside logins', 'First name;Login\nMia Roth;mia@pve', [mia]],
  ['a numbered assignment', 'Student,Name 1,Name 2\nMia Roth,7,9', ['Mia Roth']],
  ['placeholders as names', 'Student 1\nStudent 2', ['Student 1', 'Student 2']],
  ['two rows of headings', 'Name,,Login\nFirst,Last,\nMia,Roth,mia@pve', [mia], { nameColumns: ['1', '2'] }],
  ['a long cell that is not used', `Name,Essay\nMia Roth,a${marks}`, ['Mia Roth']],
  ['a long title', `a${marks}\n${table}`, [mia]],
  ['numbered names', 'Desk 101\nDesk 102\nSpare', ['Desk 101', 'Desk 102', 'Spare']],
  ['names with classes', 'Al 7a\nBo\nCy 7b', ['Al 7a', 'Bo', 'Cy 7b']],
  ['surnames that are title words', 'Kurs, Al\nList, Bo\nEk, Cy', ['Kurs, Al', 'List, Bo', 'Ek, Cy']],
  [
    'a login beside a title word',
    'Class rep,mia\nBo,bo',
    ['Class rep|mia@pve', 'Bo|bo@pve'],
    { realm: 'pve' },
  ],
  ['a declared lack of headings', 'Desk 101\nBo', ['Desk 101', 'Bo'], { hasHeader: false }],
  ['footers', `${table}\n1\n03.02.2027\n1 student\nExported on 3 Feb 2027\nPage 1 of 1`, [mia]],
  ['comments', '# Source: office\nMia Roth,mia@pve\n-----', [mia]],
  ['thousands of empty rows at its end', table + '\n;'.repeat(20_000), [mia]],
  ['names that are also headings', 'Al\nFio\nLast\nBo', ['Al', 'Fio', 'Last', 'Bo']],
  ['a column of roles', 'Name,Role\nMia Roth,Student\nBo,Student', ['Mia Roth', 'Bo']],
  ['roles without headings', 'Mia Roth,Student\nBo,Student', ['Mia Roth', 'Bo'], { nameColumns: ['1'] }],
  [
    'the login "student"',
    'Mia Roth,mia\nBo,student\nAl,al',
    [mia, 'Bo|student@pve', 'Al|al@pve'],
    { realm: 'pve' },
  ],
  ['an empty first column', ';Mia Roth;mia@pve', [mia]],
  [
    'names like dates or labels',
    'Name\nJan 2\nMay\nPC 1-02\nAmy Page\nKen Date',
    ['Jan 2', 'May', 'PC 1-02', 'Amy Page', 'Ken Date'],
  ],
  ['the surname Date', 'Last name,First name,Email\nDate,,date@example.edu', ['Date']],
  ['numbers that were chosen as names', '31;mia@pve', ['31|mia@pve'], { nameColumns: ['1'] }],
])('the students are found in a roster with %s', (...[, text, students, options]) => {
  expect(read(text, options)).toEqual(students);
});

test.each<[string, string, string[], RosterOptions?]>([
  ['an unknown heading beside logins', 'Kurs;Wer;Login\n7a;Mia Roth;mia@pve', ['Kurs', 'Wer', 'Login']],
  ['unknown kinds of names', 'Team name;Trainee name\nRed;Mia Roth', ['Team name', 'Trainee name']],
  ['unknown headings above numbers', 'Nro;Nimi\n1;Mia Roth', ['Nro', 'Nimi']],
  [
    'unknown headings above addresses',
    'Luokka 7a\nOsoite;Nimi\nmia@example.edu;Mia Roth',
    ['Osoite', 'Nimi'],
  ],
  ['declared unknown headings', 'Luokka;Nimi\n7a;Mia Roth', ['Luokka', 'Nimi'], { hasHeader: true }],
  ['numbers under "Student"', 'Student,Who\n31,Mia Roth', ['Student', 'Who']],
  ...['31', '1.', '03.02.2027', '2027-02-03T08:01:44Z', '3-Feb-27', '"Feb 3, 2027"', '1.2E+11'].map(
    (value): [string, string, string[]] => [
      `${value} in the first column`,
      `${value};Mia Roth`,
      ['Column 1', 'Column 2'],
    ],
  ),
])('the columns are listed and asked for with %s', (...[, text, columns, options]) => {
  expect(previewRoster(text, options)).toMatchObject({
    columns,
    nameColumns: [],
    students: [],
    issues: [expect.stringMatching(columns.join('.*'))],
  });
  expect(() => parseRoster(text, options)).toThrow(expect.objectContaining({ code: 'INVALID_INPUT' }));
  expect(parseRoster(text, { ...options, nameColumns: ['2'] })).toMatchObject([{ assignedTo: 'Mia Roth' }]);
});

const second = /^The second column holds neither/;

test.each<[string, string, RegExp, string, string[], RosterOptions?]>([
  ['pasted first and last names', 'Mia\tRoth\nBo\tEk', second, '1,2', ['Mia Roth', 'Bo Ek']],
  ['such names and a realm', 'Mia\tRoth', second, '1,2', ['Mia Roth'], { realm: 'pve' }],
  ['such names and no users', 'Mia\tRoth', second, '1,2', ['Mia Roth'], { userColumn: 'none' }],
  ['such names and chosen users', 'Mia,Roth,mia@pve', second, '1,2', [mia], { userColumn: '3' }],
  ['a class beside the names', 'Mia Roth;7a', second, '1', ['Mia Roth']],
  ['Czech headings', 'Jméno;Příjmení\nVěra;Malá', second, 'Jméno,Příjmení', ['Věra Malá']],
  ['Turkish headings', 'Ad;Soyad\nIşıl;Doğan', second, 'Ad,Soyad', ['Işıl Doğan']],
  [
    'numbered surnames',
    'Apellido 1;Apellido 2;Nombre\nRuiz;Gil;Eva',
    /"Apellido 1" is .*numbered/,
    '3,1,2',
    ['Eva Ruiz Gil'],
  ],
  [
    'one numbered surname',
    'Nombre;Apellido;2º apellido\nEva;Ruiz;Gil',
    /numbered/,
    '1,2,3',
    ['Eva Ruiz Gil'],
  ],
  [
    'a second surname',
    'Nombre;Apellido;Segundo apellido\nEva;Ruiz;Gil',
    /repeated/,
    '1,2,3',
    ['Eva Ruiz Gil'],
  ],
  ['only numbered headings', 'Name1,Name2\nMia,Roth', /numbered/, '1,2', ['Mia Roth']],
  ['a repeated heading', 'Name,Name\nMia,Roth', /"Name" is repeated/, '1,2', ['Mia Roth']],
  ['a merged heading', 'Name,,Login\nMia,Roth,mia@pve', /"Name" spans/, '1,2', [mia]],
  ['a merged surname', 'Apellidos;;Nombre\nRuiz;Gil;Eva', /"Apellidos" spans/, '3,1,2', ['Eva Ruiz Gil']],
  ['only a first name', 'Nome;Apelido\nRui;Sá', /"Nome" may hold only a part/, '1,2', ['Rui Sá']],
  ['only a last name', 'Apellidos;Nombres\nRuiz;Eva', /"Apellidos" may hold only/, '2,1', ['Eva Ruiz']],
  ['a name beside a first name', 'Naam;Voornaam\nJansen;Jan', /"Naam" may hold only/, '2,1', ['Jan Jansen']],
  ['a name beside a last name', 'Naam;Achternaam\nMia;Roth', /"Naam" may hold only/, '1,2', ['Mia Roth']],
  ['a student beside a surname', 'Student;Surname\nMia;Roth', /"Student" may hold only/, '1,2', ['Mia Roth']],
])('the names are in doubt with %s', (...[, text, cause, answer, students, options]) => {
  expect(previewRoster(text, options)).toMatchObject({
    nameColumns: [],
    students: [],
    issues: [expect.stringMatching(cause)],
  });
  expect(read(text, { ...options, nameColumns: answer.split(',') })).toEqual(students);
});

test.each<[string, string, string, RosterOptions?]>([
  ['above logins', 'Networks\nMia Roth,mia@pve', mia],
  ['apart from logins', 'Networks\n\nMia Roth,mia@pve\nTotal', mia],
  ['above addresses', 'Networks\nBo,bo@example.edu', 'Bo'],
  ['above logins without a realm', 'Networks\nMia Roth,mia', mia, { realm: 'pve' }],
])('only hasHeader decides whether a row %s is a title', (...[, text, student, options]) => {
  for (const nameColumns of [undefined, ['1']])
    expect(previewRoster(text, { ...options, nameColumns })).toMatchObject({
      nameColumns: [1],
      students: [],
      issues: [expect.stringMatching(/^Only the first row, "Networks", has no login(?!.*name columns)/)],
    });
  expect(read(text, { ...options, hasHeader: true })).toEqual([student]);
  expect(read(text, { ...options, hasHeader: false })).toEqual(['Networks', student]);
});

test('addresses without headings are no users, and the preview says how to use them', () => {
  expect(previewRoster('Mia Roth\tmia@example.edu')).toMatchObject({
    userColumn: null,
    warnings: [expect.stringMatching(/no Proxmox user.*"Column 2"/)],
  });
});

test('no text is normalized before it is cut', () => {
  const normalize = vi.spyOn(String.prototype, 'normalize');
  onTestFinished(() => normalize.mockRestore());
  previewRoster(`a${marks}\nBo,${marks}`);
  expect(Math.max(...normalize.mock.contexts.map((text) => String(text).length))).toBeLessThanOrEqual(500);
});

test.each([
  ['a number as the name of a user', `${table}\nBo;bo@pve\n31;al@pve`, /^Line 4: .*number or date/],
  ['headings that were sorted among the students', `Al;al@pve\n${table}`, /^Line 2: /],
  ['several names under one heading', 'Name\nMia, Bo, Al', /^Line 2: .*too many columns/],
  ['a second column without a heading', 'Name\nMia Roth, 7a', /^Line 2: .*too many columns/],
  ['a login without a realm', 'Mia Roth, mia', /neither Proxmox users.*specify a realm/],
  ['one login without a realm', 'Bo, bo@pve\nMia Roth, mia', /^Line 2: .*not a Proxmox user/],
  ['a long name', `Name\na${marks}`, /^Line 2: .*more than 500 characters\.$/],
  ['a long login', `Name,Login\nBo,bo@pve${marks}`, /^Line 2: .*more than 500 characters\.$/],
  ['an open quote below "Name, Vorname"', 'Name, Vorname;Kurs\nEk, Bo;7a\nRoth, Mia;"7a', /^Line 3: .*quote/],
  ['a web page', '<html>\n<table><tr><td>Mia Roth', /HTML/],
  ['rich text', '{\\rtf1\\ansi\nMia Roth}', /RTF/],
])('the cause is named for %s', (_problem, text, issue) => {
  expect(previewRoster(text).issues).toEqual([expect.stringMatching(issue)]);
});

test('every skipped line is reported', () => {
  const { warnings } = previewRoster('Kurs 7a\nLast name,First name\nPoints,\nRoth,Mia\n1,');
  expect(warnings.map((warning) => /^Line (\d+) was skipped/.exec(warning)?.[1])).toEqual(['1', '3', '5']);
});
