import { formatCount, type Refusal, type Schemas } from '@floodgate/client';
import type { BodyOf } from '@floodgate/contracts/api';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { open } from '../frame/api.js';
import type { AreaPlace } from '../frame/place.js';
import { useAction } from '../parts/action.js';
import { usePages } from '../parts/use-query.js';
import { Empty } from '../parts/empty.js';
import { ErrorMessage } from '../parts/error-message.js';
import { More } from '../parts/more.js';
import { Time } from '../parts/values.js';
import { useExportTexts } from './export-texts.js';
import { filtersIn } from './filter-query.js';
import { useFilterText } from './filter-bar.js';

type Export = Schemas['OrderExport'];

/** The filters of a file, as a request names them. */
const filtersOf = ({ filters: { waiting, ...filters } }: Export) =>
  waiting ? { ...filters, state: 'ORDERED' as const } : filters;

/** Files with orders: starts one with the present filters, shows how far each is, and downloads it. */
export function Exports({ place }: { place: AreaPlace }): JSX.Element {
  const t = useExportTexts();
  const { run, isBusy, error } = useAction();
  const [isMoving, setMoving] = useState(true);
  const everyMs = isMoving ? 1_500 : 20_000;
  const { items, more, error: readError, reload } = usePages('listOrderExports', { limit: 20 }, { everyMs });
  const isWaiting = items?.some(({ state }) => state === 'WAITING') ?? true;
  if (isWaiting !== isMoving) setMoving(isWaiting);
  const filters = filtersIn(place.query);
  const textOf = useFilterText(Boolean(filters.saleId) || (items?.some((one) => one.filters.saleId) ?? false));
  const inWords = (given: Readonly<Record<string, string | undefined>>): string =>
    Object.entries(given)
      .map(([name, value]) => textOf(name as keyof typeof filters, value ?? ''))
      .join(' · ') || t.all;
  const start = (body: BodyOf<'startOrderExport'>): void => void run('startOrderExport', { body });
  return (
    <>
      <div class="head">
        <h1>{t.title}</h1>
        <a class="button" href={place.link([])}>
          {t.back}
        </a>
      </div>
      <div class="card new-export">
        <p>
          {t.what} <b>{inWords(filters)}</b>
        </p>
        <div class="row">
          <button class="primary" aria-busy={isBusy} onClick={() => start({ format: 'xlsx', ...filters })}>
            {t.workbook}
          </button>
          <button aria-busy={isBusy} onClick={() => start({ format: 'csv', ...filters })}>
            {t.text}
          </button>
        </div>
        <small>{t.hint}</small>
      </div>
      <ErrorMessage error={error} />
      <ErrorMessage error={readError} onRetry={reload} />
      {items?.length === 0 && <Empty>{t.none}</Empty>}
      <ul class="exports">
        {items?.map((one) => (
          <ExportCard
            key={one.id}
            file={one}
            about={inWords(filtersOf(one))}
            onSince={() => start({ ...filtersOf(one), format: one.format, since: one.id })}
          />
        ))}
      </ul>
      {more && <More onClick={more} />}
    </>
  );
}

function ExportCard({ file, about, onSince }: { file: Export; about: string; onSince: () => void }): JSX.Element {
  const t = useExportTexts();
  const [error, setError] = useState<Refusal | null>(null);
  const [isLoading, setLoading] = useState(false);
  const { id, format, state, orders, ordersExpected, since, createdAt, problem } = file;
  const download = async (): Promise<void> => {
    setLoading(true);
    setError(await save(id, `orders-${createdAt.slice(0, 16).replace(':', '')}.${format}`));
    setLoading(false);
  };
  const isWaiting = state === 'WAITING';
  return (
    <li class="card">
      <div class="head">
        <h2>
          {about} <small>{format}</small>
        </h2>
        {state === 'DONE' && (
          <button class="primary" aria-busy={isLoading} onClick={() => void download()}>
            {t.download}
          </button>
        )}
        {(state === 'DONE' || state === 'EXPIRED') && <button onClick={onSince}>{t.onlyNew}</button>}
      </div>
      <p>
        <Time iso={createdAt} /> ·{' '}
        {isWaiting ? t.progress(orders, ordersExpected) : t.states[state](formatCount(orders))}
        {since && ` · ${t.sinceEarlier}`}
      </p>
      {isWaiting && (
        <progress max={Math.max(ordersExpected, 1)} value={orders} aria-label={t.progress(orders, ordersExpected)} />
      )}
      {problem && <p class="fault">{problem}</p>}
      <ErrorMessage error={error} />
    </li>
  );
}

/** Downloads a file, which needs the login in a header, so a plain link cannot do it. */
async function save(id: string, name: string): Promise<Refusal | null> {
  const refusal = (detail: string, status = 0): Refusal => ({
    ok: false,
    code: status === 0 ? 'NO_ANSWER' : 'NOT_FOUND',
    status,
    detail,
  });
  try {
    const response = await open('downloadOrderExport', { path: { id } }, '*/*');
    if (!response.ok) return refusal(response.statusText, response.status);
    const link = document.createElement('a');
    link.href = URL.createObjectURL(await response.blob());
    link.download = name;
    link.click();
    URL.revokeObjectURL(link.href);
    return null;
  } catch (error) {
    return refusal(String(error));
  }
}
