import { z } from 'zod';
import type { Term } from './term.js';

/** Inputs that a choice, a text, a number or a switch accepts. With them, tests cover a new term without a new row. */
export function sampleInputs({ input }: Term): unknown[] {
  const words = z.toJSONSchema(input, { io: 'input' }).enum ?? [];
  return [...words, 'Other', 'Third', 7, 8, true, false].filter((value) => input.safeParse(value).success);
}
