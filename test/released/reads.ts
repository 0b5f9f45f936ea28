import type { Api, ApiResponse } from '../support/api.js';

/** A GET request, and the account that sends it. */
export interface Read {
  path: string;
  accountId: string;
  role: string;
}

/** The same with the response of the released platform, without fields that always change. */
export interface ReadResponse extends Read {
  status: number;
  body: unknown;
}

/** Fields that depend on time or server, and texts for people, which may be reworded. */
const ignoredFields = new Set([
  ...['asOf', 'now', 'pollAfterMs', 'requestId', 'ahead', 'nextCursor'],
  ...['detail', 'message', 'findings'],
]);

/** Sends the request. Reads all pages of a list, because page sizes and cursors may change between versions. */
export async function read(api: Api, { path, accountId, role }: Read): Promise<Pick<ReadResponse, 'status' | 'body'>> {
  const request = (query: string): Promise<ApiResponse> =>
    api.call('GET', `${path}${query}`, { token: api.as(accountId, role) });
  const first = await request('');
  const items: unknown[] = first.body.items ?? [];
  for (let cursor = first.body.nextCursor; typeof cursor === 'string';) {
    const { body } = await request(`${path.includes('?') ? '&' : '?'}cursor=${encodeURIComponent(cursor)}`);
    items.push(...body.items);
    cursor = body.nextCursor;
  }
  return { status: first.status, body: withoutIgnored(first.body) };
}

function withoutIgnored(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutIgnored);
  if (typeof value !== 'object' || value === null) return value;
  const kept = Object.entries(value).filter(([name]) => !ignoredFields.has(name));
  return Object.fromEntries(kept.map(([name, member]) => [name, withoutIgnored(member)]));
}
