import { isUtf8 } from 'node:buffer';
import { because, errorsMax, fieldError, type FieldError } from '@floodgate/contracts';
import { exceededLimit } from './json-limits.js';
import { syntaxError } from './json-syntax.js';

/**
 * A body as received, and parsed. `errors` are errors that no schema can express; `value` is undefined if it is not
 * JSON.
 */
export interface JsonBody {
  raw: Buffer;
  value: unknown;
  errors: FieldError[];
  /** Set if the body was not parsed because of its structure. It must not be passed on, even as signed bytes. */
  exceedsLimit?: true;
}

const forbiddenKeys = new Set(['__proto__', 'constructor', 'prototype']);

/**
 * Parses a JSON body, which must be UTF-8. Errors are returned, so that they are reported together with those of headers
 * and path. Of duplicate keys the last one counts, as in JSON.parse.
 */
export function readJsonBody(raw: Buffer): JsonBody {
  if (raw.length === 0) return { raw, value: undefined, errors: [] };
  const decoded = raw.toString('utf8');
  // Notepad and PowerShell begin a file with a byte-order mark.
  const text = decoded.startsWith('\uFEFF') ? decoded.slice(1) : decoded;
  if (!isUtf8(raw)) {
    const line = text.slice(0, text.indexOf('\uFFFD')).split('\n').length;
    return { raw, value: undefined, errors: [fieldError('', because('body-not-utf8', { line }))] };
  }
  const limit = exceededLimit(text);
  if (limit) return { raw, value: undefined, errors: [fieldError('', limit)], exceedsLimit: true };
  try {
    const value: unknown = JSON.parse(text);
    return { raw, value, errors: isSuspicious(text) ? findUnstorable(value) : [] };
  } catch {
    return {
      raw,
      value: undefined,
      errors: [fieldError('', because('body-not-json', { problem: syntaxError(text) }))],
    };
  }
}

/**
 * Whether the text must be checked. Characters that Postgres cannot store and names of prototypes can be hidden in `\u`
 * escapes.
 */
const isSuspicious = (text: string): boolean =>
  text.includes('\\u') || text.includes('proto') || text.includes('constructor');

function findUnstorable(root: unknown): FieldError[] {
  const errors: FieldError[] = [];
  const keys: string[] = [];
  const visit = (value: unknown): void => {
    if (typeof value === 'string' && !isStorable(value)) errors.push(fieldError(pointerTo(keys), 'text-unstorable'));
    if (typeof value !== 'object' || value === null) return;
    for (const key of Object.keys(value)) {
      if (errors.length >= errorsMax) return;
      keys.push(key);
      if (forbiddenKeys.has(key)) errors.push(fieldError(pointerTo(keys), 'unknown-field'));
      visit((value as Record<string, unknown>)[key]);
      keys.pop();
    }
  };
  visit(root);
  return errors;
}

/** The JSON Pointer of a field. Names are cut off, so that a huge one isn't repeated in hundreds of errors. */
export const pointerTo = (keys: readonly string[]): string =>
  keys.map((key) => `/${key.slice(0, 100).replaceAll('~', '~0').replaceAll('/', '~1')}`).join('');

/** Whether all stores keep this text unchanged: Postgres refuses U+0000, and UTF-8 cannot encode a lone surrogate. */
export const isStorable = (text: string): boolean => !text.includes('\0') && text.isWellFormed();
