import { once } from 'node:events';
import { connect } from 'node:tls';
// `@peculiar/x509` needs this polyfill, and does not load it itself.
import 'reflect-metadata';
import * as x509 from '@peculiar/x509';
import { exportPrivateKey, issueCertificate } from '../../src/simulator/http/certificates.ts';

/** Generates a self-signed certificate in PEM format. */
export async function createPem(): Promise<string> {
  const { cert } = await createKeyPair();
  return cert;
}

/**
 * Generates a self-signed certificate and its private key in PEM format.
 *
 * @param names - The addresses and host names for which the certificate is valid.
 */
export async function createKeyPair(
  names: readonly x509.JsonGeneralName[] = [],
): Promise<{ cert: string; key: string }> {
  const extensions = names.length > 0 ? [new x509.SubjectAlternativeNameExtension([...names])] : [];
  const { certificate, keys } = await issueCertificate({ name: 'CN=Test', days: 365, extensions });
  return { cert: certificate, key: exportPrivateKey(keys) };
}

/** Returns the SHA-256 fingerprint of a local server's certificate. */
export async function fetchFingerprint(url: string): Promise<string | undefined> {
  const socket = connect({ port: Number(new URL(url).port), host: '127.0.0.1', rejectUnauthorized: false });
  await once(socket, 'secureConnect');
  const fingerprint = socket.getPeerX509Certificate()?.fingerprint256;
  socket.destroy();
  return fingerprint;
}
