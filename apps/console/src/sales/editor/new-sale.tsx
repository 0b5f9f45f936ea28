import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { PageProps } from '../../frame/page.js';
import { ErrorMessage } from '../../parts/error-message.js';
import { useFirstError } from '../../parts/first-error.js';
import { say } from '../../parts/toast.js';
import { useIsUploading } from '../../pictures/use-upload.js';
import type { DefaultTerms } from '../../shop/defaults-form.js';
import { useDefaultTerms } from '../../shop/use-default-terms.js';
import { SaleFields } from '../terms/sale-fields.js';
import { errorsIn } from '../terms/sale-form.js';
import { isMapped, type Assortment } from './assortment.js';
import { EarlierSales } from './earlier-sales.js';
import { useEditorTexts } from './editor-texts.js';
import { pageOf, steps, type Page, type Step } from './page-of.js';
import { ProductsStep } from './products-step.js';
import { shapeOf } from './sale-start.js';
import { Steps } from './steps.js';
import { useCreation, type Creation } from './use-creation.js';
import { useNewSale, useTypedSale, type TypedSale } from './use-new-sale.js';

/** A new sale in four short steps. It starts from the shop's defaults, and what was typed survives a reload. */
export function NewSalePage(props: PageProps): JSX.Element {
  const typed = useTypedSale(props.me);
  const [{ form, assortment }] = typed;
  const {
    value: defaults,
    error,
    reload,
  } = useDefaultTerms(props.me, shapeOf(form, assortment?.rules.currency ?? null));
  return defaults ? (
    <NewSale {...props} typed={typed} defaults={defaults} />
  ) : (
    <ErrorMessage error={error} onRetry={reload} />
  );
}

function NewSale({ typed, defaults, ...props }: PageProps & { typed: TypedSale; defaults: DefaultTerms }): JSX.Element {
  const { place } = props;
  const t = useEditorTexts();
  const sale = useNewSale(typed, defaults);
  const { form, assortment } = sale;
  const creation = useCreation(sale, props, sale.clear);
  /** The steps that somebody wanted to leave with errors, once for each attempt. */
  const [tried, setTried] = useState<readonly Step[]>([]);
  const page = pageOf(place.parts[1], assortment);
  const step = steps.find((one) => one === page) ?? 'products';
  const wasTried = tried.includes(step);
  useFirstError(`${page} ${tried.length}`);
  const go = (next: Page): void => place.go(['new', next]);
  const isReady = (one: Step): boolean =>
    one === 'products' ? creation.areProductsReady : Object.keys(errorsIn(one, creation.formErrors)).length === 0;
  const correct = (one: Step): void => {
    setTried([...tried, one]);
    go(one);
  };
  const next = async (): Promise<void> => {
    if (page === 'columns') return go('check');
    const following = steps[steps.indexOf(step) + 1];
    const wrong = [step, ...(following ? [] : steps)].find((one) => !isReady(one));
    if (wrong) correct(wrong);
    else if (following) go(following);
    else if ((await creation.create()) === 'products') correct('products');
  };
  const restart = (): void => {
    const undo = sale.clear();
    setTried([]);
    go('kind');
    say(t.discarded, { undo });
  };
  return (
    <>
      <div class="head">
        <h1>{t.newSale}</h1>
        {sale.isTouched && (
          <button class="link" onClick={restart}>
            {t.discard}
          </button>
        )}
      </div>
      <Steps shown={steps} current={step} page={page} linkOf={(one) => place.link(['new', one])} />
      {page === 'kind' || page === 'details' || page === 'checkout' ? (
        <SaleFields step={page} values={form} errors={wasTried ? creation.formErrors : {}} onChange={sale.setForm} />
      ) : (
        <ProductsStep {...props} page={page} sale={sale} wasTried={wasTried} list={creation.list} />
      )}
      {wasTried && !isReady(step) && page !== 'file' && <p class="fault">{t.notReady}</p>}
      {page !== 'file' && <Next page={page} creation={creation} assortment={assortment} onClick={() => void next()} />}
      {page === 'kind' && <EarlierSales {...props} />}
    </>
  );
}

interface NextProps {
  page: Page;
  creation: Creation;
  assortment: Assortment;
  onClick: () => void;
}

/** The way to the next step, or why it is too early. */
function Next({ page, creation, assortment, onClick }: NextProps): JSX.Element {
  const t = useEditorTexts();
  const isLast = page === 'checkout';
  const isAsking = page === 'columns' || creation.list.checked.errors.some(({ kind }) => kind === 'asked');
  const isBlocked = page === 'columns' ? !isMapped(assortment) : page === 'check' && !creation.areProductsReady;
  return (
    <>
      {isLast && <ErrorMessage error={creation.error} />}
      <div class="row next">
        <button class="primary" disabled={useIsUploading() || isBlocked} aria-busy={creation.isBusy} onClick={onClick}>
          {isLast ? t.create : t.next}
        </button>
        {isBlocked && <small>{isAsking ? t.answerFirst : t.correctFirst}</small>}
        {isLast && <small class="promise">{t.createHint}</small>}
      </div>
    </>
  );
}
