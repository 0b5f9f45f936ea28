import { productName, type Variants } from '@floodgate/client';
import type { JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { LinkedText } from '../../look/linked-text.js';
import { cartOf } from '../request/cart.js';
import { BuyRow, type Buying } from './buy-row.js';
import { Options } from './options.js';
import { Price } from './price.js';
import { pictured, picturesOf, sizeOptionOf, summaryOf, swatchOptionOf } from './products.js';
import { Stock } from './stock.js';
import { noValue, useVariant } from './use-variant.js';

export interface ProductProps extends Buying {
  variants: Variants;
  pictureBase: string;
}

/** What a product page and a card in a list both show of a product. */
export interface ProductParts {
  title: string;
  /** Those of the picked colour. */
  pictureUrls: string[];
  /** Price and stock. */
  head: JSX.Element;
  /** Options and button. */
  picker: JSX.Element;
  about: JSX.Element[];
}

/** @param isOnly whether it is the only product of the sale */
export function useProduct({ variants, pictureBase, ...buying }: ProductProps, isOnly: boolean): ProductParts {
  const { view, sale, purchase, rows } = buying;
  const { session, state } = purchase;
  const { values, missing, matches, show } = useVariant(variants, rows?.entered[0] ? rows.entered : cartOf(state));
  const [isAsking, setAsking] = useState(false);
  const options = useRef<HTMLDivElement>(null);
  const model = pictured(variants, values);
  const item = missing ? summaryOf(matches) : matches[0];
  const priced = item ?? model ?? variants[0];
  const title = productName(priced);
  const isOver = view.phase === 'ended' && !view.canReserve;
  const askForOption = (): void => {
    setAsking(true);
    options.current?.querySelector<HTMLElement>('.option:not(:has(:checked)) input')?.focus();
  };
  const offer = { item, askForOption: missing ? askForOption : undefined };
  const shownId = item?.id;
  useLayoutEffect(() => void (isOnly && session.choose(shownId || [])), [session, shownId]);
  const askForAnother = (): void => {
    show(new Map(values).set(sizeOptionOf(variants) ?? swatchOptionOf(variants) ?? '', noValue));
    setAsking(true);
    options.current?.querySelector<HTMLElement>('.option:last-child label:not(.out, .absent) input')?.focus();
  };
  // Merchants often describe only one of the variants.
  const description = priced.description ?? variants.find((one) => one.description)?.description;
  const texts = new Set([isOnly && sale.description, description, priced.deliveryNote]);
  return {
    title,
    pictureUrls: model ? picturesOf(model) : isOnly ? (sale.imageUrls ?? []) : [],
    head: (
      <>
        <Price item={priced} sale={sale} isLowest={matches.some(({ price }) => price.amount > priced.price.amount)} />
        {rows ? rows.stock(matches) : !isOver && <Stock item={item} view={purchase.view} />}
      </>
    ),
    picker: (
      <>
        <div ref={options} class="options">
          <Options
            variants={variants}
            values={values}
            onPick={show}
            pictureBase={pictureBase}
            asked={isAsking ? missing : undefined}
            sizeGuideUrl={sale.sizeGuideUrl}
          />
        </div>
        {rows
          ? rows.buy(offer)
          : !isOver && <BuyRow {...buying} {...offer} askForAnother={askForAnother} hasOthers={!isOnly} />}
      </>
    ),
    about: [...texts].flatMap((text) => (text ? <LinkedText text={text} /> : [])),
  };
}
