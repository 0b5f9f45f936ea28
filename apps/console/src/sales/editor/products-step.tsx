import type { JSX } from 'preact';
import type { PageProps } from '../../frame/page.js';
import { Field } from '../../parts/field.js';
import { say } from '../../parts/toast.js';
import { openFile } from '../../spreadsheet/open-file.js';
import { productHeadings } from '../../spreadsheet/products/product-columns.js';
import type { Encoding, Workbook } from '../../spreadsheet/sheet.js';
import { EarlierProducts } from '../products/earlier-products.js';
import { ExtrasQuestion } from '../products/extras-question.js';
import { ProductCards } from '../products/product-cards.js';
import { useProductTexts } from '../products/products-texts.js';
import { isBlank } from '../products/variant-rows.js';
import { itemTermsOf } from '../terms/sale-form.js';
import { opened } from './assortment.js';
import { BuyersView } from './buyers-view.js';
import { CheckStep } from './check-step.js';
import { CurrencySelect, ProductColumns } from './columns-step.js';
import { useEditorTexts } from './editor-texts.js';
import { FileStep } from './file-step.js';
import type { ProductsPage } from './page-of.js';
import type { CheckedRows } from './use-checked.js';
import type { NewSale } from './use-new-sale.js';

interface Props extends PageProps {
  page: ProductsPage;
  sale: NewSale;
  list: CheckedRows;
  wasTried: boolean;
}

/** The file that was opened last, so that it can be read with another encoding. A reload loses it. */
let source: File | null = null;

/** The products of a new sale. */
export function ProductsStep(props: Props): JSX.Element {
  return props.page === 'products' ? <TypedProducts {...props} /> : <ImportedProducts {...props} />;
}

function TypedProducts({ place, sale, list, wasTried }: Props): JSX.Element {
  const t = useEditorTexts();
  const { assortment, change, newProduct } = sale;
  const { rules } = assortment;
  return (
    <>
      <div class="product-tools">
        <Field label={t.currency} error={wasTried && rules.currency === null ? t.noCurrency : null}>
          <CurrencySelect
            value={rules.currency}
            onChoose={(currency) => change({ ...assortment, rules: { ...rules, currency } })}
          />
        </Field>
        <a class="button" href={place.link(['new', 'file'])}>
          {useProductTexts().fromFile}
        </a>
      </div>
      <EarlierProducts
        kind={itemTermsOf(sale.form).kind}
        assortment={assortment}
        newProduct={newProduct}
        onChange={change}
      />
      <ProductCards {...list} assortment={assortment} wasTried={wasTried} newProduct={newProduct} onChange={change} />
      <ExtrasQuestion {...list} type={sale.form.mode} assortment={assortment} onChange={change} />
    </>
  );
}

function ImportedProducts({ me, place, page, sale, list }: Props): JSX.Element {
  const t = useEditorTexts();
  const { assortment, change } = sale;
  const { file } = assortment;
  /** A sale has typed products or those of one file. */
  const replace = (next: typeof assortment | null, to: ProductsPage): void => {
    if (file || !assortment.rows.every(isBlank)) say(t.replaced, { undo: () => change(assortment) });
    change(next);
    place.go(['new', to]);
  };
  const open = (name: string, workbook: Workbook, opening: File | null): void => {
    source = opening;
    replace(opened(name, workbook), 'columns');
  };
  const readAgain = async (encoding: Encoding): Promise<void> => {
    const workbook = await openFile(source!, { encoding, headings: productHeadings });
    if (typeof workbook !== 'string') change(opened(file!.name, workbook));
  };
  if (page === 'file' || !file)
    return (
      <>
        <FileStep onOpen={open} />
        <p>
          <button class="link" onClick={() => (file ? replace(null, 'products') : place.go(['new', 'products']))}>
            {t.byHand}
          </button>
        </p>
      </>
    );
  return (
    <>
      <p class="row file-links">
        {page === 'check' && <a href={place.link(['new', 'columns'])}>{t.backToColumns}</a>}
        <a href={place.link(['new', 'file'])}>{t.otherFile}</a>
      </p>
      {page === 'columns' ? (
        <ProductColumns
          assortment={assortment}
          file={file}
          list={list}
          onChange={change}
          onEncoding={source?.name === file.name ? (encoding) => void readAgain(encoding) : null}
        />
      ) : (
        <>
          <CheckStep assortment={assortment} {...list} onChange={change} />
          <ExtrasQuestion {...list} type={sale.form.mode} assortment={assortment} onChange={change} />
          <BuyersView me={me} checked={list.checked} />
        </>
      )}
    </>
  );
}
