import { isRaffle, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { may, mayForAll } from '../../frame/may.js';
import type { Me } from '../../frame/page.js';
import { useAction } from '../../parts/action.js';
import { Confirm } from '../../parts/confirm.js';
import { ErrorMessage } from '../../parts/error-message.js';
import { say } from '../../parts/toast.js';
import { UnitsLeft } from '../consequences/units-left.js';
import { Restock } from '../demand/restock.js';
import { useRaffleTexts } from '../raffle/raffle-texts.js';
import './steering.css';
import { useSteeringTexts } from './steering-texts.js';

interface Props {
  sale: Schemas['SaleSummary'];
  me: Me;
}

/** The buttons that recall a submitted sale, or pause, resume, end and add units to a running one. */
export function SaleSteering({ sale, me }: Props): JSX.Element {
  const t = useSteeringTexts();
  const raffle = useRaffleTexts();
  const { id, state, title } = sale;
  const path = { id };
  const maySteer = may(me, 'pauseSale', sale);
  return (
    <>
      {state === 'SUBMITTED' && may(me, 'recallSale', sale) && <Recall sale={sale} />}
      {state === 'OPEN' && maySteer && (
        <Confirm
          title={t.pauseTitle(title)}
          action={t.pause}
          onConfirm={(run) => run('pauseSale', { path })}
          done={t.paused}
        >
          <p>{isRaffle(sale) ? raffle.pauseHint : t.pauseHint}</p>
          {!isRaffle(sale) && <UnitsLeft saleId={id} />}
        </Confirm>
      )}
      {state === 'PAUSED' && maySteer && <Resume sale={sale} me={me} />}
      {['ARMED', 'OPEN', 'PAUSED'].includes(state) && may(me, 'restockSale', sale) && <Restock saleId={id} />}
      {['OPEN', 'PAUSED'].includes(state) && may(me, 'closeSale', sale) && (
        <Confirm
          title={t.endTitle(title)}
          action={t.end}
          isDangerous
          onConfirm={(run) => run('closeSale', { path })}
          done={t.ended}
        >
          <p>{sale.firstCome ? t.endHintWithoutQueue : t.endHint}</p>
          {isRaffle(sale) && <p>{raffle.endHint}</p>}
          <UnitsLeft saleId={id} />
        </Confirm>
      )}
    </>
  );
}

/** The sessions of an activity are approved together, so they are recalled together. */
function Recall({ sale: { id, title, activityId, activityTitle } }: Pick<Props, 'sale'>): JSX.Element {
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

function Resume({ sale, me }: Props): JSX.Element {
  const t = useSteeringTexts();
  const { run, isBusy, error } = useAction();
  const path = { id: sale.id };
  const isOperator = mayForAll(me, 'closeSale');
  const isMerchants = sale.pausedBy === 'merchant';
  if (!isOperator && !isMerchants) return <p class="notice warn paused-by">{t.byOperator}</p>;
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
