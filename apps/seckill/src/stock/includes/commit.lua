-- Writes everything that the batch has decided, and returns the ID of its relay entry. No other step writes to Redis.
local function commit()
  local function setAll(key, values)
    local ARGS_MAX = 2000 -- unpack is limited by the size of Lua's stack.
    local args, count = {}, 0
    for field, value in pairs(values) do
      args[count + 1], args[count + 2], count = field, value, count + 2
      if count == ARGS_MAX then
        redis.call('HSET', key, unpack(args))
        args, count = {}, 0
      end
    end
    if count > 0 then redis.call('HSET', key, unpack(args)) end
  end

  local rids, accountIds, records, notes, stockFields = {}, {}, {}, {}, {}
  for i, new in ipairs(newReservations) do rids[i], accountIds[i] = new.rid, new.accountId end
  -- The relay stream is an outbox: if the caller dies before it publishes these reservations, the relay finds them here.
  local relayId = redis.call('XADD', keys.relay, '*', 'rids', table.concat(rids, ' '))

  for _, new in ipairs(newReservations) do
    -- A record starts at version 0, holds its units, and is not settled yet.
    records[new.rid] = table.concat({ '0|1|0', new.number, nowText, lane.load, relayId, new.accountId, new.ipHash, new.items }, '|')
    if new.note ~= '' then notes[new.rid] = new.note end
  end
  for id, item in pairs(stock) do
    if item then
      stockFields[id], stockFields[id .. '|unsettled'] = item.available, item.unsettled
      if item.transferred > 0 then redis.call('HINCRBY', keys.stock, id .. '|moving', item.transferred) end
    end
  end
  setAll(keys.stock, stockFields)
  setAll(keys.resv, records)
  setAll(keys.notes, notes)
  setAll(keys.buyer, buyerCounts)
  setAll(keys.ip, ipCounts)
  redis.call('RPUSH', keys.admitted, unpack(accountIds))
  redis.call('HSET', keys.sale, 'seq', string.format('%d', lane.lastNumber))
  redis.call('HINCRBY', keys.sale, 'stockChanges', '1')
  if not lane.hasBacklog then redis.call('HSET', keys.sale, 'behindSinceMs', nowText) end
  return relayId
end
