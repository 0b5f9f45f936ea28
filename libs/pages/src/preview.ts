import type { Schemas } from '@floodgate/client';

/** What the console sends to the storefront in its frame: the responses that the gateway would give for a sale. */
export interface Preview {
  description: Schemas['SaleDescription'];
  stock: Schemas['SaleStock'];
  login: Schemas['LoginOffer'];
  /** The time at which the buyer looks at the page. */
  nowMs: number;
}

/** What the frame tells the console. `ready`: it waits for the sale. `refused`: somebody has tried to log in or to buy. */
export type PreviewEvent = 'ready' | 'refused';
