import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  validateNamePattern,
  maxNameLength,
  formatBaseName,
  formatStudentName,
  formatTeacherName,
} from '../../../../src/features/classes/plan/names.ts';

/** The Proxmox format for VM names. */
const hostName = /^(?:[A-Za-z0-9](?:[A-Za-z0-9-]*[A-Za-z0-9])?\.)*[A-Za-z0-9](?:[A-Za-z0-9-]*[A-Za-z0-9])?$/;

const patterns = fc.constantFrom(
  '<class>-<n>',
  '<class>-<nn>',
  's<nnn>.<class>',
  '<teacher> <n>',
  'x-<class>-<teacher>-<n>-y',
);

describe('formatStudentName', () => {
  it.each([
    ['<class>-<n>', 'Linux 101', 7, 'Linux-101-7'],
    ['<class>-<nn>', 'Einführung Größe', 3, 'Einfuhrung-Grosse-03'],
    ['<teacher>-<nnn>', 'x', 12, 'ada-012'],
    ['pc<n>.<class>', '-- C++ --', 1, 'pc1.C'],
    ['<class>-<n>', 'web--2024', 1, 'web--2024-1'],
    ['<class>-<n>', '中文', 2, 'ZhongWen-2'],
    ['<class>-<n>', '???', 2, 'class-2'],
  ])(
    'expands the name pattern %s for the class %s into a valid host name',
    (pattern, className, number, name) => {
      expect(formatStudentName(pattern, { class: className, teacher: 'ada', number })).toBe(name);
    },
  );

  it('truncates a long name to exactly the maximum length', () => {
    const name = formatStudentName('<class>-<n>', { class: 'x'.repeat(100), number: 1 });
    expect(name).toBe(`${'x'.repeat(maxNameLength - 2)}-1`);
  });

  it('always returns a valid Proxmox name', async () => {
    await fc.assert(
      fc.property(
        patterns,
        fc.string({ unit: 'grapheme' }),
        fc.string(),
        fc.integer({ min: 1, max: 9999 }),
        (...inputs) => {
          const [pattern, className, teacher, number] = inputs;
          const name = formatStudentName(pattern, { class: className, teacher, number });
          expect(name).toMatch(hostName);
          expect(name.length).toBeLessThanOrEqual(maxNameLength);
        },
      ),
    );
  });

  it('returns distinct names for distinct students, even with a long class name', async () => {
    await fc.assert(
      fc.property(
        patterns,
        fc.string({ maxLength: 200 }),
        fc.nat(9998),
        fc.nat(9998),
        (pattern, name, first, other) => {
          fc.pre(first !== other);
          const [left, right] = [first, other].map((n) =>
            formatStudentName(pattern, { class: name, teacher: name, number: n + 1 }),
          );
          expect(left).not.toBe(right);
        },
      ),
    );
  });
});

describe('formatTeacherName and formatBaseName', () => {
  it('include the role of the guest (teacher or base) in the generated name', () => {
    expect(formatTeacherName('Linux 101')).toBe('Linux-101-teacher');
    expect(formatBaseName('Linux 101', 'pve1')).toBe('Linux-101-base-pve1');
  });

  it('always return a valid Proxmox name', async () => {
    await fc.assert(
      fc.property(
        fc.string({ unit: 'grapheme', maxLength: 200 }),
        fc.string({ maxLength: 80 }),
        (className, node) => {
          for (const name of [formatTeacherName(className), formatBaseName(className, node)]) {
            expect(name).toMatch(hostName);
            expect(name.length).toBeLessThanOrEqual(maxNameLength);
          }
        },
      ),
    );
  });
});

describe('validateNamePattern', () => {
  it.each(['<class>-<n>', '<nn>', 'Room 3 <nnn>.<class>'])('accepts the pattern %s', (pattern) => {
    expect(validateNamePattern(pattern)).toBeUndefined();
  });

  it.each([
    ['<class>', 'so that names are unique'],
    ['<klass>-<n>', '<klass> is not a valid placeholder'],
    ['<n>/<class>', 'letters, digits'],
    [`${'x'.repeat(60)}<n>`, 'must be at most'],
  ])('rejects the pattern %s', (pattern, reason) => {
    expect(validateNamePattern(pattern)).toContain(reason);
  });
});
