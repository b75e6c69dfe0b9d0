import { expect, test } from 'vitest';
import { parseYaml } from '../../src/lib/yaml.ts';

test.each(['\n', '\r\n', '\r'])('the line end %j gives the same values and line numbers', (end) => {
  const parse = (...lines: string[]) => parseYaml(lines.join(end));
  const { toValue } = parse('# Lab', 'nodes:', '  - pve1', 'note: |', '  a', '  b', 'escape: "\\r"');
  expect(toValue()).toEqual({ nodes: ['pve1'], note: 'a\nb\n', escape: '\r' });
  const { document, lineOf } = parse('a: 1', 'b: 2', 'a: 3');
  expect(document.errors.map(({ code, pos }) => [code, lineOf(pos[0])])).toEqual([['DUPLICATE_KEY', 3]]);
});
