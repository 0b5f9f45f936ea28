#!lua
-- Reserves stock for a batch of purchase attempts in one lane (a shard of a sale's stock).
-- Redis runs a script atomically, so two buyers can never get the same unit. It cannot roll a script back, though, so the whole batch
-- is decided in memory first, each attempt seeing what the earlier ones took, and only then written.
--
-- KEYS[1] sale   KEYS[2] stock   KEYS[3] resv   KEYS[4] buyer   KEYS[5] ip   KEYS[6] relay   KEYS[7] admitted   KEYS[8] notes
-- ARGV[1] epoch: the fencing token, which rises whenever the lane is reloaded from Postgres
-- ARGV[2] deadlineAtMs: when the caller stops waiting, by Redis's clock
-- ARGV[3] lagMaxMs: how far Postgres may fall behind before buyers are turned away
-- ARGV[4] withNotes (0, 1): whether the attempts include a note
-- ARGV[5..] per attempt: rid (the reservation's ID), accountId, ipHash, gate (see gates.lua), items (id:quantity,...), note (for Postgres, '' none)
-- Returns { word, nowMs, epoch, relayId ('' if nothing was reserved), attempt... }
--   word: selling (followed by one result per attempt) | forgotten (Redis has lost the lane) | stale-epoch | not-selling | late
--   attempt: reserved|number|reservedAtMs   replayed|number|reservedAtMs|unconfirmed (0, 1)|ipHash|note   key-reused   not-open   paused
--            ended   gated   item-not-found|itemId   limit-reached|scope|limit (scope `product`: also |itemId)
--            sold-out|itemId|remaining|mayReturn (0, 1)   overloaded   malformed   queued
local keys = { -- lane-keys.ts describes what each key holds.
  sale = KEYS[1], stock = KEYS[2], resv = KEYS[3], buyer = KEYS[4], ip = KEYS[5], relay = KEYS[6], admitted = KEYS[7], notes = KEYS[8],
}
local epoch, deadlineAtMs, lagMaxMs, withNotes = ARGV[1], tonumber(ARGV[2]), tonumber(ARGV[3]), ARGV[4] == '1'
local FIRST, WIDTH = 5, withNotes and 6 or 5

-- include includes/lane.lua
-- include includes/gates.lua
-- include includes/stock.lua
-- include includes/basket.lua
-- include includes/person-key.lua
-- include includes/limits.lua
-- include includes/reservations.lua
-- include includes/commit.lua

local function decide(record, rid, accountId, ipHash, gateName, items, note)
  local gate = gateOf(gateName)

  -- 1. A retry gets its original reservation back, even after the sale has ended.
  if (record or newByRid[rid]) and not gate.isForged then return replay(record, rid, accountId, items) end

  -- 2. Is the sale open, did the gateway let this buyer through, and do the items exist?
  local refusal = checkSaleIsOpen(gate)
  if refusal then return refusal end
  if gate.refusesAtOnce then return 'gated' end
  local basket = basketOf(items, gate)
  if not basket then return 'malformed' end
  if basket.unknownItemId then return 'item-not-found|' .. basket.unknownItemId end
  if gate.refusesAfterItems then return 'gated' end

  -- 3. Is the buyer within the purchase limits, and not jumping the queue?
  local person = personKey(lane.personRule, accountId)
  if gate.isDirect then
    refusal = checkLimits(basket, person, ipHash, gate)
    if refusal then return refusal end
    if lane.hasQueue then return 'queued' end
  end

  -- 4. Is every item in stock, and is Postgres keeping up?
  refusal = checkStock(basket)
  if refusal then return refusal end
  if gate.canBeShed and lane.hasBacklog and lane.lagMs > lagMaxMs then return 'overloaded' end

  -- 5. Reserve the whole basket.
  takeStock(basket, gate)
  countTowardsLimits(basket, person, ipHash, gate, rid)
  return addReservation(rid, accountId, ipHash, gate, items, note)
end

if not lane.epoch then return { 'forgotten', nowText, '0', '' } end
if lane.epoch ~= epoch then return { 'stale-epoch', nowText, lane.epoch, '' } end
if not lane.isSelling then return { 'not-selling', nowText, lane.epoch, '' } end
if lane.nowMs > deadlineAtMs then return { 'late', nowText, lane.epoch, '' } end

local records, results = readRecords(FIRST, WIDTH), {}
for i = 1, #records do
  local at = FIRST + (i - 1) * WIDTH
  results[i] = decide(records[i], unpack(ARGV, at, at + WIDTH - 1))
end
if lane.hasLostStock then return { 'forgotten', nowText, lane.epoch, '' } end

local relayId = #newReservations > 0 and commit() or ''
return { 'selling', nowText, lane.epoch, relayId, unpack(results) }
