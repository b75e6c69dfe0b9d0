import { KeyObject, X509Certificate } from 'node:crypto';
// `@peculiar/x509` needs this polyfill, and does not load it itself.
import 'reflect-metadata';
import * as x509 from '@peculiar/x509';
import type { Cluster } from '../engine/cluster.ts';

/** A cluster's certificate authority (CA). */
export interface Authority {
  /** The CA certificate in PEM format. */
  readonly certificate: string;
  readonly name: string;
  readonly keys: CryptoKeyPair;
}

/** A node certificate signed by the cluster CA, in PEM format. */
export interface NodeCertificate {
  readonly certificate: string;
  readonly key: string;
  /** The certificate's SHA-256 fingerprint as colon-separated hex. */
  readonly fingerprint: string;
}

const day = 86_400_000;
const algorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
const { keyCertSign, cRLSign, digitalSignature } = x509.KeyUsageFlags;

/** Generates a self-signed CA for a cluster. */
export async function createAuthority(cluster: Cluster): Promise<Authority> {
  const name = `CN=Proxmox Virtual Environment, OU=${cluster.randomUuid()}, O=PVE Cluster Manager CA`;
  const extensions = [
    new x509.BasicConstraintsExtension(true, undefined, true),
    new x509.KeyUsagesExtension(keyCertSign | cRLSign | digitalSignature, true),
  ];
  return { name, ...(await issueCertificate({ name, days: 3650, extensions })) };
}

/** Generates a certificate that is valid for the node's names and addresses. */
export async function createNodeCertificate(
  authority: Authority,
  node: { readonly name: string; readonly addresses: readonly string[] },
): Promise<NodeCertificate> {
  const names = ['localhost', node.name, `${node.name}.localdomain`];
  const addresses = [...new Set(['127.0.0.1', '::1', ...node.addresses])];
  const extensions = [
    new x509.BasicConstraintsExtension(false),
    new x509.KeyUsagesExtension(digitalSignature),
    new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.serverAuth]),
    new x509.SubjectAlternativeNameExtension([
      ...names.map((value) => ({ type: 'dns' as const, value })),
      ...addresses.map((value) => ({ type: 'ip' as const, value })),
    ]),
  ];
  const name = `CN=${node.name}.localdomain`;
  const { certificate, keys } = await issueCertificate({ name, days: 730, extensions }, authority);
  const key = exportPrivateKey(keys);
  return { certificate, key, fingerprint: new X509Certificate(certificate).fingerprint256 };
}

/** Returns the private key of a key pair in PEM format. */
export function exportPrivateKey({ privateKey }: CryptoKeyPair): string {
  return KeyObject.from(privateKey).export({ type: 'pkcs8', format: 'pem' });
}

/** Generates a key pair and its certificate, which is self-signed if there is no authority. */
export async function issueCertificate(
  { name, days, extensions }: { name: string; days: number; extensions: readonly x509.Extension[] },
  authority?: Authority,
): Promise<{ certificate: string; keys: CryptoKeyPair }> {
  const now = Date.now();
  const keys = await crypto.subtle.generateKey(algorithm, true, ['sign', 'verify']);
  const issuer = authority ?? { name, keys };
  const certificate = await x509.X509CertificateGenerator.create({
    subject: name,
    issuer: issuer.name,
    publicKey: keys.publicKey,
    signingKey: issuer.keys.privateKey,
    signingAlgorithm: algorithm,
    notBefore: new Date(now - day),
    notAfter: new Date(now + days * day),
    extensions: [
      ...extensions,
      // Strict clients, such as Python 3.13 and newer, require both key identifiers.
      await x509.SubjectKeyIdentifierExtension.create(keys.publicKey),
      await x509.AuthorityKeyIdentifierExtension.create(issuer.keys.publicKey),
    ],
  });
  return { certificate: certificate.toString('pem'), keys };
}
