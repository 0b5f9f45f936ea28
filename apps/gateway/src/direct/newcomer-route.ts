import type { IncomingMessage } from 'node:http';
import { Injectable } from '@nestjs/common';
import { refuse } from '@floodgate/contracts';
import QuickLRU from 'quick-lru';
import { DirectEndpoints } from './direct-endpoints.js';
import { DirectRequest } from './direct-request.js';
import { DirectRoute } from './direct-route.js';
import type { Arrival, Patient, RushRoute, Served } from './rush-route.js';
import { rawHeader, requestId, unreadableStatus } from '../http/readable-request.js';
import { Backlog } from '../limits/backlog.js';
import type { DirectCall } from '../openapi/operation.decorator.js';
import { Switches } from '../switches/switches.js';
import { IssueEntryToken } from '../entry/issue-entry-token.js';
import { Newcomers } from '../entry/waiting-line/newcomers.js';

/** The waits of newcomers who are refused. They are long, because many others wait already, and a later number costs little. */
const retryMs = { min: 5_000, max: 60_000 };

/** The newcomers of half a minute, at the rate at which a gateway serves them. quick-lru keeps up to twice as many. */
const countedMax = 50_000;

const entryTokens = new DirectRoute('createEntryToken');

/** Serves requests for entry tokens in a rush. */
@Injectable()
export class NewcomerRoute implements RushRoute {
  /** Buyers who have to come back for a number. */
  private readonly refused = new Backlog();
  private readonly counted = new QuickLRU<string, true>({ maxSize: countedMax });
  private readonly enter: ReturnType<DirectEndpoints['of']>;

  constructor(
    private readonly endpoints: DirectEndpoints,
    private readonly newcomers: Newcomers,
    private readonly switches: Switches,
    issueEntryToken: IssueEntryToken,
  ) {
    this.refused.retryMs = retryMs;
    this.enter = endpoints.of(entryTokens, (call: DirectCall<'createEntryToken'>) => {
      this.count(`${call.path.saleId} ${call.actor.accountId}`);
      return issueEntryToken.issue(call);
    });
  }

  saleIdOf(raw: IncomingMessage): string | null {
    return entryTokens.saleIdOf(raw);
  }

  patienceOf(): Patient {
    return 'newcomers';
  }

  serve({ raw, response, saleId }: Arrival, waitedMs: number): Served {
    if (!this.switches.values['entry-tokens.enabled'] || unreadableStatus(raw) !== null) return 'unusual';
    // Without a long line, nobody has to be protected from newcomers: at an opening, all buyers are newcomers.
    if (waitedMs === Infinity && this.newcomers.areLimited) {
      const retryAfterMs = this.refused.refused(rawHeader(raw.rawHeaders, 'authorization'));
      const refusal = refuse('OVERLOADED', 'waiting-line-overloaded', {
        retryAfterMs,
      });
      this.endpoints.responses.refuse(raw, response, refusal, requestId(raw));
      return 'refused';
    }
    if (!entryTokens.hasPlainBody(raw)) return 'unusual';
    this.refused.decided(0);
    this.enter(new DirectRequest(raw, { saleId }, 0), response);
    return 'read';
  }

  /** Only admitted requests count, and each account once. Otherwise one client could make all newcomers wait longer. */
  private count(account: string): void {
    if (!this.counted.has(account)) this.newcomers.came();
    this.counted.set(account, true);
  }
}
