import type { JSX } from 'preact';
import { may, mayForAll } from '../../frame/may.js';
import { useLiveTexts } from '../../live/live-texts.js';
import { SaleWaves } from '../../waves/sale-waves.js';
import { AdjustStock } from '../demand/adjust-stock.js';
import { isShareable } from '../publish/share-sale.js';
import { PullProduct } from '../pull/pull-product.js';
import { SaleItems } from '../sale-items.js';
import { isBeforeOpening, mayAddCodes, running, type SaleProps } from './sale-props.js';

/** What the sale sells, and when its units are released. */
export function ProductsTab({ sale, me, overview, shortage }: SaleProps): JSX.Element {
  const t = useLiveTexts();
  const left = new Map(overview.value?.items.map((item) => [item.itemId, item.left]));
  const mayAdjust = mayForAll(me, 'changeStock') && isShareable(sale);
  // An ended sale still passes its units on to its waitlist, a later session or a copy.
  const mayPull =
    may(me, 'pullProducts', sale) && ['ARMED', ...running, 'ENDED'].includes(sale.state) && !sale.purgedAt;
  return (
    <div class="stack">
      <SaleItems
        sale={sale}
        mayAddCodes={mayAddCodes(me, sale)}
        shortages={shortage.value?.items}
        left={overview.value && !overview.error && !isBeforeOpening(sale) ? left : undefined}
        lastColumn={
          (mayAdjust || mayPull) && {
            title: t.stock,
            show: (item) => (
              <span class="row">
                {mayAdjust && <AdjustStock saleId={sale.id} item={item} left={left.get(item.id)} />}
                {mayPull && <PullProduct key={item.pulled ? 'restore' : 'pull'} sale={sale} item={item} />}
              </span>
            ),
          }
        }
      />
      <SaleWaves sale={sale} me={me} />
    </div>
  );
}
