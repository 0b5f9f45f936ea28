import type { RedisFault } from '@floodgate/contracts';

/** Once Redis rejects writes, freed buffers keep its memory hovering just below the limit. */
const fullFrom = 0.99;

/** Why a server can't take reservations. @param field reads a field of its response to INFO */
export function redisFaultOf(field: (name: string) => string | undefined): RedisFault | null {
  if (field('loading') === '1') return 'redis-down';
  if (field('role') === 'slave' || field('aof_last_write_status') === 'err') return 'redis-read-only';
  const limit = Number(field('maxmemory')) || Infinity;
  // The buffers of replicas and of the append-only file don't count towards the limit.
  const used = Number(field('used_memory')) - (Number(field('mem_not_counted_for_evict')) || 0);
  return used >= fullFrom * limit ? 'redis-full' : null;
}
