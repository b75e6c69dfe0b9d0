import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { exportJWK, generateKeyPair, SignJWT, type CryptoKey, type JWK, type JWTPayload } from 'jose';
import { Provider } from 'oidc-provider';

/** A real OpenID provider on loopback, where whoever comes is signed in as `user`. */
export interface TestIssuer {
  readonly url: string;
  /** Who signs in next: the subject of one of the accounts. */
  user: string;
  /** A bearer token as the provider itself gives it, with these claims. */
  obtain(claims?: JWTPayload): Promise<string>;
  /** One signed with the provider's key: it lasts a minute and is for the hub, unless told otherwise. */
  sign(claims?: JWTPayload): Promise<string>;
  /** Its public key, as everybody can read it. */
  publicKey(): Promise<JWK>;
  /** Signs with another key from now on. */
  rotate(): Promise<void>;
  close(): Promise<void>;
}

/** What the tests' hubs are called by their issuer, and know of it. */
export const audience = 'urn:template-hub';
export const client = { id: 'hub', secret: 'the secret that the hub has from its issuer' };

export interface IssuerInput {
  /** Claims of people, by their subject. */
  readonly accounts?: Readonly<Record<string, JWTPayload>>;
  /** Default: any free one. */
  readonly port?: number;
}

interface Keys {
  readonly kid: string;
  readonly secret: CryptoKey;
  readonly open: JWK;
  readonly whole: JWK;
}

/** Starts one. */
export async function startIssuer({ accounts = {}, port = 0 }: IssuerInput = {}): Promise<TestIssuer> {
  let answer: (request: IncomingMessage, response: ServerResponse) => void = () => undefined;
  const server = createServer((request, response) => answer(request, response)).listen(port, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  if (address === null || typeof address === 'string') throw new TypeError('no port');
  const url = `http://127.0.0.1:${address.port}`;
  const asked: { user: string; claims: JWTPayload } = { user: 'ada', claims: {} };
  let keys = await createKeys('first');
  const serve = () => {
    const provider = createProvider({ url, keys, accounts, readClaims: () => asked.claims });
    const callback = provider.callback();
    answer = (request, response) => {
      if (!request.url?.startsWith('/interaction/')) return void callback(request, response);
      return void provider.interactionFinished(request, response, {
        login: { accountId: asked.user },
        consent: {},
      });
    };
  };
  serve();
  return {
    url,
    get user() {
      return asked.user;
    },
    set user(subject) {
      asked.user = subject;
    },
    obtain: async (claims = {}) => {
      asked.claims = claims;
      const response = await fetch(`${url}/token`, {
        method: 'POST',
        headers: { authorization: `Basic ${btoa(`${client.id}:${encodeURIComponent(client.secret)}`)}` },
        body: new URLSearchParams({ grant_type: 'client_credentials', resource: audience }),
      });
      const { access_token: token } = Object(await response.json());
      return String(token);
    },
    sign: (claims = {}) => {
      const now = Math.floor(Date.now() / 1000);
      return new SignJWT({ iss: url, aud: audience, sub: 'ada', iat: now, exp: now + 60, ...claims })
        .setProtectedHeader({ alg: 'RS256', kid: keys.kid })
        .sign(keys.secret);
    },
    publicKey: async () => keys.open,
    rotate: async () => {
      keys = await createKeys('second');
      serve();
    },
    close: async () => {
      server.close();
      server.closeAllConnections();
      await once(server, 'close');
    },
  };
}

async function createKeys(kid: string): Promise<Keys> {
  const { privateKey, publicKey } = await generateKeyPair('RS256', { extractable: true });
  const named = { kid, alg: 'RS256', use: 'sig' };
  const [open, whole] = [await exportJWK(publicKey), await exportJWK(privateKey)];
  return { kid, secret: privateKey, open: { ...open, ...named }, whole: { ...whole, ...named } };
}

function createProvider({
  url,
  keys,
  accounts,
  readClaims,
}: {
  url: string;
  keys: Keys;
  accounts: Readonly<Record<string, JWTPayload>>;
  readClaims: () => JWTPayload;
}): Provider {
  return new Provider(url, {
    jwks: { keys: [keys.whole] },
    cookies: { keys: ['of the tests'] },
    clients: [
      {
        client_id: client.id,
        client_secret: client.secret,
        // A native one may come back to any port of loopback.
        application_type: 'native',
        redirect_uris: ['http://127.0.0.1/auth/callback'],
        grant_types: ['authorization_code', 'client_credentials'],
      },
    ],
    claims: { openid: ['sub', 'groups', 'clusters'], profile: ['preferred_username'] },
    findAccount: (_context, id) => ({ accountId: id, claims: () => ({ ...accounts[id], sub: id }) }),
    extraTokenClaims: () => readClaims(),
    features: {
      devInteractions: { enabled: false },
      clientCredentials: { enabled: true },
      resourceIndicators: {
        enabled: true,
        getResourceServerInfo: () => ({ scope: '', audience, accessTokenFormat: 'jwt' }),
      },
    },
    // Nobody is asked whether the hub may know who they are.
    loadExistingGrant: async (context) => {
      const { oidc } = context;
      const grant = new oidc.provider.Grant({
        clientId: oidc.client?.clientId,
        accountId: oidc.session?.accountId,
      });
      grant.addOIDCScope('openid profile email');
      await grant.save();
      return grant;
    },
  });
}
