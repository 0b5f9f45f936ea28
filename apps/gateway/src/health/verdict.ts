import {
  buyerSteps,
  worstState,
  type BuyerHealth,
  type Health,
  type HealthCause,
  type HealthCauseCode,
  type HealthStage,
  type HealthState,
  type HealthStep,
  type SaleHealth,
} from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';

/** What one symptom, recovery or gap in the readings means for buyers. `saleIds`: set if only these sales are affected. */
export interface Impact {
  steps: Partial<Record<HealthStep, HealthState>>;
  saleIds?: readonly string[] | undefined;
}

interface Judgement {
  atMs: number;
  causes: HealthCause[];
  stages: HealthStage[];
  /** False while a suspicion is being confirmed. */
  isSettled: boolean;
  /** Which cause explains the symptoms of which step. */
  explanations: { step: HealthStep; cause: HealthCauseCode; subject: string }[];
  impacts: readonly Impact[];
  openSaleIds: readonly string[];
  /** Winners without an order, by sale. Null if they couldn't be counted. */
  winners: ReadonlyMap<string, number> | null;
}

/** The platform's health at one time, with a view for each audience. */
export class Verdict {
  readonly causes: HealthCause[];
  readonly stages: HealthStage[];
  readonly isSettled: boolean;

  constructor(private readonly judgement: Judgement) {
    ({ causes: this.causes, stages: this.stages, isSettled: this.isSettled } = judgement);
  }

  forOperators(): Health {
    const { at, state, buyers } = this.forSales(() => true, true);
    const { causes, stages } = this;
    return {
      at,
      state: worstState([state, ...[...causes, ...stages].map((one) => one.state)]),
      buyers,
      causes,
      stages,
    };
  }

  /** Each bad answer, once for every cause that explains it. */
  get failures(): { step: keyof BuyerHealth; state: HealthState; cause: HealthCauseCode; subject: string }[] {
    const { buyers } = this.forOperators();
    return this.judgement.explanations.flatMap(({ step, ...cause }) =>
      step === 'login' ? [] : { step, state: buyers[step], ...cause },
    );
  }

  /** Only the effect on the buyers of some sales. @param isAll also counts trouble of sales that can't be identified */
  forSales(isIncluded: (saleId: string) => boolean, isAll = false): Health {
    const { atMs, impacts, openSaleIds } = this.judgement;
    const open = openSaleIds.filter(isIncluded);
    const stateOf = ({ steps, saleIds }: Impact, step: HealthStep): HealthState | undefined => {
      if (!saleIds) return steps[step];
      if (!isAll && !saleIds.some(isIncluded)) return undefined;
      // What has stopped in some sales still works for the buyers of the others.
      return steps[step] === 'down' && open.some((one) => !saleIds.includes(one)) ? 'degraded' : steps[step];
    };
    const entries = buyerSteps.map((step) => [step, worstState(impacts.map((one) => stateOf(one, step)))]);
    const buyers = Object.fromEntries(entries) as BuyerHealth;
    return { at: isoTime(atMs), state: worstState(Object.values(buyers)), buyers };
  }

  forSale(saleId: string): SaleHealth {
    const { state, buyers } = this.forSales((one) => one === saleId);
    const { winners } = this.judgement;
    return { state, buyers, awaitingOrder: winners && (winners.get(saleId) ?? 0) };
  }

  get staffLogin(): 'ok' | 'down' | 'unknown' {
    const state = worstState(this.judgement.impacts.map(({ steps }) => steps.login));
    if (state === 'ok' || state === 'down') return state;
    return state === 'recovering' ? 'ok' : 'unknown';
  }
}
