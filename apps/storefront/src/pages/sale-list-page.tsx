import { listSales, type Client, type Refusal, type Result, type SaleSummary } from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { addStyles } from '../look/styles.js';
import { OutdatedBanner } from '../sale/outdated-banner.js';
import { useWords } from '../texts/words.js';
import { pollList } from './poll-list.js';
import { SaleLink } from './sale-link.js';
import { isOpen, isOver } from './sale-phase.js';
import { withCurrentSessions } from './sessions/next-session.js';
import css from './sale-list.css?inline';
import type { Owner } from './shop-frame.js';
import { useClocked } from './use-clocked.js';
import { useSaleListTexts } from './sale-list-texts.js';

addStyles(css);

/**
 * How often the list is loaded again, so that new sales appear. Up to half of this time is added at random, because many pages are opened
 * at the same time.
 */
const lookAgainMs = 20_000;

/** The most that the gateway returns at once. */
const pageOfSales = 100;
const endedShown = 6;

interface Props {
  client: Client;
  /** Lists only the sales of this merchant. */
  merchantId: string | undefined;
  /** Called with the shop's profile if all sales are of one shop. */
  onOwner: (owner: Owner) => void;
}

/** All sales: the next opening first and large, then the open ones, later openings, and the last ended ones. */
export function SaleListPage({ client, merchantId, onOwner }: Props): JSX.Element {
  const { t } = useWords();
  const own = useSaleListTexts();
  const { sales: listed, refusal, cursor, more } = useSales(client, merchantId);
  const all = useClocked(client.clock, listed);
  const sales = all && withCurrentSessions(all);
  const isOneShop = sales !== null && new Set(sales.map((sale) => sale.merchantId)).size === 1;
  const owner: Owner = (isOneShop && sales[0]) || {};
  useEffect(() => {
    // A shop without current sales keeps the header of the page that led here.
    if (sales && (isOneShop || !merchantId)) onOwner(owner);
  }, [JSON.stringify(owner.shop), sales === null]);
  if (!sales && !refusal)
    return (
      <p class="empty" role="status">
        {t.loading}
      </p>
    );
  const open = sales?.filter(isOpen) ?? [];
  const [next, ...later] = sales?.filter((sale) => !isOpen(sale) && !isOver(sale)) ?? [];
  const current = [...(next ? [next] : []), ...open, ...later];
  const ended = sales?.filter(isOver).toReversed().slice(0, endedShown) ?? [];
  return (
    <>
      <h1>{t.sales}</h1>
      <OutdatedBanner refusal={refusal} />
      {sales?.length === 0 && (
        <div class="empty card">
          <h2>{own.noSales}</h2>
          <p>{own.noSalesHint}</p>
        </div>
      )}
      <ul class="sales">
        {current.map((sale, index) => (
          <SaleLink key={sale.id} sale={sale} client={client} isHero={index === 0} />
        ))}
      </ul>
      {ended.length > 0 && (
        <>
          <h2 class="group">{own.ended}</h2>
          <ul class="sales past">
            {ended.map((sale) => (
              <SaleLink key={sale.id} sale={sale} client={client} isHero={false} />
            ))}
          </ul>
        </>
      )}
      {cursor && (
        <button class="more" onClick={more}>
          {t.more}
        </button>
      )}
    </>
  );
}

interface Sales {
  sales: SaleSummary[] | null;
  refusal: Refusal | null;
  /** Where the next page begins; null if there is none. */
  cursor: string | null;
  more: () => void;
}

type SalePage = { items: SaleSummary[]; nextCursor: string | null };

/** Loads pages until one has a sale that has not ended. Ended sales come first, because the list is sorted by opening time. */
async function currentSales(client: Client, merchantId: string | undefined): Promise<Result<SalePage>> {
  const items: SaleSummary[] = [];
  for (let cursor: string | null = null; ;) {
    const page: Result<SalePage> = await listSales(client, cursor, { merchantId, limit: pageOfSales });
    if (!page.ok) return page;
    items.push(...page.value.items);
    cursor = page.value.nextCursor;
    if (cursor === null || !page.value.items.every(isOver)) return { ok: true, value: { items, nextCursor: cursor } };
  }
}

/** Loads the current sales again and again, and further pages when the buyer asks for them. */
function useSales(client: Client, merchantId: string | undefined): Sales {
  const [first, setFirst] = useState<SalePage | null>(null);
  const [rest, setRest] = useState<SalePage | null>(null);
  const [refusal, setRefusal] = useState<Refusal | null>(null);
  const look = async (signal: AbortSignal): Promise<number> => {
    const response = await currentSales(client, merchantId);
    if (signal.aborted) return 0;
    setRefusal(response.ok ? null : response);
    if (response.ok) setFirst(response.value);
    return response.ok ? lookAgainMs : lookAgainMs / 5;
  };
  useEffect(() => pollList(look), [client, merchantId]);
  const cursor = rest ? rest.nextCursor : (first?.nextCursor ?? null);
  const more = async (): Promise<void> => {
    const response = await listSales(client, cursor, { merchantId, limit: pageOfSales });
    setRefusal(response.ok ? null : response);
    if (response.ok)
      setRest({ items: [...(rest?.items ?? []), ...response.value.items], nextCursor: response.value.nextCursor });
  };
  // A sale can move to another page between two requests, so duplicates are removed.
  const sales = first && [...new Map([...(rest?.items ?? []), ...first.items].map((sale) => [sale.id, sale])).values()];
  return { sales, refusal, cursor, more: () => void more() };
}
