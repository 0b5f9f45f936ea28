import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { PageProps } from '../../frame/page.js';
import { Fault } from '../../parts/fault.js';
import { Field } from '../../parts/field.js';
import { emptyRow, noAssortment } from './assortment.js';
import { CheckStep } from './check-step.js';
import { CurrencySelect } from './columns-step.js';
import { useEditorTexts } from './editor.texts.js';
import { emptyForm } from '../terms/sale-form.js';
import { SaleFields } from '../terms/sale-fields.js';
import { lastCurrency, useCreation, useNewSale, type NewSale } from './use-creation.js';

const rowsAtFirst = 3;

const nothing = (): NewSale => ({
  form: emptyForm,
  assortment: {
    ...noAssortment,
    rows: Array.from({ length: rowsAtFirst }, (_, at) => emptyRow(at + 1)),
    rules: { ...noAssortment.rules, currency: lastCurrency() },
  },
});

/** A small sale, typed on one page. */
export function TypedSalePage(props: PageProps): JSX.Element {
  const t = useEditorTexts();
  const [sale, setSale, change] = useNewSale(`console typed sale ${props.me.accountId}`, nothing());
  const { assortment, form } = sale;
  const creation = useCreation(sale, props, () => setSale(nothing()));
  const [wanted, setWanted] = useState<string | null>(null);
  const { rules } = assortment;
  return (
    <>
      <h1>{t.newSale}</h1>
      <SaleFields values={form} faults={creation.formFaults} onChange={(next) => setSale({ ...sale, form: next })} />
      <h2>{t.products}</h2>
      <Field label={t.currency} fault={wanted && rules.currency === null ? t.noCurrency : null}>
        <CurrencySelect
          value={rules.currency}
          onChoose={(currency) => change({ ...assortment, rules: { ...rules, currency } })}
        />
      </Field>
      <CheckStep isForm assortment={assortment} {...creation.list} onChange={change} />
      <Fault fault={creation.fault} />
      {wanted && <p class="fault">{t.notReady}</p>}
      <div class="row next">
        <button
          class="primary"
          aria-busy={creation.isBusy}
          onClick={() => void creation.create().then((missing) => setWanted(missing === 'refused' ? null : missing))}
        >
          {t.create}
        </button>
        <small class="promise">{t.createHint}</small>
      </div>
    </>
  );
}
