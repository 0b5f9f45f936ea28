import { isRaffle } from '@floodgate/client';
import { useStoredState } from '@floodgate/pages';
import { useMemo } from 'preact/hooks';
import type { Me } from '../../frame/page.js';
import { keysOf } from '../../parts/keys-of.js';
import type { DefaultTerms } from '../../shop/defaults-form.js';
import type { ProductRow } from '../../spreadsheet/products/product-rows.js';
import type { FormValues } from '../terms/terms.js';
import type { Assortment, AssortmentChange } from './assortment.js';
import { firstProducts, formFrom, newProductOf, rulesFrom } from './sale-start.js';
import { lastCurrency } from './use-creation.js';
import { useNewest } from './use-newest.js';

/** What somebody has typed. All other fields follow the shop's defaults, also if those change meanwhile. */
interface Typed {
  form: Partial<FormValues>;
  assortment: Assortment | null;
}

const nothing: Typed = { form: {}, assortment: null };

export interface NewSale {
  form: FormValues;
  defaults: DefaultTerms;
  assortment: Assortment;
  newProduct: ProductRow['values'];
  isTouched: boolean;
  setForm: (form: FormValues) => void;
  /** @param change null: one empty product */
  change: (change: AssortmentChange | null) => void;
  /** @returns its undo */
  clear: () => () => void;
}

export type TypedSale = readonly [Typed, (typed: Typed) => void];

/** Keeps a new sale over a reload. */
export const useTypedSale = (me: Me): TypedSale => useStoredState(`console new sale ${me.accountId}`, nothing);

export function useNewSale([typed, setTyped]: TypedSale, terms: DefaultTerms): NewSale {
  const defaults = isRaffle({ mode: typed.form.mode ?? 'race' }) ? terms.raffle : terms.queue;
  const update = useNewest(typed, setTyped);
  const completed = (kept: Assortment | null): Assortment => {
    const products = kept ?? firstProducts(defaults, lastCurrency());
    return { ...products, rules: rulesFrom(defaults, products) };
  };
  const assortment = useMemo(() => completed(typed.assortment), [typed.assortment, defaults]);
  const form = formFrom(terms, typed.form, assortment.rules.currency);
  return {
    form,
    defaults: terms,
    assortment,
    newProduct: newProductOf(defaults),
    isTouched: typed.assortment !== null || Object.keys(typed.form).length > 0,
    setForm: (next) => {
      const changed = keysOf(next).filter((name) => next[name] !== form[name]);
      // What buyers were asked for in another kind of sale no longer fits.
      const { recipient: _recipient, ...others } = typed.form;
      const kept = changed.includes('kind') ? others : typed.form;
      setTyped({ ...typed, form: { ...kept, ...Object.fromEntries(changed.map((name) => [name, next[name]])) } });
    },
    change: (next) =>
      update((newest) => ({
        ...newest,
        assortment: typeof next === 'function' ? next(completed(newest.assortment)) : next,
      })),
    clear: () => {
      setTyped(nothing);
      return () => setTyped(typed);
    },
  };
}
