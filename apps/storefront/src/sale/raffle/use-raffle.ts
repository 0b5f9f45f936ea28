import {
  getRaffle,
  lookAgainMsOf,
  type Client,
  type Raffle,
  type Refusal,
  type Sale,
  type SalePhase,
} from '@floodgate/client';
import { useEffect, useRef, useState } from 'preact/hooks';
import { pauseOf, stageOf, type Stage } from './stage.js';

export interface WatchedRaffle {
  /** Undefined until the first response, null if that was a refusal. */
  raffle: Raffle | null | undefined;
  stage: Stage;
  /** Why the raffle may be out of date. */
  outdated: Refusal | null;
  /** Reads the raffle now. */
  look: () => void;
}

/** Follows the public state of a raffle while the page is shown. */
export function useRaffle(client: Client, sale: Sale, phase: SalePhase): WatchedRaffle {
  const { clock } = client;
  const [raffle, setRaffle] = useState<Raffle | null>();
  const [outdated, setOutdated] = useState<Refusal | null>(null);
  const [looks, setLooks] = useState(0);
  const [, setClosing] = useState(0);
  const stage = stageOf(sale, phase, raffle ?? null, clock.isKnown ? clock.now() : 0);

  const asked = useRef(0);
  const read = async (): Promise<void> => {
    const mine = ++asked.current;
    const response = await getRaffle(client, sale.id);
    if (mine !== asked.current) return;
    setRaffle((before) => (response.ok ? response.value : (before ?? null)));
    // The preview of a draft has no raffle.
    setOutdated(response.ok || response.code === 'NOT_FOUND' ? null : response);
    setLooks(mine);
  };
  const look = (): void => void (document.hidden || read());
  useEffect(() => {
    void read();
    document.addEventListener('visibilitychange', look);
    addEventListener('online', look);
    return () => {
      document.removeEventListener('visibilitychange', look);
      removeEventListener('online', look);
    };
  }, []);

  // All pages reach a stage at the same moment, so the random part is as long as the pause.
  useEffect(() => {
    if (raffle?.state === 'OVER') return undefined;
    const pacedMs = lookAgainMsOf(client, sale.id) * (1 + Math.random() / 2);
    const timer = setTimeout(look, Math.max(pacedMs, pauseOf(stage, raffle ?? null) * (0.5 + Math.random())));
    return () => clearTimeout(timer);
  }, [looks, stage]);

  const closesAtMs = Date.parse(sale.entriesCloseAt ?? sale.closesAt);
  useEffect(() => clock.at(closesAtMs, () => setClosing(closesAtMs)), [closesAtMs]);
  return { raffle, stage, outdated, look };
}
