import type { QueryOf } from '@floodgate/contracts/api';
import type { ComponentChildren, JSX } from 'preact';
import type { ListName, RowOf } from '../frame/api.js';
import { queryIn, type AreaPlace } from '../frame/place.js';
import { usePages } from '../parts/use-query.js';
import { Empty } from '../parts/empty.js';
import { ErrorMessage } from '../parts/error-message.js';
import { List, type Column } from '../parts/list.js';
import { usePartsTexts } from '../parts/parts-texts.js';
import { Filters, type FilterRow } from './filters.js';

interface Props<N extends ListName, Row = RowOf<N>> {
  title: string;
  operation: N;
  /** Sent with each request. */
  query: QueryOf<N>;
  columns: readonly Column<Row>[];
  idOf: (row: Row) => string;
  linkOf?: (row: Row) => string;
  /** Fields whose values are in the address, and are sent as the query. */
  filters?: readonly (FilterRow & { name: keyof QueryOf<N> })[];
  place: AreaPlace;
  everyMs?: number;
  /** Leaves out rows that another part of the page shows. */
  keep?: (row: Row) => boolean;
  empty: string;
  next?: ComponentChildren;
}

/** A list of the API with its filters, page by page. */
export function ListSection<N extends ListName>({
  operation,
  query,
  filters = [],
  place,
  ...props
}: Props<N>): JSX.Element {
  const t = usePartsTexts();
  const chosen = queryIn<QueryOf<N>>(
    place.query,
    filters.map(({ name }) => name),
  );
  const { keep = () => true, everyMs = 0 } = props;
  const { items, error, more, reload } = usePages(operation, { ...query, ...chosen }, { everyMs });
  const empty = !more && <Empty next={props.next}>{props.empty}</Empty>;
  return (
    <>
      {filters.length > 0 && <Filters rows={filters} place={place} />}
      <ErrorMessage error={error} onRetry={reload} />
      <List {...props} rows={items?.filter(keep)} empty={empty} />
      {more && <button onClick={more}>{t.more}</button>}
    </>
  );
}
