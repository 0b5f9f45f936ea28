import { randomUUID } from 'node:crypto';
import { Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { busyFrom } from '@floodgate/contracts';
import { Shutdown } from '@floodgate/platform';
import { AttemptCounts } from '../../figures/attempt-counts.js';
import { Backlog } from '../../limits/backlog.js';
import { isRefusal, Services } from '../../services.js';
import { Switches } from '../../switches/switches.js';
import { WaitingLines } from '../../sale-cache/waiting-lines.js';
import { Turns } from './turns.js';

const everyMs = 250;
/** Longer than a busy seckill takes. An unanswered report is not repeated, because the next one has newer numbers. */
const timeoutMs = 900;

/** Reads the load of this gateway, its attempts, and the operators' settings for waiting lines. */
@Injectable()
export class WaitingLineLoad {
  constructor(
    private readonly backlog: Backlog,
    private readonly switches: Switches,
    readonly attempts: AttemptCounts,
  ) {}

  read() {
    const { values } = this.switches;
    return { ...this.backlog.read(), calling: values['line.calling'], pace: values['line.reservations-per-second'] };
  }
}

/**
 * Reports to seckill how many reservations this gateway decides, and how long their buyers wait. Seckill sets the pace
 * of the waiting lines by it. Busy sales without a line are reported too, so that a later line begins at a good pace.
 * The report also has the attempts and refusals of each sale. The live pages show their sum over all gateways.
 */
@Injectable()
export class WaitingLineReporter implements OnApplicationBootstrap {
  private readonly gateway = randomUUID();

  constructor(
    private readonly services: Services,
    private readonly shutdown: Shutdown,
    private readonly waitingLines: WaitingLines,
    private readonly turns: Turns,
    private readonly load: WaitingLineLoad,
  ) {}

  onApplicationBootstrap(): void {
    const timer = setInterval(() => void this.report(), everyMs);
    timer.unref();
    this.shutdown.onDrain('line report', () => clearInterval(timer));
  }

  async report(): Promise<void> {
    // Skips lines that are over: their last message is from after the end of the sale.
    const waitingLines = this.waitingLines.all().filter(({ atMs, closesAtMs }) => atMs < closesAtMs);
    this.turns.forgetExcept(new Set(waitingLines.map(({ saleId }) => saleId)));
    const load = this.load.read();
    const attempts = this.load.attempts.nextReport(waitingLines.length > 0 || load.judged >= busyFrom);
    if (!attempts) return;
    const response = await this.services.request(
      'report-line',
      {
        gateway: this.gateway,
        ...load,
        ...attempts,
        lines: waitingLines.map((known) => ({
          saleId: known.saleId,
          ...this.turns.takeServed(known.saleId),
          servedTo: 0,
          known,
        })),
      },
      timeoutMs,
    );
    if (!isRefusal(response)) this.load.attempts.hear(response.value);
  }
}
