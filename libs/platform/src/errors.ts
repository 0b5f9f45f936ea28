/** A message that no retry can save (bad shape, unknown version). It becomes a dead letter at once. */
export class PermanentError extends Error {
  override name = 'PermanentError';
}

/**
 * A server is down; the message or the statement is not the cause. A consumer pauses until the server is back, and does not count the
 * attempt. `outcome` is `unknown` if the change may have been made although the connection broke (a COMMIT without a response).
 */
export class InfrastructureError extends Error {
  override name = 'InfrastructureError';
  readonly outcome: 'not-done' | 'unknown';

  constructor(message: string, options: { cause?: unknown; outcome?: 'not-done' | 'unknown' } = {}) {
    super(message, { cause: options.cause });
    this.outcome = options.outcome ?? 'not-done';
  }
}

/**
 * The work needs something that is locked now, such as a lane. The message is not the cause, and other work can go on: a consumer
 * postpones the message, and does not count the attempt.
 */
export class BusyError extends Error {
  override name = 'BusyError';
  /** Postgres's `lock_not_available`, so that a transaction is tried again as after a lock time-out. */
  readonly code = '55P03';
}

/**
 * Some items of a message have failed, and the others are done. From now on each failed item is a message of its own, with one more attempt
 * than the whole message.
 */
export class SplitError extends Error {
  override name = 'SplitError';

  /**
   * @param pieces the failed items, by message id. An item has the same id in every message that contains it, so it becomes only one dead
   * letter, even if it was sent several times.
   */
  constructor(readonly pieces: ReadonlyMap<string, { readonly body: unknown; readonly error: unknown }>) {
    super(`${pieces.size} of it failed`);
  }
}

export type PublishErrorCode =
  | 'UNROUTABLE'
  | 'NACKED'
  | 'TIMEOUT'
  | 'NOT_CONNECTED'
  | 'CLOSED'
  | 'BLOCKED'
  | 'OVERLOADED';

/**
 * If `outcome` is `unknown`, the broker may have the message: publish it again under the same id, and never undo the
 * change that it reports.
 */
export class PublishError extends Error {
  override name = 'PublishError';
  readonly outcome: 'not-published' | 'unknown';

  constructor(
    readonly code: PublishErrorCode,
    detail: string,
  ) {
    super(`${code}: ${detail}`);
    this.outcome = code === 'NACKED' || code === 'TIMEOUT' || code === 'CLOSED' ? 'unknown' : 'not-published';
  }
}

export type RequestErrorCode = 'UNROUTABLE' | 'TIMEOUT' | 'CLOSED' | 'FAILED' | 'NOT_CONNECTED' | 'OVERLOADED';

/** A request between services that got no result. `not-executed`: no service has begun to process it. */
export class RequestError extends Error {
  override name = 'RequestError';
  readonly outcome: 'not-executed' | 'unknown';

  constructor(
    readonly code: RequestErrorCode,
    detail: string,
  ) {
    super(`${code}: ${detail}`);
    this.outcome = code === 'TIMEOUT' || code === 'CLOSED' || code === 'FAILED' ? 'unknown' : 'not-executed';
  }
}

/** The response to a request, or null if it got no result. */
export async function unlessSilent<T>(response: Promise<T>): Promise<T | null> {
  try {
    return await response;
  } catch (error) {
    if (error instanceof RequestError) return null;
    throw error;
  }
}

/** How a consumer treats a failure. {@link classifyFailure} also looks at the error's `cause`, so a wrapped outage is still an outage. */
export type FailureClass = 'permanent' | 'infrastructure' | 'busy' | 'split' | 'transient';

export function classifyFailure(error: unknown): FailureClass {
  if (error instanceof SplitError) return 'split';
  let cause: unknown = error;
  for (let depth = 0; depth < 5 && cause; depth++, cause = (cause as Error).cause) {
    if (cause instanceof PermanentError) return 'permanent';
    if (cause instanceof InfrastructureError || cause instanceof PublishError) return 'infrastructure';
    if (cause instanceof BusyError) return 'busy';
    // FAILED is a response: the other service is up, but could not do it.
    if (cause instanceof RequestError) return cause.code === 'FAILED' ? 'transient' : 'infrastructure';
  }
  return 'transient';
}

/** One line for logs and headers, without the stack. */
export function errorText(error: unknown): string {
  const text = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
  return text.length > 500 ? `${text.slice(0, 500)}…` : text;
}
