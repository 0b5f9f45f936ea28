import { accept, refuse, type Outcome, type PlainReason } from '@floodgate/contracts';
import { createLogger, errorText, InfrastructureError } from '@floodgate/platform';

/**
 * Returns a function that answers a request with the result of some work. While Redis is away, it refuses with `UNAVAILABLE`.
 * @param name the name of the logger
 * @param reason of the refusal
 */
export function unlessAway(name: string, reason: PlainReason): <T>(work: () => Promise<T>) => Promise<Outcome<T>> {
  const logger = createLogger(name);
  return async (work) => {
    try {
      return accept(await work());
    } catch (error) {
      if (!(error instanceof InfrastructureError)) throw error;
      logger.debug(errorText(error));
      return refuse('UNAVAILABLE', reason);
    }
  };
}
