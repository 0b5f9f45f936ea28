import { safeStore } from '../browser/key-store.js';
import { browserTabs } from '../browser/tabs.js';
import { wakeCallbacks } from '../browser/wake.js';
import { createClient, type Client, type ClientOptions } from '../client.js';
import type { Reservation } from '../types.js';
import { saleControls, type Apply, type SaleControls } from './controls.js';
import { refuse, responseOf, statuses, type Reply, type ScriptedCode } from './reply.js';
import { route, scriptedUrl, type ScriptedRequest } from './routes.js';
import type { SaleOverrides } from './sample-sale.js';
import { ScriptedSale } from './scripted-sale.js';

export interface ScriptedGatewayOptions {
  /** Default: an open sale with the items `41`, `42` and `43`, five units each, at €120 and two per buyer. */
  sale?: SaleOverrides;
  /** Default: true. */
  isLoggedIn?: boolean;
  /** With false, sessions notice a control's effect only at their next poll or on `sync`, as they would in production. */
  autoSync?: boolean;
}

/** An in-memory gateway for one sale and one buyer. */
export interface ScriptedGateway extends SaleControls {
  /** Answers requests to any host, without using the network. */
  readonly fetch: (input: string | URL | Request, init?: RequestInit) => Promise<Response>;
  /** A client that uses `fetch` and `token`. It stores nothing in the browser, and reports failures without retrying. */
  readonly client: Client;
  readonly url: string;
  readonly saleId: string;
  /** The buyer's token, or null after `logOut`. Your own tokens are accepted too. */
  readonly token: () => string | null;
  /** Every request so far, oldest first. */
  readonly requests: readonly ScriptedRequest[];
  readonly orders: readonly Reservation[];
  /** Makes open sessions reload, and resolves when they have. */
  readonly sync: () => Promise<void>;
  readonly logIn: () => Promise<void>;
  readonly logOut: () => Promise<void>;
  /** Makes `fetch` reject until `goOnline`. */
  readonly goOffline: () => Promise<void>;
  readonly goOnline: () => Promise<void>;
  /** Refuses the buyer's next action, such as a reservation or a payment. @param members further fields of the refusal */
  readonly refuseNext: (code: ScriptedCode, members?: object) => void;
}

const account = 'buyer';

/** An unsigned bearer token for this account. */
export const tokenOf = (sub: string): string => `head.${btoa(JSON.stringify({ sub }))}.signature`;

export function createScriptedGateway(options: ScriptedGatewayOptions = {}): ScriptedGateway {
  const { autoSync = true } = options;
  const drop = new ScriptedSale(options.sale);
  const requests: ScriptedRequest[] = [];
  const refusals: Reply[] = [];
  let isLoggedIn = options.isLoggedIn ?? true;
  let isOnline = true;

  const apply: Apply = async (change) => {
    change();
    drop.queue?.progress(drop);
    if (autoSync) await sync();
  };
  const token = (): string | null => (isLoggedIn ? tokenOf(account) : null);
  const fetch: ScriptedGateway['fetch'] = async (input, init) => {
    const request = await requestOf(input, init, isLoggedIn);
    requests.push(request);
    if (!isOnline) throw new TypeError('The scripted gateway is offline');
    const isAction = !['GET', 'HEAD'].includes(request.method) && !request.path.endsWith('/entry-token');
    const reply = (isAction && refusals.shift()) || route(drop, request);
    // A 202 promises news, which the real gateway would push.
    if (reply.status === 202 && autoSync) setTimeout(() => void sync());
    return responseOf(reply);
  };

  return {
    ...saleControls(drop, apply),
    fetch,
    client: isolatedClient({ url: scriptedUrl, fetch, token }),
    url: scriptedUrl,
    saleId: drop.sale.id,
    token,
    requests,
    orders: drop.orders,
    sync,
    logIn: () => apply(() => (isLoggedIn = true)),
    logOut: () => apply(() => (isLoggedIn = false)),
    goOffline: () => apply(() => (isOnline = false)),
    goOnline: () => apply(() => (isOnline = true)),
    refuseNext: (code, members) => {
      if (!(code in statuses)) throw new RangeError(`code must be one of ${Object.keys(statuses).join(', ')}.`);
      refusals.push(refuse(code, { ...(code === 'INVALID_REQUEST' && { errors: [] }), ...members }));
    },
  };
}

async function sync(): Promise<void> {
  // The second round shows what the first has set off, such as the order that follows a login.
  for (let round = 0; round < 2; round++) await Promise.all([...wakeCallbacks].map(async (wake) => wake()));
}

/** Each gateway starts empty, so its client must not see what another test, tab or page load has stored. */
const isolatedClient = (options: ClientOptions): Client =>
  createClient({
    ...options,
    patienceMs: 0,
    storage: safeStore(),
    tabs: { ...browserTabs(), channel: () => ({ send: () => {}, close: () => {} }) },
  });

async function requestOf(
  input: string | URL | Request,
  init: RequestInit | undefined,
  isLoggedIn: boolean,
): Promise<ScriptedRequest> {
  const given: RequestInit & { url: string } =
    typeof input === 'object' && 'url' in input
      ? { url: input.url, method: input.method, headers: input.headers, body: await input.clone().text() }
      : { url: String(input) };
  const { url, method = 'GET', headers: sent, body } = { ...given, ...init };
  const headers = new Headers(sent);
  return {
    method: method.toUpperCase(),
    path: url.replace(/^\w+:\/\/[^/]*/, ''),
    key: headers.get('idempotency-key'),
    account: isLoggedIn && headers.has('authorization') ? account : null,
    body: typeof body === 'string' && body !== '' ? JSON.parse(body) : null,
  };
}
