import { Controller } from '@nestjs/common';
import type { ForwardedName } from '@floodgate/contracts';
import { PlatformClock } from '../sale-cache/platform-clock.js';
import { operations } from '../openapi/openapi-document.js';
import { Operation, type OperationResult, type AnyCall } from '../openapi/operation.decorator.js';
import { Services } from '../services.js';

/**
 * Has a method for each operation with `x-forward` in the OpenAPI document. The method passes the validated call to
 * the service, under the operation's name, and returns the service's response.
 */
@Controller()
export class ForwardingController {
  constructor(
    readonly services: Services,
    readonly clock: PlatformClock,
  ) {}
}

for (const { id, forward } of operations.values()) {
  if (!forward) continue;
  const name = id as ForwardedName;
  const method = {
    configurable: true,
    value(this: ForwardingController, { actor, path, query, headers, body }: AnyCall): Promise<OperationResult> {
      const call = { actor, nowMs: this.clock.nowOrLocalMs(), path, query, headers, body };
      // The types of the request are generated from the schemas that the call has passed.
      return this.services.request(name, call as never, forward.timeoutMs);
    },
  };
  Operation(name)(ForwardingController.prototype, name, method);
  Object.defineProperty(ForwardingController.prototype, name, method);
}
