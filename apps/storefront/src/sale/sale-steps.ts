import type { Refusal, Reservation, Schemas } from '@floodgate/client';
import { tabStorage } from '@floodgate/pages';

/** The events that the element sends to the page around it. Their names are `floodgate-` and one of these words. */
export interface SaleSteps {
  shown: {
    saleId: string;
    title: string;
    shop: Schemas['Shop'] | undefined;
    merchantId: string | undefined;
    activityId: string | undefined;
    activityTitle: string | undefined;
  };
  browsed: { product: string | null };
  reserved: { reservationId: string };
  ordered: Reservation;
  paid: Reservation;
  fulfilled: Reservation;
  released: Reservation;
  refused: Refusal;
}

export type EmitStep = <Step extends keyof SaleSteps>(step: Step, detail: SaleSteps[Step]) => void;

/** Sends `change` when a sale on this page learns of a new or changed order. */
export const orderChanges = new EventTarget();

const stepOf = { ORDERED: 'ordered', PAID: 'paid', FULFILLED: 'fulfilled', RELEASED: 'released' } as const;

/**
 * Sends an event for each new state of the reservations, once per tab, even if the buyer was on the payment provider's page when the state
 * changed.
 */
export function emitStates(reservations: readonly Reservation[], emit: EmitStep): void {
  for (const reservation of reservations) {
    const { id, state } = reservation;
    const key = `floodgate state ${id}`;
    const before = tabStorage.getItem(key);
    if (before === state) continue;
    tabStorage.setItem(key, state);
    if (state === 'QUEUED') continue;
    orderChanges.dispatchEvent(new Event('change'));
    // Without an earlier state, the reservation was made in another tab or session, which has sent the event.
    if (before !== null) emit(stepOf[state], reservation);
  }
}

/** Remembers a reservation that was just made in this tab, so that its events are sent here. */
export const beginSteps = (reservationId: string): void =>
  tabStorage.setItem(`floodgate state ${reservationId}`, 'QUEUED');
