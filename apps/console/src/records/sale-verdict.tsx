import type { JSX } from 'preact';
import type { PageProps } from '../frame/page.js';
import { useQuery } from '../parts/use-query.js';
import { ErrorMessage } from '../parts/error-message.js';
import { List } from '../parts/list.js';
import { Time } from '../parts/values.js';
import { Facts } from '../parts/facts.js';
import { namesOf } from '../result/item-names.js';
import { useRecordsTexts } from './records-texts.js';
import { SaleProof } from './sale-proof.js';

/** The verdict of one sale, and its proof. */
export function SaleVerdict({ place }: PageProps): JSX.Element {
  const t = useRecordsTexts();
  const id = place.parts[1] ?? '';
  const { value: sale } = useQuery('getAdminSale', { path: { id } });
  const { value: audit, error, isLoading, reload } = useQuery('auditSale', { path: { id } });
  const count = (value: number): string => value.toLocaleString();
  const names = namesOf(sale?.items ?? []);
  const nameOf = (itemId: string): string => names.get(itemId)?.name ?? itemId;
  return (
    <>
      <a class="back" href={place.link(['verdicts'])}>
        {t.allSales}
      </a>
      <h2>{sale?.title ?? place.parts[1]}</h2>
      <ErrorMessage error={error} onRetry={reload} />
      {!audit && isLoading && <p class="about">{t.loading}</p>}
      {audit && (
        <>
          <p class={`result ${audit.verdict}`}>{t.sentences[audit.verdict]}</p>
          <Facts
            rows={[
              [t.oversold, count(audit.oversold)],
              [t.lost, count(audit.lost)],
              [t.duplicated, count(audit.duplicated)],
              [t.unexplained, count(audit.unexplained)],
              [t.captured, count(audit.payments.captured)],
              [t.refunded, count(audit.payments.refunded)],
              [t.partlyRefunded, count(audit.payments.partlyRefunded ?? 0)],
              [
                t.exclusions,
                audit.exclusions
                  ? t.exclusionCounts(count(audit.exclusions.total), count(audit.exclusions.afterDraw))
                  : null,
              ],
              [t.asOf, <Time key="asOf" iso={audit.asOf} withSeconds />],
            ]}
          />
          {audit.findings && audit.findings.length > 0 && (
            <section class="card">
              <h2>{t.findings}</h2>
              <ul class="findings quoted">
                {audit.findings.map((finding) => (
                  <li key={finding}>{finding.replaceAll(/[\w-]+/g, nameOf)}</li>
                ))}
              </ul>
            </section>
          )}
          <List
            title={t.items}
            rows={audit.items}
            idOf={({ itemId }) => itemId}
            columns={[
              { title: t.item, show: ({ itemId }) => <span title={itemId}>{nameOf(itemId)}</span> },
              ...(['quota', 'sold', 'held', 'available', 'burned'] as const).map((name) => ({
                title: t[name],
                show: (item: (typeof audit.items)[number]) => count(item[name]),
                isNumber: true,
              })),
            ]}
          />
          <SaleProof key={id} id={id} />
        </>
      )}
    </>
  );
}
