-- Reads the clock and the lane's settings, once per batch. Defines `lane` and `nowText`.
local lane
do
  local BATCH_MAX = 256
  local seconds, microseconds = unpack(redis.call('TIME'))
  local nowMs = seconds * 1000 + math.floor(microseconds / 1000)
  local epoch, load, selling, state, opensAtMs, closesAtMs, queueSinceMs,
    perAccount, perIp, unpaidMax, personRule, seq, lanes, judgedNumber, judgedAtMs, behindSinceMs = unpack(redis.call('HMGET', keys.sale,
    'epoch', 'load', 'selling', 'state', 'opensAtMs', 'closesAtMs', 'queueSinceMs',
    'perAccount', 'perIp', 'unpaidMax', 'personRule', 'seq', 'lanes', 'judgedNumber', 'judgedAtMs', 'behindSinceMs'))
  local lastNumber, laneCount = tonumber(seq) or 0, tonumber(lanes) or 1
  -- Backpressure: Postgres has to confirm every reservation, so without a limit, orders would take longer and longer. Up to one batch
  -- of unconfirmed reservations is not a backlog, so that a single lost message cannot stop the sale.
  local hasBacklog = (lastNumber - (tonumber(judgedNumber) or 0)) / laneCount > BATCH_MAX

  lane = {
    epoch = epoch, load = load, isSelling = selling == '1', hasQueue = queueSinceMs ~= false,
    state = state, nowMs = nowMs, opensAtMs = tonumber(opensAtMs), closesAtMs = tonumber(closesAtMs),
    perAccount = tonumber(perAccount), perIp = tonumber(perIp), unpaidMax = tonumber(unpaidMax), personRule = personRule,
    -- Refusals quote these, because formatting a number would add a sixth to their cost.
    perAccountText = perAccount, perIpText = perIp, unpaidMaxText = unpaidMax,
    lastNumber = lastNumber, laneCount = laneCount, hasBacklog = hasBacklog,
    -- The age of the newest confirmed reservation, or of the backlog if that is more recent.
    lagMs = hasBacklog and nowMs - math.max(tonumber(judgedAtMs) or 0, tonumber(behindSinceMs) or 0),
  }
end
local nowText = string.format('%.0f', lane.nowMs)
