import { accept, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers, Database } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { countExclusions } from '../../purchase/gate/exclusion-counts-sql.js';
import { EntryOutcomes } from './entry-outcomes.js';
import { DrawRecordStore } from '../../queue/draw/draw-record.store.js';

/** Shows buyers and staff how a rank was drawn, and what came of it. */
@Controller()
export class ExplainRankController {
  constructor(
    private readonly database: Database,
    private readonly draws: DrawRecordStore,
    private readonly outcomes: EntryOutcomes,
  ) {}

  @Answers('explain-line')
  async explain({ saleId, accountId }: RequestOf<'explain-line'>): Promise<ResponseOf<'explain-line'>> {
    return { place: await this.draws.explain(this.database, saleId, accountId) };
  }

  /** Buyers without a reservation have no other explanation. */
  @Answers('explainPlace')
  async explainPlace({ actor, path: { saleId } }: RequestOf<'explainPlace'>): Promise<ResponseOf<'explainPlace'>> {
    const line = await this.draws.explain(this.database, saleId, actor.accountId);
    const lastPlaces = await this.draws.lastPlaces(this.database, saleId);
    const entry = await this.outcomes.ofBuyer(actor.accountId, saleId);
    const exclusions = await countExclusions(this.database, saleId);
    return accept({ line, lastPlaces, ...(entry && { entry }), ...(exclusions?.afterDraw ? { exclusions } : {}) });
  }
}
