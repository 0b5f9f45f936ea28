import type { Refusal } from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import { rateLimited } from '../../http/rate-limited.js';
import { TokenBuckets } from '../../limits/token-buckets.js';
import { Switches } from '../../switches/switches.js';

/** 0.8 MB for each table. */
const clientsMax = 65_536;
/** A household or an office gets this many codes without a puzzle. */
const calmClient = { perMinute: 1, burst: 5 };

/** Counts the requests for codes, and the tries of codes, of each client at this gateway. Notification counts those of a mail address. */
@Injectable()
export class LoginLimits {
  private readonly requests = new TokenBuckets(clientsMax);
  private readonly calm = new TokenBuckets(clientsMax);
  private readonly calmInAll = new TokenBuckets(1);

  constructor(private readonly switches: Switches) {}

  /** Counts a request. @returns the refusal, if the client has sent too many of this kind */
  refusal(kind: 'code' | 'try', client: string): Refusal | null {
    const perMinute = this.switches.values['login.requests-per-client-minute'];
    const waitMs = this.requests.take(`${kind} ${client}`, perMinute, perMinute, performance.now());
    return waitMs === 0 ? null : rateLimited({ scope: 'ip', waitMs });
  }

  /** Counts a request without a solution. A client that is over its own limit takes nothing from that of all clients. */
  needsPuzzle(client: string): boolean {
    const nowMs = performance.now();
    if (this.calm.take(client, calmClient.perMinute, calmClient.burst, nowMs) > 0) return true;
    const perMinute = this.switches.values['login.codes-per-minute-calm'];
    return this.calmInAll.take('', perMinute, perMinute, nowMs) > 0;
  }
}
