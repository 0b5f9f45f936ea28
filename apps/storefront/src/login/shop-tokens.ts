/** Where the tokens of a shop come from. Both functions throw if the shop cannot say whether the buyer is logged in. */
export interface ShopTokens {
  /** The buyer's token, or null without a login. */
  token: () => string | null | Promise<string | null>;
  /** Tries to replace a token that the gateway has refused. */
  renew?(refused: string): Promise<void>;
}

/** A token is renewed this long before it expires. */
const renewMs = 60_000;
/** The shortest time between two requests to a shop that answers, and to one that does not. */
export const pauseMs = { answered: 10_000, failed: 2_000 };
const timeoutMs = 5_000;

/** Fetches tokens from the shop's server, which knows the buyer by its cookie. While that server fails, the last token stays. */
export class FetchedTokens implements ShopTokens {
  private known: { token: string | null; lifeMs: number; ageMs: () => number; isReplacement: boolean } | undefined;
  private failure: { error: unknown; ageMs: () => number } | undefined;
  private asking: Promise<void> | undefined;

  constructor(private readonly url: string) {}

  readonly token = async (): Promise<string | null> => {
    const { known } = this;
    if (!known) await this.ask(false);
    else if (known.ageMs() >= Math.max(pauseMs.answered, known.lifeMs - renewMs)) {
      const asked = this.ask(false).catch(() => {});
      // A press does not wait for a slow shop while the token still works.
      if (known.token === null || known.ageMs() >= known.lifeMs) await asked;
    }
    return this.known!.token;
  };

  async renew(refused: string): Promise<void> {
    const { known } = this;
    if (known?.token !== refused) return;
    known.lifeMs = 0;
    // If the gateway refuses all tokens of the shop, the page must not ask for one with each request.
    if (!known.isReplacement || known.ageMs() >= pauseMs.answered) await this.ask(true);
  }

  private async ask(isReplacement: boolean): Promise<void> {
    if (this.failure && this.failure.ageMs() < pauseMs.failed) throw this.failure.error;
    this.asking ??= this.load(isReplacement).finally(() => (this.asking = undefined));
    return this.asking;
  }

  private async load(isReplacement: boolean): Promise<void> {
    try {
      const signal = AbortSignal.timeout(timeoutMs);
      const response = await fetch(this.url, { method: 'POST', credentials: 'same-origin', signal });
      const { ok, status, redirected, headers } = response;
      if (status >= 500 || status === 408 || status === 429) throw new Error(`token-url has answered ${status}`);
      const isLoginPage = redirected && headers.get('content-type')?.includes('html');
      const { token = null, expiresInSeconds = 60 } =
        ok && status !== 204 && !isLoginPage
          ? ((await response.json()) as { token?: string; expiresInSeconds?: number })
          : {};
      this.known = { token, lifeMs: expiresInSeconds * 1_000, ageMs: stopwatch(), isReplacement };
    } catch (error) {
      this.failure = { error, ageMs: stopwatch() };
      throw error;
    }
  }
}

/** The time since the call. `performance.now` stands still while a phone sleeps, and `Date.now` can be set back. */
function stopwatch(): () => number {
  const [wallMs, steadyMs] = [Date.now(), performance.now()];
  return () => Math.max(Date.now() - wallMs, performance.now() - steadyMs);
}
