import { createHmac, randomUUID } from 'node:crypto';
import type { Api, ApiResponse, Buyer } from '../../support/api.js';
import { requestText, sendRaw, type RawOptions } from '../../support/traffic/raw-http.js';

/** The data that the cases need: an open sale, a buyer with an unpaid order, and one with a paid order. */
export interface World {
  api: Api;
  saleId: string;
  otherSaleId: string;
  /** Items of the sale: one without a limit, one limited to one unit per account. */
  itemIds: readonly [string, string];
  otherItemId: string;
  skuId: string;
  buyer: Buyer;
  entryToken: string;
  /** The buyer's own order, unpaid. */
  orderId: string;
  /** A paid order of another buyer. */
  paid: { buyer: Buyer; orderId: string };
  webhookSecret: string;
}

/** An HTTP answer. `status` 0: the connection was closed without one. */
export interface CaseResponse {
  status: number;
  headers: Record<string, string>;
  text: string;
}

/** One row of the report. `n` is the number in the catalogue of bad input (1 to 120). */
export interface BadCase {
  n: number;
  sent: string;
  /** The expected statuses, and the problem codes if any are listed. */
  status: number | readonly number[];
  code?: string | readonly string[];
  go: (world: World) => Promise<CaseResponse>;
  /** Additional checks. */
  also?: (response: CaseResponse, world: World) => void | Promise<void>;
  /** True if the gateway waits for the rest of the request, for up to ten seconds. Such cases come first, and begin together. */
  waits?: true;
  /** True if the request may reserve units. Such cases test that repetitions reserve only once. */
  sells?: true;
}

/** A case of the catalogue that is not tested here, with the reason. */
export interface NotHere {
  n: number;
  why: string;
}

export const toResponse = (response: ApiResponse): CaseResponse => ({
  status: response.status,
  headers: Object.fromEntries(response.headers),
  text: typeof response.body === 'string' ? response.body : JSON.stringify(response.body),
});

/** Sends a valid reservation with the changes of a case. A body of text or bytes is sent unchanged. */
export async function reserve(
  world: World,
  changes: {
    body?: unknown;
    headers?: Record<string, string>;
    key?: string | null;
    token?: string;
    saleId?: string;
  } = {},
): Promise<CaseResponse> {
  const {
    body = reservation(world),
    headers = {},
    key = randomUUID(),
    token = world.buyer.token,
    saleId = world.saleId,
  } = changes;
  const response = await fetch(new URL(`/v1/sales/${saleId}/reservations`, world.api.run.gatewayUrl), {
    method: 'POST',
    headers: {
      'content-type': 'application/json',
      authorization: `Bearer ${token}`,
      ...(key === null ? {} : { 'idempotency-key': key }),
      ...headers,
    },
    body: typeof body === 'string' || body instanceof Uint8Array ? (body as string) : JSON.stringify(body),
  });
  return { status: response.status, headers: Object.fromEntries(response.headers), text: await response.text() };
}

export const reservation = (
  world: World,
  item: Record<string, unknown> = {},
  more: Record<string, unknown> = {},
): Record<string, unknown> => ({
  entryToken: world.entryToken,
  items: [{ itemId: world.itemIds[0], quantity: 1, ...item }],
  ...more,
});

/** Sends the same reservation as raw bytes, with changed headers or another body. */
export function reserveRaw(
  world: World,
  {
    headers = {},
    body = JSON.stringify(reservation(world)),
    path,
    options,
  }: { headers?: Record<string, string>; body?: string; path?: string; options?: RawOptions } = {},
): Promise<CaseResponse> {
  const origin = world.api.run.gatewayUrl;
  const given: Record<string, string> = {
    authorization: `Bearer ${world.buyer.token}`,
    'content-type': 'application/json',
    'idempotency-key': randomUUID(),
    ...headers,
  };
  const length: Record<string, string> =
    'content-length' in given || 'transfer-encoding' in given
      ? {}
      : { 'content-length': String(Buffer.byteLength(body)) };
  return sendRaw(
    origin,
    requestText(origin, 'POST', path ?? `/v1/sales/${world.saleId}/reservations`, { ...given, ...length }, body),
    options,
  );
}

export const get = async (
  world: World,
  path: string,
  token?: string,
  headers: Record<string, string> = {},
): Promise<CaseResponse> => toResponse(await world.api.call('GET', path, { ...(token ? { token } : {}), headers }));

export const send = async (
  world: World,
  method: string,
  path: string,
  options: Parameters<Api['call']>[2] = {},
): Promise<CaseResponse> => toResponse(await world.api.call(method, path, options));

export const admin = async (
  world: World,
  role: string,
  method: string,
  path: string,
  body?: unknown,
): Promise<CaseResponse> => toResponse(await world.api.admin(role, method, path, body));

export const base64url = (value: unknown): string =>
  Buffer.from(typeof value === 'string' ? value : JSON.stringify(value)).toString('base64url');

/** Makes a token with any header, claims and signature. */
export function craftToken(
  world: World,
  {
    head = {},
    claims = {},
    secret = world.api.run.jwtSecret,
    signature,
  }: { head?: Record<string, unknown>; claims?: Record<string, unknown>; secret?: string; signature?: string },
): string {
  const text = `${base64url({ alg: 'HS256', typ: 'JWT', ...head })}.${base64url({ sub: 'b-crafted', roles: ['buyer'], exp: Math.floor(Date.now() / 1000) + 600, ...claims })}`;
  return `${text}.${signature ?? createHmac('sha256', secret).update(text).digest('base64url')}`;
}
