import { createClient, tokenRenewal, type Client, type RenewableLogin, type Result } from '@floodgate/client';
import { fetchEarly } from './early.js';
import type { Login, LoginOffer } from './login.js';
import { deviceStorage, readJson, writeJson } from '../storage.js';

/** How long a tab's write may take to reach the other tabs' copies of `localStorage`. A lock can reach them sooner. */
const storageLagMaxMs = 10_000;

/** Stores who is logged in, for all tabs of this browser. */
export class LoginStore {
  private readonly key: string;
  private readonly subscribers = new Set<() => void>();
  private offer: Promise<Result<LoginOffer>> | undefined;
  private readonly renewal = tokenRenewal({ read: () => this.read(), renew: () => this.renewInOneTab() });
  private wasRefused = false;
  private hasSent = false;
  private wasLoggedIn: boolean;
  /** A client that sends requests to the gateway with this login. */
  readonly client: Client;
  /** The page that the link in a login email should open, if not the storefront. */
  returnUrl: (() => string | undefined) | undefined;

  /**
   * @param url the gateway's address
   * @param area separates logins of one browser: `console ` for staff, nothing for buyers
   * @param onLogin called after somebody has logged in
   */
  constructor(
    url: string,
    readonly area = '',
    private readonly onLogin?: (client: Client) => unknown,
  ) {
    const prefix = `floodgate ${area}login `;
    this.key = prefix + url;
    // The logins of all gateways share the stored profile.
    if (!deviceStorage.keys().some((key) => key.startsWith(prefix))) this.forgetProfile();
    this.client = createClient({
      url,
      storage: deviceStorage,
      token: () => this.token(),
      onTokenRefused: (token) => this.refused(token),
      fetch: (to, init) => this.send(to, init),
    });
    this.wasLoggedIn = this.isLoggedIn;
    addEventListener('storage', ({ key }) => {
      if (key === this.key || key === null) this.changed();
    });
  }

  get current(): Login | null {
    const login = this.stored;
    return login && (login.isRenewable || login.expiresAtMs > this.nowMs) ? login : null;
  }

  get isLoggedIn(): boolean {
    return this.current !== null;
  }

  /** Whether the login has ended without a logout in this browser. */
  get hasExpired(): boolean {
    return !this.isLoggedIn && (this.wasRefused || this.stored !== null);
  }

  /** How people log in here. A failed request is repeated by the next call. */
  async howToLogIn(): Promise<Result<LoginOffer>> {
    this.offer ??= createClient({ url: this.client.url }).request<LoginOffer>('/v1/login');
    const offer = await this.offer;
    if (!offer.ok) this.offer = undefined;
    return offer;
  }

  /** Sends somebody from this page to the identity provider. @param mustAsk also if this browser is logged in there already */
  readonly redirect = async (mustAsk = false): Promise<void> => {
    const offer = await this.howToLogIn();
    const { startLogin } = await import('./openid-login.js');
    if (offer.ok) await startLogin(this, offer.value, mustAsk);
  };

  set(login: Login | null, wasRefused = false): void {
    this.wasRefused = wasRefused;
    const isAnother = login !== null && login.name !== this.current?.name;
    writeJson(deviceStorage, this.key, login);
    this.changed();
    if (isAnother) this.onLogin?.(this.client);
  }

  /** Calls back after each login and logout. @returns stop */
  subscribe(callback: () => void): () => void {
    this.subscribers.add(callback);
    return () => void this.subscribers.delete(callback);
  }

  /** Forgets a buyer's login that has expired, so that the page offers a new one. The console asks staff in a dialog. */
  private async send(url: string, init: RequestInit): Promise<Response> {
    this.hasSent = true;
    const response = await fetchEarly(url, init);
    if (response.status === 401 && this.area === '' && this.hasExpired && !this.wasRefused) this.set(null, true);
    return response;
  }

  /** Forgets a buyer's login that the gateway refuses, unless it can be renewed. */
  private async refused(token: string): Promise<void> {
    if (this.stored?.isRenewable) await this.renewal.onTokenRefused(token);
    if (this.area === '' && this.stored?.token === token) this.set(null, true);
  }

  /** The clock would ask for the time at its first use. A sale's page gets it with its first requests instead. */
  private get nowMs(): number {
    return this.hasSent ? this.client.clock.now() : Date.now();
  }

  private get stored(): Login | null {
    return readJson<Login>(deviceStorage, this.key);
  }

  private read(): ReturnType<RenewableLogin['read']> {
    const login = this.current;
    return { token: login?.token ?? null, leftMs: login?.isRenewable ? login.expiresAtMs - this.nowMs : Infinity };
  }

  private async token(): Promise<string | null> {
    const token = await this.renewal.token();
    // A login that expires causes no event.
    if (this.isLoggedIn !== this.wasLoggedIn) this.changed();
    return token;
  }

  /**
   * Many providers accept a refresh token only once, and end the login if a second tab sends it, too. So the tab that has renewed a
   * login keeps its lock for a while, and the others stop waiting for the lock when they see the new login.
   */
  private async renewInOneTab(): Promise<void> {
    const login = this.stored;
    if (!login) return;
    const isUnchanged = (): boolean => JSON.stringify(this.stored) === JSON.stringify(login);
    const offer = await this.howToLogIn();
    if (!offer.ok) throw new Error(offer.detail);
    const provider = offer.value.kind === 'openid-connect' ? await import('./openid-login.js') : null;
    const renew = async (): Promise<void> => {
      const renewed = await provider?.renewLogin(this, offer.value);
      // The buyer may have logged out in the meantime, and the renewal has then stored their profile again.
      if (!this.stored) this.forgetProfile();
      if (!isUnchanged()) return;
      // A provider may renew only the access token, which doesn't extend a login that uses the ID token.
      const isExtended = renewed && renewed.expiresAtMs > login.expiresAtMs;
      writeJson(deviceStorage, this.key, isExtended ? renewed : { ...login, isRenewable: false });
      if (isExtended || !this.isLoggedIn) this.changed();
    };
    if (isUnchanged()) await this.onceInAllTabs(`${this.key} ${login.expiresAtMs}`, renew, isUnchanged);
  }

  /** Resolves when `work` has ended here, or when a change of the login has made it needless. If it fails, the next tab tries. */
  private onceInAllTabs(name: string, work: () => Promise<void>, isNeeded: () => boolean): Promise<unknown> {
    const needless = new AbortController();
    const stop = this.subscribe(() => isNeeded() || needless.abort());
    return new Promise((resolve, reject) => {
      const workAndWait = async (): Promise<void> => {
        if (!isNeeded()) return;
        resolve(await work());
        await new Promise((passed) => setTimeout(passed, storageLagMaxMs));
      };
      this.client.tabs.alone(name, workAndWait, needless.signal).then(resolve, reject);
    }).finally(stop);
  }

  /** The OpenID Connect library stores the person's profile and refresh token under names of its own. */
  private forgetProfile(): void {
    for (const key of deviceStorage.keys()) if (key.startsWith(`${this.area}oidc.user:`)) deviceStorage.removeItem(key);
  }

  private changed(): void {
    if (this.stored === null) this.forgetProfile();
    this.wasLoggedIn = this.isLoggedIn;
    for (const callback of this.subscribers) callback();
  }
}
