import { Controller } from '@nestjs/common';
import type { OperationName } from '@floodgate/contracts/api';
import { PlatformClock } from '../board/platform-clock.js';
import { Operation, type Answer, type AnyCall } from '../openapi/operation.decorator.js';
import { Services } from '../services.js';
import { forwardedOperations } from './forwarded-operations.js';

/** Has a method for each of the {@link forwardedOperations}. */
@Controller()
export class ForwardingController {
  constructor(
    readonly services: Services,
    readonly clock: PlatformClock,
  ) {}
}

for (const [id, { name, bodyOf }] of Object.entries(forwardedOperations)) {
  const method = {
    configurable: true,
    value(this: ForwardingController, call: AnyCall): Promise<Answer> {
      // The table has checked each row against the types of its operation.
      return this.services.ask(name, bodyOf({ ...call, nowMs: this.clock.nowOrLocalMs() } as never));
    },
  };
  Operation(id as OperationName)(ForwardingController.prototype, id, method);
  Object.defineProperty(ForwardingController.prototype, id, method);
}
