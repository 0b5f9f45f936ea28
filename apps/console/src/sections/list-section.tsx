import type { ComponentChildren, JSX } from 'preact';
import type { Place } from '../frame/place.js';
import { usePages } from '../parts/answer.js';
import { Empty } from '../parts/empty.js';
import { Fault } from '../parts/fault.js';
import { List, type Column } from '../parts/list.js';
import { usePartsTexts } from '../parts/parts.texts.js';
import { Filters, type FilterRow } from './filters.js';

interface Props<Row> {
  title: string;
  /** The list of the API, without its query. */
  path: string;
  /** Sent with each request. */
  query?: Readonly<Record<string, string>>;
  columns: readonly Column<Row>[];
  idOf: (row: Row) => string;
  linkOf?: (row: Row) => string;
  /** Fields whose values are in the address, and are sent as the query. */
  filters?: readonly FilterRow[];
  place: Place;
  everyMs?: number;
  /** Leaves out rows that another part of the page shows. */
  keep?: (row: Row) => boolean;
  empty: string;
  next?: ComponentChildren;
}

/** A list of the API with its filters, page by page. */
export function ListSection<Row>({ title, path, query = {}, filters = [], place, ...props }: Props<Row>): JSX.Element {
  const t = usePartsTexts();
  const chosen = filters.flatMap(({ name }) => (place.query[name] ? [[name, place.query[name]] as const] : []));
  const { keep = () => true, everyMs = 0 } = props;
  const sent = new URLSearchParams({ ...query, ...Object.fromEntries(chosen) }).toString();
  const { items, fault, more, reload } = usePages<Row>(`${path}${sent && `?${sent}`}`, { everyMs });
  const empty = !more && <Empty next={props.next}>{props.empty}</Empty>;
  return (
    <>
      {filters.length > 0 && <Filters rows={filters} place={place} />}
      <Fault fault={fault} onRetry={reload} />
      <List {...props} title={title} rows={items?.filter(keep)} empty={empty} />
      {more && <button onClick={more}>{t.more}</button>}
    </>
  );
}
