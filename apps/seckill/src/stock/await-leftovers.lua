#!lua flags=allow-oom
-- Notes which items still expect units from an earlier session, unless Redis has this version or a newer one. The note is kept with the
-- stock, so that one read has both. Nothing is sold by it: it only keeps gateways from calling an item sold out for good.
--
-- KEYS[1] sale   KEYS[2] stock
-- ARGV[1] version   ARGV[2] the times at which the units are due, as JSON: { itemId: epoch milliseconds }
-- Returns word: noted | older | no-lane (nothing was done: the load that creates the lane brings the note)
local saleKey, stockKey = KEYS[1], KEYS[2]
local version, dueAtMs = ARGV[1], ARGV[2]

if redis.call('EXISTS', saleKey, stockKey) < 2 then return 'no-lane' end
if tonumber(version) <= tonumber(redis.call('HGET', stockKey, '|leftoversVersion') or '0') then return 'older' end
redis.call('HSET', stockKey, '|leftoversVersion', version, '|leftovers', dueAtMs)
redis.call('HINCRBY', saleKey, 'stockChanges', 1)
return 'noted'
