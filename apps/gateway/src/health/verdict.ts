import {
  buyerSteps,
  worstState,
  type BuyerHealth,
  type Health,
  type HealthCause,
  type HealthStage,
  type HealthState,
  type SaleHealth,
} from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import type { Step } from './fault.js';

/** What one fault, recovery or gap in the readings means for buyers. `saleIds`: set if only these sales are affected. */
export interface Impact {
  steps: Partial<Record<Step, HealthState>>;
  saleIds?: readonly string[] | undefined;
}

/** The platform's health at one time, with a view for each audience. */
export class Verdict {
  constructor(
    readonly atMs: number,
    readonly causes: HealthCause[],
    readonly stages: HealthStage[],
    /** False while a suspected fault is being confirmed. */
    readonly isSettled: boolean,
    private readonly impacts: readonly Impact[],
    /** Winners without an order, by sale. Null if they couldn't be counted. */
    private readonly winners: ReadonlyMap<string, number> | null,
  ) {}

  forOperators(): Health {
    const { at, state, buyers } = this.forSales(() => true, true);
    const { causes, stages } = this;
    return { at, state: worstState([state, ...stages.map((stage) => stage.state)]), buyers, causes, stages };
  }

  /** Only the effect on the buyers of some sales. @param isAll also counts faults of sales that can't be identified */
  forSales(isIncluded: (saleId: string) => boolean, isAll = false): Health {
    const impacts = this.impacts.filter(({ saleIds }) => isAll || !saleIds || saleIds.some(isIncluded));
    const entries = buyerSteps.map((step) => [step, worstState(impacts.map(({ steps }) => steps[step]))]);
    const buyers = Object.fromEntries(entries) as BuyerHealth;
    return { at: isoTime(this.atMs), state: worstState(Object.values(buyers)), buyers };
  }

  forSale(saleId: string): SaleHealth {
    const { state, buyers } = this.forSales((one) => one === saleId);
    return { state, buyers, awaitingOrder: this.winners && (this.winners.get(saleId) ?? 0) };
  }

  get staffLogin(): 'ok' | 'down' | 'unknown' {
    const state = worstState(this.impacts.map(({ steps }) => steps.login));
    if (state === 'ok' || state === 'down') return state;
    return state === 'recovering' ? 'ok' : 'unknown';
  }
}
