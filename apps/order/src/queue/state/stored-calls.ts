/** The column `queue.calls`: how far the numbers of entry-token clients have been called, and what is left of the pace. */
export interface Calls {
  atMs: number;
  /** Numbers up to this one are called. It can have a fractional part. */
  counter: number;
  /** Numbers up to this one have had their time. */
  settledTo: number;
  /** The later calls, oldest first. */
  open: [upTo: number, dueMs: number][];
  /** By item: until when all numbers may answer again, or 0 while it is sold out. */
  recalls: Record<string, number>;
  /** The most silent places that the queue has had. */
  silentMax: number;
  /** How many entries an operator's pace allows the dispatcher to serve now. */
  allowance: number;
  /** An outage has already restarted the open calls. Further ones only stop their clock, so that they end even under overload. */
  wereRestarted?: boolean;
}
