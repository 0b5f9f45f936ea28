import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { addressOf } from '../../frame/place.js';
import { ReasonText, uploadWarnings } from '../../reasons/reason.js';
import { useOutlookTexts } from '../outlook-texts.js';
import { useSalesTexts } from '../sales-texts.js';

const shownMax = 8;

/** What became of the codes of an import. */
export function ImportResult({ result, saleId }: { result: Schemas['CodeImport']; saleId: string }): JSX.Element {
  const more = useOutlookTexts();
  const unnamed = result.invalid - Math.min(result.errors.length, shownMax);
  const t = useSalesTexts();
  return (
    <div class="notice imported" role="status">
      <p>{t.codesAdded(result.added, result.duplicates)}</p>
      {result.invalid > 0 && <p>{t.codesInvalid(result.invalid)}</p>}
      <ul>
        {result.errors.slice(0, shownMax).map(({ line, message, ...keyed }) => (
          <li key={line}>
            {t.line(line)} <ReasonText of={keyed} english={message} />
          </li>
        ))}
        {unnamed > 0 && <li>{more.moreRows(unnamed)}</li>}
        {result.places?.map((place) => (
          <li key={place.itemId}>
            {more.alreadyIn(place.codes, place.saleId === saleId)} {place.skuId && `(${place.skuId}) `}
            {place.saleId !== saleId && <a href={addressOf('sales', [place.saleId])}>{more.toSale}</a>}
          </li>
        ))}
        {result.ignored && <li>{more.ignored(result.ignored.join(more.comma))}</li>}
        {uploadWarnings(result).map((warning) => (
          <li key={warning.english}>
            <ReasonText {...warning} />
          </li>
        ))}
      </ul>
    </div>
  );
}
