import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import type { Me } from '../frame/page.js';
import { useQuery } from '../parts/use-query.js';
import { ErrorMessage } from '../parts/error-message.js';
import { timeText, useLanguage } from '../parts/values.js';
import { CheckList, stateOf, type CheckRow } from './check-list.js';
import { useWarnings } from './sale-warnings.js';
import { useSalesTexts } from './sales-texts.js';
import { shownChecks } from './shown-checks.js';
import { ChangeTable } from './terms/change-table.js';

/**
 * The checks before a sale can open, and the warnings about its last change: first what somebody must do, then the others, which are
 * folded up.
 * @param isChecked false: only the warnings
 */
export function SaleChecks({
  me,
  sale,
  isChecked,
}: {
  me: Me;
  sale: Schemas['Sale'];
  isChecked: boolean;
}): JSX.Element | null {
  const t = useSalesTexts();
  // The platform reruns the checks of an approved sale by itself.
  const pace = sale.state === 'APPROVED' || sale.state === 'ARMED' ? { everyMs: 15_000 } : {};
  const { value, error, reload } = useQuery('getPreflight', isChecked && { path: { id: sale.id } }, pace);
  const rows = shownChecks(me, value?.rows ?? []);
  // The checks are newer than the warnings, except for those about what they do not look at.
  const warned = useWarnings(sale)
    .filter(({ check }) => !rows.some((row) => row.check === check))
    .map((warning): CheckRow => ({ ...warning, ok: true, warning: warning.detail }));
  if (!value && warned.length === 0) return <ErrorMessage error={error} onRetry={reload} />;
  const bad = [...rows.filter((row) => stateOf(row) !== 'good'), ...warned];
  const fine = rows.filter((row) => stateOf(row) === 'good');
  return (
    <section class="card checks" aria-label={t.checks}>
      {bad.length > 0 && (
        <>
          <h2>{t.checksBad(bad.length)}</h2>
          <CheckList rows={bad} />
        </>
      )}
      <ErrorMessage error={error} onRetry={reload} />
      <details hidden={!value}>
        <summary class={bad.length > 0 ? '' : 'is-good'}>
          {bad.length > 0 ? t.otherChecks(fine.length) : t.checksFine}
        </summary>
        <CheckList rows={fine} />
      </details>
    </section>
  );
}

/** What the checks have found, such as missing voucher codes, for a dialog that approves or publishes the sale. */
export function CheckWarnings({ saleId }: { saleId: string }): JSX.Element {
  const { value, error, reload } = useQuery('getPreflight', { path: { id: saleId } });
  // The row `arming` only repeats the others, and alerts and the installation are not about this sale.
  const found =
    value?.rows.filter((row) => stateOf(row) !== 'good' && !['arming', 'alerts', 'installation'].includes(row.check)) ??
    [];
  return (
    <div aria-live="polite" aria-busy={!value && !error}>
      {found.length > 0 && <CheckList rows={found} />}
      <ErrorMessage error={error} onRetry={reload} />
    </div>
  );
}

/** What differs from the version that was rejected, or from the sale that was copied. Nothing if this is a new sale. */
export function SaleChanges({ saleId }: { saleId: string }): JSX.Element | null {
  const t = useSalesTexts();
  const language = useLanguage();
  const { value } = useQuery('getSaleChanges', { path: { id: saleId } });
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
