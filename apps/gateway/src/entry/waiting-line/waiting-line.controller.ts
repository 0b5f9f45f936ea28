import { Controller } from '@nestjs/common';
import { refuse, type SaleDocument } from '@floodgate/contracts';
import { RecentLanes } from '../../board/recent-lanes.js';
import { Sales } from '../../board/sales.js';
import { Operation, type Answer, type Call, type writtenByHandler } from '../../openapi/operation.decorator.js';
import { sendTagged, tagged, type Tagged } from '../../openapi/tagged-answer.js';
import { isRefusal } from '../../services.js';
import { waitingLineView } from './waiting-line.view.js';
import { WaitingLines } from '../../board/waiting-lines.js';
import { Switches } from '../../switches/switches.js';

/** An answer is reused for this long, because thousands of pages may request it at the same moment. */
const reusedMs = 100;
/** With the time of reuse, the stock in an answer is at most a second old. */
const stockAgeMaxMs = 1_000 - reusedMs;

/** Shows buyers the waiting line of a sale: counter, speed and remaining units. */
@Controller()
export class WaitingLineController {
  private readonly views = new WeakMap<SaleDocument, Tagged & { untilMs: number }>();

  constructor(
    private readonly sales: Sales,
    private readonly lanes: RecentLanes,
    private readonly waitingLines: WaitingLines,
    private readonly switches: Switches,
  ) {}

  @Operation('getSaleLine')
  async getSaleLine(call: Call<'getSaleLine'>): Promise<Answer | typeof writtenByHandler> {
    const document = await this.sales.catalogue.find(call.path.saleId);
    if (isRefusal(document)) return document;
    let view = this.views.get(document);
    if (!view || performance.now() >= view.untilMs) {
      const lanes = await this.lanes.of(document, stockAgeMaxMs);
      const nowMs = this.sales.clock.nowMs();
      if (!lanes || nowMs === null) return refuse('UNAVAILABLE', 'stock-unknown');
      const waitingLine = this.waitingLines.of(document.saleId);
      const shown = waitingLineView({
        document,
        waitingLine,
        draw: waitingLine ? this.waitingLines.drawOf(document, waitingLine) : null,
        lanes,
        drawAtMs: this.waitingLines.drawAtMs(document, this.switches.values['line.draw-seconds']),
        nowMs,
      });
      view = { ...tagged(shown), untilMs: performance.now() + reusedMs };
      this.views.set(document, view);
    }
    return sendTagged(call, view, { 'cache-control': 'public, max-age=1' });
  }
}
