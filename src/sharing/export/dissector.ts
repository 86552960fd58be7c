/**
 * The Wireshark dissector and the packet comment that it reads. The capture carries all names and values, so the
 * dissector needs no change when a protocol is added.
 */

export const DISSECTOR_FILE = 'one-machine.lua'

const PREFIX = 'fields: '
const escaped = (text: string): string =>
  text.replace(/[%;\p{Cc}]/gu, (sign) => encodeURIComponent(sign))

/** `fields: packet=SEND; code=prepare`. Empty values are left out. */
export function fieldsComment(fields: readonly (readonly [string, string])[]): string {
  const pairs = fields.filter(([, value]) => value !== '')
  return PREFIX + pairs.map(([name, value]) => `${name}=${escaped(value)}`).join('; ')
}

export const DISSECTOR = `-- Shows the packets of One Machine's captures in Wireshark.
-- Copy this file to Wireshark's personal Lua plugins folder (Help > About Wireshark > Folders), or run:
--   tshark -X lua_script:${DISSECTOR_FILE} -r FILE
local protocol = Proto("onemachine", "One Machine")
local comments = Field.new("frame.comment")

-- These have a display filter of their own, such as onemachine.code == "prepare".
local filters = {}
local other = ProtoField.string("onemachine.field", "field")
local declared = { other }
for _, name in ipairs({ "packet", "sender", "receiver", "protocol", "code", "text", "fault" }) do
  filters[name] = ProtoField.string("onemachine." .. name, name)
  table.insert(declared, filters[name])
end
protocol.fields = declared

local function fields_comment()
  for _, comment in ipairs({ comments() }) do
    local text = comment.value:match("^${PREFIX}(.*)")
    if text then return text end
  end
end

local function unescaped(text)
  return (text:gsub("%%(%x%x)", function(hex) return string.char(tonumber(hex, 16)) end))
end

function protocol.dissector(buffer, pinfo, root)
  local text = fields_comment()
  -- Other captures may use the same EtherTypes.
  if not text then return 0 end
  local tree = root:add(protocol, buffer())
  local values = {}
  for name, written in text:gmatch(" ?([^=;]+)=([^;]*)") do
    local value = unescaped(written)
    values[name] = values[name] or value
    if filters[name] then
      tree:add(filters[name], value)
    else
      tree:add(other, name .. "=" .. value):set_text(name .. ": " .. value)
    end
  end
  -- Wireshark fills the Source and Destination columns itself, so the machines' names go here.
  local route = values.sender .. (values.receiver and " -> " .. values.receiver or "")
  local info = { route .. ":", values.packet }
  table.insert(info, values.code)
  if values.value then table.insert(info, "value=" .. values.value) end
  if values.text then table.insert(info, '"' .. values.text .. '"') end
  if values.sequence then table.insert(info, "sequence=" .. values.sequence) end
  if values.fault then table.insert(info, "[" .. values.fault .. "]") end
  pinfo.cols.protocol = values.protocol or "One Machine"
  pinfo.cols.info = table.concat(info, " ")
  -- Nothing of a load generator's frame is captured beyond the Ethernet header, and 0 would reject it.
  return math.max(buffer:len(), 1)
end

for _, ethertype in ipairs({ 0x805c, 0x88b5 }) do
  DissectorTable.get("ethertype"):add(ethertype, protocol)
end
`
