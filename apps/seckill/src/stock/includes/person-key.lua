-- Defines the key under which a lane counts a person: `personKeyInSale` of libs/contracts/src/people/person.ts, for an account as `holderOf`
-- writes it.
local function mailboxKey(holder)
  local small = string.lower(holder)
  -- Most addresses are their own key, and these searches cost a third of the pattern below.
  if small == holder and not string.find(small, '+', 1, true) and not string.find(small, '@g', 1, true) then return holder end
  -- `holderOf` has encoded each `|`, which a tag may contain.
  if string.find(small, '%7c', 1, true) then small = string.gsub(small, '%%7c', '|') end
  local name, tag, domain = string.match(small, "^([%l%d._#$&'*/=?^`{}~-]+)([^@]*)@([%l%d.-]+%.%l[%l%d-]*)$")
  if not name or string.sub(name, 1, 1) == '.' then return holder end
  if tag ~= '' and not string.find(tag, "^%+[%l%d.+|_#$&'*/=?^`{}~-]*$") then return holder end
  if domain == 'gmail.com' or domain == 'googlemail.com' then return (string.gsub(name, '%.', '')) .. '@gmail.com' end
  return name .. '@' .. domain
end

-- `rule` is the field `personRule` of the lane. A lane that an earlier release has loaded has none.
local function personKey(rule, holder)
  if not string.find(holder, '@', 2, true) then return holder end
  return rule == 'mailbox' and mailboxKey(holder) or string.lower(holder)
end
