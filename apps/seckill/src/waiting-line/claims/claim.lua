#!lua flags=allow-oom
-- Notes the claims of buyers who try to reserve in a sale with a line, and returns all claims. A person has one claim. Its rank is stored
-- with it, so all processes see the claims in the same order.
--
-- KEYS[1] line   KEYS[2] claims   KEYS[3] used   KEYS[4] items
-- ARGV[1] nowMs   ARGV[2] decidingUntilMs, ARGV[3] keptUntilMs: for the claims of these attempts
-- ARGV[4..] per attempt: pseudonym, rid, number (0 none), joinedAtMs, hasReserved (0, 1), items (id:quantity,...)
-- Returns { word, line { calledTo, settledTo, joined, last, calls }, { item, recalled until (0 not known yet), ... },
--           { pseudonym, claim, ... }, attempt... }
--   word: known | no-line
--   attempt: claimed|used places up to its rank|those of them that are not settled   busy
local lineKey, claimsKey, usedKey, itemsKey = KEYS[1], KEYS[2], KEYS[3], KEYS[4]
local now, decidingUntil, keptUntil = ARGV[1], ARGV[2], ARGV[3]
local nowMs, FIRST, WIDTH = tonumber(now), 4, 6
-- number (0: no place) | rank (0: behind all places) | sinceMs | decidingUntilMs | keptUntilMs | rid | items
local CLAIM = '^(%d+)|(%d+)|(%d+)|(%d+)|(%d+)|([^|]*)|(.*)$'

local line = redis.call('HMGET', lineKey, 'calledTo', 'settledTo', 'joined', 'last', 'calls', 'recallUntilMs', 'usesUnknownTo')
if not line[1] then return { 'no-line' } end
local calledTo, settledTo, joined = tonumber(line[1]), tonumber(line[2]), tonumber(line[3] or '0')
local last, calls = math.max(joined, tonumber(line[4] or '0')), line[5]
local recallUntilMs, usesUnknownTo = tonumber(line[6]), tonumber(line[7] or '0')
for number, dueMs in string.gmatch(calls, '(%d+):(%d+)') do
  if tonumber(dueMs) <= nowMs then settledTo = math.max(settledTo, tonumber(number)) end
end

-- The highest rank that another process is deciding now, and may give units.
local claims, decidingTo = {}, 0
local stored = redis.call('HGETALL', claimsKey)
for at = 1, #stored, 2 do
  local _, rank, _, decidingUntilMs, keptUntilMs = string.match(stored[at + 1], CLAIM)
  if tonumber(keptUntilMs) <= nowMs then
    redis.call('HDEL', claimsKey, stored[at])
  else
    claims[stored[at]] = stored[at + 1]
    if rank == '0' and last <= calledTo then rank = last end
    if tonumber(decidingUntilMs) > nowMs then decidingTo = math.max(decidingTo, tonumber(rank)) end
  end
end

local items, recalls = {}, {}
local function readItem(itemId)
  if not items[itemId] then
    local row = redis.call('HMGET', itemsKey, itemId .. '|recall', itemId .. '|rank')
    local untilMs = row[1] == '0' and 0 or math.max(tonumber(row[1] or '1'), recallUntilMs)
    items[itemId] = { isRecalled = untilMs == 0 or untilMs > nowMs, servedTo = tonumber(row[2] or '0') }
    if items[itemId].isRecalled then
      recalls[#recalls + 1] = itemId
      recalls[#recalls + 1] = untilMs
    end
  end
  return items[itemId]
end

local function isUsed(pseudonym, number, hasReserved)
  local used = redis.call('ZSCORE', usedKey, pseudonym)
  if used then return tonumber(used) >= number end
  -- Redis has lost the earlier uses, or an earlier release has not noted them. The gateway knows who has had a reservation.
  if hasReserved ~= '1' or number > usesUnknownTo then return false end
  redis.call('ZADD', usedKey, number, pseudonym)
  return true
end

-- Higher numbers have got units only because enough were left for the buyers who come in time. So a late buyer goes behind them.
local function rankOf(number, joinedAt, wanted, earlier)
  local isRecalled, servedTo = false, 0
  for itemId in string.gmatch(wanted, '([^,:]+):') do
    local item = readItem(itemId)
    isRecalled, servedTo = isRecalled or item.isRecalled, math.max(servedTo, item.servedTo)
  end
  local wasNumber, wasRank, wasSince, _, _, _, wasWanted = string.match(earlier or '', CLAIM)
  local isSame = wasWanted == wanted and tonumber(wasNumber) == number
  if number == 0 or number > calledTo then return 0, isSame and wasSince or now end
  if number > settledTo or isRecalled then return number, joinedAt end
  if isSame and wasRank ~= '0' then return tonumber(wasRank), wasSince end
  return math.max(number, servedTo, decidingTo), now
end

local function claim(pseudonym, rid, number, joinedAt, hasReserved, wanted)
  local earlier = claims[pseudonym]
  -- One attempt of a person is decided at a time. Otherwise several could use the same place.
  if earlier and tonumber((select(4, string.match(earlier, CLAIM)))) > nowMs then return 'busy' end
  if number > 0 and isUsed(pseudonym, number, hasReserved) then number = 0 end
  local rank, since = rankOf(number, joinedAt, wanted, earlier)
  claims[pseudonym] = table.concat({ number, rank, since, decidingUntil, keptUntil, rid, wanted }, '|')
  redis.call('HSET', claimsKey, pseudonym, claims[pseudonym])
  local upTo = rank == 0 and last or rank
  return 'claimed|' .. redis.call('ZCOUNT', usedKey, 1, upTo) .. '|' .. redis.call('ZCOUNT', usedKey, settledTo + 1, upTo)
end

local all = {}
local result = { 'known', { calledTo, settledTo, joined, last, calls }, recalls, all }
for at = FIRST, #ARGV, WIDTH do
  result[#result + 1] = claim(ARGV[at], ARGV[at + 1], tonumber(ARGV[at + 2]), ARGV[at + 3], ARGV[at + 4], ARGV[at + 5])
end
for pseudonym, text in pairs(claims) do
  all[#all + 1] = pseudonym
  all[#all + 1] = text
end
return result
