import type { BuyerFacts, SaleView } from '@floodgate/client';
import { deviceStorage, readJson, writeJson } from '@floodgate/pages';
import { useLayoutEffect } from 'preact/hooks';
import { unfinishedPrefix } from '../../login/log-out.js';

type Had = NonNullable<BuyerFacts['beforeLogout']>;

/** What the buyer had not finished when the login expired. The browser stores only until when that matters. */
export function useBeforeLogout(
  { sale, toPay, reservations, entry, wanted, isLoggedIn }: SaleView,
  hasAccount: boolean,
  nowMs: number,
): Had | null {
  const keyOf = (had: Had): string => `${unfinishedPrefix}${had} ${sale?.id}`;
  // A view without reservations may not have loaded them yet.
  const isKnown = reservations.length > 0;
  useLayoutEffect(() => {
    if (sale && isKnown) writeJson(deviceStorage, keyOf('reservation'), toPay?.payBy ?? null);
  }, [sale?.id, isKnown, toPay?.payBy]);
  useLayoutEffect(() => {
    if (sale && hasAccount && isLoggedIn && entry !== undefined)
      writeJson(deviceStorage, keyOf('request'), wanted ? sale.closesAt : null);
  }, [sale?.closesAt, entry, !wanted]);
  const matters = (had: Had): boolean => Date.parse(readJson<string>(deviceStorage, keyOf(had)) ?? '') > nowMs;
  return hasAccount ? null : ((['reservation', 'request'] as const).find(matters) ?? null);
}

/** The sales in whose queue the buyer was waiting when this browser last showed them. */
export function salesWithRequest(): string[] {
  const prefix = `${unfinishedPrefix}request `;
  return deviceStorage
    .keys()
    .flatMap((key) => (key.startsWith(prefix) && readJson(deviceStorage, key) ? key.slice(prefix.length) : []));
}
