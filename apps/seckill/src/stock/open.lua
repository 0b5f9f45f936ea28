#!lua flags=allow-oom
-- Ends a load: from now on the lane sells when its state and window allow it.
--
-- KEYS[1] sale
-- ARGV[1] load   ARGV[2] version   ARGV[3] state
-- ARGV[4] numbersUnjudged: the most reservations that Redis may have lost; their numbers are skipped
-- ARGV[5] opensAtMs   ARGV[6] closesAtMs ('' both unchanged)
-- Returns word: selling | superseded (another load began) | restarted (Redis restarted during the load, and may have lost a part of it)
local saleKey = KEYS[1]
local load, version, state, numbersUnjudged, opensAtMs, closesAtMs = ARGV[1], ARGV[2], ARGV[3], ARGV[4], ARGV[5], ARGV[6]

local sale = redis.call('HMGET', saleKey, 'load', 'runId', 'version', 'lanes')
local laneLoad, laneRunId, laneVersion, lanes = sale[1], sale[2], sale[3], tonumber(sale[4] or '1')
if not laneLoad then return 'restarted' end
if laneLoad ~= load then return 'superseded' end
if string.match(redis.call('INFO', 'server'), 'run_id:(%w+)') ~= laneRunId then return 'restarted' end

if tonumber(version) > tonumber(laneVersion) then
  redis.call('HSET', saleKey, 'version', version, 'state', state)
  if closesAtMs ~= '' then redis.call('HSET', saleKey, 'opensAtMs', opensAtMs, 'closesAtMs', closesAtMs) end
end
-- Backpressure starts open: reservations from before the load do not count as waiting.
redis.call('HSET', saleKey, 'judgedNumber', redis.call('HINCRBY', saleKey, 'seq', numbersUnjudged * lanes), 'selling', '1')
return 'selling'
