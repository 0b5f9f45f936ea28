/** A login whose token can be renewed. */
export interface RenewableLogin {
  /** The stored token (null for a guest) and the time until it expires. Undefined if nothing has been fetched yet. */
  read(): { token: string | null; leftMs: number } | undefined;
  /** Fetches and stores a new token, or stores that the login has ended. Rejects if the issuer is unreachable. */
  renew(): Promise<void>;
}

/** Options for `createClient`. */
export interface TokenRenewal {
  token: () => Promise<string | null>;
  onTokenRefused: (token: string) => Promise<void>;
}

/** Renewing this early keeps a token from expiring while a request is in flight. */
const earlyMs = 60_000;
/** The shortest time between two renewals, by the outcome of the first. */
export const renewalPauseMs = { answered: 10_000, failed: 2_000 };

/**
 * Renews a token shortly before it expires, after it has expired, and when the gateway refuses it. While the issuer is down, the buyer
 * stays logged in with the last token.
 */
export function tokenRenewal(login: RenewableLogin): TokenRenewal {
  let last: { ageMs: () => number; wasAfterRefusal: boolean } | undefined;
  let failure: { ageMs: () => number; error: unknown } | undefined;
  let running: Promise<void> | undefined;
  let refused: string | undefined;
  const isPauseOver = (): boolean => !last || last.ageMs() >= renewalPauseMs.answered;

  async function attempt(wasAfterRefusal: boolean): Promise<void> {
    try {
      await login.renew();
      last = { ageMs: stopwatch(), wasAfterRefusal };
    } catch (error) {
      failure = { ageMs: stopwatch(), error };
      throw error;
    }
  }

  async function renew(isAfterRefusal: boolean): Promise<void> {
    if (failure && failure.ageMs() < renewalPauseMs.failed) throw failure.error;
    running ??= attempt(isAfterRefusal).finally(() => (running = undefined));
    return running;
  }

  return {
    token: async () => {
      const held = login.read();
      if (!held) await renew(false);
      else if ((held.leftMs <= earlyMs || held.token === refused) && isPauseOver()) {
        const renewing = renew(false).catch(() => {});
        // A click doesn't wait for a slow issuer while the token still works.
        if (held.token === null || held.token === refused || held.leftMs <= 0) await renewing;
      }
      return login.read()?.token ?? null;
    },
    onTokenRefused: async (token) => {
      if (login.read()?.token !== token) return;
      refused = token;
      // If the gateway refuses all of an issuer's tokens, the page must not fetch one per request.
      if (!last?.wasAfterRefusal || isPauseOver()) await renew(true);
    },
  };
}

/** A login that is kept in memory. `fetchToken` returns null for a guest, and rejects if it cannot tell. */
export function fetchedLogin(
  fetchToken: () => Promise<{ token: string; expiresInSeconds: number } | null>,
): RenewableLogin {
  let held: { token: string | null; lifeMs: number; ageMs: () => number } | undefined;
  return {
    read: () => held && { token: held.token, leftMs: held.lifeMs - held.ageMs() },
    renew: async () => {
      const { token = null, expiresInSeconds = 0 } = (await fetchToken()) ?? {};
      held = { token, lifeMs: expiresInSeconds * 1_000, ageMs: stopwatch() };
    },
  };
}

/** The time since the call. `performance.now` stands still while a phone sleeps, and `Date.now` can be set back. */
function stopwatch(): () => number {
  const [wallMs, steadyMs] = [Date.now(), performance.now()];
  return () => Math.max(Date.now() - wallMs, performance.now() - steadyMs);
}
