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

const warmUpMs = 1_500;

/**
 * Warms up, and then measures `once` whenever the bench asks. `once` runs `atOnce` times in parallel, and resolves to its number
 * of operations.
 * @param clean as in {@link reportReady}
 */
export async function serveMeasurements(
  atOnce: number,
  once: (nth: number) => Promise<number>,
  clean?: () => Promise<unknown>,
): Promise<void> {
  let nth = 0;
  const during = async (ms: number): Promise<Done> => {
    const startedAtMs = performance.now();
    let operations = 0;
    const work = async (): Promise<void> => {
      while (performance.now() - startedAtMs < ms) {
        const done = await once(nth++); // Not `+= await`: it would use the old sum and lose parallel updates.
        operations += done;
      }
    };
    await Promise.all(Array.from({ length: atOnce }, work));
    return { operations, seconds: (performance.now() - startedAtMs) / 1_000 };
  };
  await during(warmUpMs);
  serveTasks({ main: (seconds) => during(seconds * 1_000) }, clean);
}

/** Runs a task whenever the bench asks for it. @param clean as in {@link reportReady} */
export function serveTasks(
  tasks: Record<string, (seconds: number) => Promise<Done>>,
  clean?: () => Promise<unknown>,
): void {
  process.on('message', ({ task, seconds }: ToProgram) => void tasks[task]!(seconds).then(send));
  reportReady(clean);
}

/** Reports `ready`, and ends the process when the bench disconnects. @param clean removes its data from the servers */
export function reportReady(clean: () => Promise<unknown> = () => Promise.resolve()): void {
  process.on('disconnect', () => void clean().finally(() => process.exit(0)));
  send('ready');
}

const send = (what: FromProgram): void => void process.send?.(what);

/** Settings of a program, which the bench passes as environment variables. */
export const settings = {
  redisUrl: process.env['REDIS_URL'] ?? '',
  amqpUrl: process.env['AMQP_URL'] ?? '',
  namespace: process.env['NAMESPACE'] ?? 'bench-programs',
  /** Attempts per call. */
  batchSize: Number(process.env['BATCH_SIZE'] ?? 1),
  /** Whether to write the hash chain of the ledger too. */
  seals: process.env['SEALS'] === 'true',
  lanes: Number(process.env['LANES'] ?? 1),
  /** Orders that are stored before the measurement. */
  earlierOrders: Number(process.env['EARLIER_ORDERS'] ?? 0),
  /** Added to each commit. */
  commitMs: Number(process.env['COMMIT_MS'] ?? 0),
  /** Units on sale; 0: the sale is sold out. */
  units: Number(process.env['UNITS'] ?? 0),
};
