import { expect, test } from 'vitest';
import { chooseAddress } from '../../../src/features/classes/live-status.ts';
import { parseRoster } from '../../../src/features/classes/roster.ts';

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
  ['several names on one line', 'anna, ben, cleo', [1]],
  ['a user without a realm and a missing name', 'Anna,anna\n\n,ben@pve', [1, 3]],
  ['duplicates', 'Anna,a@pve\nBen,a@pve\nanna', [2, 3]],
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
