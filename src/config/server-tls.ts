import { createPrivateKey, X509Certificate } from 'node:crypto';
import { resolve } from 'node:path';
import { isWorldReadable } from '../lib/file-permissions.ts';
import { describeError, isAccessDenied } from '../lib/hub-error.ts';
import type { ServerTlsConfig } from './config.ts';
import type { Settings } from './environment.ts';
import { ConfigError, type ConfigIssue } from './errors.ts';
import { Secret } from './secret.ts';
import { readTextFile } from './text-file.ts';

const maxPemBytes = 1_000_000;

interface TlsContext {
  readonly folder: string;
  readonly issues: ConfigIssue[];
  /** Output list that receives the paths of world-readable secret files. */
  readonly openFiles: string[];
}

/** Reads the server's TLS certificate and key, if configured, and records validation issues. */
export function readServerTls(
  settings: Pick<Settings, 'TLS_CERT_FILE' | 'TLS_KEY_FILE'>,
  { folder, issues, openFiles }: TlsContext,
): ServerTlsConfig | undefined {
  const { TLS_CERT_FILE: certFile, TLS_KEY_FILE: keyFile } = settings;
  if (certFile === undefined && keyFile === undefined) return undefined;
  if (certFile === undefined || keyFile === undefined) {
    const [present, missing] = certFile
      ? ['TLS_CERT_FILE', 'TLS_KEY_FILE']
      : ['TLS_KEY_FILE', 'TLS_CERT_FILE'];
    issues.push({ where: missing, message: `is required when ${present} is set` });
    return undefined;
  }
  const cert = readPemFile('TLS_CERT_FILE', certFile, { folder, issues }, (pem) => new X509Certificate(pem));
  const key = readPemFile('TLS_KEY_FILE', keyFile, { folder, issues }, (pem) => createPrivateKey(pem));
  if (!cert || !key) return undefined;
  if (!cert.parsed.checkPrivateKey(key.parsed)) {
    issues.push({
      where: 'TLS_KEY_FILE',
      message: `${keyFile} does not match the certificate in ${certFile}`,
    });
    return undefined;
  }
  const files = [certFile, keyFile].map((file) => resolve(folder, file));
  openFiles.push(...files.slice(1).filter(isWorldReadable));
  return { cert: cert.pem, key: new Secret(key.pem), files };
}

/** Reads a certificate's files again. @throws {ConfigError} */
export function rereadServerTls({ files: [cert, key] }: ServerTlsConfig): ServerTlsConfig {
  const context = { folder: '/', issues: [], openFiles: [] };
  const certificate = readServerTls({ TLS_CERT_FILE: cert, TLS_KEY_FILE: key }, context);
  if (!certificate) throw new ConfigError(context.issues);
  return certificate;
}

/** Reads and parses a PEM file. Error messages never include its contents. */
function readPemFile<Parsed>(
  where: 'TLS_CERT_FILE' | 'TLS_KEY_FILE',
  file: string,
  { folder, issues }: Pick<TlsContext, 'folder' | 'issues'>,
  parse: (pem: string) => Parsed,
): { pem: string; parsed: Parsed } | undefined {
  let pem: string;
  try {
    pem = readTextFile(resolve(folder, file), maxPemBytes);
  } catch (error) {
    issues.push({ where, message: describeError(error), isDenied: isAccessDenied(error) });
    return undefined;
  }
  try {
    return { pem, parsed: parse(pem) };
  } catch {
    const expected = where === 'TLS_CERT_FILE' ? 'certificate' : 'private key without a passphrase';
    issues.push({ where, message: `${file} does not contain a PEM ${expected}` });
    return undefined;
  }
}
