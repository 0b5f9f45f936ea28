import { Channel, type BuyerMessage } from '../channels/channel.js';

/** Records the messages that it delivers. */
export class KeptChannel extends Channel {
  isInstant = false;
  readonly delivered: BuyerMessage[] = [];
  override async deliver(message: BuyerMessage): Promise<void> {
    this.delivered.push(message);
  }
}
