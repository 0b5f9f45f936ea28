import type { Refusal } from '@floodgate/client';
import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { AreaPlace } from '../frame/place.js';
import { useAction } from '../parts/action.js';
import { ErrorMessage } from '../parts/error-message.js';
import { useKeys } from '../parts/keys.js';
import { collect } from './collect.js';
import type { Filters } from './filter-query.js';
import type { Order } from './order.js';
import { useOrdersTexts } from './orders-texts.js';
import { moveParcels, type ParcelInput, type ParcelRow, type ParcelStep } from './parcels.js';
import { Results } from './results.js';
import { ShipDialog } from './ship-dialog.js';

interface Props {
  /** The selected orders of this page. */
  orders: readonly Order[];
  /** All orders that match these are selected. Null: only `orders`. */
  filters: Filters | null;
  place: AreaPlace;
  mayShip: boolean;
  onClear: () => void;
  children: ComponentChildren;
}

const isConfirmed = ({ paidAt, atPickup }: Order): boolean => paidAt !== null || atPickup === true;

/** Selecting a whole page also selects its unpaid orders, which have no parcel. */
const parcelsOf = (orders: readonly Order[], carrier: string | undefined): ParcelInput[] =>
  orders.filter(isConfirmed).map(({ id }) => ({ orderId: id, ...(carrier ? { carrier } : {}) }));

/** What can be done with the selected orders. */
export function BulkBar({ orders, filters, place, mayShip, onClear, children }: Props): JSX.Element {
  const t = useOrdersTexts();
  const { run, isBusy, error } = useAction();
  const [collected, setCollected] = useState<number | null>(null);
  const [readError, setReadError] = useState<Refusal | null>(null);
  const [isShipping, setShipping] = useState(false);
  const [refused, setRefused] = useState<readonly ParcelRow[]>([]);
  const move = async (step: ParcelStep, carrier?: string): Promise<Refusal | null> => {
    setReadError(null);
    const found = filters ? await collect(filters, setCollected) : ({ ok: true, value: orders } as const);
    setCollected(null);
    if (!found.ok) {
      setReadError(found);
      return found;
    }
    const { rows, failure } = await moveParcels(run, step, parcelsOf(found.value, carrier));
    const held = rows.filter(({ result }) => result === 'refused');
    setRefused(held);
    // The results are part of this bar, which goes away with the selection.
    if (!failure && held.length === 0) onClear();
    return failure;
  };
  const closeResults = (): void => {
    setRefused([]);
    if (!error) onClear();
  };
  const print = (): void =>
    filters ? place.go(['slips']) : place.go(['slips'], { ids: orders.map(({ id }) => id).join(',') });
  useKeys({
    ...(mayShip ? { s: { does: t.keys.ship, press: () => setShipping(true) } } : {}),
    p: { does: t.keys.print, press: print },
    Escape: { does: t.unselect, press: onClear },
  });
  return (
    <>
      <div class="bulk" role="region" aria-label={t.selected(orders.length)}>
        {!filters && <b>{t.selected(orders.length)}</b>}
        {children}
        {mayShip && (
          <span class="row">
            <button class="primary" aria-busy={isBusy} onClick={() => setShipping(true)}>
              {t.ship}
            </button>
            <button aria-busy={isBusy} onClick={() => void move('packed')}>
              {t.pack}
            </button>
            <button aria-busy={isBusy} onClick={() => void move('delivered')}>
              {t.deliver}
            </button>
          </span>
        )}
        <button onClick={print}>{t.print}</button>
        <button class="link" onClick={onClear}>
          {t.unselect}
        </button>
      </div>
      {collected !== null && <p role="status">{t.collecting(collected)}</p>}
      {!isShipping && <ErrorMessage error={error ?? readError} />}
      {isShipping && (
        <ShipDialog
          title={filters ? t.shipAll : t.shipTitle(orders.filter(isConfirmed).length)}
          onShip={({ carrier }) => move('shipped', carrier)}
          onClose={() => setShipping(false)}
        />
      )}
      {refused.length > 0 && !isShipping && <Results rows={refused} onClose={closeResults} />}
    </>
  );
}
