#!lua flags=allow-oom
-- Counts one page of the lane's reservations for the current load. A record contains the name of the load that counted it, so it is
-- counted only once. The caller repeats this with the returned cursor until the cursor is 0. Other scripts, such as sync.lua, may run in
-- between.
--
-- KEYS[1] sale   KEYS[2] stock   KEYS[3] resv   KEYS[4] buyer   KEYS[5] ip   KEYS[6] admitted
-- ARGV[1] load   ARGV[2] cursor   ARGV[3] size of the page, approximately
-- Returns { word, cursor }
--   word: recounted | superseded (another load began, or Redis lost this one)
local saleKey, stockKey, resvKey, buyerKey, ipKey, admittedKey = KEYS[1], KEYS[2], KEYS[3], KEYS[4], KEYS[5], KEYS[6]
local load, cursor, count = ARGV[1], ARGV[2], ARGV[3]
local RECORD = '^(%d+)|([01])|([01])|(%d+)|(%d+)|([^|]*)|([^|]*)|([^|]*)|([^|]*)|(.*)$'

local sale = redis.call('HMGET', saleKey, 'load', 'selling', 'perAccount', 'perIp', 'seq', 'unpaidMax', 'personRule')
if sale[1] ~= load or sale[2] ~= '0' then return { 'superseded', '0' } end
local perAccount, perIp, seq = sale[3] ~= '', sale[4] ~= '', tonumber(sale[5] or '0')
local limitsUnpaid = sale[6] and sale[6] ~= ''
local personRule = sale[7]

-- include includes/person-key.lua

local function take(settled, accountId, ipHash, items)
  local total = 0
  for itemId, digits in string.gmatch(items, '([^,:]+):(%d+)') do
    local quantity = tonumber(digits)
    local row = redis.call('HMGET', stockKey, itemId, itemId .. '|limit')
    if row[1] then
      redis.call('HINCRBY', stockKey, itemId, -quantity)
      if settled == '0' then redis.call('HINCRBY', stockKey, itemId .. '|unsettled', quantity) end
      if string.sub(accountId, 1, 5) == '@lane' then redis.call('HINCRBY', stockKey, itemId .. '|moving', quantity) end
      if row[2] then redis.call('HINCRBY', buyerKey, personKey(personRule, accountId) .. '|' .. itemId, quantity) end
    end
    total = total + quantity
  end
  if perAccount then redis.call('HINCRBY', buyerKey, personKey(personRule, accountId), total) end
  if perIp and ipHash ~= '' then redis.call('HINCRBY', ipKey, ipHash, total) end
end

-- Only Postgres knows which ended reservations count as unpaid: sync.lua adds them.
local function countOpen(rid, accountId)
  if string.sub(accountId, 1, 1) ~= '@' and redis.call('HSETNX', buyerKey, '|' .. rid, '1') == 1 then
    redis.call('HINCRBY', buyerKey, personKey(personRule, accountId) .. '|#unpaid', 1)
  end
end

local scan = redis.call('HSCAN', resvKey, cursor, 'COUNT', count)
local page = scan[2]
for at = 1, #page, 2 do
  local rid, record = page[at], page[at + 1]
  local version, holds, settled, number, reservedAtMs, oldLoad, relayId, accountId, ipHash, items = string.match(record, RECORD)
  if oldLoad ~= load then
    if holds == '1' then take(settled, accountId, ipHash, items) end
    if limitsUnpaid and settled == '0' then countOpen(rid, accountId) end
    redis.call('HSET', resvKey, rid, table.concat({ version, holds, settled, number, reservedAtMs, load, relayId, accountId, ipHash, items }, '|'))
    redis.call('RPUSH', admittedKey, accountId)
    seq = math.max(seq, tonumber(number))
  end
end
redis.call('HSET', saleKey, 'seq', string.format('%.0f', seq))
redis.call('HINCRBY', saleKey, 'stockChanges', 1)
return { 'recounted', scan[1] }
