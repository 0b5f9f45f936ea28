#!lua
-- Decides a batch of attempts of one lane in order, then writes the new reservations, their units and one relay entry.
-- All attempts are decided before the first write, because Lua has no rollback. Later attempts see what earlier ones took.
--
-- KEYS[1] sale   KEYS[2] stock   KEYS[3] resv   KEYS[4] buyer   KEYS[5] ip   KEYS[6] relay   KEYS[7] admitted   KEYS[8] maxTotals
-- ARGV[1] epoch that the caller knows
-- ARGV[2] deadlineAtMs, by Redis's clock: after it the batch is refused
-- ARGV[3] judgedWithinMs: while Postgres is further behind than this, and by more than one batch, buyers get no new reservations
-- ARGV[4] withTotals (0, 1): whether the attempts have the argument maxTotal
-- ARGV[5..] per attempt: rid, accountId, ipHash, gate, items (id:quantity,... in the buyer's sequence), maxTotal ('' none)
--   maxTotal is only stored: Postgres knows the prices, and compares
--   gate `operator`: takes units out of sale; the buyers' limits, a pause and the opening time do not apply
--   gate `transfer`: takes units for another lane; as `operator`, and also after the end, when a late payment may need them
--   gate `granted`: the sale's queue has allocated the units and checked the limits; a pause, the end and backpressure do not apply
--   gate `granted-readmitted`: the same for a late payment, which does not count as unpaid
-- Returns { word, nowMs, epoch, relayId ('' if nothing was reserved), attempt... }
--   word: selling | forgotten | stale-epoch | not-selling | late (only `selling` is followed by attempts)
--   attempt: reserved|number|reservedAtMs   replayed|number|reservedAtMs|unconfirmed (0, 1)|ipHash|maxTotal   key-reused   not-open   paused
--            ended   gated   item-not-found|itemId   limit-reached|scope|limit (scope `product`: also |itemId)
--            sold-out|itemId|remaining|mayReturn (0, 1)   overloaded   malformed   queued
local saleKey, stockKey, resvKey, buyerKey, ipKey, relayKey, admittedKey = KEYS[1], KEYS[2], KEYS[3], KEYS[4], KEYS[5], KEYS[6], KEYS[7]
local maxTotalsKey = KEYS[8]
local epoch, deadlineAtMs, judgedWithinMs, withTotals = ARGV[1], tonumber(ARGV[2]), tonumber(ARGV[3]), ARGV[4] == '1'
local FIRST, WIDTH, ITEMS_MAX, VECTOR_MAX = 5, withTotals and 6 or 5, 20, 256
local BUYER, OPERATOR = { pattern = '^([%w._~-]+):([1-9]%d?%d?)$', max = 100 }, { pattern = '^([%w._~-]+):([1-9]%d*)$', max = 2147483647 }
local RECORD = '^(%d+)|[01]|[01]|(%d+)|(%d+)|[^|]*|([^|]*)|([^|]*)|([^|]*)|(.*)$'

local time = redis.call('TIME')
local nowMs = tonumber(time[1]) * 1000 + math.floor(tonumber(time[2]) / 1000)
local nowText = string.format('%.0f', nowMs)
local sale = redis.call('HMGET', saleKey, 'epoch', 'selling', 'state', 'opensAtMs', 'closesAtMs', 'perAccount', 'perIp', 'seq', 'load',
  'judgedNumber', 'judgedAtMs', 'behindSinceMs', 'lanes', 'unpaidMax', 'personRule', 'queueSinceMs')
local laneEpoch, selling, state = sale[1], sale[2], sale[3]
local opensAtMs, closesAtMs = tonumber(sale[4]), tonumber(sale[5])
local perAccount, perIp, unpaidMax = tonumber(sale[6] or ''), tonumber(sale[7] or ''), tonumber(sale[14] or '')
local personRule, hasQueue = sale[15], sale[16]
-- A lane gives every `lanes`-th number; the other lanes give the numbers in between.
local number, load, lanes = tonumber(sale[8] or '0'), sale[9], tonumber(sale[13] or '1')
-- Backpressure. Postgres must decide every reservation, so without a limit orders would come later and later. Postgres counts as behind
-- since it last decided a newer reservation, or since more than a batch of them wait. A single lost message must not start the backpressure.
local unjudged = (number - tonumber(sale[10] or '0')) / lanes
local behindSinceMs = math.max(tonumber(sale[11] or '0'), tonumber(sale[12] or '0'))
local overloaded = unjudged > VECTOR_MAX and nowMs - behindSinceMs > judgedWithinMs

if not laneEpoch then return { 'forgotten', nowText, '0', '' } end
if laneEpoch ~= epoch then return { 'stale-epoch', nowText, laneEpoch, '' } end
if selling ~= '1' then return { 'not-selling', nowText, laneEpoch, '' } end
if nowMs > deadlineAtMs then return { 'late', nowText, laneEpoch, '' } end

local count = (#ARGV - FIRST + 1) / WIDTH
local rids = {}
for i = 1, count do rids[i] = ARGV[FIRST + (i - 1) * WIDTH] end
local records = redis.call('HMGET', resvKey, unpack(rids))

-- The values that this batch has read and changed; written at the end.
local available, unsettled, itemLimit = {}, {}, {}
local used, usedByIp = {}, {}
local productOf, products = {}, {}
local fresh, admitted, parsed = {}, {}, {}
local moving, maxTotals = {}, {}
local stockForgotten = false

-- A product with a limit over its variants. `used` has the units of each person that this batch has looked at.
local function readProduct(first)
  if not products[first] then
    local limit, itemIds = string.match(redis.call('HGET', stockKey, first .. '|variants'), '^(%d+)|(.*)$')
    local suffixes = {}
    for itemId in string.gmatch(itemIds, '[^,]+') do suffixes[#suffixes + 1] = '|' .. itemId end
    products[first] = { limit = tonumber(limit), suffixes = suffixes, used = {}, refusal = 'limit-reached|product|' .. limit .. '|' }
  end
  return products[first]
end

local function readStock(itemId)
  if available[itemId] ~= nil then return end
  local row = redis.call('HMGET', stockKey, itemId, itemId .. '|unsettled', itemId .. '|limit', itemId .. '|product')
  available[itemId] = row[1] and tonumber(row[1]) or false
  unsettled[itemId] = tonumber(row[2] or '0')
  itemLimit[itemId] = tonumber(row[3] or '')
  if row[4] then productOf[itemId] = readProduct(row[4]) end
  if not row[1] and redis.call('EXISTS', stockKey) == 0 then stockForgotten = true end
end

local function readUnits(cache, key, field)
  if not cache[field] then cache[field] = tonumber(redis.call('HGET', key, field) or '0') end
  return cache[field]
end

-- A product has no counter of its own: each of its variants has a limit, so a person's units are counted for each.
local function readProductUnits(product, person)
  if not product.used[person] then
    local fields, total = {}, 0
    for i, suffix in ipairs(product.suffixes) do fields[i] = person .. suffix end
    for _, units in ipairs(redis.call('HMGET', buyerKey, unpack(fields))) do
      if units then total = total + tonumber(units) end
    end
    product.used[person] = total
  end
  return product.used[person]
end

-- Returns a list of { itemId, quantity }, or false if malformed: a quantity like -5, 1e3 or nan must never reach the arithmetic.
-- `ofProduct` has the units of each product with a limit.
local function parse(items, quantities)
  local list, seen, total, length = {}, {}, 0, 0
  for pair in string.gmatch(items .. ',', '([^,]*),') do
    local itemId, digits = string.match(pair, quantities.pattern)
    local quantity = tonumber(digits or '')
    if not itemId or quantity > quantities.max or seen[itemId] then return false end
    seen[itemId] = true
    length, total = length + 1, total + quantity
    list[length] = { itemId, quantity }
    readStock(itemId)
    local product = productOf[itemId]
    if product then
      list.ofProduct = list.ofProduct or {}
      list.ofProduct[product] = (list.ofProduct[product] or 0) + quantity
    end
    if not available[itemId] and not list.missing then list.missing = itemId end
  end
  if length == 0 or length > ITEMS_MAX then return false end
  list.total = total
  return list
end

-- Cached, because most attempts of a batch want the same items.
local function itemsOf(items)
  local list = parsed[items]
  if list == nil then
    list = parse(items, BUYER)
    parsed[items] = list
  end
  return list
end

local function stateRefusal(gate)
  -- A buyer with a late payment was admitted in time, and may need units of another lane.
  if gate == 'readmitted' or gate == 'granted-readmitted' or gate == 'transfer' then return state == 'WITHDRAWN' and 'ended' or nil end
  if gate == 'granted' and state ~= 'WITHDRAWN' then return nowMs < opensAtMs and 'not-open' or nil end
  if state == 'WITHDRAWN' or state == 'ENDED' or nowMs >= closesAtMs then return 'ended' end
  if gate == 'operator' then return nil end
  if state == 'PAUSED' then return 'paused' end
  if state ~= 'ARMED' or nowMs < opensAtMs then return 'not-open' end
  return nil
end

local function sorted(items)
  local pairsOf = {}
  for pair in string.gmatch(items, '[^,]+') do pairsOf[#pairsOf + 1] = pair end
  table.sort(pairsOf)
  return table.concat(pairsOf, ',')
end

-- A repeated request may have the same items in another sequence.
local function isSame(items, others)
  return items == others or (#items == #others and sorted(items) == sorted(others))
end

local function replay(rid, record, accountId, items)
  local earlier = fresh[rid]
  if earlier then
    if not isSame(earlier.items, items) or earlier.accountId ~= accountId then return 'key-reused' end
    return 'replayed|' .. earlier.number .. '|' .. nowText .. '|1|' .. earlier.ipHash .. '|' .. (maxTotals[rid] or '')
  end
  if not record then return nil end
  local version, recNumber, reservedAtMs, relayId, recAccount, recIp, recItems = string.match(record, RECORD)
  if not isSame(recItems, items) or recAccount ~= accountId then return 'key-reused' end
  -- A decision of Postgres proves that the message arrived. Before it, the relay entry exists until the broker has confirmed.
  local unconfirmed = version == '0' and relayId ~= '' and #redis.call('XRANGE', relayKey, relayId, relayId) > 0
  local maxTotal = unconfirmed and redis.call('HGET', maxTotalsKey, rid) or ''
  return 'replayed|' .. recNumber .. '|' .. reservedAtMs .. '|' .. (unconfirmed and '1' or '0') .. '|' .. recIp .. '|' .. maxTotal
end

-- include person-key.lua

-- A buyer with a late payment has paid. A sales partner needs one reservation for each voucher of an order.
local function hasTooManyUnpaid(person, gate)
  return gate ~= 'readmitted' and not string.find(person, '^partner:') and readUnits(used, buyerKey, person .. '|#unpaid') >= unpaidMax
end

-- In a raffle, perAccount is 0: Postgres makes the orders of its winners, and only an operator can take units here.
local function limitRefusal(list, total, person, ipHash, gate)
  if perAccount and readUnits(used, buyerKey, person) + total > perAccount then return 'limit-reached|sale|' .. sale[6] end
  for _, item in ipairs(list) do
    local limit, product = itemLimit[item[1]], productOf[item[1]]
    if product and readProductUnits(product, person) + list.ofProduct[product] > product.limit then return product.refusal .. item[1] end
    if limit and readUnits(used, buyerKey, person .. '|' .. item[1]) + item[2] > limit then return 'limit-reached|item|' .. limit end
  end
  if unpaidMax and hasTooManyUnpaid(person, gate) then return 'limit-reached|unpaid|' .. sale[14] end
  if perIp and ipHash ~= '' and readUnits(usedByIp, ipKey, ipHash) + total > perIp then return 'limit-reached|ip|' .. sale[7] end
  return nil
end

local function stockRefusal(list)
  for _, item in ipairs(list) do
    local left = available[item[1]]
    if left < item[2] then
      return 'sold-out|' .. item[1] .. '|' .. math.max(left, 0) .. '|' .. (unsettled[item[1]] > 0 and '1' or '0')
    end
  end
  return nil
end

local function isGatedAfterItems(gate)
  return gate == 'price-changed' or gate == 'not-called' or string.sub(gate, 1, 5) == 'rate-'
end

local function decide(rid, record, accountId, ipHash, gate, items, maxTotal)
  local refusal = (gate ~= 'entry-token-forged' and replay(rid, record, accountId, items)) or stateRefusal(gate)
  if refusal then return refusal end
  local direct, granted = gate == 'clear' or gate == 'readmitted', gate == 'granted' or gate == 'granted-readmitted'
  local transfer = gate == 'transfer'
  local byOperator = gate == 'operator' or transfer
  local gated = not (direct or granted or byOperator)
  if gated and not isGatedAfterItems(gate) then return 'gated' end
  local list
  if byOperator then list = parse(items, OPERATOR) else list = itemsOf(items) end
  if not list then return 'malformed' end
  if list.missing then return 'item-not-found|' .. list.missing end
  if gated then return 'gated' end
  local total, person = list.total, personKey(personRule, accountId)
  refusal = (direct and (limitRefusal(list, total, person, ipHash, gate) or (hasQueue and 'queued'))) or stockRefusal(list)
  if refusal then return refusal end
  if overloaded and gate == 'clear' then return 'overloaded' end
  for _, item in ipairs(list) do
    local itemId, quantity = item[1], item[2]
    available[itemId] = available[itemId] - quantity
    unsettled[itemId] = unsettled[itemId] + quantity
    if transfer then moving[itemId] = (moving[itemId] or 0) + quantity end
    if itemLimit[itemId] then used[person .. '|' .. itemId] = readUnits(used, buyerKey, person .. '|' .. itemId) + quantity end
    local product = productOf[itemId]
    if product then product.used[person] = readProductUnits(product, person) + quantity end
  end
  if perAccount then used[person] = readUnits(used, buyerKey, person) + total end
  if unpaidMax and (gate == 'readmitted' or gate == 'granted-readmitted') then
    -- Late money continues a reservation that counts already. The mark 0 stops sync.lua from counting this one.
    used['|' .. rid] = 0
  elseif unpaidMax and not byOperator then
    used[person .. '|#unpaid'] = readUnits(used, buyerKey, person .. '|#unpaid') + 1
    used['|' .. rid] = 1
  end
  if perIp and ipHash ~= '' then usedByIp[ipHash] = readUnits(usedByIp, ipKey, ipHash) + total end
  -- Buyers do not wait behind a transfer, so it takes no number of its own: it has the first number of the lane.
  if not transfer then number = number + lanes end
  local its = transfer and (number - 1) % lanes + 1 or number
  fresh[rid] = { rid = rid, number = string.format('%.0f', its), accountId = accountId, ipHash = ipHash, items = items }
  admitted[#admitted + 1] = fresh[rid]
  if maxTotal ~= '' then maxTotals[rid] = maxTotal end
  return 'reserved|' .. fresh[rid].number .. '|' .. nowText
end

local results = { 'selling', nowText, laneEpoch, '' }
for i = 1, count do
  local at = FIRST + (i - 1) * WIDTH
  results[i + 4] = decide(ARGV[at], records[i], ARGV[at + 1], ARGV[at + 2], ARGV[at + 3], ARGV[at + 4], withTotals and ARGV[at + 5] or '')
end
-- The sale exists but its stock was deleted. Nothing has been written yet.
if stockForgotten then return { 'forgotten', nowText, laneEpoch, '' } end
if #admitted == 0 then return results end

-- Only writes from here on. Lua's stack limits unpack, so long lists are written in pieces.
local function setAll(key, values)
  local pairsList = {}
  for field, value in pairs(values) do
    pairsList[#pairsList + 1] = field
    pairsList[#pairsList + 1] = value
    if #pairsList == 2000 then
      redis.call('HSET', key, unpack(pairsList))
      pairsList = {}
    end
  end
  if #pairsList > 0 then redis.call('HSET', key, unpack(pairsList)) end
end

local admittedRids, admittedAccounts, newRecords, newStock = {}, {}, {}, {}
for i, entry in ipairs(admitted) do
  admittedRids[i], admittedAccounts[i] = entry.rid, entry.accountId
end
local relayId = redis.call('XADD', relayKey, '*', 'rids', table.concat(admittedRids, ' '))
for itemId, left in pairs(available) do
  if left then
    newStock[itemId] = left
    newStock[itemId .. '|unsettled'] = unsettled[itemId]
  end
end
for _, entry in ipairs(admitted) do
  newRecords[entry.rid] = table.concat({ '0|1|0', entry.number, nowText, load, relayId, entry.accountId, entry.ipHash, entry.items }, '|')
end
setAll(stockKey, newStock)
for itemId, quantity in pairs(moving) do redis.call('HINCRBY', stockKey, itemId .. '|moving', quantity) end
setAll(resvKey, newRecords)
setAll(maxTotalsKey, maxTotals)
setAll(buyerKey, used)
setAll(ipKey, usedByIp)
redis.call('RPUSH', admittedKey, unpack(admittedAccounts))
redis.call('HSET', saleKey, 'seq', string.format('%.0f', number))
redis.call('HINCRBY', saleKey, 'stockChanges', 1)
if unjudged <= VECTOR_MAX then redis.call('HSET', saleKey, 'behindSinceMs', nowText) end
results[4] = relayId
return results
