import { listMyRaffleEntries, type Client, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { addStyles } from '../look/styles.js';
import { titleOf } from '../sale/raffle/outcome.js';
import { useRaffleTexts } from '../sale/raffle/raffle-texts.js';
import { useWords } from '../texts/words.js';
import css from './my-entries.css?inline';
import type { SaleDescription } from './order-sales.js';
import { linkTo } from './route.js';

addStyles(css);

interface Props {
  client: Client;
  page: Schemas['RaffleEntryPage'];
  sales: ReadonlyMap<string, SaleDescription>;
  /** Called with the entries so far, and those of the next page. */
  onMore: (page: Schemas['RaffleEntryPage']) => void;
}

/** The buyer's entries in raffles, each with a link to its raffle. */
export function MyRaffleEntries({ client, page, sales, onMore }: Props): JSX.Element {
  const t = useRaffleTexts();
  const { t: usual, time } = useWords();
  const loadMore = async (): Promise<void> => {
    const response = await listMyRaffleEntries(client, page.nextCursor);
    if (response.ok) onMore({ ...response.value, items: [...page.items, ...response.value.items] });
  };
  return (
    <section class="my-entries">
      <h2>{t.myEntries}</h2>
      <ul>
        {page.items.map((entry) => {
          const sale = sales.get(entry.saleId);
          return (
            <li key={entry.saleId} class="card">
              <h3 dir="auto">{sale?.items.find(({ id }) => id === entry.itemId)?.title ?? time(entry.enteredAt)}</h3>
              <p>{titleOf(entry, t)}</p>
              {entry.state === 'ENTERED' && sale?.entriesCloseAt && (
                <small>{t.closesAt(time(sale.entriesCloseAt))}</small>
              )}
              <a href={linkTo.sale(entry.saleId)} dir="auto">
                {t.showRaffle}
                {sale && `: ${sale.title}`}
              </a>
            </li>
          );
        })}
      </ul>
      {page.nextCursor && (
        <button class="more" onClick={() => void loadMore()}>
          {usual.more}
        </button>
      )}
    </section>
  );
}
