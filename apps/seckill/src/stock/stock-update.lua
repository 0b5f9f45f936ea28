#!lua flags=no-writes,allow-oom
-- Reads all data of a lane that the stock update and the fence need.
--
-- KEYS[1] sale   KEYS[2] stock   KEYS[3] admitted
-- ARGV[1] load of the admitted accounts that the caller has   ARGV[2] their number   ARGV[3] the most further accounts to return
-- ARGV[4] stockVersion that the caller has ('' none)
-- Returns { word, nowMs, epoch, selling (0, 1), version, state, runId, load, stock { field, value, ... }, admittedFrom, admittedTotal, accounts { ... }, behindMs, lanes, beats, stockVersion, opensAtMs, closesAtMs, reserved, undecided, judgedAtMs }
--   word: known | no-lane (followed by nowMs alone)
--   behindMs: for how long more than 256 reservations have waited for Postgres, 0 if fewer wait; as in reserve.lua
--   beats: increases while the lane is being loaded
--   reserved: reservations so far   undecided: those that are newer than all that Postgres has decided
--   judgedAtMs: when the newest decided reservation was made
--   stock: null if the caller has this version; a lane of thousands of items takes milliseconds to read
--   admittedFrom: 0 if the caller's accounts belong to another load
local saleKey, stockKey, admittedKey = KEYS[1], KEYS[2], KEYS[3]
local callerLoad, callerHas, want, callerStock = ARGV[1], tonumber(ARGV[2]), tonumber(ARGV[3]), ARGV[4]
local VECTOR_MAX = 256

local time = redis.call('TIME')
local nowText = string.format('%.0f', tonumber(time[1]) * 1000 + math.floor(tonumber(time[2]) / 1000))
local sale = redis.call('HMGET', saleKey, 'epoch', 'selling', 'version', 'state', 'runId', 'load',
  'seq', 'judgedNumber', 'judgedAtMs', 'behindSinceMs', 'lanes', 'beats', 'stockChanges', 'opensAtMs', 'closesAtMs')
local epoch, selling, version, state, runId, load = sale[1], sale[2], sale[3], sale[4], sale[5], sale[6]
if not epoch then return { 'no-lane', nowText } end

local total = redis.call('LLEN', admittedKey)
local from = (load == callerLoad and callerHas <= total) and callerHas or 0
local accounts = {}
if want > 0 and from < total then accounts = redis.call('LRANGE', admittedKey, from, from + want - 1) end
local behindMs, lanes, seq = 0, tonumber(sale[11] or '1'), tonumber(sale[7] or '0')
-- A lane gives every `lanes`-th number, and `seq` begins below 1.
local undecided = (seq - tonumber(sale[8] or '0')) / lanes
if undecided > VECTOR_MAX then
  behindMs = tonumber(nowText) - math.max(tonumber(sale[9] or '0'), tonumber(sale[10] or '0'))
end
local stockVersion = load .. '/' .. (sale[13] or '0')
local stock = stockVersion ~= callerStock and redis.call('HGETALL', stockKey)
return { 'known', nowText, epoch, selling, version, state, runId, load, stock, from, total, accounts, behindMs, lanes, tonumber(sale[12] or '0'),
  stockVersion, sale[14], sale[15], math.ceil(seq / lanes), undecided, sale[9] or '0' }
