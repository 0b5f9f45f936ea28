import type { Parcel, Parcels, ParcelRequest } from './parcel.js';

type Label = Pick<Parcel, 'carrier' | 'trackingNumber'>;

/** A blank or a bare slash can be part of a tracking number. */
const separator = /[,;|，；、]|\s\/\s/u;

/** The cells of a file for the parcels of an order. Parcels have several numbers, but usually one carrier. */
export function cellOf(parcels: readonly Label[]): Label {
  const joined = (name: keyof Label): string | null =>
    [...new Set(parcels.flatMap((parcel) => parcel[name] ?? []))].join(', ') || null;
  return { carrier: joined('carrier'), trackingNumber: joined('trackingNumber') };
}

/** A request for each parcel that a row names. Its cells may list several, as those of {@link cellOf} do. */
export function requestsIn(parcels: Parcels, request: ParcelRequest): ParcelRequest[] {
  if (request.parcel) return [request];
  const known = [...parcels.values()];
  const own = cellOf(known);
  // The row is from our own file, so each parcel keeps its carrier.
  const isOwn = own.trackingNumber === (request.trackingNumber ?? null);
  const carrier = isOwn && own.carrier === request.carrier ? null : request.carrier;
  const knownNumbers = known.flatMap(({ trackingNumber }) => trackingNumber ?? []);
  const whole = knownNumbers.find((number) => number === request.trackingNumber);
  const numbers = whole ? [whole] : [...new Set(isOwn ? knownNumbers : partsOf(request.trackingNumber))];
  if (numbers.length <= 1) return [{ ...request, carrier, trackingNumber: numbers[0] }];
  const carriers = partsOf(carrier);
  const isAdding = request.isFurther || numbers.some((number) => knownNumbers.includes(number));
  return numbers.map((trackingNumber, at) => ({
    ...request,
    trackingNumber,
    carrier: carriers.length === numbers.length ? carriers[at] : carrier,
    isFurther: isAdding || at > 0,
  }));
}

const partsOf = (cell: string | null | undefined): string[] =>
  (cell ?? '').split(separator).flatMap((part) => part.trim() || []);
