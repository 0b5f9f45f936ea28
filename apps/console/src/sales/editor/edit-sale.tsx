import type { Schemas } from '@floodgate/client';
import { useStoredState } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { PageProps } from '../../frame/page.js';
import { useQuery } from '../../parts/use-query.js';
import { ErrorMessage } from '../../parts/error-message.js';
import { useFirstError } from '../../parts/first-error.js';
import { say } from '../../parts/toast.js';
import { useIsUploading } from '../../pictures/use-upload.js';
import { formOfTerms, type DefaultTerms } from '../../shop/defaults-form.js';
import { useDefaultTerms } from '../../shop/use-default-terms.js';
import { blocks } from '../../spreadsheet/products/check.js';
import { ChangeReview } from '../consequences/change-review.js';
import { ExtrasQuestion } from '../products/extras-question.js';
import { cardsAtOnce, ProductCards } from '../products/product-cards.js';
import { useProductTexts } from '../products/products-texts.js';
import { productsOf } from '../products/variant-rows.js';
import type { SaleType } from '../terms/form-field.js';
import { ChangeRulesBanner, WithChangeRules } from '../terms/change-rules.js';
import { useTermTexts, wordFor } from '../terms/terms-texts.js';
import { commonTaxRate, noAssortment, rowsOfItems, type AssortmentChange } from './assortment.js';
import { CheckStep } from './check-step.js';
import { useEditorTexts } from './editor-texts.js';
import { changedFields, errorsIn, formErrors, formOf } from '../terms/sale-form.js';
import { isItemsChanged, type Conflict, type SaleEdit } from './sale-edit.js';
import { SaleFields } from '../terms/sale-fields.js';
import type { Step } from './page-of.js';
import { Steps } from './steps.js';
import { useChecked } from './use-checked.js';
import { useNewest } from './use-newest.js';
import { useSaving } from './use-saving.js';

type Sale = Schemas['Sale'];

/** A sale keeps its kind. */
const steps = ['products', 'details', 'checkout'] as const satisfies Step[];

const unchanged = (sale: Sale, defaults: DefaultTerms): SaleEdit => ({
  opened: sale,
  form: formOf(sale, formOfTerms(defaults)),
  assortment: {
    ...noAssortment,
    rows: rowsOfItems(sale.items),
    rules: {
      ...noAssortment.rules,
      currency: sale.items[0]!.price.currency,
      taxRate: commonTaxRate(sale.items),
      ...(sale.items.some(({ price }) => price.amount === 0) && { isFree: true }),
    },
  },
});

/** Changes a sale. What was typed survives a reload, and also a change of the same sale by somebody else. */
export function EditSalePage({ id, ...props }: PageProps & { id: string }): JSX.Element {
  const { value, error, reload, isLoading } = useQuery('getAdminSale', { path: { id } });
  const [edit, setEdit] = useStoredState<SaleEdit | null>(`console sale edit ${props.me.accountId} ${id}`, null);
  // A draft can become another type of sale, whose fields start from their defaults.
  const defaults = useDefaultTerms(props.me);
  if (!edit && !defaults.value) return <ErrorMessage error={defaults.error} onRetry={defaults.reload} />;
  if (!edit && (!value || isLoading)) return <ErrorMessage error={error} onRetry={reload} />;
  // A form that an earlier release has kept lacks the newer fields.
  const kept = edit && { ...edit, form: { ...formOf(edit.opened), ...edit.form } };
  const shown = kept ?? unchanged(value!, defaults.value!);
  return (
    <WithChangeRules sale={value ?? shown.opened}>
      <Editor {...props} edit={shown} isTouched={edit !== null} onChange={setEdit} />
    </WithChangeRules>
  );
}

interface EditorProps extends PageProps {
  edit: SaleEdit;
  isTouched: boolean;
  /** @param edit null: nothing is changed */
  onChange: (edit: SaleEdit | null) => void;
}

function Editor({ place, edit, isTouched, onChange }: EditorProps): JSX.Element {
  const t = useEditorTexts();
  const { opened, form, assortment } = edit;
  const { rows, checked } = useChecked(assortment);
  const { review, ...saving } = useSaving(edit, [...checked.products.values()]);
  const [tries, setTries] = useState(0);
  const step = steps.find((one) => one === place.parts[2]) ?? 'products';
  useFirstError(`${step} ${tries}`);
  const wasTried = tries > 0;
  const errors = formErrors(form, Date.now(), Date.parse(opened.opensAt) < Date.now());
  const areProductsWrong = checked.errors.some(blocks) || checked.products.size === 0;
  const wrong = steps.filter((one) =>
    one === 'products' ? areProductsWrong : Object.keys(errorsIn(one, errors)).length > 0,
  );
  const isReady = wrong.length === 0;
  const isChanged = isItemsChanged(edit) || (isReady && Object.keys(changedFields(formOf(opened), form)).length > 0);
  const update = useNewest<SaleEdit | null>(isTouched ? edit : null, onChange);
  const change = (next: AssortmentChange): void =>
    update((newest) => {
      if (typeof next !== 'function') return { ...edit, assortment: next };
      return newest && { ...newest, assortment: next(newest.assortment) };
    });
  const leave = (): void => {
    onChange(null);
    place.go([opened.id]);
  };
  const save = async (...how: Parameters<typeof saving.save>): Promise<void> => {
    setTries(tries + 1);
    if (!isReady) return place.go([opened.id, 'edit', wrong.includes(step) ? step : wrong[0]!]);
    const saved = await saving.save(...how);
    if (!saved) return;
    say(saved.proposal ? t.savedToApprove : t.saved);
    leave();
  };
  return (
    <>
      <div class="head">
        <h1>{t.change(opened.title)}</h1>
        {isTouched && (
          <button class="link" onClick={leave}>
            {t.takeTheirs}
          </button>
        )}
      </div>
      {saving.conflict && (
        <ConflictBanner conflict={saving.conflict} onKeep={(theirs) => void save(theirs)} onDrop={leave} />
      )}
      <ChangeRulesBanner />
      <Steps shown={steps} current={step} linkOf={(one) => place.link([opened.id, 'edit', one])} />
      {step === 'products' ? (
        <Products {...{ assortment, rows, checked }} type={form.mode} wasTried={wasTried} onChange={change} />
      ) : (
        <SaleFields
          step={step}
          values={form}
          errors={wasTried ? errors : {}}
          isNew={false}
          onChange={(next) => onChange({ ...edit, form: next })}
        />
      )}
      <ErrorMessage error={saving.error} />
      {wasTried && !isReady && <p class="fault">{t.notReady}</p>}
      <Save isUnchanged={!isChanged && isReady} isBusy={saving.isBusy} onClick={() => void save(opened)} />
      {review && <ChangeReview {...review} isBusy={saving.isBusy} save={save} onClose={saving.forget} />}
    </>
  );
}

function Save({
  isUnchanged,
  isBusy,
  onClick,
}: {
  isUnchanged: boolean;
  isBusy: boolean;
  onClick: () => void;
}): JSX.Element {
  const t = useEditorTexts();
  return (
    <div class="row next">
      <button class="primary" disabled={useIsUploading() || isUnchanged} aria-busy={isBusy} onClick={onClick}>
        {t.save}
      </button>
      {isUnchanged && <small>{t.nothingChanged}</small>}
    </div>
  );
}

/** A few products are cards, and many are a table. */
function Products({ wasTried, type, ...list }: Parameters<typeof ProductCards>[0] & { type: SaleType }): JSX.Element {
  const words = useProductTexts();
  const [isTable, setTable] = useState(() => productsOf(list.rows).size > cardsAtOnce);
  return (
    <>
      <p>
        <button class="link" onClick={() => setTable(!isTable)}>
          {isTable ? words.asCards : words.asTable}
        </button>
      </p>
      {isTable ? <CheckStep {...list} /> : <ProductCards {...list} wasTried={wasTried} />}
      <ExtrasQuestion {...list} type={type} />
    </>
  );
}

interface ConflictProps {
  conflict: Conflict;
  onKeep: (theirs: Sale) => void;
  onDrop: () => void;
}

/** Says what another person has changed, and lets this person decide. */
function ConflictBanner({ conflict: { theirs, fields, both }, onKeep, onDrop }: ConflictProps): JSX.Element {
  const t = useEditorTexts();
  const words = useTermTexts();
  const namesOf = (list: string[]): string => list.map((field) => wordFor(words.fields, field)).join(', ');
  return (
    <section class="notice warn conflict" role="alert">
      <h2>{t.conflict}</h2>
      <p>{t.conflictHint(namesOf(fields))}</p>
      {both.length > 0 && <p>{t.bothChanged(namesOf(both))}</p>}
      <div class="row">
        <button class="primary" onClick={() => onKeep(theirs)}>
          {t.saveMine}
        </button>
        <button onClick={onDrop}>{t.takeTheirs}</button>
      </div>
    </section>
  );
}
