import { expect, it } from 'vitest';
import { selectCredited } from '../../scripts/package/sbom.ts';

const toComponent = (name: string, version: string) => ({
  type: 'library',
  name,
  version,
  purl: `pkg:npm/${name}@${version}`,
});
const [bundled, older, inDashboard] = [
  toComponent('@a/b', '2.0.0'),
  toComponent('@a/b', '1.0.0'),
  toComponent('c', '1.0.0-rc.1'),
];

it('lists each credited package once, and no other', () => {
  const notices = '## @a/b 2.0.0 (MIT)\n\n## Terms\n\n## c - 1.0.0-rc.1 (ISC)\n\n## @a/b - 2.0.0 (MIT)';
  expect(selectCredited([inDashboard, older, bundled, bundled], notices)).toEqual([bundled, inDashboard]);
});

it('fails if a credited package is unknown', () => {
  expect(() => selectCredited([older], '## @a/b 2.0.0 (MIT)')).toThrow('@a/b@2.0.0');
});
