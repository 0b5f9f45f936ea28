import { Injectable } from '@nestjs/common';
import type { Step } from '../saga/saga.js';
import { AwaitPayment } from '../steps/await-payment.js';
import { CheckInventory } from '../steps/check-inventory.js';
import { ClaimCodes } from '../steps/claim-codes.js';
import { CreateOrder } from '../steps/create-order.js';
import { HoldStock } from '../steps/hold-stock.js';
import { ordersOf, type Closing, type Purchase, type SagaWork } from '../steps/purchase.js';

/**
 * What happens to a purchase, step by step, and how each step is undone. saga.ts states the contract of `run` and
 * `undo`.
 */
@Injectable()
export class PurchaseSaga {
  readonly steps: readonly Step<Purchase, SagaWork, Closing>[];

  constructor(
    readonly stock: HoldStock,
    readonly inventory: CheckInventory,
    readonly order: CreateOrder,
    readonly payments: AwaitPayment,
    readonly codes: ClaimCodes,
  ) {
    // prettier-ignore
    this.steps = [
      { name: 'hold stock',      run: (w, p) => stock.hold(w, p),      undo: (w, p, why) => stock.release(w, p, why) },
      { name: 'check inventory', run: (w, p) => inventory.check(w, p), undo: async () => {}                          }, // nothing to undo
      { name: 'create order',    run: (w, p) => order.create(w, p),    undo: (w, p, why) => order.close(w, p, why)   },
      { name: 'await payment',   until: 'payment.captured',            undo: (w, p) => payments.closeLive(w.tx, ordersOf(p)) },
      { name: 'mark paid',       run: (w, p) => order.pay(w, p).then(() => stock.sell(w, p))                         }, // point of no return
      { name: 'issue codes',     run: (w, p) => codes.claim(w, p)                                                    }, // code-issuer.ts issues what is claimed here
      { name: 'tell buyer',      run: (w, p) => order.notify(w, p)                                                     },
      { name: 'hand to shop',    run: (w, p) => order.handToShop(w, p)                                               }, // only if the shop takes the payment
    ];
  }
}
