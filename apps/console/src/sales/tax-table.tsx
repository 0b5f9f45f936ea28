import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { Amount } from '../parts/values.js';
import { taxRateText } from '../spreadsheet/tax-rate.js';
import './tax-table.css';
import { useTaxTexts } from './tax.texts.js';

const figures = ['net', 'tax', 'gross'] as const;

/** Net, tax and gross by rate. After a refund, also what was refunded and what is kept. */
export function TaxTable({ rows, currency }: { rows: Schemas['Tax']; currency: string }): JSX.Element {
  const t = useTaxTexts();
  return (
    <table class="tax-table" aria-label={t.title}>
      <thead>
        <tr>
          {(['rate', ...figures] as const).map((name) => (
            <th key={name} scope="col">
              {t[name]}
            </th>
          ))}
        </tr>
      </thead>
      {rows.map((row) => (
        <tbody key={row.rate}>
          {(row.refunded.gross > 0 ? (['charged', 'refunded', 'kept'] as const) : (['charged'] as const)).map(
            (part) => (
              <tr key={part} class={part}>
                <th scope="row">{part !== 'charged' ? t[part] : row.rate === null ? t.none : taxRateText(row.rate)}</th>
                {figures.map((name) => (
                  <td key={name}>
                    {row.rate === null && name !== 'gross' ? (
                      '–'
                    ) : (
                      <Amount value={{ amount: row[part][name], currency }} />
                    )}
                  </td>
                ))}
              </tr>
            ),
          )}
        </tbody>
      ))}
    </table>
  );
}
