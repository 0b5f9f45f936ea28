import { setTimeout as delay } from 'node:timers/promises';
import { logInWithCode, requestLoginCode, type Client, type PendingLogin } from '@floodgate/client';

/** Each client sends up to four requests a second, which leaves the machine's CPU to the buyers. */
const roundMs = 500;

export interface LockOut {
  /** How often the mailbox has refused a code. */
  refusals: () => number;
  stop: () => Promise<unknown>;
}

/** The clients request login codes for the address and its tags, and guess them, until they are stopped. */
export function startLockOut(email: string, clients: readonly Client[]): LockOut {
  const stopped = new AbortController();
  let refusals = 0;
  const attackers = clients.map(async (client) => {
    let pending: Pick<PendingLogin, 'email' | 'loginId'> = { email, loginId: 'a'.repeat(22) };
    for (let round = 0; !stopped.signal.aborted; round++) {
      const sent = await requestLoginCode(client, { email: round % 2 ? email.replace('@', `+${round}@`) : email });
      if (sent.ok) pending = sent.value;
      else if (sent.code === 'RATE_LIMITED') refusals++;
      await logInWithCode(client, pending, '0000000');
      await delay(roundMs);
    }
  });
  const stop = (): Promise<unknown> => {
    stopped.abort();
    return Promise.all(attackers);
  };
  return { refusals: () => refusals, stop };
}
