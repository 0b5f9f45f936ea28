import { because, fieldError, type Cause, type PlainReason } from '@floodgate/contracts';
import type { z } from 'zod';
import type { InputError } from './sale-input-schema.js';

/** An issue of a zod schema as errors of the API. The message stays zod's own, because released versions have sent it. */
export function errorsOf(issue: z.core.$ZodIssue): InputError[] {
  const path = pointer(issue.path);
  if (issue.code === 'unrecognized_keys')
    return issue.keys.map((key) => fieldError(path + pointer([key]), 'field-not-in-contract'));
  return [{ ...fieldError(path, causeIn(issue)), message: issue.message }];
}

function causeIn(issue: z.core.$ZodIssue): Cause {
  if (issue.code === 'custom' && issue.params?.['reason']) return issue.params['reason'] as PlainReason;
  if (issue.code === 'too_small' && issue.inclusive) return outOfBounds(issue.origin, { min: Number(issue.minimum) });
  if (issue.code === 'too_big' && issue.inclusive) return outOfBounds(issue.origin, { max: Number(issue.maximum) });
  if (issue.code === 'invalid_value') return because('value-not-allowed', { allowed: issue.values });
  if (issue.code !== 'invalid_type') return because('value-invalid', { problem: issue.message });
  return issue.expected === 'int'
    ? because('integer-needed', { orNull: false })
    : because('type-wrong', { types: [issue.expected] });
}

function outOfBounds(origin: string, bound: { min: number } | { max: number }): Cause {
  if (origin === 'string') return because('text-length', bound);
  if (origin === 'array') return because('list-length', bound);
  return 'min' in bound ? because('number-too-small', bound) : because('number-too-large', bound);
}

const pointer = (path: readonly PropertyKey[]): string =>
  path.map((step) => `/${String(step).replaceAll('~', '~0').replaceAll('/', '~1')}`).join('');
