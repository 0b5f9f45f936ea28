import type { JSX } from 'preact';
import { PictureField } from '../../pictures/picture-field.js';
import { picturesIn, picturesMax } from '../../spreadsheet/products/check.js';
import { optionFields } from '../../spreadsheet/products/product-columns.js';
import { useProductTexts } from './products-texts.js';
import type { ProductProps } from './variant-list.js';
import { typedIn, valuesOf, withText } from './variant-rows.js';

/** The pictures of each colour of a product. They count for all sizes of that colour. */
export function ColourPictures({ option, ...props }: ProductProps & { option: number }): JSX.Element[] {
  const { variants, errorOf, onChange } = props;
  const t = useProductTexts();
  return valuesOf(variants, option).map((colour) => {
    const own = variants.filter((row) => typedIn(row, optionFields[option]!) === colour);
    return (
      <PictureField
        key={colour}
        label={t.picturesOf(colour)}
        error={errorOf(own, ['imageUrl'])}
        urls={own.map(picturesIn).find((urls) => urls.length > 0) ?? []}
        countMax={picturesMax}
        onChange={(urls) =>
          onChange(variants.map((row) => (own.includes(row) ? withText(row, 'imageUrl', urls.join(' ')) : row)))
        }
      />
    );
  });
}
