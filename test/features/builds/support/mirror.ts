/**
 * A generated image mirror with its own signing key.
 *
 * ```ts
 * const mirror = await createMirror(); // or startMirror() for loopback HTTP
 * const { source, paths } = await mirror.publish('ubuntu-24.04', { image, date: clockTime });
 * const family = { name: 'ubuntu', source: { cluster: 'lab', ...source } };
 * mirror.files.set(paths.image, 'tampered');
 * ```
 */
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { createCleartextMessage, createMessage, generateKey, sign } from 'openpgp';
import { z } from 'zod';
import { createStatusError, type Downloader } from '../../../../src/features/builds/discovery/download.ts';
import type { ImagePresetName, ImageSource } from '../../../../src/features/families/index.ts';

/** `custom` is an unsigned checksum file, and `pinned` is a URL with a digest. */
export type Layout = ImagePresetName | 'custom' | 'custom-signed' | 'custom-clear-signed' | 'pinned';

export interface Signer {
  readonly fingerprint: string;
  /** The armored public key. */
  readonly publicKey: string;
  /** Returns an armored detached signature. */
  readonly sign: (text: string, date: Date) => Promise<string>;
  readonly clearSign: (text: string, date: Date) => Promise<string>;
}

interface Build {
  readonly image: Uint8Array | string;
  /** The date in the version and the time of the signature. It must not be after the test's clock. */
  readonly date: Date;
  /** Signs instead of the mirror's key. */
  readonly signer?: Signer;
}

export interface Publication {
  /** The keys of a family's `source` that select this series. They are the same for each build, unless pinned. */
  readonly source: Pick<
    ImageSource,
    'image' | 'mirror' | 'url' | 'digest' | 'checksums' | 'pattern' | 'signature' | 'key'
  >;
  /** The dated URL of the image. */
  readonly url: string;
  readonly digest: string;
  readonly version: string | null;
  /** Keys of `files`. `checksums` is the file that supplies the digest. `signature` is absent in some layouts. */
  readonly paths: Readonly<Record<'image' | 'checksums' | 'signature' | 'key', string>>;
}

export interface Mirror {
  /** The root URL, without a trailing slash. */
  readonly url: string;
  readonly signer: Signer;
  /** The content of each path, without a leading slash. A number is served as that HTTP status. */
  readonly files: Map<string, Uint8Array | string | number>;
  /** The requested URLs, in order. */
  readonly requests: string[];
  /** Publishes a build as the newest one, even if its date is older. Earlier images stay available. */
  readonly publish: (layout: Layout, build: Build) => Promise<Publication>;
  /** Serves a URL from memory, as the simulator's `download` option requires. Other hosts return 404. */
  readonly fetch: (url: string) => Promise<{ status: number; body: Uint8Array }>;
  readonly download: Downloader;
}

/** The files of one build, and the part of a publication that depends on the layout. */
interface Tree extends Pick<Publication, 'source' | 'digest' | 'version'> {
  readonly files: Record<string, Uint8Array | string>;
  readonly paths: { image: string; checksums: string; signature?: string };
}

interface Input extends Required<Build> {
  readonly root: string;
  /** The date as `YYYYMMDD`. */
  readonly day: string;
  readonly sha256: string;
}

const keyPath = 'key.asc';
const codenames: Readonly<Record<string, string>> = {
  '12': 'bookworm',
  '13': 'trixie',
  '22.04': 'jammy',
  '24.04': 'noble',
  '26.04': 'resolute',
};

/** Generates a key that is valid from 2000 on. */
export async function createSigner(): Promise<Signer> {
  const { privateKey: signingKeys, publicKey } = await generateKey({
    userIDs: { name: 'Test mirror' },
    date: new Date('2000-01-01T00:00:00Z'),
    subkeys: [],
    format: 'object',
  });
  return {
    fingerprint: publicKey.getFingerprint().toUpperCase(),
    publicKey: publicKey.armor(),
    sign: async (text, date) => {
      const message = await createMessage({ binary: Buffer.from(text) });
      return z.string().parse(await sign({ message, signingKeys, date, detached: true }));
    },
    clearSign: async (text, date) =>
      sign({ message: await createCleartextMessage({ text }), signingKeys, date }),
  };
}

/** Creates a mirror that exists only in memory. */
export async function createMirror(root = 'https://mirror.test'): Promise<Mirror> {
  const signer = await createSigner();
  const files: Mirror['files'] = new Map([[keyPath, signer.publicKey]]);
  const requests: string[] = [];
  const fetch: Mirror['fetch'] = (url) => {
    requests.push(url);
    const file = (url.startsWith(`${root}/`) ? files.get(url.slice(root.length + 1)) : undefined) ?? 404;
    return Promise.resolve(
      typeof file === 'number'
        ? { status: file, body: Buffer.alloc(0) }
        : { status: 200, body: Buffer.from(file) },
    );
  };
  return {
    url: root,
    signer,
    files,
    requests,
    fetch,
    download: async (url, signal) => {
      signal?.throwIfAborted();
      const { status, body } = await fetch(url);
      if (status !== 200) throw createStatusError(url, status);
      return body;
    },
    publish: async (layout, { image, date, signer: author = signer }) => {
      const day = date.toISOString().slice(0, 10).replaceAll('-', '');
      const sha256 = createHash('sha256').update(image).digest('hex');
      const tree = await layOut(layout, { image, date, signer: author, root, day, sha256 });
      for (const [path, content] of Object.entries(tree.files)) files.set(path, content);
      files.set(tree.paths.image, image);
      const isSigned = tree.paths.signature !== undefined;
      const key = { url: `${root}/${keyPath}`, fingerprint: signer.fingerprint };
      return {
        source: isSigned ? { ...tree.source, key } : tree.source,
        url: `${root}/${tree.paths.image}`,
        digest: tree.digest,
        version: tree.version,
        paths: { signature: `${tree.paths.checksums}.asc`, key: keyPath, ...tree.paths },
      };
    },
  };
}

/** Starts a mirror that also serves its files over HTTP on a loopback port. */
export async function startMirror(): Promise<Mirror & { close: () => Promise<void> }> {
  const server = createServer();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = z.object({ port: z.number() }).parse(server.address());
  const mirror = await createMirror(`http://127.0.0.1:${port}`);
  server.on('request', (request, response) => {
    void mirror
      .fetch(`${mirror.url}${request.url}`)
      .then(({ status, body }) => response.writeHead(status, { 'content-length': body.length }).end(body));
  });
  const close = async () => {
    server.close().closeAllConnections();
    await once(server, 'close');
  };
  return { ...mirror, close };
}

async function layOut(layout: Layout, input: Input): Promise<Tree> {
  if (
    layout === 'custom' ||
    layout === 'custom-signed' ||
    layout === 'custom-clear-signed' ||
    layout === 'pinned'
  )
    return layOutCustom(layout, input);
  const [publisher, release = ''] = layout.split('-');
  const source = { image: layout, mirror: input.root };
  if (publisher === 'debian') return { source, ...layOutDebian(release, input) };
  if (publisher === 'ubuntu') return { source, ...(await layOutUbuntu(release, input)) };
  return { source, ...(await (publisher === 'rocky' ? layOutRocky : layOutAlmaLinux)(release, input)) };
}

function layOutDebian(release: string, { image, day }: Input): Omit<Tree, 'source'> {
  const version = `${day}-2537`;
  const name = `debian-${release}-genericcloud-amd64`;
  const stem = `${codenames[release]}/${version}/${name}-${version}`;
  const checksums = `${codenames[release]}/latest/${name}.json`;
  const upload = (ref: string, content: Uint8Array | string) => {
    const digest = `sha512:${createHash('sha512').update(content).digest('base64').replaceAll('=', '')}`;
    return {
      kind: 'Upload',
      data: { ref },
      metadata: { annotations: { 'cloud.debian.org/digest': digest } },
    };
  };
  const items = [{ kind: 'Build', data: {} }, upload(`${stem}.raw`, 'raw'), upload(`${stem}.qcow2`, image)];
  return {
    version,
    digest: `sha512:${createHash('sha512').update(image).digest('hex')}`,
    files: { [checksums]: JSON.stringify({ items }) },
    paths: { image: `${stem}.qcow2`, checksums },
  };
}

async function layOutUbuntu(release: string, input: Input): Promise<Omit<Tree, 'source'>> {
  const { day, sha256, signer, date } = input;
  const base = `releases/${codenames[release]}/release`;
  const name = `ubuntu-${release}-server-cloudimg-amd64.img`;
  const text = `${'0'.repeat(64)} *${name.replace('amd64', 'arm64')}\n${sha256} *${name}\n`;
  const checksums = `${base}-${day}/SHA256SUMS`;
  return {
    version: day,
    digest: `sha256:${sha256}`,
    files: {
      [`${base}/unpacked/build-info.txt`]: `serial=${day}\norig_prefix=server-cloudimg\nbuild_name=server\n`,
      [checksums]: text,
      [`${checksums}.gpg`]: await signer.sign(text, date),
    },
    paths: { image: `${base}-${day}/${name}`, checksums, signature: `${checksums}.gpg` },
  };
}

async function layOutAlmaLinux(release: string, input: Input): Promise<Omit<Tree, 'source'>> {
  const { day, sha256, signer, date } = input;
  const base = `${release}/cloud/x86_64/images`;
  const version = `${release}.2-${day}`;
  const name = (part: string) => `AlmaLinux-${release}-GenericCloud-${part}.x86_64.qcow2`;
  const text = `${sha256}  ${name(version)}\n${'0'.repeat(64)}  ${name(`ext4-${version}`)}\n${sha256}  ${name('latest')}\n`;
  const checksums = `${base}/CHECKSUM`;
  return {
    version,
    digest: `sha256:${sha256}`,
    files: { [checksums]: text, [`${checksums}.asc`]: await signer.sign(text, date) },
    paths: { image: `${base}/${name(version)}`, checksums, signature: `${checksums}.asc` },
  };
}

async function layOutRocky(release: string, input: Input): Promise<Omit<Tree, 'source'>> {
  const { day, sha256, signer, date, image } = input;
  const base = `${release}/images/x86_64`;
  const version = `${release}.2-${day}.0`;
  const name = `Rocky-${release}-GenericCloud-Base-${version}.x86_64.qcow2`;
  const entry = (file: string) => `# ${file}: ${image.length} bytes\nSHA256 (${file}) = ${sha256}\n`;
  const checksums = `${base}/${name}.CHECKSUM`;
  return {
    version,
    digest: `sha256:${sha256}`,
    files: {
      [`${base}/CHECKSUM`]: entry(name) + entry(`Rocky-${release}-GenericCloud-Base.latest.x86_64.qcow2`),
      [checksums]: entry(name),
      [`${checksums}.asc`]: await signer.sign(entry(name), date),
    },
    paths: { image: `${base}/${name}`, checksums, signature: `${checksums}.asc` },
  };
}

async function layOutCustom(layout: Exclude<Layout, ImagePresetName>, input: Input): Promise<Tree> {
  const { root, day, sha256, signer, date } = input;
  const digest = `sha256:${sha256}`;
  const paths = { image: `${layout}/appliance-${day}.qcow2`, checksums: `${layout}/SHA256SUMS` };
  if (layout === 'pinned')
    return { source: { url: `${root}/${paths.image}`, digest }, digest, version: null, files: {}, paths };

  const text = `${sha256}  appliance-${day}.qcow2\n`;
  const source = { checksums: `${root}/${paths.checksums}`, pattern: 'appliance-*.qcow2' };
  const unsigned = { source, digest, version: day, files: { [paths.checksums]: text }, paths };
  if (layout === 'custom') return unsigned;
  if (layout === 'custom-clear-signed') {
    const files = { [paths.checksums]: await signer.clearSign(text, date) };
    return { ...unsigned, files, paths: { ...paths, signature: paths.checksums } };
  }
  const signature = `${paths.checksums}.asc`;
  return {
    ...unsigned,
    source: { ...source, signature: `${root}/${signature}` },
    files: { ...unsigned.files, [signature]: await signer.sign(text, date) },
    paths: { ...paths, signature },
  };
}
