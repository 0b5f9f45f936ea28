import { buyerLanguages, loadLanguage, orderNumber } from '@floodgate/client';
import { beforeAll, describe, expect, it } from '@jest/globals';
import nodemailer from 'nodemailer';
import { parse, type DefaultTreeAdapterTypes as Tree } from 'parse5';
import PostalMime, { type Email } from 'postal-mime';
import { smtpMessageOf } from '../channels/smtp/smtp-message.js';
import type { ComposedMail } from '../compose/compose-mail.js';
import { Settings } from '../settings.js';
import { pottery, potterySale, shopSettings, withText } from '../support/sample-shops.js';
import { sampleKinds, type SampleKind } from './sample-mails.js';
import { sampleMail, type SampleRequest } from './sample-mail.js';
import { sampleOrder } from './sample-order.js';

beforeAll(() => Promise.all(buyerLanguages().map(loadLanguage)));

const readerOf = (language: string) => ({ language, timeZone: 'Europe/Berlin' });
const mailOf = (kind: SampleKind, request: Partial<SampleRequest> = {}, settings = shopSettings): ComposedMail =>
  sampleMail(kind, { shop: pottery, sale: potterySale, reader: readerOf('en'), ...request }, settings);

const from = { name: 'Platform', address: 'mail@sales.example' };
const writer = nodemailer.createTransport({ streamTransport: true, buffer: true, newline: 'windows' });

/** The mail as a mail program reads the bytes that a server gets. */
async function received(mail: ComposedMail): Promise<Email> {
  const { message } = await writer.sendMail(smtpMessageOf({ ...mail, to: 'ann@buyer.example' }, from));
  // RFC 5322, 2.1.1 and 2.2.
  expect((message as Buffer).toString()).not.toMatch(/.{999}|[^\p{ASCII}]/u);
  return PostalMime.parse(message as Buffer);
}

/** The HTML as a browser reads it: its elements with the names of their attributes, its text, and the parser's errors. */
function read(html: string): { elements: string[]; text: string; errors: string[] } {
  const found = { elements: [] as string[], text: '', errors: [] as string[] };
  const visit = (node: Tree.Node): void => {
    if ('value' in node) found.text += node.value;
    if ('attrs' in node) found.elements.push([node.tagName, ...node.attrs.map(({ name }) => name)].join(' '));
    if ('childNodes' in node) node.childNodes.forEach(visit);
  };
  visit(parse(html, { onParseError: ({ code }) => found.errors.push(code) }));
  return found;
}

describe.each(sampleKinds)('the mail %s', (kind) => {
  it.each(buyerLanguages())("is the shop's, and is read without an error: %s", async (language) => {
    const mail = mailOf(kind, { reader: readerOf(language) });
    const { html = '', text = '', ...headers } = await received(mail);
    expect(headers).toMatchObject({
      from: { name: pottery.name, address: from.address },
      replyTo: [{ address: pottery.replyTo }],
      subject: mail.subject,
    });
    expect(read(html).errors).toEqual([]);
    for (const look of ['https://sales.example/pictures/logo.png', pottery.accentColor]) expect(html).toContain(look);
    if (!kind.startsWith('login-')) expect(html).toContain('https://sales.example/pictures/Mug.jpg');
    for (const part of [text, read(html).text]) {
      for (const detail of [pottery.legalName, ...pottery.address, pottery.taxNumber]) expect(part).toContain(detail);
      expect(part).not.toMatch(/undefined|null|NaN|\[object/);
    }
  });

  it("keeps a merchant's text as text, in its headers and its HTML", async () => {
    const markup = `"><img src=x onerror=y>'</title><!-- &amp;`;
    const encoded = '=?UTF-8?Q?decoded?=';
    const { html = '', ...mail } = await received(mailOf(kind, withText(`${markup} ${encoded}\r\nBcc: x@b.example`)));
    const harmless = await received(mailOf(kind, withText('Two\nlines')));
    expect(mail.headers.map(({ key }) => key)).toEqual(harmless.headers.map(({ key }) => key));
    expect(mail.from?.address).toBe(from.address);
    expect(mail.from?.name.replace('\u2060', '')).toBe(`${markup} ${encoded} Bcc: x@b.example`);
    expect(mail.subject).not.toMatch(/ decoded|\n/);
    expect(read(html)).toMatchObject({
      elements: read(harmless.html!).elements,
      text: expect.stringContaining(markup),
      errors: [],
    });
  });
});

it('the confirmation of an order is complete as plain text', () => {
  const id = sampleOrder(potterySale, pottery).paid.rid;
  expect(mailOf('paid').text).toBe(`Order confirmed

Thank you for your order! We’ve received your payment of €89.90.

View order:
https://sales.example/#/orders?id=${id}

Order summary
2 × Mug: €36.00 (€18.00 each)
1 × Teapot: €49.00

Subtotal: €85.00
Shipping: €4.90
Total: €89.90
Includes VAT at 19%: €14.35 (net €75.55, gross €89.90)

Order: ${orderNumber(id)}
Sale: Sample sale
Ordered on: 29 November 2030

Shipping address
Alex Example
Musterweg 9
10115 Berlin
Germany

Terms and right of withdrawal
Our terms (version 2030-11) apply to your order. They explain your right of withdrawal. You can withdraw from a paid order on your order page. The full text is at the end of this email. Please keep it for your records.
Terms: https://pottery.example/terms

Questions? Reply to this email, or write to help@pottery.example.

Seller
Lehmgrube Keramik GmbH
Tonweg 3
01067 Dresden
Tax number: DE123456789

Legal notice: https://pottery.example/imprint
Returns: https://pottery.example/returns
Privacy: https://pottery.example/privacy

Terms of your order

§ 1 Withdrawal

You may withdraw within 14 days.`);
});

it('the HTML of a confirmation says all that its text says', () => {
  const { text, html } = mailOf('paid');
  const shown = read(html).text + html;
  const parts = text.split(/\n|: |:$| \(|\)$/m).filter(Boolean);
  expect(parts.filter((part) => !shown.includes(part))).toEqual([]);
});

it('a mail loads no picture whose address it cannot complete, and no SVG', () => {
  expect(mailOf('paid', {}, new Settings({})).html).not.toContain('<img');
  expect(mailOf('login-code', { shop: { ...pottery, logoUrl: '/logo.svg' } }).html).not.toContain('<img');
});

it('a mail loads uploaded pictures as small files that every mail program shows', () => {
  const url = `/pictures/${'a'.repeat(64)}.avif`;
  const items = potterySale.items.map((item) => ({ ...item, imageUrl: url }));
  const request = { shop: { ...pottery, logoUrl: url }, sale: { ...potterySale, imageUrls: [url], items } };
  const html = sampleKinds.map((kind) => mailOf(kind, request).html).join('');
  const sizes = [...html.matchAll(/\.avif([^"]*)"/g)].map(([, size]) => size);
  expect(new Set(sizes)).toEqual(new Set(['/small.png', '/small.jpg', '/share.jpg']));
});

it('a merchant without a profile and without a sale has mails too', () => {
  for (const kind of sampleKinds)
    expect(mailOf(kind, { shop: null, sale: null })).toMatchObject({ senderName: null, replyTo: null });
});

it('the code for a pickup is a square, whatever the number of cells with the same colour', () => {
  const rows = [...mailOf('to-collect').html.matchAll(/<tr height="5">(.*?)<\/tr>/g)].map(([, row = '']) =>
    [...row.matchAll(/colspan="(\d+)"/g)].reduce((sum, [, span]) => sum + Number(span), 0),
  );
  expect(new Set(rows)).toEqual(new Set([rows.length]));
  expect(rows.length).toBeGreaterThanOrEqual(29);
});
