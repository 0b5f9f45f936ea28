import { RedisScript } from '../stock/redis-script.js';

/**
 * These scripts may be sent again to a Redis that has lost data. No code is given to two buyers, because Postgres decides who owns a code.
 */
export const scripts = {
  issueCodes: new RedisScript('issue-codes.lua', import.meta.url),
  loadCodes: new RedisScript('load-codes.lua', import.meta.url),
  settleCodes: new RedisScript('settle-codes.lua', import.meta.url),
} as const;
