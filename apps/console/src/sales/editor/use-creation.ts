import { useStoredState } from '@floodgate/pages';
import { useState } from 'preact/hooks';
import type { PageProps } from '../../frame/page.js';
import { useAction, type Action } from '../../parts/action.js';
import { useLanguage } from '../../parts/values.js';
import { say } from '../../parts/notice.js';
import { blocks } from '../../spreadsheet/products/check.js';
import { keepWarnings } from '../sale-warnings.js';
import { itemsFrom, type Assortment, type AssortmentChange } from './assortment.js';
import { useEditorTexts } from './editor.texts.js';
import { fieldsOf, formFaults, inCurrency, type FormFaults } from '../terms/sale-form.js';
import type { FormValues } from '../terms/terms.js';
import { refusedCells, useChecked, type CheckedRows } from './use-checked.js';
import { useNewest } from './use-newest.js';

/** The currency of the last sale, for lists that name none. */
const currencyKey = 'floodgate currency';
export const lastCurrency = (): string | null => localStorage.getItem(currencyKey);

/** What somebody has typed for a new sale. */
export interface NewSale {
  assortment: Assortment;
  form: FormValues;
}

/** Keeps a new sale over a reload. @returns the sale, how to replace it, and how to change its products */
export function useNewSale(key: string, nothing: NewSale) {
  const [sale, setSale] = useStoredState(key, nothing);
  const update = useNewest(sale, setSale);
  const change = (next: AssortmentChange): void =>
    update((newest) => ({ ...newest, assortment: typeof next === 'function' ? next(newest.assortment) : next }));
  return [{ ...sale, form: inCurrency(sale.form, sale.assortment.rules.currency) }, setSale, change] as const;
}

export interface Creation extends Pick<Action, 'isBusy' | 'fault'> {
  list: CheckedRows;
  /** What is wrong in the form. Empty until somebody wants to create the sale. */
  formFaults: FormFaults;
  areProductsReady: boolean;
  /** @returns what must be corrected first; null if the sale was created */
  create: () => Promise<'form' | 'products' | 'refused' | null>;
}

/** Creates the draft of a sale. Nothing is sent before `create` is called. */
export function useCreation({ assortment, form }: NewSale, { me, place }: PageProps, onDone: () => void): Creation {
  const t = useEditorTexts();
  const { run, isBusy, fault } = useAction();
  const language = useLanguage();
  const [refused, setRefused] = useState<ReturnType<typeof refusedCells>>([]);
  const [wasTried, setTried] = useState(false);
  const list = useChecked(assortment, refused);
  const { products, faults, isTooLong } = list.checked;
  const areProductsReady = products.size > 0 && !faults.some(blocks) && !isTooLong;
  const found = formFaults(form, Date.now());
  const create: Creation['create'] = async () => {
    setTried(true);
    if (!areProductsReady) return 'products';
    if (Object.keys(found).length > 0) return 'form';
    const items = itemsFrom([...products.values()], form.kind);
    const body = { ...fieldsOf(form), merchantId: me.merchantId, items };
    const answer = keepWarnings(await run('createSale', { body }));
    if (!answer.ok) {
      const cells = refusedCells(answer, list, language);
      setRefused(cells);
      return cells.length > 0 ? 'products' : 'refused';
    }
    localStorage.setItem(currencyKey, items[0]!.price.currency);
    onDone();
    say(t.created);
    place.go([answer.value.id]);
    return null;
  };
  return { list, isBusy, fault, areProductsReady, formFaults: wasTried ? found : {}, create };
}
