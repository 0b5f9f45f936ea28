import { z } from 'zod';
import { rsaKey } from './rsa-keys.js';

export const keyList = (text: string): string[] =>
  text
    .split(',')
    .map((one) => one.trim())
    .filter(Boolean);

/** Keys with commas between. While a key is being changed, there are two. */
const keys = <Key>(countMax: number, read: (text: string) => Key | null, message: string) =>
  z.string().transform((text, context) => {
    const found = keyList(text).map(read);
    if (found.length > 0 && found.length <= countMax && found.every((key) => key !== null)) return found;
    context.addIssue({ code: 'custom', message });
    return z.NEVER;
  });

export function rsaKeys(kind: 'private' | 'public', countMax: number) {
  const count = countMax === 1 ? `one RSA ${kind} key` : `one or two RSA ${kind} keys`;
  return keys(countMax, (text) => rsaKey(kind, text), `must be ${count}, as PEM or base64`);
}

/** The same with the id that WeChat Pay gave each key: `id:key`. */
export function namedKeys(kind: 'private' | 'public', countMax: number) {
  const read = (text: string) => {
    const [, id, rest = ''] = /^([A-Za-z0-9_]{8,64}):(.+)$/s.exec(text) ?? [];
    const key = rsaKey(kind, rest);
    return id && key ? { id, key } : null;
  };
  const count = countMax === 1 ? '' : 'one or two times ';
  return keys(countMax, read, `must be ${count}id:key, with an RSA ${kind} key as PEM or base64`);
}

export const matching = (pattern: RegExp, message: string) => z.string().regex(pattern, message);

export const isWhole = <T extends object>(settings: T): settings is { [K in keyof T]: NonNullable<T[K]> } =>
  Object.values(settings).every((value) => value !== undefined);
