import { fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import os from 'node:os';
import path from 'node:path';

import { repositoryRoot } from '@floodgate/local-platform/config.js';
import type { FromBots, ToBots } from './bot-process.js';
import { botName, hoarderName, sharesNetwork, type BotScene } from './bot-requests.js';
import type { BotCounts, BotPace, HoarderResponse } from './bot-sender.js';
import type { Scene } from '../hold-sale.js';
import { press } from '../buyers/press.js';
import { purchase } from '../buyers/purchase.js';
import type { SiegeRules } from '../plan/scenario-file.js';

const honestEveryMs = 50;
/** Real bots run on other machines, so here they must not take CPU time from the platform. */
const niceness = 5;

/**
 * The bots of one sale. Another process sends their requests; this one follows the hoarders' reservations like those of buyers.
 */
export class Botnet {
  /** Reservations of the hoarders, the only bots that solve a puzzle. */
  hoarded = 0;
  private readonly bots: ChildProcess;
  private readonly firstRequest: number;
  private readonly startedAtMs = performance.now();
  private readonly followed: Promise<void>[] = [];
  private readonly gone: Promise<unknown>;
  private honestTimer: NodeJS.Timeout | undefined;
  private reportedCounts: BotCounts | null = null;
  private ended = false;

  /** @param expected how many requests the buyers of a quiet sale sent, and in how many milliseconds */
  constructor(
    private readonly scene: Scene,
    private readonly crowd: string,
    private readonly rules: SiegeRules,
    private readonly expected: { requests: number; ms: number },
  ) {
    this.firstRequest = scene.stage.requests;
    this.bots = fork(path.join(repositoryRoot(), 'dist', 'tools', 'main.js'), ['bots'], { execArgv: [] });
    this.bots.on('message', (message: FromBots) => {
      if ('hoarder' in message) this.follow(message.hoarder);
      else this.reportedCounts = message.counts;
    });
    this.bots.on('error', () => undefined); // The counts are missing then, and `counts` throws.
    this.gone = once(this.bots, 'exit').catch(() => undefined);
    if (this.bots.pid !== undefined) os.setPriority(this.bots.pid, niceness);
    void this.begin(Array.from({ length: rules.hoarders }, (_, nth) => hoarderName(crowd, nth)));
  }

  /** The counts that the bots report when they end. Throws if they ended without a report. */
  get counts(): BotCounts {
    if (!this.reportedCounts) throw new Error('the bots ended before they reported their counts');
    return this.reportedCounts;
  }

  /** Stops the requests, and waits until the hoarders have paid for their reservations. */
  async end(): Promise<void> {
    this.leave();
    await this.gone;
    await Promise.all(this.followed);
  }

  stop(): void {
    this.leave();
    if (this.bots.exitCode === null) this.bots.kill();
  }

  /** The hoarders solve their puzzles before the attempts begin, because these use up the rate limit of the hoarders' network. */
  private async begin(hoarders: readonly string[]): Promise<void> {
    await this.scene.entry.prepare(hoarders);
    if (this.ended) return;
    this.send({ begin: { scene: this.botScene(hoarders), pace: this.pace() } });
    this.honestTimer = setInterval(
      () => this.send({ honest: this.scene.stage.requests - this.firstRequest }),
      honestEveryMs,
    );
    await this.loot(hoarders);
  }

  /** The bots start late, so the same number of requests must fit into the remaining time. */
  private pace(): BotPace {
    const { requests, ms } = this.expected;
    return {
      timesTraffic: this.rules.timesTraffic,
      buyers: { requests, ms: Math.max(1, ms * this.rules.within - (performance.now() - this.startedAtMs)) },
    };
  }

  private botScene(hoarders: readonly string[]): BotScene {
    const { stage, sale } = this.scene;
    const victims = stage.plan.presses.map(({ buyer, key }) => ({
      buyer,
      key,
      token: stage.tokenOf(buyer),
      from: stage.as(buyer).from ?? '198.18.0.1',
    }));
    const bots = Array.from({ length: this.rules.accounts }, (_, nth) => stage.tokenOf(botName(this.crowd, nth)));
    return {
      gatewayUrl: stage.run.gatewayUrl,
      saleId: sale.id,
      itemId: sale.items[0]!.id,
      crowd: this.crowd,
      tokens: { bots, hoarders: hoarders.map((account) => stage.tokenOf(account)) },
      victims,
    };
  }

  /** Sends the bots the entry tokens of the hoarders, and those of the buyers as stolen ones. */
  private async loot(hoarders: readonly string[]): Promise<void> {
    const { stage, sale, entry } = this.scene;
    await stage.pauses.sleep(sale.opensAtMs - Date.now());
    for (const account of [...hoarders, ...stage.plan.buyers]) {
      void entry.tokenOf(account).then((token) => {
        if (token !== null) this.send({ loot: [[account, token]] });
      });
    }
  }

  private leave(): void {
    if (this.ended) return;
    this.ended = true;
    clearInterval(this.honestTimer);
    this.send({ end: true });
  }

  private send(message: ToBots): void {
    if (this.bots.connected) this.bots.send(message, () => undefined);
  }

  /** Follows a hoarder's reservation like a buyer's. Requests without a response are repeated, so that every order is known. */
  private follow({ account, key, word, text, sentAtMs, answeredAtMs }: HoarderResponse): void {
    const { stage, sale } = this.scene;
    const what = { atMs: 0, key, buyer: account, items: [{ item: 0, quantity: 1 }] };
    const attempt = stage.attemptOf(what, sale);
    const won = (rid: string): void => {
      if (stage.purchases.has(rid)) return;
      this.hoarded++;
      this.followed.push(purchase(stage, attempt, rid, sale.paymentWindowMs));
    };
    if (word === '202') {
      const { reservationId, number } = JSON.parse(text) as { reservationId: string; number: number };
      attempt.exchanges.push({ sentAtMs, answeredAtMs, word: 'ACCEPTED', rid: reservationId, number });
      won(reservationId);
    } else {
      attempt.exchanges.push({ sentAtMs, answeredAtMs, word, ...(word === 'LOST' && { reached: 'maybe' as const }) });
      this.followed.push(press(this.scene, what, Date.now(), (_, rid) => won(rid)));
    }
  }
}

/** The /64 of a hoarder who shares one; null for all others. */
export const networkOf = (account: string): string | null => {
  const nth = /^hoarder-.*-(\d+)$/.exec(account)?.[1];
  return nth !== undefined && sharesNetwork(Number(nth)) ? '2001:db8:1:1::/64' : null;
};
