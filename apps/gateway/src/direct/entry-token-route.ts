import type { IncomingMessage } from 'node:http';
import { Injectable } from '@nestjs/common';
import { DirectEndpoints } from './direct-endpoints.js';
import { DirectRequest } from './direct-request.js';
import { DirectRoute } from './direct-route.js';
import type { Arrival, LowPriority, RushRoute, Served } from './rush-route.js';
import { unreadableStatus } from '../http/readable-request.js';
import { Switches } from '../switches/switches.js';
import { IssueEntryToken } from '../admission/issue-entry-token.js';

const entryTokens = new DirectRoute('createEntryToken');

/** Serves requests for entry tokens in a rush. */
@Injectable()
export class EntryTokenRoute implements RushRoute {
  private readonly enter: ReturnType<DirectEndpoints['of']>;

  constructor(
    endpoints: DirectEndpoints,
    private readonly switches: Switches,
    issueEntryToken: IssueEntryToken,
  ) {
    this.enter = endpoints.of(entryTokens, (call) => issueEntryToken.issue(call));
  }

  idOf(raw: IncomingMessage): string | null {
    return entryTokens.saleIdOf(raw);
  }

  lowPriorityOf(): LowPriority {
    return 'newcomers';
  }

  serve({ raw, response, id: saleId }: Arrival): Served {
    if (!this.switches.values['entry-tokens.enabled'] || unreadableStatus(raw) !== null) return 'unusual';
    if (!entryTokens.hasPlainBody(raw)) return 'unusual';
    this.enter(new DirectRequest(raw, { saleId }, 0), response);
    return 'read';
  }
}
