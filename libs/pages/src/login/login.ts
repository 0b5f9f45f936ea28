import type { Schemas } from '@floodgate/client';

/** How people log in, from the gateway. */
export type LoginOffer = Schemas['LoginOffer'];

/** A token, and the name to show. */
export interface Login {
  token: string;
  name: string;
  /** Epoch milliseconds by the platform's clock. */
  expiresAtMs: number;
}
