import { expect } from '@jest/globals';
import { eventually } from '../eventually.js';
import type { RecordsStage } from './records-cases.js';

/** A merchant of its own, so that the webhook gets no events of other tests. */
const merchantId = 'm-cli-events';
const of = `--merchant ${merchantId}`;
/** Nothing listens there, so the webhook refuses every event. */
const url = 'http://127.0.0.1:9/events';

/** The commands for events and webhooks. The cases build on each other. */
export const eventCases = (stage: () => Pick<RecordsStage, 'api' | 'ended'>): Record<string, () => Promise<void>> => ({
  'webhooks add': async () => {
    const { ended } = stage();
    expect((await ended(0, `webhooks add shop ${url} ${of}`)).out).toMatch(/shown only now: whsec_/);
    expect((await ended(0, `webhooks add shop ${url} ${of}`)).out).not.toContain('whsec_');
    expect((await ended(1, `webhooks add shop ${url} --types order.dreamt ${of}`)).err).toContain('INVALID_REQUEST');
  },
  events: async () => {
    const { api, ended } = stage();
    const sale = await api.armedSale([{ quota: 1 }], { merchantId });
    await eventually(async () => expect((await ended(0, `events ${of}`)).out).toContain(sale.id));
    const { items } = (await ended(0, `events --after 0 --limit 1 --json ${of}`)).json();
    expect(items).toMatchObject([{ number: 1 }]);
  },
  'webhooks failures': async () => {
    const { ended } = stage();
    await eventually(async () => expect((await ended(0, `webhooks failures shop ${of}`)).out).toMatch(/^ *1 /m));
    expect((await ended(1, `webhooks failures none ${of}`)).err).toContain('NOT_FOUND');
  },
  'webhooks list': async () => {
    const { out } = await stage().ended(0, `webhooks list ${of}`);
    expect(out).toMatch(new RegExp(`^${merchantId} +shop +${url} `, 'm'));
    expect(out).not.toContain('whsec_');
  },
  'webhooks test': async () => {
    expect((await stage().ended(3, `webhooks test shop ${of}`)).out).toMatch(/^the server did not accept the test/);
  },
  'webhooks again': async () => {
    const { ended } = stage();
    await ended(2, `webhooks again shop ${of}`);
    expect((await ended(0, `webhooks again shop --after 0 ${of}`)).out).toBe('resending all events after 0 to shop\n');
  },
  'webhooks secret': async () => {
    expect((await stage().ended(0, `webhooks secret shop ${of}`)).out).toMatch(
      /whsec_.*\nthe old secret is valid until /,
    );
  },
  'webhooks remove': async () => {
    const { ended } = stage();
    await ended(2, `webhooks remove shop ${of}`);
    expect((await ended(0, `webhooks remove shop --yes ${of}`)).out).toBe('shop will no longer receive events\n');
    await ended(1, `webhooks remove shop --yes ${of}`);
  },
});
