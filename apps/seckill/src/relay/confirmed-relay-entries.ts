import { createLogger, errorText, Shutdown } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { LaneKeys } from '../stock/lane-keys.js';
import { RelayStore } from '../stock/relay.store.js';

const everyMs = 100;

/**
 * Deletes the relay entries of reservations whose message the broker has confirmed. It collects them, and sends one command per lane every
 * tenth of a second. If a buyer repeats an attempt before that, the message is published again, which does no harm. The relay itself waits
 * much longer before it publishes an entry.
 */
@Injectable()
export class ConfirmedRelayEntries {
  private readonly logger = createLogger('relay');
  private readonly waiting = new Map<string, { keys: LaneKeys; relayIds: string[] }>();
  private timer: NodeJS.Timeout | undefined;

  constructor(
    private readonly relay: RelayStore,
    shutdown: Shutdown,
  ) {
    shutdown.onDrain('confirmed entries', () => this.deleteAll());
  }

  add(keys: LaneKeys, relayId: string): void {
    const lane = this.waiting.get(keys.relay);
    if (lane) lane.relayIds.push(relayId);
    else this.waiting.set(keys.relay, { keys, relayIds: [relayId] });
    this.timer ??= setTimeout(() => void this.deleteAll(), everyMs);
  }

  private async deleteAll(): Promise<void> {
    clearTimeout(this.timer);
    this.timer = undefined;
    const lanes = [...this.waiting.values()];
    this.waiting.clear();
    await Promise.all(
      lanes.map(({ keys, relayIds }) =>
        // Ignores errors: an entry that is not deleted is only published once more.
        this.relay.confirmed(keys, relayIds).catch((error: unknown) => this.logger.debug(errorText(error))),
      ),
    );
  }
}
