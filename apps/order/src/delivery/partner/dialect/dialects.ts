import type { Dialect } from './dialect.js';
import { DouyinDialect } from './douyin-dialect.js';
import { FloodgateDialect } from './floodgate-dialect.js';

/** Every dialect, by the name that merchants choose. */
export const dialects: ReadonlyMap<string, Dialect> = new Map<string, Dialect>([
  ['floodgate', new FloodgateDialect()],
  ['douyin', new DouyinDialect()],
]);
