import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { armor, enums, readKey, readSignature } from 'openpgp';
import { describe, expect, onTestFinished, test } from 'vitest';
import { discoverRelease } from '../../../../src/features/builds/discovery/discover.ts';
import { createDownloader } from '../../../../src/features/builds/discovery/download.ts';
import { findDowngrade } from '../../../../src/features/builds/discovery/release.ts';
import {
  imagePresetNames,
  imagePresets,
  imageSourceSchema,
} from '../../../../src/features/families/index.ts';
import { createMirror, createSigner, startMirror, type Layout } from '../support/mirror.ts';

const now = new Date('2026-08-01T00:00:00Z');
const date = new Date('2026-07-12T10:00:00Z');
const earlier = new Date('2026-06-01T10:00:00Z');
const forgedHex = 'f'.repeat(64);
const signedLayouts = [
  'ubuntu-24.04',
  'almalinux-9',
  'rocky-10',
  'custom-signed',
  'custom-clear-signed',
] as const;

async function publish(layout: Layout) {
  const mirror = await createMirror();
  const published = await mirror.publish(layout, { image: 'image', date });
  const discover = (overrides: object = {}, signal?: AbortSignal) => {
    const source = imageSourceSchema.parse({ cluster: 'lab', ...published.source, ...overrides });
    return discoverRelease(source, { download: mirror.download, now, signal });
  };
  const read = (path: string) => String(mirror.files.get(path));
  const edit = (path: string, from: string, to: string) =>
    mirror.files.set(path, read(path).replaceAll(from, to));
  return { ...published, mirror, discover, read, edit, hex: published.digest.slice('sha256:'.length) };
}

describe('the newest image', () => {
  test.each<Layout>([...imagePresetNames, 'custom', 'custom-signed', 'custom-clear-signed'])(
    'of %s resolves to a dated URL and a digest without being downloaded',
    async (layout) => {
      const { mirror, discover, source, url, digest, version } = await publish(layout);
      const isSigned = !/^(debian|custom$)/.test(layout);
      expect(await discover()).toEqual({
        origin: source.image ?? `${source.checksums} appliance-*.qcow2`,
        url,
        digest,
        format: 'qcow2',
        upstreamVersion: version,
        publishedAt: new Date('2026-07-12T00:00:00Z'),
        verification: isSigned ? 'SIGNATURE' : 'CHECKSUM',
        keyFingerprint: isSigned ? mirror.signer.fingerprint : null,
        signedAt: isSigned ? date : null,
      });
      expect(mirror.requests).not.toContain(url);
    },
  );

  test('of a pinned URL needs no request', async () => {
    const { mirror, discover, url, digest } = await publish('pinned');
    expect(await discover()).toMatchObject({ origin: url, url, digest, verification: 'PINNED_DIGEST' });
    expect(mirror.requests).toEqual([]);
  });

  test('is found over HTTP, and a trailing slash in the mirror URL is ignored', async () => {
    const mirror = await startMirror();
    onTestFinished(mirror.close);
    const { source, url, digest } = await mirror.publish('ubuntu-26.04', { image: 'image', date });
    const parsed = imageSourceSchema.parse({ cluster: 'lab', ...source, mirror: `${mirror.url}/` });
    expect(await discoverRelease(parsed, { download: createDownloader(), now })).toMatchObject({
      url,
      digest,
    });
  });

  test('takes its date from the signature if its name has none', async () => {
    const { mirror, discover, paths, hex } = await publish('custom-clear-signed');
    mirror.files.set(paths.checksums, await mirror.signer.clearSign(`${hex}  disk.raw\n`, date));
    expect(await discover({ pattern: 'disk.raw' })).toMatchObject({
      format: 'raw',
      upstreamVersion: null,
      publishedAt: date,
    });
  });

  test.each([
    [404, 'IMAGE_NOT_FOUND'],
    [503, 'MIRROR_UNREACHABLE'],
    ['<html>Sign in</html>', 'CHECKSUMS_INVALID'],
  ])('is not found if the mirror returns %s', async (content, code) => {
    for (const layout of ['debian-13', 'custom'] as const) {
      const { mirror, discover, paths } = await publish(layout);
      mirror.files.set(paths.checksums, content);
      await expect(discover()).rejects.toMatchObject({ code });
    }
  });

  test('is not reported as unavailable when the caller aborts', async () => {
    const { discover } = await publish('almalinux-9');
    const reason = new Error('canceled');
    await expect(discover({}, AbortSignal.abort(reason))).rejects.toBe(reason);
  });
});

describe.each(signedLayouts)('the signed source %s', (layout) => {
  test('rejects a tampered checksum file', async () => {
    const { discover, edit, paths, hex } = await publish(layout);
    edit(paths.checksums, hex, forgedHex);
    await expect(discover()).rejects.toMatchObject({ code: 'SIGNATURE_INVALID' });
  });

  test('never falls back to a bare checksum', async () => {
    const { mirror, discover, paths, hex } = await publish(layout);
    mirror.files.delete(paths.signature);
    if (paths.signature === paths.checksums) mirror.files.set(paths.checksums, `${hex}  appliance-1.qcow2\n`);
    await expect(discover()).rejects.toMatchObject({ code: 'SIGNATURE_INVALID' });
  });

  test('accepts only the pinned key of a key ring', async () => {
    const { mirror, discover, paths, digest } = await publish(layout);
    const signer = await createSigner();
    mirror.files.set(paths.key, signer.publicKey + mirror.signer.publicKey);
    expect(await discover()).toMatchObject({ digest });
    await mirror.publish(layout, { image: 'forged', date, signer });
    await expect(discover()).rejects.toMatchObject({ code: 'SIGNATURE_INVALID' });
    mirror.files.set(paths.key, signer.publicKey);
    await expect(discover()).rejects.toMatchObject({ code: 'KEY_MISMATCH' });
  });

  test('rejects a signature from the future', async () => {
    const { mirror, discover } = await publish(layout);
    await mirror.publish(layout, { image: 'image', date: new Date(now.getTime() + 60_000) });
    await expect(discover()).rejects.toMatchObject({ code: 'SIGNATURE_INVALID' });
  });
});

describe('a signature', () => {
  test('does not cover the text around a clear-signed block', async () => {
    const { mirror, discover, read, paths, digest } = await publish('custom-clear-signed');
    const forged = `${forgedHex}  appliance-20260713.qcow2\n`;
    mirror.files.set(paths.checksums, forged + read(paths.checksums) + forged);
    expect(await discover()).toMatchObject({ digest });
  });

  test('may be binary, and takes no time from a signature that a stranger added', async () => {
    const { mirror, discover, read, paths } = await publish('custom-signed');
    const added = await (await createSigner()).sign(read(paths.checksums), now);
    const signatures = await Promise.all(
      [added, read(paths.signature), added].map((armoredSignature) => readSignature({ armoredSignature })),
    );
    mirror.files.set(paths.signature, Buffer.concat(signatures.map(({ packets }) => packets.write())));
    expect(await discover()).toMatchObject({ signedAt: date });
  });

  test('is rejected in a flood of signatures', async () => {
    const { mirror, discover, read, paths } = await publish('custom-signed');
    const { packets } = await readSignature({ armoredSignature: read(paths.signature) });
    mirror.files.set(paths.signature, Buffer.concat(Array.from({ length: 17 }, () => packets.write())));
    await expect(discover()).rejects.toMatchObject({ code: 'SIGNATURE_INVALID' });
  });

  test('does not pass control characters or long text into the error message', async () => {
    const { discover, edit, paths } = await publish('custom-clear-signed');
    edit(paths.checksums, 'Hash: ', `Hash: \0${'x'.repeat(5000)}`);
    await expect(discover()).rejects.toThrow(/^[ -~]{1,600}$/);
  });

  test("supplies Rocky's digest, whatever the unsigned list says", async () => {
    const { discover, edit, hex, digest } = await publish('rocky-9');
    edit('9/images/x86_64/CHECKSUM', hex, forgedHex);
    expect(await discover()).toMatchObject({ digest });
  });

  test('of one Rocky image does not vouch for another name', async () => {
    const { mirror, discover, read, edit, paths } = await publish('rocky-9');
    edit('9/images/x86_64/CHECKSUM', '9.2-', '9.99-');
    for (const path of [paths.checksums, paths.signature])
      mirror.files.set(path.replace('9.2-', '9.99-'), read(path));
    await expect(discover()).rejects.toMatchObject({ code: 'SIGNATURE_INVALID' });
  });

  test.each(['checksums', 'signature'] as const)(
    "of Rocky's whole list is used if the image has no %s file",
    async (file) => {
      const { mirror, discover, read, paths, digest } = await publish('rocky-9');
      const list = '9/images/x86_64/CHECKSUM';
      mirror.files.delete(paths[file]);
      mirror.files.set(`${list}.asc`, await mirror.signer.sign(read(list), date));
      expect(await discover()).toMatchObject({ digest, verification: 'SIGNATURE' });
    },
  );
});

describe('the key', () => {
  test.each(['ubuntu-24.04', 'almalinux-10', 'rocky-9'] as const)(
    'of %s comes from the publisher and keeps its pinned fingerprint when a mirror is set',
    async (layout) => {
      const { mirror, discover, paths } = await publish(layout);
      await expect(discover({ key: undefined })).rejects.toMatchObject({ code: 'KEY_UNAVAILABLE' });
      expect(mirror.requests).toEqual([imagePresets[layout].key?.url]);
      const key = { url: `${mirror.url}/${paths.key}` };
      await expect(discover({ key })).rejects.toMatchObject({ code: 'KEY_MISMATCH' });
    },
  );

  test('can be read from a binary file, and errors do not reveal the content of other files', async () => {
    const { mirror, discover, digest } = await publish('ubuntu-22.04');
    const directory = mkdtempSync(join(tmpdir(), 'image-key-'));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    const key = { file: join(directory, 'key.gpg'), fingerprint: mirror.signer.fingerprint };
    for (const file of [key.file, directory])
      await expect(discover({ key: { ...key, file } })).rejects.toMatchObject({ code: 'KEY_UNAVAILABLE' });
    writeFileSync(key.file, 's3cret');
    await expect(discover({ key })).rejects.toMatchObject({ code: 'KEY_UNAVAILABLE' });
    await expect(discover({ key })).rejects.not.toThrow('s3cret');
    writeFileSync(key.file, `\uFEFF${mirror.signer.publicKey}`, 'utf16le');
    await expect(discover({ key })).rejects.toThrow('save it as UTF-8');
    writeFileSync(key.file, (await readKey({ armoredKey: mirror.signer.publicKey })).write());
    expect(await discover({ key })).toMatchObject({ digest });
  });
});

test('a key file may also contain keys that cannot be read', async () => {
  const { mirror, discover, paths, digest } = await publish('rocky-10');
  const pinned = mirror.signer.publicKey;
  // An OpenPGP v6 key with the post-quantum algorithm 31.
  const unknown = readFileSync(join(import.meta.dirname, '../../../data/post-quantum-key.asc'), 'utf8');
  const damaged = '-----BEGIN PGP PUBLIC KEY BLOCK-----\n\nAAAA\n';
  const binary = Buffer.concat([
    Buffer.from(/\n\n([^=-]+)/.exec(unknown)?.[1] ?? '', 'base64'),
    (await readKey({ armoredKey: pinned })).write(),
  ]);
  for (const file of [pinned + unknown, damaged + pinned, binary, armor(enums.armor.publicKey, binary)]) {
    mirror.files.set(paths.key, file);
    expect(await discover()).toMatchObject({ digest });
  }
  mirror.files.set(paths.key, unknown);
  await expect(discover()).rejects.toMatchObject({ code: 'KEY_UNAVAILABLE' });
});

describe('a dishonest mirror', () => {
  test.each<Layout>(['debian-13', 'custom', ...signedLayouts])(
    'cannot offer an older build of %s as new',
    async (layout) => {
      const { mirror, discover } = await publish(layout);
      const current = await discover();
      await mirror.publish(layout, { image: 'older', date: earlier });
      const older = await discover();
      expect(findDowngrade(older, [current])?.code).toBe('IMAGE_OLDER');
      expect(findDowngrade(current, [older])).toBeUndefined();
    },
  );

  test.each(['debian-13', 'custom'] as const)('cannot date a build of %s in the future', async (layout) => {
    const { mirror, discover } = await publish(layout);
    await mirror.publish(layout, { image: 'image', date: new Date('2026-08-02T00:00:00Z') });
    expect((await discover()).upstreamVersion).toContain('20260802');
    await mirror.publish(layout, { image: 'image', date: new Date('2099-01-01T00:00:00Z') });
    await expect(discover()).rejects.toMatchObject({ code: 'CHECKSUMS_INVALID' });
  });

  test.each(['20260731', '20990101', '99999999'])(
    'cannot move a signed Ubuntu build to the serial %s',
    async (serial) => {
      const { mirror, discover, read, edit, paths } = await publish('ubuntu-24.04');
      edit('releases/noble/release/unpacked/build-info.txt', '20260712', serial);
      for (const path of [paths.checksums, paths.signature])
        mirror.files.set(path.replace('20260712', serial), read(path));
      await expect(discover()).rejects.toMatchObject({ code: 'CHECKSUMS_INVALID' });
    },
  );

  test.each([
    ['"trixie/', '"../trixie/'],
    ['"trixie/', '"https://other.test/trixie/'],
    ['debian-13', 'debian-12'],
    ['20260712-2537', '99999999-20260712'],
    ['.raw', '.qcow2'],
    ['sha512:', 'sha512:A'],
  ])("cannot replace %s with %s in Debian's index", async (from, to) => {
    const { discover, edit, paths } = await publish('debian-13');
    edit(paths.checksums, from, to);
    await expect(discover()).rejects.toMatchObject({ code: 'CHECKSUMS_INVALID' });
  });
});
