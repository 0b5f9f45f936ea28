import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { Api, expectStatus } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { sharedPlatform, type Platform } from '../support/platform.js';

/** Sends the examples that /docs shows, changing only what `replace` was given and the fields in `changes`. */
class Reader {
  private readonly replacements = new Map<string, string>();
  private readonly api: Api;
  private readonly operations: any[];

  constructor(api: Api, paths: Record<string, object>) {
    this.api = api;
    this.operations = Object.entries(paths).flatMap(([path, item]) =>
      Object.entries(item).map(([method, node]) => ({ ...node, path, method: method.toUpperCase() })),
    );
  }

  /** The body that the page shows for an operation's request, or for its response with a status. */
  example(id: string, part: 'request' | number): any {
    const { requestBody, responses } = this.operation(id);
    const examples = (part === 'request' ? requestBody : responses[part])?.content['application/json'].examples;
    return examples && Object.values<any>(examples)[0].value;
  }

  replace(shown: string, own: string): void {
    this.replacements.set(shown, own);
  }

  async paste(id: string, token?: string, changes?: object): Promise<any> {
    const { method, path, parameters } = this.operation(id);
    const shown = (name: string) => parameters.find((one: any) => one.name === name)?.example;
    const url = path.replaceAll(/\{(\w+)\}/g, (_: string, name: string) => shown(name));
    const example = this.example(id, 'request');
    const request = JSON.stringify({ url, key: shown('Idempotency-Key'), body: example && { ...example, ...changes } });
    const pasted = JSON.parse(request.replaceAll(/[\w.:-]+/g, (word) => this.replaced(word)));
    const { status, body } = await this.api.call(method, pasted.url, { ...pasted, token });
    if (status >= 300) throw new Error(`${id} returned ${status}: ${JSON.stringify(body)}`);
    return body;
  }

  until(id: string, state: string, token?: string): Promise<any> {
    return eventually(async () => {
      const body = await this.paste(id, token);
      expect(body.state).toBe(state);
      return body;
    });
  }

  /** An idempotency key ends with an ID. */
  private replaced(word: string): string {
    const [shown, own] = [...this.replacements].find(([one]) => word.endsWith(one)) ?? [];
    return shown && own ? word.slice(0, -shown.length) + own : word;
  }

  private operation(id: string): any {
    return this.operations.find(({ operationId }) => operationId === id);
  }
}

const waysToOrder: Record<string, (reader: Reader, buyer: string) => Promise<void>> = {
  Queue: async (reader, buyer) => {
    await reader.paste('putQueueEntry', buyer);
    const { reservationId } = await reader.until('getQueueEntry', 'ORDERED', buyer);
    reader.replace(reader.example('getQueueEntry', 200).reservationId, reservationId);
  },
  'First come': async (reader, buyer) => {
    const { token } = await reader.paste('createEntryToken', buyer);
    reader.replace(reader.example('createEntryToken', 200).token, token);
    const { reservationId } = await reader.paste('createReservation', buyer);
    reader.replace(reader.example('createReservation', 202).reservationId, reservationId);
    await reader.until('getReservation', 'ORDERED', buyer);
  },
};

describe('promise: pasting the examples at /docs leads to a paid order', () => {
  let platform: Platform;
  beforeAll(async () => {
    platform = await sharedPlatform();
  });
  afterAll(() => platform?.stop());

  it.each(Object.keys(waysToOrder))('with the sale "%s"', async (kind) => {
    const api = new Api(platform.run);
    const reader = new Reader(api, expectStatus(200, await api.call('GET', '/docs/openapi.json')).paths);
    const logIn = async (changes?: object): Promise<string> =>
      (await reader.paste('loginDeveloper', undefined, changes)).token;
    const [buyer, merchant, approver] = await Promise.all([
      logIn(),
      logIn({ accountId: 'northside', roles: ['merchant'] }),
      logIn({ accountId: 'grace', roles: ['approver'] }),
    ]);

    const shown = reader.example('createSale', 201);
    reader.replace(shown.opensAt, new Date().toISOString());
    reader.replace(shown.closesAt, new Date(Date.now() + 3_600_000).toISOString());
    const sale = await reader.paste('createSale', merchant, kind === 'First come' ? { firstCome: true } : {});
    expect(sale.firstCome ?? false).toBe(kind === 'First come');
    reader.replace(shown.id, sale.id);
    reader.replace(shown.items[0].id, sale.items[0].id);
    await reader.paste('submitSale', merchant);
    await reader.paste('approveSale', approver);
    await reader.until('getSaleStock', 'OPEN');

    await waysToOrder[kind]!(reader, buyer);
    await reader.paste('setRecipient', buyer);
    const { redirectUrl } = await reader.paste('startPayment', buyer);
    expectStatus(202, await api.call('POST', redirectUrl, { body: { outcome: 'capture' } }));
    const { amount, items } = reader.example('getOrder', 200);
    expect(await reader.until('getOrder', 'PAID', buyer)).toMatchObject({ amount, items: [{ title: items[0].title }] });
  });
});
