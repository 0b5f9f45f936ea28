import { setTimeout as wait } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { outsideName, paymentOf } from '../../../payment/provider/outside-provider.js';
import { PaymentWebhookHandler } from '../../../payment/race/payment-webhook-handler.js';
import { LaneWriter } from './lane-writer.js';
import { nextStep, type Step } from './next-step.js';
import type { PartnerOrder, Voucher } from './partner-order.js';
import { PartnerOrderStore } from './partner-order.store.js';
import { VoucherReserver } from './voucher-reserver.js';

/** Between two looks at an order that waits for another service or job. On a busy platform the looks must become rarer. */
const pollMs = (waitedMs: number): number => 100 + waitedMs / 3;

/** `isDone`: nothing is left to do for the order as it is here. */
export interface Progress {
  order: PartnerOrder;
  isDone: boolean;
}

/** Takes the steps of next-step.ts. Any number of drivers may work on one order at the same time. */
@Injectable()
export class OrderDriver {
  constructor(
    private readonly orders: PartnerOrderStore,
    private readonly reserver: VoucherReserver,
    private readonly writer: LaneWriter,
    private readonly webhooks: PaymentWebhookHandler,
  ) {}

  /** Resolves when the order is done, and at the latest after `maxMs`, even if a step hangs. */
  async drive(order: PartnerOrder, maxMs: number): Promise<Progress> {
    const progress: Progress = { order, isDone: false };
    const timeIsUp = Promise.withResolvers<void>();
    const timer = setTimeout(timeIsUp.resolve, maxMs);
    try {
      await Promise.race([this.takeSteps(progress, performance.now() + maxMs), timeIsUp.promise]);
    } finally {
      clearTimeout(timer);
    }
    return { ...progress };
  }

  private async takeSteps(progress: Progress, untilMs: number): Promise<void> {
    /** Reservations that seckill has accepted. */
    const held = new Set<string>();
    const startedMs = performance.now();
    while (performance.now() < untilMs) {
      const { order } = progress;
      const step = nextStep(order);
      // An order that has failed must wait for its other reservations, to release them.
      progress.isDone = step.next === 'done' && order.vouchers.every((one) => one.order || !held.has(one.rid));
      if (progress.isDone) return;
      await this.take(step, order, held);
      if (step.next !== 'change' && order.state !== 'ISSUED') await wait(pollMs(performance.now() - startedMs));
      const fresh = await this.orders.find(order);
      if (!fresh) throw new Error('the records of the sale were deleted');
      progress.order = fresh;
    }
  }

  private async take(step: Step, order: PartnerOrder, held: Set<string>): Promise<void> {
    if (step.next === 'change') await this.writer.write(order, null);
    else if (step.next === 'reserve') await this.reserve(order, step.vouchers, held);
    else if (step.next === 'report-money')
      await Promise.all(step.vouchers.map(({ money }) => this.webhooks.handleResponse(outsideName, paymentOf(money!))));
  }

  private async reserve(order: PartnerOrder, vouchers: readonly Voucher[], held: Set<string>): Promise<void> {
    const { place, state } = order;
    const rids = vouchers.map(({ rid }) => rid).filter((rid) => !held.has(rid));
    const responses = await Promise.all(rids.map((rid) => this.reserver.reserve(place!, rid, state === 'ISSUING')));
    for (const [index, response] of responses.entries()) if (response === 'held') held.add(rids[index]!);
    const reason = responses.find((response) => response !== 'held' && response !== 'unknown');
    if (reason)
      await this.writer.write(order, {
        kind: 'refused',
        state,
        reason,
        rid: rids[responses.indexOf(reason)]!,
      });
  }
}
