/**
 * A saga is a table of steps, each with its `run` and its `undo`. Subjects, such as purchases, go through these steps.
 * The contract:
 *
 * - `run` is idempotent. It takes many subjects at once and returns the refused ones, each with the reason. An
 *   exception means a bug or an outage: the transaction rolls back, and the caller runs the steps again.
 * - `undo` is safe when `run` never happened for a subject, and when the outcome of `run` is unknown.
 * - When a step fails, all steps reached are undone, newest first, including the failing one.
 * - An undo is retried until it succeeds: on an exception the transaction rolls back, the subject keeps its state, and
 *   the caller tries again. The caller has a metric and an alert for subjects that stay between two steps for long.
 * - The first step without an undo is the point of no return. From there on a failure is an exception, and is retried.
 * - Consecutive local steps share one transaction, forward and back. At a step with `until` the saga waits for an
 *   event.
 *
 * The engine stores nothing. The state in a subject's own row says which step it has reached, so no second record can
 * contradict it.
 */
interface LocalStep<Subject, Work, Reason> {
  name: string;
  run(work: Work, subjects: readonly Subject[]): Promise<readonly Failure<Subject, Reason>[] | void>;
  undo?(work: Work, subjects: readonly Subject[], reason: Reason): Promise<void>;
}

export interface WaitingStep<Subject, Work, Reason> {
  name: string;
  /** The event that the saga waits for. If the wait ends in another way, this step has failed. */
  until: string;
  undo(work: Work, subjects: readonly Subject[], reason: Reason): Promise<void>;
}

export type Step<Subject, Work, Reason> = LocalStep<Subject, Work, Reason> | WaitingStep<Subject, Work, Reason>;

export interface Failure<Subject, Reason> {
  subject: Subject;
  reason: Reason;
}

export const isWaiting = <S, W, R>(step: Step<S, W, R>): step is WaitingStep<S, W, R> => 'until' in step;
