import { formatCount, plannedRound, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { may } from '../../frame/may.js';
import type { Me } from '../../frame/page.js';
import { Confirm } from '../../parts/confirm.js';
import { Facts } from '../../parts/facts.js';
import { ErrorMessage } from '../../parts/error-message.js';
import { Input } from '../../parts/field.js';
import { List, type Column } from '../../parts/list.js';
import { More } from '../../parts/more.js';
import { say } from '../../parts/toast.js';
import { Time } from '../../parts/values.js';
import { namesOf } from '../../result/item-names.js';
import { isOver } from '../code-shortage.js';
import { DrawCheck } from './draw-check.js';
import { stageOf, sumOf, type Raffle } from './raffle-stage.js';
import './raffle.css';
import { useRaffleTexts } from './raffle-texts.js';
import { useRaffle, useStageText } from './use-raffle.js';

type Sale = Schemas['Sale'];

const rowsAtFirst = 20;

/** The raffle of a sale: its state, its entries and winners, and the values with which buyers check the draw. */
export function SaleRaffle({ sale, me }: { sale: Sale; me: Me }): JSX.Element | null {
  const t = useRaffleTexts();
  const stageText = useStageText();
  const isBefore = ['DRAFT', 'SUBMITTED', 'REJECTED', 'APPROVED'].includes(sale.state);
  const isRead = !isBefore && !sale.purgedAt;
  const { value: raffle, error, reload } = useRaffle(isRead ? sale.id : null, { isOver: isOver(sale) });
  if (isBefore)
    return (
      <section class="card sale-raffle" aria-label={t.title}>
        <h2>{t.title}</h2>
        <p>{t.modeHints.lottery}</p>
        {!sale.audience && <p class="notice warn">{t.manyAccounts}</p>}
      </section>
    );
  // A sale that was withdrawn before its opening has no raffle.
  if (!raffle) return error?.status === 404 && isOver(sale) ? null : <ErrorMessage error={error} onRetry={reload} />;
  const stage = stageOf(raffle, sale.state, Date.now());
  const [what, next] = stageText(stage, raffle, sale);
  const mayDraw = may(me, 'drawRaffleWithoutBeacon', sale);
  const isDrawn = raffle.drawnAt !== null;
  const count = (value: number, isKnown = true) => (isKnown ? formatCount(value) : null);
  return (
    <section class="sale-raffle" aria-label={t.title}>
      <ErrorMessage error={error} onRetry={reload} />
      <div class={stage === 'late' ? 'notice warn' : 'card'}>
        <h2 aria-live="polite">{what}</h2>
        <p>{next}</p>
        {stage === 'late' && !mayDraw && plannedRound(raffle) && <p>{t.askTeam}</p>}
        {stage === 'late' && mayDraw && plannedRound(raffle) && <GoAhead sale={sale} />}
        {isDrawn && !raffle.beacon && <p class="notice warn">{t.unproven}</p>}
        <Proof raffle={raffle} />
      </div>
      {stage !== 'upcoming' && (
        <>
          <Facts
            rows={[
              [t.entries, count(raffle.entries)],
              [t.units, count(sumOf(raffle, 'units'))],
              [t.unpaid, count(sumOf(raffle, 'unpaid'), isDrawn)],
              [t.paid, count(sumOf(raffle, 'paid'), isDrawn)],
            ]}
          />
          <Products sale={sale} raffle={raffle} />
          {isDrawn && <DrawCheck key={sale.id} raffle={raffle} />}
        </>
      )}
    </section>
  );
}

/** Lets an operator, or a merchant who publishes alone, end the wait for the beacon. */
function GoAhead({ sale: { id, title } }: { sale: Sale }): JSX.Element {
  const t = useRaffleTexts();
  const [reason, setReason] = useState('');
  return (
    <div class="row">
      <Confirm
        title={t.goAheadTitle(title)}
        action={t.goAhead}
        isDangerous
        onConfirm={async (run) => {
          const response = await run('drawRaffleWithoutBeacon', { path: { id }, body: { reason: reason.trim() } });
          if (response.ok) say(t.wentAhead);
          return response;
        }}
      >
        <p>
          <b>{t.lost}</b> {t.lostHint}
        </p>
        <p>{t.lastTry}</p>
        <Input label={t.reason} hint={t.reasonHint} name="reason" maxLength={500} value={reason} onText={setReason} />
      </Confirm>
    </div>
  );
}

function Proof({ raffle }: { raffle: Raffle }): JSX.Element {
  const { seedHash, digest, root, drawnAt, seed, beacon } = raffle;
  const round = plannedRound(raffle);
  const t = useRaffleTexts();
  const code = (text: string | null | undefined) => (text ? <code>{text}</code> : null);
  const time = (iso: string | null | undefined) => (iso ? <Time iso={iso} withSeconds /> : null);
  return (
    <details class="raffle-proof">
      <summary>{t.proof}</summary>
      <p class="terms">{t.proofHint}</p>
      <Facts
        rows={[
          [t.seedHash, code(seedHash)],
          [t.digest, code(root ?? digest)],
          [t.round, round?.round ?? null],
          [t.roundAt, time(round?.at)],
          [t.drawnAt, time(drawnAt)],
          [t.randomness, code(beacon?.randomness)],
          [t.seed, code(seed)],
        ]}
      />
    </details>
  );
}

function Products({ sale, raffle: { items, drawnAt } }: { sale: Sale; raffle: Raffle }): JSX.Element {
  const t = useRaffleTexts();
  const [count, setCount] = useState(rowsAtFirst);
  const names = useMemo(() => namesOf(sale.items), [sale.items]);
  const column = (name: Exclude<keyof Schemas['RaffleItem'], 'itemId'>): Column<Schemas['RaffleItem']> => ({
    title: t[name],
    isNumber: true,
    show: ({ [name]: value }) => (value === null ? '–' : formatCount(value)),
  });
  return (
    <>
      <List
        title={t.byProduct}
        rows={items.slice(0, count)}
        idOf={({ itemId }) => itemId}
        columns={[
          { title: t.product, show: ({ itemId }) => names.get(itemId)?.name ?? itemId },
          ...(['entries', 'units'] as const).map(column),
          ...(drawnAt ? (['unpaid', 'paid', 'lastNumber'] as const).map(column) : []),
        ]}
      />
      {count < items.length && <More onClick={() => setCount(count * 5)} />}
    </>
  );
}
