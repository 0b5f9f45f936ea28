import { answerOf, eventsIn, noAnswer, type Refusal } from '@floodgate/client';
import { useEffect, useState } from 'preact/hooks';
import { open } from '../frame/api.js';
import { logInAgain } from '../frame/login.js';
import { joined, type LiveEvent, type LiveSale } from './live-sale.js';

/** The gateway sends twice a second. After this time without an event, the connection counts as lost. */
const silenceMs = 4_000;
/** Random, so that the pages of a stopped gateway do not all come back at the same moment. */
const againMs = (): number => 300 + Math.random() * 1_200;

export interface Followed {
  /** Stays while the connection is lost. */
  sale: LiveSale | null;
  /** When the last event came, by this device's clock. */
  heardMs: number;
  /** Why the sale cannot be followed. Null while the page connects again by itself. */
  error: Refusal | null;
}

/** Follows a sale, and connects again whenever the stream ends. @param saleId null: there is none to follow */
export function useLiveSale(saleId: string | null): Followed {
  const [followed, setFollowed] = useState<Followed>({ sale: null, heardMs: Date.now(), error: null });
  useEffect(() => {
    setFollowed({ sale: null, heardMs: Date.now(), error: null });
    if (saleId === null) return;
    const stop = new AbortController();
    const hear = (event: LiveEvent): void =>
      setFollowed(({ sale }) => ({ sale: joined(sale, event), heardMs: Date.now(), error: null }));
    const follow = async (): Promise<void> => {
      while (!stop.signal.aborted) {
        const refusal = await read(saleId, hear, stop.signal);
        if (stop.signal.aborted) return;
        if (refusal?.code === 'UNAUTHENTICATED' && (await logInAgain())) continue;
        const isFinal = refusal !== null && refusal.status >= 400 && refusal.status < 500 && refusal.status !== 429;
        if (isFinal) return setFollowed((last) => ({ ...last, error: refusal }));
        await new Promise((resolve) => setTimeout(resolve, againMs()));
      }
    };
    void follow();
    return () => stop.abort();
  }, [saleId]);
  return followed;
}

/** Reads one stream until it ends. @returns the refusal, if there was no stream */
async function read(saleId: string, hear: (event: LiveEvent) => void, signal: AbortSignal): Promise<Refusal | null> {
  const silence = new AbortController();
  const end = (): void => silence.abort();
  signal.addEventListener('abort', end);
  let timer = setTimeout(end, 2 * silenceMs);
  try {
    const response = await open('streamLiveSale', { query: { saleId } }, 'text/event-stream', silence.signal);
    if (!response.headers.get('content-type')?.startsWith('text/event-stream') || !response.body) {
      const result = answerOf(response, await response.text());
      return result.ok ? null : result;
    }
    for await (const event of eventsIn(response.body.getReader())) {
      clearTimeout(timer);
      timer = setTimeout(end, silenceMs);
      if (event !== '') hear(JSON.parse(event) as LiveEvent);
    }
    return null;
  } catch (error) {
    return noAnswer(error);
  } finally {
    clearTimeout(timer);
    end();
    signal.removeEventListener('abort', end);
  }
}
