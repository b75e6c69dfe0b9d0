import { once } from 'node:events';
import { connect } from 'node:tls';
import { generate } from 'selfsigned';

/** Generates a self-signed certificate in PEM format. */
export async function createPem(): Promise<string> {
  const { cert } = await createKeyPair();
  return cert;
}

/** Generates a self-signed certificate and its private key in PEM format. */
export async function createKeyPair(): Promise<{ cert: string; key: string }> {
  const { cert, private: key } = await generate([{ name: 'commonName', value: 'Test' }], { keyType: 'ec' });
  return { cert, key };
}

/** Returns the SHA-256 fingerprint of a local server's certificate. */
export async function fetchFingerprint(url: string): Promise<string | undefined> {
  const socket = connect({ port: Number(new URL(url).port), host: '127.0.0.1', rejectUnauthorized: false });
  await once(socket, 'secureConnect');
  const fingerprint = socket.getPeerX509Certificate()?.fingerprint256;
  socket.destroy();
  return fingerprint;
}
