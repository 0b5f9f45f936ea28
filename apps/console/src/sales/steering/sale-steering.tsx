import { isRaffle, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { mayForAll } from '../../frame/may.js';
import type { Me } from '../../frame/page.js';
import { useAction } from '../../parts/action.js';
import { Confirm } from '../../parts/confirm.js';
import { ErrorMessage } from '../../parts/error-message.js';
import { say } from '../../parts/toast.js';
import { UnitsLeft } from '../consequences/units-left.js';
import { useRaffleTexts } from '../raffle/raffle-texts.js';
import { useSteeringTexts } from './steering-texts.js';

interface Props {
  sale: Schemas['Sale'];
  me: Me;
}

export function Pause({ sale }: Props): JSX.Element {
  const t = useSteeringTexts();
  const raffle = useRaffleTexts();
  return (
    <Confirm
      title={t.pauseTitle(sale.title)}
      action={t.pause}
      onConfirm={(run) => run('pauseSale', { path: { id: sale.id } })}
      done={t.paused}
    >
      <p>{isRaffle(sale) ? raffle.pauseHint : t.pauseHint}</p>
      {!isRaffle(sale) && <UnitsLeft saleId={sale.id} />}
    </Confirm>
  );
}

export function End({ sale }: Props): JSX.Element {
  const t = useSteeringTexts();
  const raffle = useRaffleTexts();
  return (
    <Confirm
      title={t.endTitle(sale.title)}
      action={t.end}
      isDangerous
      onConfirm={(run) => run('closeSale', { path: { id: sale.id } })}
      done={t.ended}
    >
      <p>{sale.firstCome ? t.endHintWithoutQueue : t.endHint}</p>
      {isRaffle(sale) && <p>{raffle.endHint}</p>}
      <UnitsLeft saleId={sale.id} />
    </Confirm>
  );
}

/** The sessions of an activity are approved together, so they are recalled together, except for one whose time has passed. */
export function Recall({ sale }: Pick<Props, 'sale'>): JSX.Element {
  const { id, title } = sale;
  const { activityId, activityTitle }: Partial<typeof sale> = Date.parse(sale.closesAt) > Date.now() ? sale : {};
  const t = useSteeringTexts();
  return (
    <Confirm
      title={t.recallTitle(activityTitle ?? title)}
      action={t.recall}
      onConfirm={(run) =>
        activityId ? run('recallActivity', { path: { id: activityId } }) : run('recallSale', { path: { id } })
      }
      done={t.recalled}
    >
      <p>{activityId ? t.recallSessionsHint : t.recallHint}</p>
    </Confirm>
  );
}

/** Only an operator can undo an operator's pause. */
export function Resume({ sale, me }: Props): JSX.Element | null {
  const t = useSteeringTexts();
  const { run, isBusy, error } = useAction();
  const path = { id: sale.id };
  const isOperator = mayForAll(me, 'closeSale');
  const isMerchants = sale.pausedBy === 'merchant';
  if (!isOperator && !isMerchants) return null;
  const resume = async (): Promise<void> => {
    if ((await run('resumeSale', { path })).ok) say(t.resumed);
  };
  return (
    <>
      <button class="primary resume" aria-busy={isBusy} onClick={() => void resume()}>
        {t.resume}
      </button>
      {isOperator && isMerchants && (
        <Confirm
          title={t.holdTitle(sale.title)}
          action={t.hold}
          onConfirm={() => run('pauseSale', { path })}
          done={t.paused}
        >
          <p>{t.holdHint}</p>
        </Confirm>
      )}
      <ErrorMessage error={error} />
    </>
  );
}
