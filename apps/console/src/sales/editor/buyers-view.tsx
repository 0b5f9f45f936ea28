import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import type { Me } from '../../frame/page.js';
import { useQuery } from '../../parts/use-query.js';
import { ErrorMessage } from '../../parts/error-message.js';
import { useLanguage } from '../../parts/values.js';
import { useShop } from '../../shop/use-shop.js';
import type { Checked } from '../../spreadsheet/products/check.js';
import { previewOfProducts } from '../publish/preview-of.js';
import { Storefront } from '../publish/preview-page.js';
import { useEditorTexts } from './editor-texts.js';
import { firstProducts } from './first-products.js';

/** The first products in the real storefront, before anything is created. */
export function BuyersView({ me, checked }: { me: Me; checked: Checked }): JSX.Element | null {
  const t = useEditorTexts();
  const language = useLanguage();
  const shop = useShop(me);
  const login = useQuery('getLogin', {});
  const items = useMemo(() => firstProducts(checked).flat(), [checked.products]);
  if (items.length === 0) return null;
  return (
    <section class="buyers-view">
      <h2>{t.buyersView}</h2>
      <p>{t.buyersViewHint}</p>
      <ErrorMessage error={shop.error ?? login.error} onRetry={shop.error ? shop.reload : login.reload} />
      {shop.value && login.value && (
        <Storefront
          key={JSON.stringify([items, language])}
          preview={{ ...previewOfProducts(t.newSale, items, shop.value.shop), login: login.value }}
          isPhone={false}
        />
      )}
    </section>
  );
}
