#!lua
-- Adds persons to the waiting line of a sale. Those who join before the draw take part in it; later ones get the next numbers. A person
-- keeps the number until it has got a reservation.
--
-- KEYS[1] line   KEYS[2] numbers   KEYS[3] renewed   KEYS[4] used
-- ARGV[1] drawAtMs   ARGV[2] opensAtMs   ARGV[3] closesAtMs
-- ARGV[4] joined, ARGV[5] last: the values that a gateway knows, in case Redis has lost the line
-- ARGV[6] untilMs: when Redis deletes the line
-- ARGV[7..] per account: pseudonym, its number in the draw (0 unknown), and the same for its person, if that has another pseudonym ('' none)
-- Returns { word, { number..., 0 for a person in the draw }, { index from 0 of each one whose place is under that other pseudonym } }
--   word: joined
local lineKey, numbersKey, renewedKey, usedKey = KEYS[1], KEYS[2], KEYS[3], KEYS[4]
local drawAtMs, opensAtMs, closesAtMs, joinedKnown, lastKnown = ARGV[1], ARGV[2], ARGV[3], tonumber(ARGV[4]), tonumber(ARGV[5])
local untilMs, FIRST, WIDTH = ARGV[6], 7, 4

local time = redis.call('TIME')
local nowMs = tonumber(time[1]) * 1000 + math.floor(tonumber(time[2]) / 1000)
redis.call('HSETNX', lineKey, 'drawAtMs', drawAtMs)
redis.call('HSET', lineKey, 'opensAtMs', opensAtMs, 'closesAtMs', closesAtMs)
local line = redis.call('HMGET', lineKey, 'drawAtMs', 'joined', 'last')
local joined, last = math.max(tonumber(line[2] or '0'), joinedKnown), math.max(tonumber(line[3] or '0'), lastKnown)
local drawn = nowMs >= tonumber(line[1])
if drawn then last = math.max(last, joined) end

local function giveNext(key, pseudonym)
  last = last + 1
  redis.call('HSET', key, pseudonym, string.format('%.0f', last))
  return last
end

local function numberOf(pseudonym, inDraw)
  local number = tonumber(redis.call('HGET', numbersKey, pseudonym) or '')
  if not number and not drawn then
    joined = joined + 1
    redis.call('HSET', numbersKey, pseudonym, 0)
    return 0
  end
  if not number then return giveNext(numbersKey, pseudonym) end
  number = tonumber(redis.call('HGET', renewedKey, pseudonym) or number)
  local used = tonumber(redis.call('ZSCORE', usedKey, pseudonym) or '0')
  if used > 0 and used >= (number == 0 and inDraw or number) then return giveNext(renewedKey, pseudonym) end
  return number
end

local numbers, ofPersons = {}, {}
for at = FIRST, #ARGV, WIDTH do
  -- Earlier releases gave each account a place. An account that has one keeps it.
  local isOfPerson = ARGV[at + 2] ~= '' and redis.call('HEXISTS', numbersKey, ARGV[at]) == 0
  if isOfPerson then ofPersons[#ofPersons + 1] = #numbers end
  local from = isOfPerson and at + 2 or at
  numbers[#numbers + 1] = numberOf(ARGV[from], tonumber(ARGV[from + 1]))
end
redis.call('HSET', lineKey, 'joined', string.format('%.0f', joined), 'last', string.format('%.0f', last))
for _, key in ipairs({ lineKey, numbersKey, renewedKey }) do redis.call('PEXPIREAT', key, untilMs) end
return { 'joined', numbers, ofPersons }
