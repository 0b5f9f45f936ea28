import type { MessageSettingsView, Prospects } from '@floodgate/contracts';
import type { SaleFacts } from '../../sale/sale.store.js';
import { describeUnits } from '../../templates/mail-bill.js';
import { mailTexts, type MailContent } from '../../templates/mail-content.js';
import { oneLine, subjectFor, timeFor } from '../../templates/mail-formats.js';
import { entryLink } from '../../templates/entry-link.js';
import { waitlistTexts } from './waitlist-texts.js';

const alternativesMax = 8;

/** Whether the email says that the buyer will only hear more if they win. */
export const isFinal = ({ chance }: Prospects): boolean => chance !== 'some';

/** Writes the email to a buyer whose item has sold out. */
export function waitlistMailOf(
  prospects: Prospects,
  sale: SaleFacts,
  reader: MessageSettingsView,
  saleLink: string,
): MailContent {
  const t = waitlistTexts(reader.language);
  const { goods, names } = mailTexts(reader.language);
  const title = oneLine(sale.title);
  const heading = isFinal(prospects) ? t.missed : t.waitlisted;
  const count = (value: number): string => value.toLocaleString(reader.language);
  const standings = prospects.missing.map((item) => {
    const { free, quantity, ahead, unpaid, nextWaveAtMs } = item;
    const name = describeUnits([item], sale)[0]?.title ?? title;
    return t.paragraph([
      free > 0 && free < quantity ? t.tooFew(name) : t.soldOut(name),
      ahead === 0 ? t.first : t.behind(count(ahead)),
      ...(unpaid > 0 ? [t.unpaid(count(unpaid))] : []),
      ...(nextWaveAtMs === null ? [] : [t.nextWave(timeFor(nextWaveAtMs, reader))]),
    ]);
  });
  const others = alternativesOf(prospects, sale);
  return {
    saleId: sale.saleId,
    picture: { itemId: prospects.missing[0]!.itemId },
    subject: subjectFor(heading, title, reader),
    heading,
    sentences: [
      ...standings,
      t.paragraph([t.chances[prospects.chance], isFinal(prospects) ? t.onlyIfWon : t.eitherWay, t.notCharged]),
      ...(others.length > 0 ? [t.available(others.slice(0, alternativesMax), others.length > alternativesMax)] : []),
    ],
    goods: describeUnits(prospects.items, sale).map((item) => goods(item.quantity, item.title)),
    details: [[names.sale, title]],
    button: { label: others.length > 0 ? t.seeAvailable : t.seePosition, link: entryLink(saleLink, sale.saleId) },
  };
}

/** The titles of the missing products' other variants. Items that belong to no product count as variants of each other. */
function alternativesOf({ missing, availableItemIds }: Prospects, { goods }: SaleFacts): string[] {
  const byId = new Map(goods?.map((item) => [item.itemId, item]));
  const products = new Set(missing.map(({ itemId }) => byId.get(itemId)?.product));
  const available = availableItemIds.flatMap((itemId) => byId.get(itemId) ?? []);
  return available.filter(({ product }) => products.has(product)).map(({ title }) => oneLine(title));
}
