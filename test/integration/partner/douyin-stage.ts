import { expect } from '@jest/globals';
import { randomUUID } from 'node:crypto';
import { Jobs } from '@floodgate/platform';
import { callOf, eventually } from '@floodgate/platform/testing';
import { PartnerTaskJob } from '../../../apps/order/src/delivery/partner/task/partner-task.job.js';
import { OrderHarness } from '../../../apps/order/src/support/order-harness.js';
import { FakeDouyin, type Certificate } from './fake-douyin.js';
import { merchant, PartnerStage, providers, type PartnerChanges } from './partner-stage.js';

/** An order that Douyin has sold. `codes` and `rids` are ours, `certificates` are Douyin's. */
export interface Sold {
  id: string;
  codes: string[];
  rids: string[];
  certificates: Certificate[];
}

const name = 'douyin';

/** The fake Douyin and two order instances. The job for partners runs only when a test lets time pass. */
export class DouyinStage {
  private constructor(
    readonly stage: PartnerStage,
    private readonly second: OrderHarness,
    readonly douyin: FakeDouyin,
    private readonly url: string,
    readonly skuIds: [open: string, later: string],
  ) {}

  static async start(): Promise<DouyinStage> {
    const stage = await PartnerStage.start();
    const second = await OrderHarness.start(undefined, stage.services.order, providers);
    for (const { service } of [stage.services.order, second]) await service.get(Jobs).stop('partner-task');
    const open = await stage.sale({ quota: 50, codes: 60 });
    const later = await stage.sale({ opensAtMs: Date.now() + 400_000 });
    const douyin = new FakeDouyin();
    return new DouyinStage(stage, second, douyin, await douyin.start(), [open.skuId, later.skuId]);
  }

  async stop(): Promise<void> {
    await this.second.stop();
    await this.stage.stop();
    await this.douyin.stop();
  }

  /** Saves the partner. It keeps its store unless `changes` name one. */
  save(changes: PartnerChanges = {}): Promise<any> {
    const { clientKey, secret } = this.douyin;
    const { skuIds, url: callbackUrl } = this;
    return this.stage.save({ name, dialect: 'douyin', skuIds, clientKey, secret, callbackUrl, ...changes });
  }

  async view(): Promise<any> {
    const { items } = await this.stage.request('listPartners', callOf({ actor: merchant }));
    return items.find((partner: any) => partner.name === name);
  }

  /** Returns `data` of the response, which a problem document does not have. */
  async call(what: string, content: object, signing = {}): Promise<any> {
    const { body, ...sent } = this.douyin.signed(name, what, content, signing);
    const request = { ...sent, name, call: what, orderId: null, body: Buffer.from(body).toString('base64') };
    return (await this.stage.request('partner-call', request)).data;
  }

  until(what: string, content: object, expected: Record<string, unknown>): Promise<any> {
    return eventually(async () => {
      const response = await this.call(what, content);
      expect(response).toMatchObject(expected);
      return response;
    });
  }

  /** The body of a pre-order and of an issue. */
  wanted(count: number, skuId = this.skuIds[0]) {
    return { order_id: randomUUID(), count, third_sku_id: skuId, sku: { third_sku_id: skuId } };
  }

  /** @param isResponseLost Douyin never gets the codes */
  async sell(count: number, { isResponseLost = false } = {}): Promise<Sold> {
    const body = this.wanted(count);
    const id = body.order_id;
    const { codes } = await this.until('issue', body, { result: 1 });
    const [{ rids }] = await this.stage.sql('SELECT rids FROM partner_order WHERE order_id = $1', id);
    return { id, codes, rids, certificates: this.douyin.record(id, isResponseLost ? codes.map(() => '') : codes) };
  }

  /** Douyin asks for the refund of these vouchers. Returns what it makes of the response. */
  async refund({ id, certificates }: Sold, ...places: number[]): Promise<string> {
    const requested = places.map((at) => certificates[at]!);
    const listed = requested.map(({ id: certificateId, code }) => ({ certificate_id: certificateId, code }));
    return this.douyin.recordRefund(requested, await this.call('refund', { order_id: id, certificates: listed }));
  }

  /** The numbers of redeemed and refunded vouchers in our books. */
  async counts({ id }: Pick<Sold, 'id'>): Promise<[used: number, refunded: number]> {
    const { result } = await this.call('query', { order_ids: [id] });
    return [result[id].used_quantity, result[id].refund_quantity];
  }

  /** Moves Douyin's clock and our stored times. Then both instances run the job at the same time. */
  async pass(seconds: number): Promise<void> {
    this.douyin.seconds += seconds;
    const earlier = (column: string): string => `${column} = ${column} - make_interval(secs => $1)`;
    await this.stage.sql(
      `WITH tasks AS (UPDATE partner_task SET ${earlier('next_attempt_at')}, ${earlier('created_at')})
       UPDATE partner_token SET ${earlier('asked_at')}, ${earlier('expires_at')}`,
      seconds,
    );
    await Promise.all([this.runJob(0), this.runJob(1)]);
  }

  runJob(instance: 0 | 1): Promise<void> {
    const { service } = instance === 0 ? this.stage.services.order : this.second;
    return service.get(PartnerTaskJob).run(new AbortController().signal);
  }

  /** Lets time pass until no task is left. */
  async finishTasks(): Promise<void> {
    await eventually(async () => {
      await this.pass(120);
      expect(await this.stage.sql('SELECT last_error FROM partner_task')).toEqual([]);
    });
  }
}
