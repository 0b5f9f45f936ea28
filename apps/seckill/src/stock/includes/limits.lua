-- Purchase limits. Like the stock, each counter is read once, and changed in memory until commit.lua writes it back.
local buyerCounts, ipCounts = {}, {}

local function countOf(counts, key, field)
  if not counts[field] then
    local stored = redis.call('HGET', key, field)
    counts[field] = stored and tonumber(stored) or 0
  end
  return counts[field]
end

-- A product has no counter of its own, so this adds up the person's counters for its variants.
local function productUnitsOf(product, person)
  if not product.unitsByPerson[person] then
    local fields, total = {}, 0
    for i, itemId in ipairs(product.itemIds) do fields[i] = person .. '|' .. itemId end
    for _, units in ipairs(redis.call('HMGET', keys.buyer, unpack(fields))) do
      if units then total = total + tonumber(units) end
    end
    product.unitsByPerson[person] = total
  end
  return product.unitsByPerson[person]
end

local function checkLimits(basket, person, ipHash, gate)
  -- A raffle sets perAccount to 0, which refuses every buyer: its winners get their orders from Postgres.
  if lane.perAccount and countOf(buyerCounts, keys.buyer, person) + basket.units > lane.perAccount then
    return 'limit-reached|sale|' .. lane.perAccountText
  end
  for i = 1, #basket do
    local item, quantity = basket[i].item, basket[i].quantity
    local product = item.product
    if product and productUnitsOf(product, person) + basket.unitsByProduct[product] > product.limit then
      return 'limit-reached|product|' .. product.limitText .. '|' .. item.id
    end
    if item.limit and countOf(buyerCounts, keys.buyer, person .. '|' .. item.id) + quantity > item.limit then
      return 'limit-reached|item|' .. item.limitText
    end
  end
  -- Late payers have already paid, and sales partners need one reservation per voucher, so both are exempt.
  local limitsUnpaid = lane.unpaidMax and not gate.isLatePayment and not string.find(person, '^partner:')
  if limitsUnpaid and countOf(buyerCounts, keys.buyer, person .. '|#unpaid') >= lane.unpaidMax then
    return 'limit-reached|unpaid|' .. lane.unpaidMaxText
  end
  if lane.perIp and ipHash ~= '' and countOf(ipCounts, keys.ip, ipHash) + basket.units > lane.perIp then
    return 'limit-reached|ip|' .. lane.perIpText
  end
end

local function countTowardsLimits(basket, person, ipHash, gate, rid)
  if lane.perAccount then buyerCounts[person] = countOf(buyerCounts, keys.buyer, person) + basket.units end
  for i = 1, #basket do
    local item, quantity = basket[i].item, basket[i].quantity
    if item.product then item.product.unitsByPerson[person] = productUnitsOf(item.product, person) + quantity end
    if item.limit then
      local field = person .. '|' .. item.id
      buyerCounts[field] = countOf(buyerCounts, keys.buyer, field) + quantity
    end
  end
  if lane.unpaidMax and gate.isLatePayment then
    -- The expired reservation has already been counted as unpaid. The 0 tells sync.lua not to count this one as well.
    buyerCounts['|' .. rid] = '0'
  elseif lane.unpaidMax and not gate.isStockChange then
    local field = person .. '|#unpaid'
    buyerCounts[field] = countOf(buyerCounts, keys.buyer, field) + 1
    buyerCounts['|' .. rid] = '1'
  end
  if lane.perIp and ipHash ~= '' then ipCounts[ipHash] = countOf(ipCounts, keys.ip, ipHash) + basket.units end
end
