#!lua flags=allow-oom
-- Notes what has become of claims, and which items have run out or returned. A repetition changes nothing.
--
-- KEYS[1] line   KEYS[2] claims   KEYS[3] used   KEYS[4] items   KEYS[5] uses
-- ARGV[1] JSON { outcomes: [{ pseudonym, rid, outcome (waits, refused, reserved), number (0 none), rank, itemIds }],
--                recalls: [[itemId, untilMs (0: the item has no units)]], revoked: [{ rid, items, keptUntilMs }] }
-- Returns word: noted | no-line
local lineKey, claimsKey, usedKey, itemsKey, usesKey = KEYS[1], KEYS[2], KEYS[3], KEYS[4], KEYS[5]
local changes = cjson.decode(ARGV[1])
local WEEK_MS = 604800000

local closesAtMs = redis.call('HGET', lineKey, 'closesAtMs')
if not closesAtMs then return 'no-line' end

local function raise(field, value)
  if value > tonumber(redis.call('HGET', itemsKey, field) or '0') then redis.call('HSET', itemsKey, field, value) end
end

-- A replay does not use the place again: the buyer may have a new number by then.
local function use(one)
  if redis.call('HSETNX', usesKey, one.rid, one.number > 0 and one.pseudonym or '') == 0 then return end
  if one.number > 0 then redis.call('ZADD', usedKey, one.number, one.pseudonym) end
  for _, itemId in ipairs(one.itemIds) do
    raise(itemId .. '|place', one.number)
    raise(itemId .. '|rank', one.rank)
  end
end

-- The reservation does not use the place, whether `use` has noted it already or comes later.
local function revoke(one)
  local pseudonym = redis.call('HGET', usesKey, one.rid)
  redis.call('HSET', usesKey, one.rid, '')
  local number = pseudonym and redis.call('ZSCORE', usedKey, pseudonym)
  if not number then return end
  -- The entry stays, so that `hasReserved` does not count the place as used.
  redis.call('ZADD', usedKey, 0, pseudonym)
  local claim = { number, number, 0, 0, string.format('%.0f', one.keptUntilMs), one.rid, one.items }
  redis.call('HSETNX', claimsKey, pseudonym, table.concat(claim, '|'))
end

for _, one in ipairs(changes.outcomes) do
  if one.outcome == 'reserved' then use(one) end
  local before, after, rid = string.match(redis.call('HGET', claimsKey, one.pseudonym) or '', '^(%d+|%d+|%d+|)%d+(|%d+|([^|]*)|.*)$')
  if rid == one.rid and one.outcome == 'waits' then
    redis.call('HSET', claimsKey, one.pseudonym, before .. '0' .. after)
  elseif rid == one.rid then
    redis.call('HDEL', claimsKey, one.pseudonym)
  end
end
for _, recall in ipairs(changes.recalls) do redis.call('HSET', itemsKey, recall[1] .. '|recall', string.format('%.0f', recall[2])) end
for _, one in ipairs(changes.revoked) do revoke(one) end

local untilMs = redis.call('PEXPIRETIME', lineKey)
if untilMs < 0 then untilMs = tonumber(closesAtMs) + WEEK_MS end
for at = 2, #KEYS do redis.call('PEXPIREAT', KEYS[at], string.format('%.0f', untilMs)) end
return 'noted'
