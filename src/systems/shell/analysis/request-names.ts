/** The text field of a request is short, and has question marks for all that is not ASCII. Its body has the name as it was typed. */
import { type LessonRun, type Packet, PacketFields } from '../../../analysis/api.ts'
import { Kind } from '../../../simulation/trace/kinds.ts'

/** Of a request that has a body. */
const TEXT_LENGTH = 16
/** A long body goes on in further packets, so its JSON cannot be parsed as a whole. */
const JSON_STRING = /"(?:[ !#-[\]-~]|\\["\\bfnrt]|\\u[\da-f]{4})*"/g

const asSent = (name: string): string => name.replace(/[\x80-\uffff]/g, '?').slice(0, TEXT_LENGTH)

/** The name that a request's text stands for, such as `café` for `caf?`. */
export function nameIn(run: LessonRun, { sent, text }: Packet): string {
  const isExact = !text.includes('?') && text.length < TEXT_LENGTH
  if (isExact || run.trace.kind(sent) !== Kind.packetOut) return text
  const { segment } = new PacketFields(run, run.trace.field(sent, 'packetOut', 'contents'))
  const strings = String.fromCharCode(...segment).match(JSON_STRING) ?? []
  const names = strings.map((each): string => JSON.parse(each).split('/').at(-1))
  return names.find((name) => asSent(name) === text) ?? text
}
