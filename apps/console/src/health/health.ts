import type { Result, Schemas } from '@floodgate/client';

export type Health = Schemas['Health'];
export type HealthState = Health['state'];
export type BuyerStep = keyof Health['buyers'];

export const steps: readonly BuyerStep[] = ['join', 'order', 'pay', 'email'];

/** Stands in for a verdict that couldn't be loaded or is too old. It has no time, because nothing was measured. */
export const unknownHealth: Health = {
  at: '',
  state: 'unknown',
  buyers: { join: 'unknown', order: 'unknown', pay: 'unknown', email: 'unknown' },
};

/** The gateway measures every five seconds, so a verdict this old means that its checks have stopped. */
const staleMs = 30_000;

/** The verdict that a response lets us show. @param nowMs by the gateway's clock */
export const healthOf = (response: Result<Health>, nowMs: number): Health =>
  response.ok && nowMs - Date.parse(response.value.at) < staleMs ? response.value : unknownHealth;

export const isFault = (state: HealthState): state is 'degraded' | 'down' => state === 'degraded' || state === 'down';

/** The steps at which buyers are having trouble, outages first. */
export const effectsOf = (buyers: Health['buyers']): { step: BuyerStep; state: 'degraded' | 'down' }[] =>
  (['down', 'degraded'] as const).flatMap((state) =>
    steps.filter((step) => buyers[step] === state).map((step) => ({ step, state })),
  );

/** The worst state that buyers experience. An operator's verdict can be worse, because it also covers the stages. */
export const buyerStateOf = (buyers: Health['buyers']): HealthState =>
  (['down', 'degraded', 'unknown', 'recovering'] as const).find((state) =>
    steps.some((step) => buyers[step] === state),
  ) ?? 'ok';
