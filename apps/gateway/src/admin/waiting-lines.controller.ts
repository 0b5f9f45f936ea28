import { Controller } from '@nestjs/common';
import { accept, type WaitingLineStatusView, type WaitingLinesView } from '@floodgate/contracts';
import { Sales } from '../sale-cache/sales.js';
import { waitingLineStatus } from '../entry/waiting-line/waiting-line-view.js';
import { WaitingLines } from '../sale-cache/waiting-lines.js';
import { Operation, type OperationResult } from '../openapi/operation.decorator.js';
import { Switches } from '../switches/switches.js';

/**
 * Shows the waiting lines to operators. Reads only memory, because operators need this when other services may not
 * answer.
 */
@Controller()
export class WaitingLinesController {
  constructor(
    private readonly sales: Sales,
    private readonly waitingLines: WaitingLines,
    private readonly switches: Switches,
  ) {}

  @Operation('listLines')
  listLines(): OperationResult<WaitingLinesView> {
    const nowMs = this.sales.clock.nowOrLocalMs();
    const waitingLines = this.waitingLines
      .all()
      .filter(({ closesAtMs }) => closesAtMs > nowMs)
      .toSorted((a, b) => a.opensAtMs - b.opensAtMs);
    const { pace } = waitingLines.toSorted((a, b) => b.atMs - a.atMs)[0] ?? {};
    const items = waitingLines.flatMap((waitingLine): WaitingLineStatusView[] => {
      const document = this.sales.catalogue.get(waitingLine.saleId);
      if (!document) return [];
      const lanes = this.sales.saleCache.lanesOf(waitingLine.saleId);
      const draw = this.waitingLines.drawOf(document, waitingLine);
      return [waitingLineStatus({ document, waitingLine, draw, lanes, drawAtMs: waitingLine.drawAtMs, nowMs })];
    });
    return accept({
      reservationsPerSecond: pace?.perSecond ?? null,
      limitedBy: pace?.limitedBy ?? null,
      calling: this.switches.values['line.calling'],
      items,
    });
  }
}
