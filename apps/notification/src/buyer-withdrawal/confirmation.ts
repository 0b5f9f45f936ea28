import { orderNumber } from '@floodgate/client';
import type { MessageBody, MessageSettingsView } from '@floodgate/contracts';
import type { OfferedSale } from '../sale/offer.client.js';
import { describeUnits, listOf } from '../templates/mail-bill.js';
import { oneLine, subjectFor } from '../templates/mail-formats.js';
import { mailTexts, orderDetails, orderPageOf, senderOf, type MailContent } from '../templates/mail-content.js';
import { confirmationTexts } from './confirmation-texts.js';

/**
 * Confirms a withdrawal with its content, date and time, as article 11a of the EU's Directive 2011/83 asks.
 * @param link the page with the buyer's order, with `{orderId}` and `{saleId}` in it; null: none is configured
 */
export function confirmationOf(
  { order, withdrawal }: MessageBody<'confirm-buyer-withdrawal'>,
  sale: OfferedSale | undefined,
  reader: MessageSettingsView,
  link: string | null,
): MailContent {
  const { language, timeZone } = reader;
  const t = confirmationTexts(language);
  const texts = mailTexts(language);
  const format = { timeZone, dateStyle: 'long', timeStyle: 'long' } as const;
  const at = new Date(withdrawal.declaredAtMs).toLocaleString(language === 'en' ? 'en-GB' : language, format);
  const number = orderNumber(order.rid);
  // The confirmation must name every item, so an unknown one gets its id as its title.
  const items = withdrawal.items.map((units) => describeUnits([units], sale)[0] ?? { ...units, title: units.itemId });
  const bill = listOf(items, texts);
  const reason: MailContent['details'] = withdrawal.reason ? [[t.reason, oneLine(withdrawal.reason)]] : [];
  const page = orderPageOf(link, order.rid);
  return {
    ...senderOf(order, sale),
    subject: subjectFor(t.heading, `${texts.names.order} ${number}`, reader),
    heading: t.heading,
    sentences: [t.received(number, at), t.next],
    goods: bill.items.map(({ text }) => text),
    bill,
    details: [...reason, ...orderDetails(order, sale, reader)],
    button: page === null ? null : { label: texts.buttons.order, link: page },
  };
}
