import { formatCount, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { List } from '../parts/list.js';
import { More } from '../parts/more.js';
import { Amount } from '../parts/values.js';
import { taxRateText } from '../spreadsheet/tax-rate.js';
import { AddCodes } from './add-codes.js';
import { useSalesTexts } from './sales.texts.js';
import { useTaxTexts } from './tax.texts.js';

/** More rows appear when somebody asks for them, so that a sale with thousands of products opens quickly. */
const rowsAtFirst = 50;

/** The products of a sale. @param mayAddCodes whether this person may import codes for the vouchers now */
export function SaleItems({ sale, mayAddCodes }: { sale: Schemas['Sale']; mayAddCodes: boolean }): JSX.Element {
  const t = useSalesTexts();
  const { rate } = useTaxTexts();
  const [count, setCount] = useState(rowsAtFirst);
  const [voucher, setVoucher] = useState<Schemas['SaleItem'] | null>(null);
  const { items } = sale;
  const hasOldPrices = items.some(({ listPrice }) => listPrice);
  const hasRates = items.some(({ taxRate }) => taxRate !== undefined);
  const hasLimits = items.some(({ perAccount }) => perAccount);
  const hasCodes = mayAddCodes && items.some(({ kind }) => kind === 'voucher');
  return (
    <section class="sale-items" aria-label={t.products}>
      <h2>
        {t.products} <small>{formatCount(items.length)}</small>
      </h2>
      <List
        title={t.products}
        rows={items.slice(0, count)}
        idOf={({ id }) => id}
        columns={[
          {
            title: t.products,
            show: (item) => (
              <span class="item">
                {item.imageUrl && <img src={item.imageUrl} alt="" loading="lazy" width="40" height="40" />}
                <span>
                  {item.title}
                  <small>{item.skuId}</small>
                </span>
              </span>
            ),
          },
          { title: t.price, isNumber: true, show: ({ price }) => <Amount value={price} /> },
          hasOldPrices && {
            title: t.oldPrice,
            isNumber: true,
            show: ({ listPrice }) => listPrice && <Amount value={listPrice} />,
          },
          hasRates && { title: rate, isNumber: true, show: ({ taxRate }) => taxRateText(taxRate) },
          { title: t.units, isNumber: true, show: ({ quota }) => formatCount(quota) },
          hasLimits && { title: t.perAccount, isNumber: true, show: ({ perAccount }) => perAccount },
          hasCodes && {
            title: t.codes,
            show: (item) => item.kind === 'voucher' && <button onClick={() => setVoucher(item)}>{t.addCodes}</button>,
          },
        ]}
      />
      {count < items.length && <More onClick={() => setCount(count * 4)} />}
      {voucher && <AddCodes saleId={sale.id} item={voucher} onClose={() => setVoucher(null)} />}
    </section>
  );
}
