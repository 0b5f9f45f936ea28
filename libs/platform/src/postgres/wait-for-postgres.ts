import { setTimeout as delay } from 'node:timers/promises';
import { Logger } from '@nestjs/common';
import { errorText, InfrastructureError } from '../errors.js';
import { isAway } from './postgres-errors.js';

const retryMs = 1_000;

/** Repeats a step of the start for as long as the server is down. Every other error, such as a wrong setting, is thrown at once. */
export async function waitForPostgres<T>(schema: string, step: () => Promise<T>): Promise<T> {
  const logger = new Logger(`postgres ${schema}`);
  for (let lastError = ''; ;) {
    try {
      return await step();
    } catch (error) {
      const cause = error instanceof InfrastructureError ? error.cause : error;
      if (!isAway(cause)) throw error;
      const text = errorText(cause);
      if (text !== lastError) logger.warn(`waiting for Postgres: ${text}`);
      lastError = text;
      await delay(retryMs);
    }
  }
}
