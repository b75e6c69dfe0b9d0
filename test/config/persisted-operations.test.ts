import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { loadConfig } from '../../src/config/loader.ts';

let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'hub-persisted-'));
});

afterEach(() => rmSync(folder, { recursive: true, force: true }));

function load(environment: Record<string, string>) {
  return loadConfig({ environment, folder });
}

describe('PERSISTED_OPERATIONS', () => {
  it('specifies a file that maps operation IDs to GraphQL documents', () => {
    writeFileSync(join(folder, 'operations.json'), JSON.stringify({ Stats: '{ stats { totalTemplates } }' }));
    const config = load({ PERSISTED_OPERATIONS: 'operations.json', PERSISTED_ONLY: 'true' });
    expect(config.persistedOperations).toEqual({
      documents: new Map([['Stats', '{ stats { totalTemplates } }']]),
      only: true,
    });
  });

  it('is disabled by default', () => {
    expect(load({}).persistedOperations).toBeUndefined();
  });

  it('must point to an existing, well-formed file', () => {
    writeFileSync(join(folder, 'operations.json'), '["{ a }"]');
    expect(() => load({ PERSISTED_OPERATIONS: 'operations.json' })).toThrow(
      /JSON object that maps operation IDs to GraphQL documents/,
    );
    expect(() => load({ PERSISTED_OPERATIONS: 'missing.json' })).toThrow(/cannot load missing\.json/);
  });

  it('is required if PERSISTED_ONLY is enabled', () => {
    expect(() => load({ PERSISTED_ONLY: 'true' })).toThrow(/requires PERSISTED_OPERATIONS/);
  });
});
