import { RedisScript } from './redis-script.js';

/**
 * All scripts that read or change a lane. `reserve` is the selling script: only LoadStore sends it to Redis. The other scripts are sent
 * whenever Redis does not have them.
 */
export const scripts = {
  reserve: new RedisScript('reserve.lua'),
  sync: new RedisScript('sync.lua'),
  decided: new RedisScript('decided.lua'),
  awaitLeftovers: new RedisScript('await-leftovers.lua'),
  changeState: new RedisScript('change-state.lua'),
  enforceQueue: new RedisScript('enforce-queue.lua'),
  load: new RedisScript('load.lua'),
  beat: new RedisScript('beat.lua'),
  recount: new RedisScript('recount.lua'),
  open: new RedisScript('open.lua'),
  board: new RedisScript('stock-update.lua'),
  renameBuyer: new RedisScript('rename-buyer.lua'),
  relay: new RedisScript('relay.lua'),
} as const;
