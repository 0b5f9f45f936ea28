import type { OptionsOf } from '../command/command.js';
import { usageFailure } from '../failure.js';

/** For commands that copy a sale. */
export const exclusionOptions = [
  { flags: '--keep-exclusions', about: 'keep out the buyers who are excluded from the sale (the default)' },
  { flags: '--drop-exclusions', about: 'let those buyers take part again' },
] as const;

export function keepsExclusions({ keepExclusions, dropExclusions }: OptionsOf<typeof exclusionOptions>): boolean {
  if (keepExclusions && dropExclusions) throw usageFailure('choose either --keep-exclusions or --drop-exclusions');
  return !dropExclusions;
}
