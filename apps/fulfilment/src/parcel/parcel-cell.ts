import type { Parcel, Parcels, Wish } from './parcel.js';

type Label = Pick<Parcel, 'carrier' | 'trackingNumber'>;

/** A blank or a bare slash can be part of a tracking number. */
const separator = /[,;|，；、]|\s\/\s/u;

/** The cells of a file for the parcels of an order. Parcels have several numbers, but usually one carrier. */
export function cellOf(parcels: readonly Label[]): Label {
  const joined = (name: keyof Label): string | null =>
    [...new Set(parcels.flatMap((parcel) => parcel[name] ?? []))].join(', ') || null;
  return { carrier: joined('carrier'), trackingNumber: joined('trackingNumber') };
}

/** A wish for each parcel that a row names. Its cells may list several, as those of {@link cellOf} do. */
export function wishesIn(parcels: Parcels, wish: Wish): Wish[] {
  if (wish.parcel) return [wish];
  const known = [...parcels.values()];
  const own = cellOf(known);
  // The row is from our own file, so each parcel keeps its carrier.
  const isOwn = own.trackingNumber === (wish.trackingNumber ?? null);
  const carrier = isOwn && own.carrier === wish.carrier ? null : wish.carrier;
  const knownNumbers = known.flatMap(({ trackingNumber }) => trackingNumber ?? []);
  const whole = knownNumbers.find((number) => number === wish.trackingNumber);
  const numbers = whole ? [whole] : [...new Set(isOwn ? knownNumbers : partsOf(wish.trackingNumber))];
  if (numbers.length <= 1) return [{ ...wish, carrier, trackingNumber: numbers[0] }];
  const carriers = partsOf(carrier);
  const isAdding = wish.isFurther || numbers.some((number) => knownNumbers.includes(number));
  return numbers.map((trackingNumber, at) => ({
    ...wish,
    trackingNumber,
    carrier: carriers.length === numbers.length ? carriers[at] : carrier,
    isFurther: isAdding || at > 0,
  }));
}

const partsOf = (cell: string | null | undefined): string[] =>
  (cell ?? '').split(separator).flatMap((part) => part.trim() || []);
