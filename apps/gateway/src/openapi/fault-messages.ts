import { skuRule } from '@floodgate/contracts';
import type { ErrorObject } from 'ajv';
import type { Fault } from '../http/fault.js';
import { textRules, type TextRule } from './text-rules.js';

/** Keeps the answer to a hostile body small. */
const faultsMax = 500;

/** Translates Ajv's errors into the contract's messages, one per place. */
export function toFaults(errors: readonly ErrorObject[]): Fault[] {
  const faults = new Map<string, string>();
  for (const error of withoutBranches(errors)) {
    const path = error.instancePath + memberOf(error);
    if (!faults.has(path)) faults.set(path, messageOf(error));
    if (faults.size >= faultsMax) break;
  }
  return [...faults].map(([path, message]) => ({ path, message }));
}

/** For a value that matches no branch of a `oneOf`, reports the errors inside the branches, if any. */
function withoutBranches(errors: readonly ErrorObject[]): readonly ErrorObject[] {
  const branches = errors.filter((error) => error.keyword === 'oneOf' || error.keyword === 'anyOf');
  if (branches.length === 0) return errors;
  const isBranch = (error: ErrorObject) =>
    branches.includes(error) || (error.keyword === 'type' && error.params['type'] === 'null');
  const inside = errors.filter((error) => !isBranch(error));
  return [
    ...inside,
    ...branches.filter((branch) => !inside.some((error) => error.instancePath.startsWith(branch.instancePath))),
  ];
}

function memberOf(error: ErrorObject): string {
  const name: unknown = error.params['missingProperty'] ?? error.params['additionalProperty'];
  return typeof name === 'string' ? `/${name.replaceAll('~', '~0').replaceAll('/', '~1')}` : '';
}

/** The message for each keyword of a schema that a value can violate. */
const messages: Partial<Record<string, (schema: Record<string, unknown>) => string>> = {
  required: () => 'is missing',
  additionalProperties: () => 'is not a known field',
  type: typeMessage,
  minimum: numberMessage,
  maximum: numberMessage,
  minLength: (schema) => lengthMessage(schema, 'character'),
  maxLength: (schema) => lengthMessage(schema, 'character'),
  minItems: (schema) => lengthMessage(schema, 'item'),
  maxItems: (schema) => lengthMessage(schema, 'item'),
  enum: (schema) => `must be one of ${(schema['enum'] as unknown[]).join(', ')}`,
  format: (schema) => ('x-utc' in schema ? timeMessage : `must be a valid ${String(schema['format'])}`),
  pattern: patternMessage,
  oneOf: () => 'fits none of the allowed forms',
  anyOf: () => 'fits none of the allowed forms',
  'x-utc': () => timeMessage,
  'x-sku': () => skuRule,
  'x-text': (schema) => textRules[schema['x-text'] as TextRule].message,
};

const messageOf = ({ keyword, parentSchema, message }: ErrorObject): string =>
  messages[keyword]?.(parentSchema ?? {}) ?? message ?? 'is not valid';

function typeMessage(schema: Record<string, unknown>): string {
  const types = [schema['type']].flat().map(String);
  if (types.includes('integer')) return numberMessage(schema);
  if (Array.isArray(schema['enum'])) return `must be one of ${schema['enum'].join(', ')}`;
  return `must be ${types.map((type) => (type === 'null' ? 'null' : `${/^[aio]/.test(type) ? 'an' : 'a'} ${type}`)).join(' or ')}`;
}

function numberMessage({ minimum, maximum, type }: Record<string, unknown>): string {
  const orNull = [type].flat().includes('null') ? ' or null' : '';
  if (minimum !== undefined && maximum !== undefined)
    return `must be an integer from ${Number(minimum)} to ${Number(maximum)}${orNull}`;
  if (minimum !== undefined) return `must be an integer of at least ${Number(minimum)}${orNull}`;
  return `must be an integer${orNull}`;
}

function lengthMessage(schema: Record<string, unknown>, unit: 'character' | 'item'): string {
  const least = schema[unit === 'item' ? 'minItems' : 'minLength'];
  const most = schema[unit === 'item' ? 'maxItems' : 'maxLength'];
  if (least !== undefined && most !== undefined) return `must have ${Number(least)} to ${Number(most)} ${unit}s`;
  if (least !== undefined)
    return Number(least) === 1 ? 'must not be empty' : `must have at least ${Number(least)} ${unit}s`;
  return `must have at most ${Number(most)} ${unit}s`;
}

const timeMessage = 'must be a time with its offset from UTC, such as 2026-11-27T10:00:00Z';

function patternMessage(schema: Record<string, unknown>): string {
  if (schema['format'] === 'date-time') return 'must be an RFC 3339 time in UTC with milliseconds';
  return `must match ${String(schema['pattern'])}`;
}
