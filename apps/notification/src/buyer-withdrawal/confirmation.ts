import { orderNumber } from '@floodgate/client';
import type { MessageBody, MessageSettingsView } from '@floodgate/contracts';
import type { SaleFacts } from '../sale/sale.store.js';
import { letterTexts, oneLine, type Letter } from '../tell-buyer/letter.js';
import { confirmationTexts } from './confirmation-texts.js';

/**
 * Confirms a withdrawal with its content, date and time, as article 11a of the EU's Directive 2011/83 asks.
 * @param link the page with the buyer's order, with `{orderId}` and `{saleId}` in it; null: none is configured
 */
export function confirmationOf(
  { saleId, order, withdrawal }: MessageBody<'confirm-buyer-withdrawal'>,
  sale: SaleFacts | undefined,
  { language, timeZone }: MessageSettingsView,
  link: string | null,
): Letter {
  const [t, { goods, names, buttons }] = [confirmationTexts(language), letterTexts(language)];
  const format = { timeZone, dateStyle: 'long', timeStyle: 'long' } as const;
  const at = new Date(withdrawal.declaredAtMs).toLocaleString(language === 'en' ? 'en-GB' : language, format);
  const number = orderNumber(order.rid);
  const titleOf = (itemId: string): string => sale?.goods?.find((one) => one.itemId === itemId)?.title ?? itemId;
  const details = [
    [t.reason, withdrawal.reason],
    [names.sale, sale?.title],
    [names.order, order.reference ? `${order.reference} (${number})` : number],
  ] as const;
  const page = link?.replaceAll('{orderId}', order.rid).replaceAll('{saleId}', saleId);
  return {
    subject: `${t.heading}: ${names.order} ${number}`,
    heading: t.heading,
    sentences: [t.received(number, at), t.next],
    goods: withdrawal.items.map(({ itemId, quantity }) => goods(quantity, oneLine(titleOf(itemId)))),
    details: details.flatMap(([name, value]): Letter['details'] => (value ? [[name, oneLine(value)]] : [])),
    button: page === undefined ? null : { label: buttons.order, link: page },
  };
}
