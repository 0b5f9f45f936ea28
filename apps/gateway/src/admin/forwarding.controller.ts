import { Controller } from '@nestjs/common';
import { PlatformClock } from '../board/platform-clock.js';
import { Operation, type Answer, type Call } from '../openapi/operation.decorator.js';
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
    value(this: ForwardingController, call: Call): Promise<Answer> {
      return this.services.ask(name, bodyOf({ ...call, nowMs: this.clock.nowOrLocalMs() }));
    },
  };
  Operation(id)(ForwardingController.prototype, id, method);
  Object.defineProperty(ForwardingController.prototype, id, method);
}
