-- The stock of each item that the batch asks for. It is read once, and changed in memory until commit.lua writes it back.
local stock, products = {}, {}

-- A product's variants, such as the sizes of a shoe, can share a limit, which is stored under the first variant.
local function readProduct(firstItemId)
  if not products[firstItemId] then
    local limit, variants = string.match(redis.call('HGET', keys.stock, firstItemId .. '|variants'), '^(%d+)|(.*)$')
    local itemIds = {}
    for itemId in string.gmatch(variants, '[^,]+') do itemIds[#itemIds + 1] = itemId end
    products[firstItemId] = { limit = tonumber(limit), limitText = limit, itemIds = itemIds, unitsByPerson = {} }
  end
  return products[firstItemId]
end

-- Returns false if there is no such item. `unsettled` counts the reserved units that may still come back.
local function readItem(id)
  if stock[id] == nil then
    local available, unsettled, limit, product =
      unpack(redis.call('HMGET', keys.stock, id, id .. '|unsettled', id .. '|limit', id .. '|product'))
    stock[id] = available and {
      id = id, available = tonumber(available), unsettled = tonumber(unsettled) or 0, transferred = 0,
      limit = tonumber(limit), limitText = limit, product = product and readProduct(product),
    }
    if not available and redis.call('EXISTS', keys.stock) == 0 then lane.hasLostStock = true end
  end
  return stock[id]
end

local function checkStock(basket)
  for i = 1, #basket do
    local item, quantity = basket[i].item, basket[i].quantity
    if item.available < quantity then
      return 'sold-out|' .. item.id .. '|' .. (item.available > 0 and item.available or '0') .. (item.unsettled > 0 and '|1' or '|0')
    end
  end
end

local function takeStock(basket, gate)
  for i = 1, #basket do
    local item, quantity = basket[i].item, basket[i].quantity
    item.available = item.available - quantity
    item.unsettled = item.unsettled + quantity
    if gate.isTransfer then item.transferred = item.transferred + quantity end
  end
end
