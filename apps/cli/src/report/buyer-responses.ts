import { readFile } from '../command/read-file.js';
import { usageFailure } from '../failure.js';

/**
 * The final answers to a scenario's buyers, counted by idempotency key. The platform counts a repeated request
 * again, so only the client has these numbers.
 */
export interface BuyerResponses {
  readonly sale: string;
  readonly accepted: number;
  /** By problem code. */
  readonly refused: Readonly<Record<string, number>>;
}

/**
 * Reads a file written by `npm start -- --report FILE`.
 * @throws Failure usage if it is another file, or for another sale
 */
export function readBuyerResponses(file: string, saleId: string): BuyerResponses {
  const responses = parsed(readFile(file));
  if (responses === null) throw usageFailure(`${file} is not a scenario report`);
  if (responses.sale !== saleId) throw usageFailure(`${file} is for a different sale, ${responses.sale}`);
  return responses;
}

function parsed(text: string): BuyerResponses | null {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return null;
  }
  const { sale, accepted, refused } = (value ?? {}) as Record<string, unknown>;
  if (typeof sale !== 'string' || !isCount(accepted) || typeof refused !== 'object' || refused === null) return null;
  const codes = Object.entries(refused as Record<string, unknown>);
  return codes.every((entry): entry is [string, number] => isCount(entry[1]))
    ? { sale, accepted, refused: Object.fromEntries(codes) }
    : null;
}

const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;
