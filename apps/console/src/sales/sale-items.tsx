import { formatCount, type Schemas } from '@floodgate/client';
import { productCountOf } from '@floodgate/contracts/products';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { useOverviewTexts } from '../overview/overview-texts.js';
import { List, type Column } from '../parts/list.js';
import { More } from '../parts/more.js';
import { Amount } from '../parts/values.js';
import { smallSizeOf } from '../pictures/thumbnail.js';
import { productLimitOf } from '../spreadsheet/products/check.js';
import { taxRateText } from '../spreadsheet/tax-rate.js';
import { AddCodes } from './add-codes.js';
import type { Shortage } from './code-shortage.js';
import { useOutlookTexts } from './outlook-texts.js';
import { useExtrasTexts } from './products/extras-texts.js';
import { useProductTexts } from './products/products-texts.js';
import { usePullTexts } from './pull/pull-texts.js';
import { ItemContent } from './sale-content.js';
import { useSalesTexts } from './sales-texts.js';
import { useTaxTexts } from './tax-texts.js';

/** More rows appear when somebody asks for them, so that a sale with thousands of products opens quickly. */
const rowsAtFirst = 50;

/** An approver sees the details of so many products without unfolding them. */
const unfoldedMax = 10;

interface Props {
  sale: Schemas['Sale'];
  /** Whether this person may import codes for the vouchers now. */
  mayAddCodes: boolean;
  /** Absent while it is not known whether codes are missing. */
  shortages: readonly Shortage[] | undefined;
  /** The units in stock, by item. Absent before the opening, and while they aren't known. */
  left: ReadonlyMap<string, number> | undefined;
  lastColumn: Column<Schemas['SaleItem']> | false;
}

/** The products of a sale. */
export function SaleItems({ sale, mayAddCodes, shortages, left, lastColumn }: Props): JSX.Element {
  const t = useSalesTexts();
  const { rate } = useTaxTexts();
  const { figures } = useOverviewTexts();
  const [count, setCount] = useState(rowsAtFirst);
  const [voucher, setVoucher] = useState<Schemas['SaleItem'] | null>(null);
  const { items } = sale;
  const hasOldPrices = items.some(({ listPrice }) => listPrice);
  const hasRates = items.some(({ taxRate }) => taxRate !== undefined);
  const hasLimits = items.some(({ perAccount, productLimit }) => perAccount || productLimit);
  const hasCodes = (mayAddCodes || shortages !== undefined) && items.some(({ kind }) => kind === 'voucher');
  const short = new Map(shortages?.[0]?.items.map(({ itemId, units, codes }) => [itemId, units - codes]));
  const isOpen = sale.state === 'SUBMITTED' && items.length <= unfoldedMax;
  return (
    <section class="sale-items" aria-label={t.products}>
      <Heading items={items} />
      <List
        title={t.products}
        rows={items.slice(0, count)}
        idOf={({ id }) => id}
        columns={[
          { title: t.products, show: (item) => <Item item={item} isOpen={isOpen} /> },
          { title: t.price, isNumber: true, show: ({ price }) => <Amount value={price} /> },
          hasOldPrices && {
            title: t.oldPrice,
            isNumber: true,
            show: ({ listPrice }) => listPrice && <Amount value={listPrice} />,
          },
          hasRates && { title: rate, isNumber: true, show: ({ taxRate }) => taxRateText(taxRate) },
          { title: t.units, isNumber: true, show: ({ quota }) => formatCount(quota) },
          left !== undefined && { title: figures.left, isNumber: true, show: ({ id }) => countText(left.get(id)) },
          hasLimits && { title: t.perAccount, isNumber: true, show: (item) => <Limit item={item} /> },
          hasCodes && {
            title: t.codes,
            show: (item) =>
              item.kind === 'voucher' && (
                <span class="row">
                  {shortages && <Supply missing={short.get(item.id)} />}
                  {mayAddCodes && <button onClick={() => setVoucher(item)}>{t.addCodes}</button>}
                </span>
              ),
          },
          lastColumn,
        ]}
      />
      {count < items.length && <More onClick={() => setCount(count * 4)} />}
      {voucher && <AddCodes saleId={sale.id} item={voucher} onClose={() => setVoucher(null)} />}
    </section>
  );
}

const countText = (count: number | undefined): string => (count === undefined ? '–' : formatCount(count));

function Item({ item, isOpen }: { item: Schemas['SaleItem']; isOpen: boolean }): JSX.Element {
  const { extra } = useExtrasTexts();
  const { pulled } = usePullTexts();
  return (
    <span class="item">
      {item.imageUrl && (
        <img srcset={smallSizeOf(item.imageUrl)} src={item.imageUrl} alt="" loading="lazy" width="40" height="40" />
      )}
      <span>
        {item.title} {item.extra && <span class="chip">{extra}</span>}
        {item.pulled && <span class="chip bad">{pulled}</span>}
        <small>{item.skuId}</small>
        <ItemContent item={item} isOpen={isOpen} />
      </span>
    </span>
  );
}

function Heading({ items }: Pick<Schemas['Sale'], 'items'>): JSX.Element {
  const t = useSalesTexts();
  const { variantCount } = useProductTexts();
  const variants = items.filter(({ product }) => product).length;
  return (
    <h2>
      {t.products} ({formatCount(productCountOf(items))}) {variants > 0 && <small>{variantCount(variants)}</small>}
    </h2>
  );
}

function Supply({ missing }: { missing: number | undefined }): JSX.Element {
  const t = useOutlookTexts();
  return missing ? <span class="chip bad">{t.missing(missing)}</span> : <span class="chip good">{t.enough}</span>;
}

/** A variant can have two limits: that of its product, and its own. */
function Limit({ item }: { item: Schemas['SaleItem'] }): JSX.Element {
  const t = useSalesTexts();
  const { product, productLimit, perAccount } = item;
  if (!product) return <>{productLimitOf(item)}</>;
  return (
    <>
      {productLimit && (
        <div>
          {productLimit} <small>{t.allVariants}</small>
        </div>
      )}
      {perAccount && <div>{t.thisVariant(perAccount)}</div>}
    </>
  );
}
