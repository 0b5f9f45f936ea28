import {
  entryToken,
  lineWatch,
  reserve,
  type Accepted,
  type Client,
  type LineWatch,
  type ReservationItem,
  type Result,
} from '@floodgate/client';

import { buyerClient } from '../buyers/buyer-client.js';
import { isRefusal, type Attempt } from '../buyers/history.js';
import type { HttpResult, Call } from '../buyers/http-client.js';
import { toExchange } from '../buyers/press.js';
import type { Press, Stay } from '../plan/attempt-rules.js';
import type { StagedSale, Stage } from '../stage.js';
import type { WaitingLineRecords } from './waiting-line-records.js';

/** Pause between two attempts of an impatient buyer. */
const impatientMs = 3_000;
/** Pause after a SOLD_OUT, until the buyer looks at the waiting line again. By then the page has a newer state of the line. */
const againMs = 2_000;

export interface WaitingLineScene {
  stage: Stage;
  sale: StagedSale;
  line: WaitingLineRecords;
  /** Called for each 202. */
  onAccepted: (attempt: Attempt, rid: string) => void;
}

/**
 * Plays a buyer with the client that shops use: joins the waiting line, presses the button soon after the opening, and reserves when the
 * buyer's number is called. If no units are left, the buyer waits for units that return. Resolves when the buyer has a unit, or has left.
 */
export async function waitInLine(scene: WaitingLineScene, what: Press, stay: Stay): Promise<void> {
  const { stage, sale } = scene;
  const client = clientOf(scene, what);
  const items = what.items.map(({ item, quantity }) => ({ itemId: sale.items[item]!.id, quantity }));
  const startsAtMs = sale.opensAtMs + Math.max(0, what.atMs);
  const leaving = new AbortController();
  const { signal } = leaving;
  void stage.pauses.sleep(startsAtMs + stay.staysMs - Date.now()).then(() => leaving.abort());
  const watch = lineWatch(client, sale.id);
  const closePage = watch.subscribe(() => {});
  try {
    await watch.look();
    await stage.pauses.sleep(startsAtMs + stay.reactsMs - Date.now());
    if (stay.secondDevice) await lineWatch(clientOf(scene, what), sale.id).look();
    let result = stay.impatient
      ? await pressAgainAndAgain(scene, client, items, signal)
      : await reserve(client, sale.id, items, { signal });
    while (!result.ok && result.code === 'SOLD_OUT' && result.mayReturn) {
      await stage.pauses.sleep(againMs);
      if ((await nextTurn(watch, signal)) === 'over') return;
      result = await reserve(client, sale.id, items, { signal });
    }
  } finally {
    closePage();
  }
}

/** Sends attempts until the response is definite, like a program that ignores the waiting line. */
async function pressAgainAndAgain(
  { stage, sale }: WaitingLineScene,
  client: Client,
  items: readonly ReservationItem[],
  signal: AbortSignal,
): Promise<Result<Accepted>> {
  for (;;) {
    const token = await entryToken(client, sale.id);
    if (!token.ok) return token;
    const response = await client.request<Accepted>(`/v1/sales/${sale.id}/reservations`, {
      method: 'POST',
      key: 'impatient',
      body: { entryToken: token.value, items },
    });
    const isDefinite = response.ok || (response.status >= 400 && response.status < 500 && response.status !== 429);
    if (isDefinite || signal.aborted) return response;
    await stage.pauses.sleep(impatientMs);
  }
}

/** Waits until the buyer is called because units have returned. `over`: no units will return, or the buyer leaves first. */
function nextTurn(watch: LineWatch, signal: AbortSignal): Promise<'called' | 'over'> {
  return new Promise((resolve) => {
    const end = (how: 'called' | 'over'): void => {
      stop();
      signal.removeEventListener('abort', leave);
      resolve(how);
    };
    const leave = (): void => end('over');
    const stop = watch.subscribe((place) => {
      if (place?.state === 'over') end('over');
      else if (place === null || place.state === 'called' || place.state === 'late') end('called');
    });
    if (signal.aborted) leave();
    else signal.addEventListener('abort', leave);
    void watch.look();
  });
}

/**
 * The client of one device. It records the buyer's place in the line and the attempts. Idempotency keys are derived from the plan, so
 * they are the same in each run.
 */
function clientOf(scene: WaitingLineScene, what: Press): Client {
  const { stage, line } = scene;
  const keys = new Map<string, string>();
  return buyerClient(stage, what.buyer, true, async (call) => {
    if (call.path.endsWith('/line')) return line.look();
    if (call.path.endsWith('/entry-token')) return line.join(what.buyer, call);
    if (call.key === undefined) return stage.calm.call(call);
    const key = keys.get(call.key) ?? `${what.key}-${keys.size + 1}`;
    keys.set(call.key, key);
    return attempt(scene, { ...what, key }, { ...call, key });
  });
}

async function attempt({ stage, sale, onAccepted }: WaitingLineScene, what: Press, call: Call): Promise<HttpResult> {
  const { tally } = stage;
  const record = stage.attemptOf(what, sale);
  tally.attempts++;
  const response = await stage.rush.call(call);
  const exchange = toExchange(response);
  record.exchanges.push(exchange);
  const isAccepted = exchange.word === 'ACCEPTED';
  if (isAccepted || isRefusal(exchange)) tally.recordLatency(Date.now() - exchange.sentAtMs);
  if (isAccepted) onAccepted(record, exchange.rid ?? '');
  else if (isRefusal(exchange)) tally.refuse(exchange.word);
  return response;
}
