import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  formatToken,
  formatTokenId,
  isProxmoxUser,
  getAccountUser,
  parseToken,
  parseTokenId,
  getRealm,
} from '../../src/domain/account.ts';

const name = fc.stringMatching(/^[^\s:/]{1,20}$/);
const word = fc.stringMatching(/^[A-Za-z][A-Za-z0-9.\-_]{1,10}$/);
const user = fc.tuple(name, word).map(([name, realm]) => `${name}@${realm}`);

describe('Proxmox user ID parsing', () => {
  it.each(['root@pam', 'jane.doe@example.com@entra', 'a=b!c@pve'])('accepts the valid user ID %s', (text) => {
    expect(isProxmoxUser(text)).toBe(true);
  });

  it.each(['root', '@pam', 'root@', 'root@p', 'a b@pam', 'a/b@pam', 'a:b@pam', 'root@1pam'])(
    'rejects the malformed user ID %j',
    (text) => {
      expect(isProxmoxUser(text)).toBe(false);
    },
  );

  it('reads the realm after the last @', () => {
    expect(getRealm('jane.doe@example.com@entra')).toBe('entra');
  });
});

describe('Proxmox API token parsing', () => {
  it('parses a token whose user name contains an @', () => {
    expect(parseToken('jane.doe@example.com@entra!hub=0-1')).toEqual({
      user: 'jane.doe@example.com@entra',
      id: 'hub',
      secret: '0-1',
    });
  });

  it('accepts the PVEAPIToken= header prefix', () => {
    expect(parseToken('PVEAPIToken=root@pam!hub=0-1')).toEqual({
      user: 'root@pam',
      id: 'hub',
      secret: '0-1',
    });
  });

  it.each(['', 'root@pam', 'root@pam!hub', 'root@pam!hub=', 'root!hub=1', 'root@pam!h=1', 'root@pam=1'])(
    'rejects the malformed token %j',
    (text) => {
      expect(parseToken(text)).toBeUndefined();
    },
  );

  it('round-trips a token with any valid user name', async () => {
    await fc.assert(
      fc.property(user, word, fc.uuid(), (user, id, secret) => {
        const token = { user, id, secret };
        expect(parseToken(formatToken(token))).toEqual(token);
        expect(parseTokenId(formatTokenId(token))).toEqual({ user, id });
        expect(getAccountUser(formatTokenId(token))).toBe(user);
      }),
    );
  });

  it('getAccountUser returns a plain user ID unchanged', () => {
    expect(getAccountUser('root@pam')).toBe('root@pam');
  });
});
