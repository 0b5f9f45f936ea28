import { RedisScript } from '../../stock/redis-script.js';

/** These scripts may be sent again to a Redis that has lost data, because a claim takes no units. */
export const scripts = {
  claim: new RedisScript('claim.lua', import.meta.url),
  settle: new RedisScript('settle.lua', import.meta.url),
} as const;
