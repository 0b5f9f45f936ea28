import { accept, may, refuse, type Actor, type Refusal, type RequestOf, type ResponseOf } from '@floodgate/contracts';
import { Answers, Database } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { restockView, Restock } from '../../stock/stock-change/restock.js';
import { impactOf } from '../edits/edit-impact.js';
import { QueueSales, saleOfDocument, type QueueSale } from '../state/queue-sales.js';
import { countWaiting, readDemand } from './read-demand.js';
import { RestockPreview } from './restock-preview.js';

/** Lets merchants see who is waiting, and respond with more stock. */
@Controller()
export class DemandController {
  constructor(
    private readonly database: Database,
    private readonly sales: QueueSales,
    private readonly stock: Restock,
    private readonly preview: RestockPreview,
  ) {}

  @Answers('getSaleDemand')
  async get({ actor, path }: RequestOf<'getSaleDemand'>): Promise<ResponseOf<'getSaleDemand'>> {
    const sale = await this.findSale(path.id, actor);
    return sale ? accept(await readDemand(this.database, sale)) : notFound();
  }

  @Answers('count-queue-entries')
  async count({ saleId }: RequestOf<'count-queue-entries'>): Promise<ResponseOf<'count-queue-entries'>> {
    return { waiting: (await countWaiting(this.database, saleId)).waiting };
  }

  @Answers('preview-queue-impact')
  async impact({ edited }: RequestOf<'preview-queue-impact'>): Promise<ResponseOf<'preview-queue-impact'>> {
    const { waiting } = await countWaiting(this.database, edited.saleId);
    const sale = waiting > 0 && (await this.sales.find(edited.saleId, edited.version));
    return sale ? impactOf(this.database, sale, saleOfDocument(edited)) : { affected: 0, honoured: 0, changes: [] };
  }

  @Answers('restockSale')
  async restock({ actor, path, query, headers, body }: RequestOf<'restockSale'>): Promise<ResponseOf<'restockSale'>> {
    const sale = await this.findSale(path.id, actor);
    if (!sale) return notFound();
    const { copy, ridSecret, state } = sale;
    if (!copy) return refuse('INVALID_TRANSITION', 'stock-not-changeable', { state });
    const request = { ...body, sale: copy, ridSecret, accountId: actor.accountId, key: headers['idempotency-key']! };
    if (query.dryRun) return this.preview.run(sale, request);
    const added = await this.database.transaction((tx) => this.stock.add(tx, request));
    return added.ok ? accept(restockView(added.value)) : added;
  }

  private async findSale(saleId: string, actor: Actor): Promise<QueueSale | null> {
    const sale = await this.sales.find(saleId);
    return sale && may(actor, 'see', sale) ? sale : null;
  }
}

const notFound = (): Refusal => refuse('NOT_FOUND', 'approved-sale-not-found');
