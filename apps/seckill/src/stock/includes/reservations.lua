-- Creates reservations and recognises retries. The rid is derived from the request's idempotency key, so a retry has the same one.
local newReservations, newByRid = {}, {}

-- Returns each attempt's stored reservation, or false if it has none. lane-record.ts describes the format.
local function readRecords(first, width)
  local rids = {}
  for i = 1, (#ARGV - first + 1) / width do rids[i] = ARGV[first + (i - 1) * width] end
  return redis.call('HMGET', keys.resv, unpack(rids))
end

local function addReservation(rid, accountId, ipHash, gate, items, note)
  -- Numbers are unique across the sale: with three lanes, the first hands out 1, 4, 7 and so on.
  -- No buyer waits behind a transfer, so it reuses the lane's first number.
  if not gate.isTransfer then lane.lastNumber = lane.lastNumber + lane.laneCount end
  local number = string.format('%d', gate.isTransfer and (lane.lastNumber - 1) % lane.laneCount + 1 or lane.lastNumber)
  -- The note is only passed along. It has the accepted total and the shop's order number, both of which Postgres checks.
  local reservation = { rid = rid, number = number, accountId = accountId, ipHash = ipHash, items = items, note = note or '' }
  newReservations[#newReservations + 1] = reservation
  newByRid[rid] = reservation
  return 'reserved|' .. number .. '|' .. nowText
end

-- A retry may list the same items in a different order.
local function isSameItems(items, others)
  if items == others then return true end
  local function sorted(text)
    local lines = {}
    for line in string.gmatch(text, '[^,]+') do lines[#lines + 1] = line end
    table.sort(lines)
    return table.concat(lines, ',')
  end
  return #items == #others and sorted(items) == sorted(others)
end

-- Repeats the result of the original attempt, which is either earlier in this batch or stored in `record`.
local function replay(record, rid, accountId, items)
  local original = newByRid[rid]
  if original then
    if original.accountId ~= accountId or not isSameItems(original.items, items) then return 'key-reused' end
    return 'replayed|' .. original.number .. '|' .. nowText .. '|1|' .. original.ipHash .. '|' .. original.note
  end
  local version, number, reservedAtMs, relayId, storedAccountId, ipHash, storedItems =
    string.match(record, '^(%d+)|[01]|[01]|(%d+)|(%d+)|[^|]*|([^|]*)|([^|]*)|([^|]*)|(.*)$')
  if storedAccountId ~= accountId or not isSameItems(storedItems, items) then return 'key-reused' end
  -- The relay entry exists until RabbitMQ confirms the message. A version from Postgres also proves that it arrived.
  local unconfirmed = version == '0' and relayId ~= '' and #redis.call('XRANGE', keys.relay, relayId, relayId) > 0
  local note = unconfirmed and redis.call('HGET', keys.notes, rid) or ''
  return 'replayed|' .. number .. '|' .. reservedAtMs .. (unconfirmed and '|1|' or '|0|') .. ipHash .. '|' .. note
end
