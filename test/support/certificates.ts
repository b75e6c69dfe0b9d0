import { once } from 'node:events';
import { connect } from 'node:tls';
import { generate } from 'selfsigned';

/** A certificate of its own each time, PEM. */
export async function createPem(): Promise<string> {
  const { cert } = await createKeyPair();
  return cert;
}

/** A certificate and its private key, PEM. */
export async function createKeyPair(): Promise<{ cert: string; key: string }> {
  const { cert, private: key } = await generate([{ name: 'commonName', value: 'Test' }], { keyType: 'ec' });
  return { cert, key };
}

/** The fingerprint of the certificate that a server on this machine shows. */
export async function fetchFingerprint(url: string): Promise<string | undefined> {
  const socket = connect({ port: Number(new URL(url).port), host: '127.0.0.1', rejectUnauthorized: false });
  await once(socket, 'secureConnect');
  const shown = socket.getPeerX509Certificate()?.fingerprint256;
  socket.destroy();
  return shown;
}
