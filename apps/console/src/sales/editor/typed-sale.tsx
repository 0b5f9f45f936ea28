import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { PageProps } from '../../frame/page.js';
import { Fault } from '../../parts/fault.js';
import { Field } from '../../parts/field.js';
import { useFirstFault } from '../../parts/first-fault.js';
import { useIsUploading } from '../../pictures/use-upload.js';
import { ProductCards } from '../products/product-cards.js';
import { useProductTexts } from '../products/products.texts.js';
import { emptyRow, noAssortment } from './assortment.js';
import { CurrencySelect } from './columns-step.js';
import { useEditorTexts } from './editor.texts.js';
import { emptyForm } from '../terms/sale-form.js';
import { SaleFields } from '../terms/sale-fields.js';
import { lastCurrency, useCreation, useNewSale, type NewSale } from './use-creation.js';

const nothing = (): NewSale => ({
  form: emptyForm,
  assortment: {
    ...noAssortment,
    rows: [{ ...emptyRow(1), card: 1 }],
    rules: { ...noAssortment.rules, currency: lastCurrency() },
  },
});

/** A small sale, typed on one page. */
export function TypedSalePage(props: PageProps): JSX.Element {
  const t = useEditorTexts();
  const [sale, setSale, change] = useNewSale(`console typed sale ${props.me.accountId}`, nothing());
  const { assortment, form } = sale;
  const creation = useCreation(sale, props, () => setSale(nothing()));
  const [tries, setTries] = useState(0);
  useFirstFault(tries);
  const isIncomplete = tries > 0 && (!creation.areProductsReady || Object.keys(creation.formFaults).length > 0);
  const { rules } = assortment;
  return (
    <>
      <div class="head">
        <h1>{t.newSale}</h1>
        <a class="link" href={props.place.link(['new'])}>
          {useProductTexts().fromFile}
        </a>
      </div>
      <h2>{t.products}</h2>
      <div class="currency-field">
        <Field label={t.currency} fault={tries > 0 && rules.currency === null ? t.noCurrency : null}>
          <CurrencySelect
            value={rules.currency}
            onChoose={(currency) => change({ ...assortment, rules: { ...rules, currency } })}
          />
        </Field>
      </div>
      <ProductCards assortment={assortment} {...creation.list} wasTried={tries > 0} onChange={change} />
      <h2>{t.steps.sale}</h2>
      <SaleFields values={form} faults={creation.formFaults} onChange={(next) => setSale({ ...sale, form: next })} />
      <Fault fault={creation.fault} />
      {isIncomplete && <p class="fault">{t.notReady}</p>}
      <div class="row next">
        <button
          class="primary"
          disabled={useIsUploading()}
          aria-busy={creation.isBusy}
          onClick={() => void creation.create().then((missing) => missing && setTries(tries + 1))}
        >
          {t.create}
        </button>
        <small class="promise">{t.createHint}</small>
      </div>
    </>
  );
}
