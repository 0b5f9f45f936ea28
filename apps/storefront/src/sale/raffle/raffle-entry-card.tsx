import type { Client, Raffle, RaffleEntry, Sale, SaleView } from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { useWords } from '../../texts/words.js';
import { DrawValues } from './draw-values.js';
import { outcomeOf, type Outcome } from './outcome.js';
import { RaffleRefusal } from './raffle-refusal.js';
import { paragraph, useRaffleTexts } from './raffle-texts.js';
import { CheckButton, CheckResult, useCheck } from './result-check.js';
import { takesEntries, type Stage } from './stage.js';
import type { Entering } from './use-raffle-entry.js';

interface Props {
  sale: Sale;
  view: SaleView;
  raffle: Raffle | null;
  stage: Stage;
  entering: Entering;
  client: Client;
}

/** The buyer's entry, its result, and what the buyer can do with it. After the closing, everybody sees the values of the draw. */
export function RaffleEntryCard(props: Props): JSX.Element | null {
  const { sale, view, raffle, stage, entering, client } = props;
  const { entry, press } = entering;
  const t = useRaffleTexts();
  const { time } = useWords();
  const heading = useRef<HTMLHeadingElement>(null);
  const isDone = !!press && !press.isBusy && !press.refusal;
  useEffect(() => {
    if (!isDone) return;
    heading.current?.focus({ preventScroll: true });
    heading.current?.scrollIntoView({ block: 'center', behavior: 'smooth' });
  }, [isDone]);

  function outcome(): Outcome | null {
    const { entriesCloseAt = sale.closesAt } = sale;
    if (entry) return outcomeOf({ entry, raffle, stage, view, entriesCloseAt, nowMs: client.clock.now() }, t, time);
    if (entry === undefined) return null;
    if (!takesEntries(stage)) return { title: t.notEntered, sentences: [] };
    return press?.itemId === null ? { title: t.withdrawn, sentences: [t.enterAgain] } : null;
  }
  const shown = outcome();
  if (!shown && !raffle?.digest) return null;
  // The button of an item is gone after the closing, and cannot show its own refusal.
  const refusal = press?.itemId === null || !takesEntries(stage) ? press?.refusal : null;
  return (
    <section class="entry card" data-state={entry?.state ?? 'NONE'}>
      {shown && (
        <div class="outcome" role="status">
          <h2 ref={heading} tabIndex={-1} class={shown.warns ? 'warns' : ''}>
            {shown.title}
          </h2>
          {entry && (
            <p class="entered-item" dir="auto">
              {sale.items.find(({ id }) => id === entry.itemId)?.title}
            </p>
          )}
          {shown.sentences.length > 0 && <p>{paragraph(...shown.sentences)}</p>}
        </div>
      )}
      {shown?.ranks && <small>{paragraph(...shown.ranks)}</small>}
      {raffle?.drawnAt && !raffle.beacon && <p class="notice no-beacon">{t.noBeacon}</p>}
      {entry && <Actions {...props} entry={entry} />}
      {refusal && <RaffleRefusal sale={sale} refusal={refusal} />}
      {(raffle?.digest || raffle?.round) && (
        <DrawValues client={client} raffle={raffle} pseudonym={entry?.pseudonym} isOpen={stage === 'closed'} />
      )}
    </section>
  );
}

function Actions({ sale, raffle, stage, entering, client, entry }: Props & { entry: RaffleEntry }): JSX.Element {
  const t = useRaffleTexts();
  const check = useCheck(client, sale);
  const [isAsking, setAsking] = useState(false);
  const mayWithdraw = (entry.state === 'ENTERED' || entry.state === 'WAITING') && stage !== 'over';
  const isFinal = mayWithdraw && isAsking;
  const withdraw = (): void => (isAsking || takesEntries(stage) ? entering.withdraw() : setAsking(true));
  return (
    <>
      <div class="row">
        {entry.number !== null && <CheckButton check={check} />}
        <button class="link" onClick={() => saveReceipt(sale, entry, raffle)}>
          {t.saveReceipt}
        </button>
        {mayWithdraw && (
          <button class="link" onClick={isFinal ? () => setAsking(false) : withdraw}>
            {isFinal ? t.keep : t.withdraw}
          </button>
        )}
      </div>
      {isFinal && (
        <div class="row" role="alert">
          <span>{t.withdrawHint}</span>
          <button class="danger" aria-disabled={entering.press?.isBusy} onClick={withdraw}>
            {t.withdraw}
          </button>
        </div>
      )}
      <CheckResult check={check} />
    </>
  );
}

/** Offers a file with the signed receipt, and with what the platform has published so far. */
function saveReceipt({ title }: Sale, entry: RaffleEntry, raffle: Raffle | null): void {
  const { saleId, itemId, pseudonym, salt, enteredAt, number, receipt } = entry;
  const { seedHash, digest, root, round } = raffle ?? {};
  const content = { title, saleId, itemId, pseudonym, salt, enteredAt, number, receipt, seedHash, digest, root, round };
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([JSON.stringify(content, null, 2)], { type: 'application/json' }));
  link.download = `raffle-${saleId}.json`;
  link.click();
  URL.revokeObjectURL(link.href);
}
