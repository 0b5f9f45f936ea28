import { RedisScript } from '../stock/redis-script.js';

/** These scripts may be sent again to a Redis that has lost data, because a waiting line does not sell units. */
export const scripts = {
  joinLine: new RedisScript('join.lua', import.meta.url),
  lookAtLine: new RedisScript('look.lua', import.meta.url),
  advanceLine: new RedisScript('advance.lua', import.meta.url),
  reportLine: new RedisScript('report.lua', import.meta.url),
} as const;
