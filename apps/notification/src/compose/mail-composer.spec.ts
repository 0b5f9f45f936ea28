import { accept } from '@floodgate/contracts';
import { InfrastructureError, RequestError, type RequestClient } from '@floodgate/platform';
import { afterEach, expect, it, jest } from '@jest/globals';
import { sampleRecipient } from '../samples/sample-order.js';
import { pottery, potterySale, shopSettings } from '../support/sample-shops.js';
import type { MailContent } from '../templates/mail-content.js';
import { MailComposer } from './mail-composer.js';
import { OrderLinkClient } from './order-link.client.js';
import { RecipientClient } from './recipient.client.js';
import { ShopClient } from './shop.client.js';

afterEach(() => void jest.restoreAllMocks());

/** As earlier releases have stored it. */
const oldContent: MailContent = {
  subject: 'Paid',
  heading: 'Paid',
  sentences: [],
  goods: ['1 × Mug'],
  details: [['Amount', '€18.00']],
  button: null,
};
const content: MailContent = { ...oldContent, saleId: potterySale.id };
const confirmation: MailContent = {
  ...content,
  seller: { name: 'Former GmbH' },
  terms: { url: 'https://pottery.example/former', textId: 'former' },
  addressOf: 'order-1',
};

/** A composer, and the responses of the other services to it. A request without one times out. */
function setUp() {
  const responses: Record<string, ((request: Record<string, unknown>) => unknown) | undefined> = {
    'get-sale': () => accept({ ...potterySale, merchantId: 'potter' }),
    'find-shop': ({ merchantId }) => ({ shop: merchantId === 'potter' ? pottery : null }),
    'find-terms-text': ({ textId }) => ({ text: `The ${String(textId)} text.` }),
    'get-recipient': ({ rid }) => ({ recipient: rid === 'order-1' ? sampleRecipient : null }),
  };
  const request = jest.fn(async (name: string, request: Record<string, unknown>) => {
    if (responses[name]) return responses[name](request);
    throw Object.create(RequestError.prototype);
  });
  const client = { request } as unknown as RequestClient;
  const composer = new MailComposer(
    new ShopClient(client, { checkoutOf: async () => ({ url: 'https://pottery.example/stored/{orderId}' }) } as never),
    new RecipientClient(client),
    new OrderLinkClient(client),
    shopSettings,
  );
  return { responses, request, compose: (one: MailContent) => composer.compose(one, 'en') };
}

const letTimePass = (): void => void jest.spyOn(performance, 'now').mockReturnValue(performance.now() + 60_000);

it('a confirmation has the seller and the terms of its order, and not the present ones', async () => {
  const { text } = await setUp().compose(confirmation);
  for (const agreed of ['Former GmbH', 'https://pottery.example/former', 'The former text.'])
    expect(text).toContain(agreed);
  for (const present of [pottery.legalName, pottery.termsUrl, '14 days']) expect(text).not.toContain(present);
});

it('a later mail about an order links to the terms of that order, or to none', async () => {
  const { compose } = setUp();
  expect((await compose(content)).text).toContain(pottery.termsUrl);
  const { text } = await compose({ ...content, termsUrl: 'https://pottery.example/former' });
  expect(text).toContain('https://pottery.example/former');
  expect(text).not.toContain(pottery.termsUrl);
  expect((await compose({ ...content, termsUrl: null })).text).not.toContain(pottery.termsUrl);
});

it('a confirmation waits for the text of its terms', async () => {
  const { responses, compose } = setUp();
  responses['find-terms-text'] = undefined;
  await expect(compose(confirmation)).rejects.toThrow(InfrastructureError);
});

it("a winner's email waits for its order link", async () => {
  const { responses, compose } = setUp();
  const link = 'https://sales.example/#/orders?id=order-1';
  const won = { ...content, button: { label: 'Pay now', link }, linkedOrder: 'order-1' };
  await expect(compose(won)).rejects.toThrow(InfrastructureError);
  responses['issue-order-link'] = ({ rid }) => ({ token: `fgo_${String(rid)}` });
  const { text, html } = await compose(won);
  expect(text).toContain(`${link}&key=fgo_order-1\n`);
  expect(html).toContain('key=fgo_order-1"');
  expect(JSON.stringify(won)).not.toContain('fgo_');
});

it("the pay button opens the shop's checkout without a token, even while promotion is down", async () => {
  const { responses, compose } = setUp();
  const button = { label: 'Pay now', link: 'https://sales.example/#/orders?id=S.1' };
  const won = { ...content, button, linkedOrder: 'S.1', orderToPay: 'S.1' };
  responses['issue-order-link'] = () => ({ token: 'fgo_1' });
  responses['find-shop'] = undefined;
  expect((await compose(won)).text).toContain('https://pottery.example/stored/S.1\n');

  responses['find-shop'] = () => ({
    shop: { ...pottery, checkoutUrl: 'https://pottery.example/{saleId}?o={orderId}' },
  });
  letTimePass();
  expect((await compose(won)).text).toContain('https://pottery.example/S?o=S.1\n');
  expect((await compose({ ...content, button })).text).toContain(button.link);

  responses['find-shop'] = () => ({ shop: pottery });
  letTimePass();
  expect((await compose(won)).text).toContain(`${button.link}&key=fgo_1`);
});

it('an email has no pay button if the shop takes the payment and has no checkout link', async () => {
  const { responses, compose } = setUp();
  const button = { label: 'Pay now', link: 'https://sales.example/#/orders?id=S.1' };
  responses['get-sale'] = () => accept({ ...potterySale, merchantId: 'potter', payment: 'shop' });
  const { text } = await compose({ ...content, button, orderToPay: 'S.1' });
  expect(text).toContain("To pay, go to the shop's own checkout.");
  expect(text).not.toContain('Pay now');
});

it('an email warns against forwarding only if its button needs no login', async () => {
  const { responses, compose } = setUp();
  const button = { label: 'Pay now', link: 'https://sales.example/#/orders?id=S.1' };
  const won = { ...content, button, linkedOrder: 'S.1', orderToPay: 'S.1' };
  responses['issue-order-link'] = () => ({ token: 'fgo_1' });
  const { text, html } = await compose(won);
  for (const part of [text, html]) expect(part).toContain('forward this email');
  expect((await compose({ ...content, button })).text).not.toContain('forward');
  responses['find-shop'] = () => ({ shop: { ...pottery, checkoutUrl: 'https://pottery.example/{orderId}' } });
  letTimePass();
  expect((await compose(won)).text).not.toContain('forward');
});

it('the email about what a link saved shows all of it, and waits for it while fulfilment is down', async () => {
  const { responses, compose } = setUp();
  const saved = { ...content, addressOf: undefined, savedRecipientOf: 'order-1' };
  responses['get-recipient'] = undefined;
  await expect(compose(saved)).rejects.toThrow(InfrastructureError);
  responses['get-recipient'] = () => ({ recipient: { ...sampleRecipient, phone: '+49 30 1' } });
  expect((await compose(saved)).text).toContain('Alex Example\nMusterweg 9\n10115 Berlin\nGermany\n+49 30 1');
  responses['get-recipient'] = () => ({ recipient: { name: 'Ben', mail: 'ben@mail.example' } });
  expect((await compose(saved)).text).toContain('Contact details\nBen\nben@mail.example');
});

it('an address that was erased is in no later attempt', async () => {
  const { responses, compose } = setUp();
  expect((await compose(confirmation)).text).toContain('Alex Example\nMusterweg 9\n10115 Berlin\nGermany');
  responses['get-recipient'] = () => ({ recipient: null });
  expect((await compose(confirmation)).text).not.toContain('Musterweg');
});

it('while fulfilment is away, mails leave without the address, and only one waits for the time-out', async () => {
  const { responses, request, compose } = setUp();
  responses['get-recipient'] = undefined;
  await compose(confirmation);
  expect((await compose(confirmation)).text).not.toContain('Musterweg');
  expect(request.mock.calls.filter(([name]) => name === 'get-recipient')).toHaveLength(1);
});

it('the mails of a sale share one request for their look, keep it while promotion is away, and follow a change', async () => {
  const { responses, request, compose } = setUp();
  await Promise.all([compose(content), compose(content)]);
  expect(request.mock.calls.map(([name]) => name)).toEqual(['get-sale', 'find-shop']);
  responses['find-shop'] = undefined;
  letTimePass();
  expect(await compose(content)).toMatchObject({ senderName: pottery.name });
  responses['find-shop'] = () => ({ shop: { name: 'Renamed' } });
  letTimePass();
  expect(await compose(content)).toMatchObject({ senderName: 'Renamed', replyTo: null });
});

it('a mail of an earlier release keeps its goods and details', async () => {
  const { text, html } = await setUp().compose(oldContent);
  for (const part of [text, html]) expect(part).toMatch(/1 × Mug.*Amount.*€18.00/s);
});
