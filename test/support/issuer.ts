import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { exportJWK, generateKeyPair, SignJWT, type CryptoKey, type JWK, type JWTPayload } from 'jose';
import { Provider } from 'oidc-provider';

/** A real OpenID provider on loopback that signs in every visitor as `user`. */
export interface TestIssuer {
  readonly url: string;
  /** Subject of the account for the next sign-in. */
  user: string;
  /** Requests a bearer token with extra claims from the token endpoint. */
  obtain(claims?: JWTPayload): Promise<string>;
  /** Signs a token with the provider's key. By default it has the test audience and expires in one minute. */
  sign(claims?: JWTPayload): Promise<string>;
  publicKey(): Promise<JWK>;
  /** Replaces the signing key. */
  rotate(): Promise<void>;
  close(): Promise<void>;
}

/** Audience and client credentials of the server under test. */
export const audience = 'urn:template-hub';
export const client = { id: 'hub', secret: 'the secret that the hub has from its issuer' };

export interface IssuerInput {
  /** User claims by subject. */
  readonly accounts?: Readonly<Record<string, JWTPayload>>;
  /** The only way in which the provider accepts the client's secret. */
  readonly authMethod?: 'client_secret_post';
  /** Defaults to a free port. */
  readonly port?: number;
}

interface Keys {
  readonly kid: string;
  readonly secret: CryptoKey;
  readonly publicJwk: JWK;
  readonly privateJwk: JWK;
}

export async function startIssuer({
  accounts = {},
  port = 0,
  authMethod,
}: IssuerInput = {}): Promise<TestIssuer> {
  let handler: (request: IncomingMessage, response: ServerResponse) => void = () => undefined;
  const server = createServer((request, response) => handler(request, response)).listen(port, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  if (address === null || typeof address === 'string') throw new TypeError('no port');
  const url = `http://127.0.0.1:${address.port}`;
  const state: { user: string; claims: JWTPayload } = { user: 'ada', claims: {} };
  let keys = await createKeys('first');
  const serve = () => {
    const provider = createProvider({ url, keys, accounts, authMethod, readClaims: () => state.claims });
    const callback = provider.callback();
    handler = (request, response) => {
      if (!request.url?.startsWith('/interaction/')) return void callback(request, response);
      return void provider.interactionFinished(request, response, {
        login: { accountId: state.user },
        consent: {},
      });
    };
  };
  serve();
  return {
    url,
    get user() {
      return state.user;
    },
    set user(subject) {
      state.user = subject;
    },
    obtain: async (claims = {}) => {
      state.claims = claims;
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
    publicKey: async () => keys.publicJwk,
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
  const [publicJwk, privateJwk] = [await exportJWK(publicKey), await exportJWK(privateKey)];
  return {
    kid,
    secret: privateKey,
    publicJwk: { ...publicJwk, ...named },
    privateJwk: { ...privateJwk, ...named },
  };
}

function createProvider({
  url,
  keys,
  accounts,
  authMethod,
  readClaims,
}: {
  url: string;
  keys: Keys;
  accounts: Readonly<Record<string, JWTPayload>>;
  authMethod: IssuerInput['authMethod'];
  readClaims: () => JWTPayload;
}): Provider {
  return new Provider(url, {
    jwks: { keys: [keys.privateJwk] },
    cookies: { keys: ['of the tests'] },
    ...(authMethod && { clientAuthMethods: [authMethod] }),
    clients: [
      {
        client_id: client.id,
        client_secret: client.secret,
        ...(authMethod && { token_endpoint_auth_method: authMethod }),
        // A native client may redirect to any loopback port.
        application_type: 'native',
        redirect_uris: ['http://127.0.0.1/auth/callback', 'http://127.0.0.1/hub/auth/callback'],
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
    // Skip the consent prompt.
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
