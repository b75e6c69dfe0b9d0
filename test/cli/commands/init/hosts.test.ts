import { expect, test } from 'vitest';
import { chooseHost, listCandidates } from '../../../../src/cli/commands/init/hosts.ts';
import { formatEndpoint } from '../../../../src/lib/endpoint.ts';

test.each<[string, number, string | undefined, string[]]>([
  ['192.0.2.1', 8006, '192.0.2.2', ['192.0.2.2:8006']],
  ['pve1', 443, '2001:db8::2', ['[2001:db8::2]:443', '[2001:db8::2]:8006']],
  ['pve1.example.org', 8006, '192.0.2.2', ['192.0.2.2:8006', 'pve2.example.org:8006']],
  ['pve1', 8006, undefined, []],
  ['127.0.0.1', 8006, '127.0.0.2', ['127.0.0.2:8006']],
  ['127.0.0.1', 8006, '192.0.2.2', []],
  ['localhost', 8006, '192.0.2.2', []],
  ['::1', 8006, '2001:db8::2', []],
])('after %s port %i was entered, a node with the address %s is tried at %j', (host, port, ip, expected) => {
  expect(listCandidates({ name: 'pve2', ip }, { host, port }).map(formatEndpoint)).toEqual(expected);
});

const [own, other] = [`${'AB:'.repeat(31)}AB`, `${'CD:'.repeat(31)}CD`];
const byAddress = { host: '192.0.2.2', port: 8006, sha256: own, isVerified: false };
const byName = { ...byAddress, host: 'pve2.example.org', isVerified: true };
const stranger = { ...byName, sha256: other };

test.each([
  ['pins the reported certificate', [stranger, byAddress], { reported: own, isPinned: true }, byAddress],
  [
    'without pins uses the address that verifies',
    [byAddress, byName],
    { reported: own, isPinned: false },
    byName,
  ],
  ['without pins gets no pin', [byAddress], { reported: own, isPinned: false }, undefined],
  [
    'refuses another certificate',
    [{ ...byAddress, sha256: other }],
    { reported: own, isPinned: true },
    undefined,
  ],
  ['refuses another certificate that verifies', [stranger], { reported: own, isPinned: false }, undefined],
  [
    'refuses a node without a reported certificate',
    [byName],
    { reported: undefined, isPinned: true },
    undefined,
  ],
  ['omits a node that does not answer', [], { reported: own, isPinned: true }, undefined],
])('an entry %s', (_title, answers, trust, expected) => {
  expect(chooseHost(answers, trust)).toEqual(expected ?? expect.any(String));
});
