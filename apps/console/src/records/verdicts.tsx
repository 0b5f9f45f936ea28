import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { call } from '../frame/api.js';
import type { PageProps } from '../frame/page.js';
import { useQuery } from '../parts/use-query.js';
import { Empty } from '../parts/empty.js';
import { ErrorMessage } from '../parts/error-message.js';
import { List } from '../parts/list.js';
import { Time } from '../parts/values.js';
import { useRecordsTexts } from './records-texts.js';
import { SaleVerdict } from './sale-verdict.js';

type Sale = Schemas['SaleSummary'];
type Verdict = Schemas['Audit']['verdict'];

/** The last sales. A verdict reads all orders of its sale, so there are few. */
const query = { state: 'ENDED', brief: true, limit: 10 } as const;
/** An audit of a large sale takes seconds. */
const patienceMs = 60_000;

export function Verdicts(props: PageProps): JSX.Element {
  return props.place.parts[1] ? <SaleVerdict {...props} /> : <LastSales {...props} />;
}

function LastSales({ place }: PageProps): JSX.Element {
  const t = useRecordsTexts();
  const { value, error, reload } = useQuery('listAdminSales', { query });
  const verdicts = useVerdicts(value?.items ?? []);
  return (
    <>
      <ErrorMessage error={error} onRetry={reload} />
      <List
        title={t.verdicts}
        rows={value?.items}
        empty={<Empty>{t.noSales}</Empty>}
        idOf={({ id }) => id}
        linkOf={({ id }) => place.link(['verdicts', id])}
        columns={[
          { title: t.sale, show: ({ title }) => title },
          { title: t.ended, show: ({ endedAt, closesAt }) => <Time iso={endedAt ?? closesAt} /> },
          { title: t.verdict, show: ({ id }) => <VerdictChip verdict={verdicts.get(id)} /> },
        ]}
      />
    </>
  );
}

function VerdictChip({ verdict }: { verdict: Verdict | null | undefined }): JSX.Element {
  const t = useRecordsTexts();
  if (verdict === undefined) return <small>{t.loading}</small>;
  if (verdict === null) return <small>{t.noVerdict}</small>;
  return <span class={`chip ${{ clean: 'good', broken: 'bad', unknown: 'warn' }[verdict]}`}>{t.names[verdict]}</span>;
}

/** Requests one verdict after the other, so that an auditor does not slow down a sale that is open now. Null: it could not be made. */
function useVerdicts(sales: readonly Sale[]): ReadonlyMap<string, Verdict | null> {
  const [verdicts, setVerdicts] = useState<ReadonlyMap<string, Verdict | null>>(new Map());
  const ids = sales.map(({ id }) => id).join(' ');
  useEffect(() => {
    const stop = new AbortController();
    const load = async (): Promise<void> => {
      for (const id of ids.split(' ').filter(Boolean)) {
        const response = await call('auditSale', { path: { id } }, { signal: stop.signal, timeoutMs: patienceMs });
        if (stop.signal.aborted) return;
        setVerdicts((known) => new Map(known).set(id, response.ok ? response.value.verdict : null));
      }
    };
    void load();
    return () => stop.abort();
  }, [ids]);
  return verdicts;
}
