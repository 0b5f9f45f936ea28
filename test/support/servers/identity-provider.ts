import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { jest } from '@jest/globals';
import { exportJWK, generateKeyPair } from 'jose';
import { Provider, type Configuration } from 'oidc-provider';

export interface Person {
  readonly sub: string;
  readonly name: string;
  readonly roles?: string[];
}

const loginPath = '/interaction/';
const lifeSeconds = 600;

/**
 * An OpenID Connect provider on loopback, from the package `oidc-provider`. It requires PKCE and a registered address to return to, and
 * accepts each code and each refresh token once.
 */
export class IdentityProvider {
  /** Who logs in when the provider asks. A browser that is logged in there is not asked. */
  person: Person = { sub: 'nobody', name: 'Nobody' };
  /** Only the provider itself can read an opaque access token. */
  accessTokens: 'jwt' | 'opaque' = 'jwt';
  /** How many requests to renew a login came. */
  renewals = 0;
  readonly issuer: string;
  readonly keysUrl: string;
  private readonly known = new Map<string, Person>();

  private constructor(private readonly server: Server) {
    this.issuer = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    this.keysUrl = `${this.issuer}/jwks`;
  }

  /** The provider answers 503 until {@link register}, because a gateway needs the issuer before it has an address of its own. */
  static async start(): Promise<IdentityProvider> {
    const server = createServer((_, response) => response.writeHead(503).end()).listen(0, '127.0.0.1');
    await once(server, 'listening');
    return new IdentityProvider(server);
  }

  /** Registers the only client, which is public. @param pages the addresses to which a login may return */
  async register(clientId: string, pages: string[]): Promise<void> {
    const { privateKey } = await generateKeyPair('RS256', { extractable: true });
    // The package warns that it keeps its data only in memory.
    const warn = jest.spyOn(console, 'warn').mockImplementation(() => undefined);
    const provider = new Provider(this.issuer, {
      ...this.configuration(clientId),
      jwks: { keys: [await exportJWK(privateKey)] },
      clients: [
        {
          client_id: clientId,
          redirect_uris: pages,
          token_endpoint_auth_method: 'none',
          grant_types: ['authorization_code', 'refresh_token'],
        },
      ],
    });
    warn.mockRestore();
    provider.use(async (context, next) => {
      if (context.path.startsWith(loginPath)) {
        const result = await this.logIn(provider, clientId);
        return context.redirect(await provider.interactionResult(context.req, context.res, result));
      }
      await next();
      if (context['oidc']?.params?.['grant_type'] === 'refresh_token') this.renewals++;
    });
    const respond = provider.callback();
    this.server.removeAllListeners('request').on('request', (request, response) => void respond(request, response));
  }

  close(): void {
    this.server.close();
    this.server.closeAllConnections();
  }

  /** In place of the provider's pages: the person logs in, and agrees to everything. */
  private async logIn(provider: Provider, clientId: string) {
    const accountId = this.person.sub;
    this.known.set(accountId, this.person);
    const grant = new provider.Grant({ accountId, clientId });
    grant.addOIDCScope('openid');
    return { login: { accountId }, consent: { grantId: await grant.save() } };
  }

  private configuration(audience: string): Configuration {
    const kinds = ['AccessToken', 'Grant', 'IdToken', 'Interaction', 'RefreshToken', 'Session'];
    return {
      ttl: Object.fromEntries(kinds.map((kind) => [kind, lifeSeconds])),
      cookies: { keys: ['cookie-key-of-the-tests'] },
      claims: { openid: ['sub', 'name', 'roles'] },
      findAccount: (_, accountId) => ({ accountId, claims: () => ({ ...this.known.get(accountId)! }) }),
      clientBasedCORS: (_, origin, client) => client.redirectUris!.some((page) => new URL(page).origin === origin),
      // By default, only a login with `prompt=consent` gets a refresh token, and the pages do not send that.
      issueRefreshToken: () => true,
      features: {
        devInteractions: { enabled: false },
        resourceIndicators: {
          defaultResource: () => (this.accessTokens === 'jwt' ? 'urn:floodgate' : undefined),
          useGrantedResource: () => true,
          getResourceServerInfo: () => ({ scope: '', audience, accessTokenFormat: 'jwt' }),
        },
      },
    };
  }
}
