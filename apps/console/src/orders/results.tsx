import { orderNumber } from '@floodgate/client';
import type { JSX } from 'preact';
import { Dialog } from '../parts/confirm.js';
import { Submit } from '../parts/form.js';
import { ReasonText } from '../reasons/reason.js';
import { useOrdersTexts } from './orders-texts.js';
import type { ParcelRow } from './parcels.js';

/** More rows would only make the page slow. Refused ones come first. */
const shownMax = 500;
const ranks = { refused: 0, unchanged: 1, moved: 2 };

/** A refused row may name no order at all, so one from a file is shown as it was written. */
export type ResultRow = ParcelRow & { asWritten?: string };

/** What became of each row. */
export function ResultTable({
  rows,
  withLines = false,
  isPreview = false,
}: {
  rows: readonly ResultRow[];
  withLines?: boolean;
  isPreview?: boolean;
}): JSX.Element {
  const t = useOrdersTexts();
  const sorted = rows.toSorted((a, b) => ranks[a.result] - ranks[b.result] || a.line - b.line);
  return (
    <div class="results" tabIndex={0} role="region" aria-label={t.results}>
      <table>
        <thead>
          <tr>
            {withLines && <th>{t.line}</th>}
            <th>{t.title}</th>
            {withLines && <th>{t.trackingNumber}</th>}
            <th>{t.result}</th>
          </tr>
        </thead>
        <tbody>
          {sorted
            .slice(0, shownMax)
            .map(({ line, orderId, trackingNumber, result, message, warning, asWritten, ...keyed }) => (
              <tr key={`${line} ${orderId}`}>
                {withLines && <td>{line}</td>}
                <td title={orderId}>{(result === 'refused' ? asWritten : undefined) ?? orderNumber(orderId)}</td>
                {withLines && <td>{trackingNumber}</td>}
                <td class={result}>
                  {result === 'refused' ? (
                    <ReasonText of={keyed} english={message ?? ''} />
                  ) : isPreview && result === 'moved' ? (
                    t.canShip
                  ) : (
                    t[result]
                  )}
                  {warning && ' · '}
                  {warning && <ReasonText of={keyed} english={warning} />}
                </td>
              </tr>
            ))}
        </tbody>
      </table>
    </div>
  );
}

export function Results({ rows, onClose }: { rows: readonly ParcelRow[]; onClose: () => void }): JSX.Element {
  const t = useOrdersTexts();
  return (
    <Dialog title={t.results} onClose={onClose}>
      <ResultTable rows={rows} />
      <Submit action={t.close} onClick={onClose} />
    </Dialog>
  );
}
