/** How often the instances are looked up. A new instance soon gets requests, a hung instance soon gets none, and the cost is negligible. */
const callEveryMs = 1_000;

/**
 * Distributes requests of one kind among the instances that answer them. Each instance has its own queue: a shared queue would be on one
 * node of the broker, and no request could be answered while that node is down. A broadcast call finds them, and each instance replies with
 * the name of its queue.
 */
export class Responders<Waiting> {
  private known: string[] = [];
  /** Instances that have replied to the latest call. */
  private present = new Set<string>();
  private waiting: Waiting[] = [];
  private turn = 0;
  private calledAtMs = -Infinity;
  private again: NodeJS.Timeout | undefined;

  /**
   * @param call broadcasts the call; its results are reported by {@link replied} or {@link unreached}
   * @param isOpen whether a waiting request still needs a response
   */
  constructor(
    private readonly call: () => void,
    private readonly isOpen: (request: Waiting) => boolean,
  ) {}

  /** The queue for the next request. Undefined while none is known: then the request waits for {@link replied}. */
  next(request: Waiting): string | undefined {
    if (performance.now() - this.calledAtMs > callEveryMs) this.renew();
    const queue = this.known[this.turn++ % this.known.length];
    if (queue === undefined) {
      this.waiting.push(request);
      this.callAgain();
    }
    return queue;
  }

  /** An instance has replied. @returns the requests that waited for one */
  replied(queue: string): Waiting[] {
    this.present.add(queue);
    if (!this.known.includes(queue)) this.known.push(queue);
    return this.release();
  }

  /** Call this when an instance's queue is deleted, or soon will be. */
  gone(queue: string): void {
    this.present.delete(queue);
    this.known = this.known.filter((one) => one !== queue);
    if (this.known.length === 0) this.renew();
  }

  /** The call reached no instance. @returns the requests that waited for one */
  unreached(): Waiting[] {
    this.calledAtMs = -Infinity;
    return this.release();
  }

  /** Drops instances that have not replied since the last call, unless none has. */
  private renew(): void {
    this.calledAtMs = performance.now();
    if (this.present.size > 0) this.known = [...this.present];
    this.present = new Set();
    this.call();
  }

  /** Repeats the call, because a reply may be lost, or an instance may not be able to send yet. */
  private callAgain(): void {
    this.again ??= setTimeout(() => {
      this.again = undefined;
      this.waiting = this.waiting.filter(this.isOpen);
      if (this.waiting.length === 0) return;
      this.renew();
      this.callAgain();
    }, callEveryMs).unref();
  }

  private release(): Waiting[] {
    return this.waiting.splice(0).filter(this.isOpen);
  }
}
