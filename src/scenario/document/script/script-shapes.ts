/** Works out which values of a document's scripts are processes, so that they can be shown by name. */
import { parseExpression } from '../../../simulation/trace/expression/parse.ts'
import { valuePlaceholders, withValues } from '../../../simulation/trace/placeholder.ts'
import type { ScriptDisplay, Shape } from '../../../simulation/trace/script-display.ts'
import type { BoundProcess } from '../binding/bound.ts'
import type { ScenarioDocument } from '../document.ts'
import { operandExpression, ScriptTypes } from './script-types.ts'
import { atomsWithMark, itemType, mayBeNumber, type ValueType } from './value-type.ts'

function shapeOf(type: ValueType): Shape {
  return {
    isProcess:
      type.atoms.includes('process') || (atomsWithMark(type, '@').length > 0 && !mayBeNumber(type)),
    items: type.items.map((_, i) => shapeOf(itemType(type, i))),
    rest: type.rest && shapeOf(type.rest),
  }
}

const PROCESS: Shape = { isProcess: true, items: [], rest: null }

export function scriptDisplay(
  document: ScenarioDocument,
  processes: readonly BoundProcess[],
): ScriptDisplay {
  const types = new ScriptTypes(document)
  const variables: Record<string, Shape> = {}
  const messages: Record<string, Shape[]> = {}
  for (const [key, type] of types.stored) {
    const [, message] = /^(.+):\d+$/.exec(key) ?? []
    if (message) messages[message] = [...(messages[message] ?? []), shapeOf(type)]
    else if (key.includes('.')) variables[key] = shapeOf(type)
  }
  // A receiver is a process even if it was calculated, as the next one in a ring is.
  for (const { op, script } of types.operations) {
    const to =
      'post' in op ? parseExpression(op.post.to) : 'send' in op && operandExpression(op.send.to)
    const key = to && to.type === 'name' ? `${script}.${to.name}` : ''
    if (variables[key]) variables[key] = { ...PROCESS, rest: PROCESS }
  }
  const marks = types.operations.flatMap((operation) => {
    if (!('mark' in operation.op)) return []
    const { mark } = operation.op
    const shapes = valuePlaceholders(mark).map((source) =>
      shapeOf(types.of(parseExpression(source), operation)),
    )
    return { part: operation.script, texts: withValues(mark, () => '\0').split('\0'), shapes }
  })
  const isShared = new Map<string, boolean>()
  for (const { host } of processes) isShared.set(host, isShared.has(host))
  const scripts = processes.flatMap(({ program, identity, host, part }) =>
    program === 'script' ? { identity, part, name: isShared.get(host) ? identity : host } : [],
  )
  return { scripts, variables, messages, marks }
}
