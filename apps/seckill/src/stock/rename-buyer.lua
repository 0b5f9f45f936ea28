#!lua flags=allow-oom
-- Replaces the account in reservations by another name, and also where units are counted for its limits. A repeated call does no harm.
--
-- KEYS[1] resv   KEYS[2] buyer   KEYS[3] admitted   KEYS[4] sale
-- ARGV[1] the new name   ARGV[2..] rids of one person
-- Returns word: renamed | no-lane
local resvKey, buyerKey, admittedKey, saleKey = KEYS[1], KEYS[2], KEYS[3], KEYS[4]
local name = ARGV[1]
local RECORD = '^(%d+|[01]|[01]|%d+|%d+|[^|]*|[^|]*|)([^|]*)|[^|]*|(.*)$'

-- include includes/person-key.lua

if redis.call('EXISTS', resvKey) == 0 then return 'no-lane' end
local personRule = redis.call('HGET', saleKey, 'personRule')
local items = {}
for at = 2, #ARGV do
  local head, account, list = string.match(redis.call('HGET', resvKey, ARGV[at]) or '', RECORD)
  if head and account ~= name then
    redis.call('HSET', resvKey, ARGV[at], head .. name .. '||' .. list)
    items[account] = items[account] or { '', '|#unpaid' }
    for itemId in string.gmatch(list, '([^,:]+):%d+') do table.insert(items[account], '|' .. itemId) end
  end
end
for account, fields in pairs(items) do
  for _, field in ipairs(fields) do
    -- An earlier release has counted each spelling by itself.
    for _, counted in ipairs({ personKey(personRule, account) .. field, account .. field }) do
      local units = redis.call('HGET', buyerKey, counted)
      if units then
        redis.call('HINCRBY', buyerKey, name .. field, units)
        redis.call('HDEL', buyerKey, counted)
      end
    end
  end
  local place = redis.call('LPOS', admittedKey, account)
  while place do
    redis.call('LSET', admittedKey, place, name)
    place = redis.call('LPOS', admittedKey, account)
  end
end
return 'renamed'
