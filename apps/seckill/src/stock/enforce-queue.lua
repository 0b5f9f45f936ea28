#!lua flags=allow-oom
-- Marks a lane for good: from now on, buyers need a grant from the sale's queue. The lane does not have to be loaded yet.
--
-- KEYS[1] sale
-- ARGV none
-- Returns { word, sinceMs, nowMs }
--   word: selling | not-selling
--   sinceMs: when the lane was first marked
local saleKey = KEYS[1]

local time = redis.call('TIME')
local nowText = string.format('%.0f', tonumber(time[1]) * 1000 + math.floor(tonumber(time[2]) / 1000))
redis.call('HSETNX', saleKey, 'queueSinceMs', nowText)
local selling, sinceMs = unpack(redis.call('HMGET', saleKey, 'selling', 'queueSinceMs'))
return { selling == '1' and 'selling' or 'not-selling', sinceMs, nowText }
