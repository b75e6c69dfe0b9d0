import { describe, expect, it } from 'vitest';
import { hasBehavior, isUntested, newestTestedVersion } from '../../src/proxmox/versions.ts';

describe('hasBehavior', () => {
  it.each([
    ['8.4.14', false],
    ['9.2.4', false],
    ['9.2.29', false],
    ['9.2.30', true],
    ['9.2.100', true],
    ['9.3.0~1', true],
    ['10.0.1', true],
  ])('says of %s that next-id has its flags: %s', (version, expected) => {
    expect(hasBehavior(version, 'nextIdFlags')).toBe(expected);
  });

  it('imports images from 8.4 on', () => {
    const versions = ['7.4-17', '8.3.5', '8.4', '8.4.0', '8.10.1', '9'];
    expect(versions.filter((version) => hasBehavior(version, 'imageImport'))).toEqual(versions.slice(2));
  });
});

describe('isUntested', () => {
  it('is true only above the newest tested version', () => {
    const versions = ['8.4.1', '9.2.41', newestTestedVersion, `${newestTestedVersion}0`, '10.0.1'];
    expect(versions.map(isUntested)).toEqual([false, false, false, true, true]);
  });
});
