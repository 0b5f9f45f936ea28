-- Turns `id:quantity,...` into a basket: a list of { item, quantity }, with its `units` in total and its `unitsByProduct`.
-- Returns nil if the text is malformed, because a quantity such as -5, 1e3 or nan must never reach the arithmetic.
local function parseBasket(items, quantityMax)
  local ITEMS_MAX = 20
  local basket, seen = { units = 0 }, {}
  for line in string.gmatch(items .. ',', '([^,]*),') do
    local itemId, digits = string.match(line, '^([%w._~-]+):([1-9]%d*)$')
    local quantity = tonumber(digits)
    if not itemId or quantity > quantityMax or seen[itemId] then return nil end
    seen[itemId] = true
    local item = readItem(itemId)
    basket[#basket + 1] = { item = item, quantity = quantity }
    basket.units = basket.units + quantity
    if not item then
      basket.unknownItemId = basket.unknownItemId or itemId
    elseif item.product then
      basket.unitsByProduct = basket.unitsByProduct or {}
      basket.unitsByProduct[item.product] = (basket.unitsByProduct[item.product] or 0) + quantity
    end
  end
  return #basket <= ITEMS_MAX and basket or nil
end

-- Most buyers in a batch want the same thing, so they share one parsed basket.
local baskets = {}

local function basketOf(items, gate)
  local BUYER_QUANTITY_MAX, INT32_MAX = 100, 2147483647
  if gate.isStockChange then return parseBasket(items, INT32_MAX) end
  if not baskets[items] then baskets[items] = parseBasket(items, BUYER_QUANTITY_MAX) end
  return baskets[items]
end
