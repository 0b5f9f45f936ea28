/** The result of a measurement. */
export interface Done {
  readonly operations: number;
  readonly seconds: number;
  /** Further figures by name. */
  readonly extra?: Record<string, number>;
}
/** Messages from a program to the bench: `ready`, then the result of each measurement. */
export type FromProgram = 'ready' | Done;
/** The message that starts a measurement. */
export interface ToProgram {
  readonly task: string;
  readonly seconds: number;
}

/**
 * Runs a task whenever the bench asks for it, and ends the process when the bench disconnects.
 * @param clean removes the program's data from the servers
 */
export function serveTasks(
  tasks: Record<string, (seconds: number) => Promise<Done>>,
  clean: () => Promise<unknown>,
): void {
  process.on('message', ({ task, seconds }: ToProgram) => void tasks[task]!(seconds).then(send));
  process.on('disconnect', () => void clean().finally(() => process.exit(0)));
  send('ready');
}

const send = (what: FromProgram): void => void process.send?.(what);

/** Settings of a program, which the bench passes as environment variables. */
export const settings = {
  lanes: Number(process.env['LANES'] ?? 1),
  instances: Number(process.env['INSTANCES'] ?? 1),
  /** Orders that are stored before the measurement. */
  earlierOrders: Number(process.env['EARLIER_ORDERS'] ?? 0),
  /** Added to each commit. */
  commitMs: Number(process.env['COMMIT_MS'] ?? 0),
};
