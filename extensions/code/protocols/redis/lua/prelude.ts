// Makes Lua 5.4 behave as the Lua 5.1 of Redis, whose numbers are all doubles.
// @source https://www.lua.org/manual/5.1/manual.html, and section 8 of the manuals of 5.2, 5.3 and 5.4

const tokens =
  /(?:--)?\[(=*)\[.*?\]\1\]|--[^\n]*|(["'])(?:\\.|(?!\2)[^\\])*\2|[a-z_]\w*|\.{2,}|\.?\d[\d.]*(?:e[+-])?\w*/gis

/** Writes the integers of a script as floats, and drops the backslashes that 5.1 ignores. Lines keep their numbers. */
export const asLua54 = (script: string): string =>
  script.replaceAll(tokens, (token, _, quote?: string) => {
    if (quote !== undefined) return token.replaceAll(/(\\[abfnrtv\\"'\r\n\d])|\\/g, '$1')
    return /^\d+$/.test(token) ? `${token}.0` : /^0x[\da-f]+$/i.test(token) ? `${token}p0` : token
  })

/** Gets the libraries of the host. Defines the globals `compile`, `run` and `format`, which scripts cannot see. */
export const prelude = `
local host = ...
local globals, scripts = host.libraries, {}
local sub, pack, unpack, max, min, log = string.sub, table.pack, table.unpack, math.max, math.min, math.log
format = string.format

local function number(value, base)
  if base and base ~= 10 then
    value = tonumber((tostring(value):gsub(base == 16 and '^0[xX]' or '^', '')), base)
    return value and value % 2.0 ^ 64
  end
  if type(value) ~= 'string' then return tonumber(value) and value * 1.0 end
  local sign, word = value:lower():match('^([-+]?)(%a+)$')
  if word == 'inf' or word == 'infinity' then return sign == '-' and -math.huge or math.huge end
  if word == 'nan' then return 0 / 0 end
  -- As an integer, a long hexadecimal number would wrap around.
  value = tonumber(value .. 'p0') or tonumber(value)
  return value and value * 1.0
end
local function checked(value) return number(value) or error('number expected, got ' .. type(value), 0) end
local function whole(value) return value and (math.modf(checked(value))) end
local function extreme(of)
  return function(best, ...)
    for i = 1, select('#', ...) do best = of(checked(best), checked((select(i, ...)))) end
    return checked(best)
  end
end

-- Arithmetic on two strings would otherwise be that of integers.
for name, operator in ('add+ sub- mul* mod%'):gmatch('(%a+)(%p)') do
  getmetatable('')['__' .. name] = load('local n = ... return function(a, b) return n(a)' .. operator .. 'n(b) end')(checked)
end
math.max, math.min, math.mod = extreme(max), extreme(min), math.fmod
math.random, math.randomseed = host.random, host.randomseed
function math.floor(x) return checked(x) // 1 end
function math.ceil(x) return -(-checked(x) // 1) end
function math.pow(x, y) return x ^ y end
function math.log(x) return log(x) end
function math.log10(x) return log(x, 10) end
function table.getn(list) return #list end
table.pack, table.unpack, table.move, math.tointeger, math.type, math.maxinteger, math.mininteger = nil
function string.sub(text, first, last) return sub(text, whole(first), whole(last)) end
function string.format(form, ...)
  local values, i = pack(...), 0
  for letter in tostring(form):gmatch('%%[-+ #%d.]*(.)') do
    if letter ~= '%' then i = i + 1 end
    if letter:find('[cdiouxX]') then values[i] = whole(values[i]) end
  end
  return format(form, unpack(values, 1, values.n))
end
function globals.unpack(list, first, last)
  first, last = whole(first or 1), whole(last or #list)
  if last - first >= 7997 then error('too many results to unpack', 2) end
  return unpack(list, first, last)
end

-- Errors that Lua 5.1 would not have raised.
local onlyIn54 = { 'no integer representation', 'position out of bounds', "'n%%%%0'", 'in replacement string', 'step is zero' }
local function messageOf(problem)
  if type(problem) == 'table' then return problem.err or problem end
  for _, pattern in ipairs(onlyIn54) do
    if tostring(problem):find(pattern) then host.refuse('relies on Lua 5.1 where 5.4 fails (' .. problem .. ')') end
  end
  return problem
end
local function caught(isOk, ...)
  if isOk then return true, ... end
  return false, messageOf((...))
end
function globals.pcall(...) return caught(pcall(...)) end

globals.tonumber, globals._VERSION = number, 'Lua 5.1'
for name in ([[assert collectgarbage coroutine error getmetatable ipairs math next pairs rawequal rawget rawset select
  setmetatable string table tostring type xpcall]]):gmatch('%S+') do globals[name] = _G[name] end

local absent = [[ struct load loadstring getfenv setfenv gcinfo os math.cosh math.sinh math.tanh math.atan2 math.frexp
  math.ldexp string.gfind table.maxn table.foreach table.foreachi redis.acl_check_cmd cjson.new cmsgpack.unpack_one
  cmsgpack.unpack_limit cjson.encode_sparse_array cjson.encode_number_precision cjson.encode_max_depth
  cjson.decode_max_depth cjson.encode_keep_buffer cjson.encode_invalid_numbers cjson.decode_invalid_numbers ]]
local function checkSimulated(name)
  if absent:find('%s' .. name:gsub('%p', '%%%0') .. '%s') then host.refuse('uses ' .. name .. ', which is not simulated') end
end
for library in ('math string table redis cjson cmsgpack'):gmatch('%S+') do
  setmetatable(globals[library], { __index = function(_, name) checkSimulated(library .. '.' .. tostring(name)) end })
end
setmetatable(globals, { __index = function(_, name)
  checkSimulated(tostring(name))
  error("Script attempted to access nonexistent global variable '" .. tostring(name) .. "'", 2)
end })
globals._G = setmetatable({}, { __index = globals, __newindex = function() error('Attempt to modify a readonly table', 2) end })

function compile(sha, source)
  local script, problem = load(source, '@user_script', 't', globals._G)
  scripts[sha] = script
  return problem
end

local function located(problem)
  local level, frame = 1
  repeat level, frame = level + 1, debug.getinfo(level, 'Sl') until not frame or frame.source == '@user_script'
  local message = (type(problem) == 'table' and '' or 'ERR ') .. tostring(messageOf(problem))
  return { message = message, line = frame and frame.currentline }
end

function run(sha, keys, arguments)
  globals.KEYS, globals.ARGV = keys, arguments
  local isOk, result = xpcall(scripts[sha], located)
  return isOk and { result = result } or result
end
`
