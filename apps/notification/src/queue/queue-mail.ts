import type { MessageBody, MessageSettingsView, QueueEntryView } from '@floodgate/contracts';
import type { SaleFacts } from '../sale/sale.store.js';
import { describeUnits } from '../templates/mail-bill.js';
import { mailTexts, type MailContent } from '../templates/mail-content.js';
import { moneyFor, oneLine } from '../templates/mail-formats.js';
import { queueTexts } from '../templates/queue-texts.js';

export type QueueMailKind = MessageBody<'notify-queue'>['kind'];
type Entry = Pick<QueueEntryView, 'items' | 'total' | 'maxTotal'>;

/** Writes the email to a queue entry that has no order. */
export function queueMailOf(
  kind: QueueMailKind,
  { items, total, maxTotal }: Entry,
  sale: SaleFacts,
  { language }: MessageSettingsView,
  saleLink: string,
): MailContent {
  const t = queueTexts(language);
  const { goods, names } = mailTexts(language);
  const money = ({ amount, currency }: Entry['total']): string => moneyFor(amount, currency, language);
  const { heading, sentences } = {
    'queue-price-changed': {
      heading: t.priceChanged,
      sentences: [t.newTotal(money(total), money(maxTotal ?? total)), t.confirmPrice],
    },
    'queue-ended': { heading: t.ended, sentences: [t.noOrder, t.notCharged] },
    'queue-cancelled': { heading: t.cancelled, sentences: [t.queueClosed, t.notCharged] },
  }[kind];
  const title = oneLine(sale.title);
  return {
    saleId: sale.saleId,
    picture: { itemId: items[0]?.itemId ?? null },
    subject: `${heading}: ${title}`,
    heading,
    sentences,
    goods: describeUnits(items, sale).map((item) => goods(item.quantity, item.title)),
    details: [[names.sale, title]],
    button: kind === 'queue-price-changed' ? { label: t.reviewPrice, link: saleLink } : null,
  };
}
