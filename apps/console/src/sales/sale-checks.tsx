import type { JSX } from 'preact';
import { useAnswer } from '../parts/answer.js';
import { Fault } from '../parts/fault.js';
import { timeText, useLanguage } from '../parts/values.js';
import { CheckList, stateOf } from './check-list.js';
import { useSalesTexts } from './sales.texts.js';
import { ChangeTable } from './terms/change-table.js';

/** The checks before a sale can open: first what somebody must do, then the others, which are folded up. */
export function SaleChecks({ saleId }: { saleId: string }): JSX.Element | null {
  const t = useSalesTexts();
  const { value, fault, reload } = useAnswer('getPreflight', { path: { id: saleId } });
  if (!value) return <Fault fault={fault} onRetry={reload} />;
  const bad = value.rows.filter((row) => stateOf(row) !== 'good');
  const fine = value.rows.filter((row) => stateOf(row) === 'good');
  return (
    <section class="card checks" aria-label={t.checks}>
      {bad.length > 0 && (
        <>
          <h2>{t.checksBad(bad.length)}</h2>
          <CheckList rows={bad} />
        </>
      )}
      <details>
        <summary class={bad.length > 0 ? '' : 'is-good'}>
          {bad.length > 0 ? t.otherChecks(fine.length) : t.checksFine}
        </summary>
        <CheckList rows={fine} />
      </details>
    </section>
  );
}

/** What differs from the version that was rejected, or from the sale that was copied. Nothing if this is a new sale. */
export function SaleChanges({ saleId }: { saleId: string }): JSX.Element | null {
  const t = useSalesTexts();
  const language = useLanguage();
  const { value } = useAnswer('getSaleChanges', { path: { id: saleId } });
  if (!value?.since) return null;
  const { kind, at, title } = value.since;
  return (
    <section aria-label={t.changes} class="changes">
      <h2>{t.changes}</h2>
      <p>{kind === 'copied' ? t.sinceCopied(title) : t.sinceRejected(timeText(at, language))}</p>
      {value.changes.length === 0 ? <p>{t.noChanges}</p> : <ChangeTable changes={value.changes} />}
      {value.more > 0 && <p>{t.moreChanges(value.more)}</p>}
    </section>
  );
}
