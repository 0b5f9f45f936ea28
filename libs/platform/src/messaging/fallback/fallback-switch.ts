import { switchValues, type SwitchState } from '@floodgate/contracts';
import { Injectable, Logger, type OnApplicationBootstrap, type OnModuleDestroy } from '@nestjs/common';
import { errorText } from '../../errors.js';
import { RequestClient } from '../request/request.client.js';
import { Fallback } from './fallback.js';

const everyMs = 1_000;
/** With the broker, the switch has no effect yet. It is read only to know it when promotion and the broker fail together. */
const everyWithBrokerMs = 10_000;
const responseTimeoutMs = 800;

/** Follows the switch `fallback.enabled`. While promotion does not answer, the last known value stays in force. */
@Injectable()
export class FallbackSwitch implements OnApplicationBootstrap, OnModuleDestroy {
  private readonly logger = new Logger('fallback');
  private timer: NodeJS.Timeout | undefined;
  private version = 0;
  private readAtMs = -Infinity;

  constructor(
    private readonly fallback: Fallback,
    private readonly client: RequestClient,
  ) {}

  onApplicationBootstrap(): void {
    if (!this.fallback.cipher) return;
    this.timer = setInterval(() => {
      this.beat().catch((error: unknown) => this.logger.debug(errorText(error)));
    }, everyMs).unref();
  }

  onModuleDestroy(): void {
    clearInterval(this.timer);
  }

  private async beat(): Promise<void> {
    if (this.fallback.transport === 'broker' && performance.now() - this.readAtMs < everyWithBrokerMs) return;
    await Promise.all([this.read(), this.fallback.confirmOutage()]);
  }

  private async read(): Promise<void> {
    // A process that starts during an outage must know the switch before it gives up waiting for the broker.
    const { version, values } = this.fallback.watch.wasThere
      ? await this.client.request('read-switches', {}, { timeoutMs: responseTimeoutMs })
      : ((await this.fallback.request('read-switches', '{}', responseTimeoutMs)) as SwitchState);
    this.readAtMs = performance.now();
    if (version < this.version) return;
    this.version = version;
    this.fallback.enabled = switchValues(true, values)['fallback.enabled'];
  }
}
