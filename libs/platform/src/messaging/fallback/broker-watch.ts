import type { Broker } from '../connection/broker.js';
import { KeptChannel } from '../connection/kept-channel.js';

const pollEveryMs = 1_000;
/**
 * The broker is silent if a question has no response after this many beats. Beats are counted, so a pause of this
 * process is no silence.
 */
const silentBeats = 2;
/** A process that starts has this time to connect. */
const connectMs = 2_000;

/**
 * Knows whether this process can use the broker. Heartbeats find a silent broker only after 30 s, so it also asks a
 * question each second.
 */
export class BrokerWatch {
  /** Whether the broker was there at any time since the start. */
  wasThere = false;
  private readonly links: (() => boolean)[] = [];
  private startedAtMs = Infinity;
  private awayAtMs: number | null = null;
  private kept: KeptChannel | undefined;
  private timer: NodeJS.Timeout | undefined;
  /** The question without a response. */
  private open: { beats: number } | null = null;

  constructor(private readonly broker: Broker) {}

  /** Adds a link without which the broker counts as away. */
  needs(isUp: () => boolean): void {
    this.links.push(isUp);
  }

  /**
   * @param requests whether to look for silence. Without a second transport, it is better to wait for a slow broker
   * @param afterBeat runs once a second
   */
  start(requests: boolean, afterBeat: () => void): void {
    this.startedAtMs = performance.now();
    if (requests) this.kept = new KeptChannel(this.broker.request, 'plain', { name: 'watch' });
    this.timer = setInterval(() => {
      this.beat();
      afterBeat();
    }, pollEveryMs).unref();
  }

  /** Whether a link is down or blocked, or the broker does not answer. */
  get isAway(): boolean {
    if ((this.open?.beats ?? 0) < silentBeats && this.links.every((isUp) => isUp())) {
      this.wasThere = true;
      this.awayAtMs = null;
      return false;
    }
    if (!this.wasThere && performance.now() - this.startedAtMs < connectMs) return false;
    this.awayAtMs ??= performance.now();
    return true;
  }

  get awaySeconds(): number {
    return this.isAway ? (performance.now() - this.awayAtMs!) / 1_000 : 0;
  }

  /** Does not wait, because a silent broker would never confirm it. The channel ends with its connection. */
  close(): void {
    clearInterval(this.timer);
    void this.kept?.close();
  }

  private beat(): void {
    const channel = this.kept?.channel;
    if (this.open) this.open.beats++;
    else if (channel) {
      this.open = { beats: 0 };
      // A broken channel ends the question too: the links show that.
      const end = (): void => void (this.open = null);
      channel.checkExchange(this.broker.names.exchange('answerers')).then(end, end);
    }
    void this.isAway; // Notes the begin and the end of an outage, even if nothing is sent.
  }
}
