#!lua flags=allow-oom
-- Adds a gateway's report about the called buyers of a line.
--
-- KEYS[1] line
-- ARGV[1] came: called buyers who came for the first time   ARGV[2] units that they got
-- Returns word: noted
local key, came, units = KEYS[1], ARGV[1], ARGV[2]
if redis.call('EXISTS', key) == 1 then
  redis.call('HINCRBY', key, 'came', came)
  redis.call('HINCRBY', key, 'units', units)
end
return 'noted'
