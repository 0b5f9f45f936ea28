import type { Sale, SaleView, ServerClock } from '@floodgate/client';
import type { JSX } from 'preact';
import { useWords } from '../texts/words.js';
import { productLimitOf } from './limits.js';
import { isOneProduct } from './product/products.js';
import { SaleFacts } from './sale-facts.js';

interface Props {
  sale: Sale;
  view: SaleView;
  clock: ServerClock;
}

/** The limit, the time to pay and the shipping; afterwards, when the sale has ended. */
export function SaleTerms({ sale, view, clock }: Props): JSX.Element | null {
  const { t, time, duration } = useWords();
  if (view.phase === 'ended')
    return Date.parse(sale.closesAt) <= clock.now() ? <p class="facts">{t.endedAt(time(sale.closesAt))}</p> : null;
  const ofProduct = isOneProduct(sale.items) && sale.items[0] ? productLimitOf(sale.items[0]) : Infinity;
  const limit = Math.min(sale.limits.perAccount ?? Infinity, ofProduct);
  const { paymentWindowSeconds: short, winnersWindowSeconds: long = 0 } = sale;
  // Beside "Sold out", the time to pay would read as the time until units return.
  const isSoldOut = sale.firstCome && sale.items.every(({ soldOut }) => soldOut);
  const terms = [
    sale.firstCome && t.firstCome,
    limit < Infinity && t.perAccount(limit),
    sale.onePerHousehold && t.oneHousehold,
    sale.oneSessionPerBuyer && t.oneSession,
    !isSoldOut &&
      sale.payment !== 'at-pickup' &&
      (long > short ? t.payWithinEither(duration(short), duration(long)) : t.payWithin(duration(short))),
  ];
  return <SaleFacts sale={sale} terms={terms} />;
}
