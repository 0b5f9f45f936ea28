import type { Schemas } from '@floodgate/client';
import { countryName } from '@floodgate/contracts/address';
import type { JSX } from 'preact';
import { Amount, useLanguage } from '../parts/values.js';
import { taxRateText } from '../spreadsheet/tax-rate.js';
import './tax-table.css';
import { useTaxTexts } from './tax-texts.js';

const figures = ['net', 'tax', 'gross'] as const;

/** Net, tax and gross by rate. After a refund, also what was refunded and what is kept. */
export function TaxTable({ rows, currency }: { rows: Schemas['Tax']; currency: string }): JSX.Element {
  const t = useTaxTexts();
  const language = useLanguage();
  const nameOf = ({ rate, country }: Schemas['TaxRow']): string =>
    rate === null ? t.none : taxRateText(rate) + (country ? ` · ${countryName(country, language)}` : '');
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
        <tbody key={nameOf(row)}>
          {(row.refunded.gross > 0 ? (['charged', 'refunded', 'kept'] as const) : (['charged'] as const)).map(
            (part) => (
              <tr key={part} class={part}>
                <th scope="row">{part === 'charged' ? nameOf(row) : t[part]}</th>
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
