/** The crashes between a protocol's sends that the “What if?” map tries. */

import type { LessonModel } from '../analysis/lesson/model.ts'
import { machineName } from '../analysis/lesson/work.ts'
import { sentMessage } from '../analysis/protocol/code-trace.ts'
import { type Handler, handlersOf } from '../analysis/protocol/handlers.ts'
import type { FaultKind } from '../scenario/document/fault-kinds.ts'
import { rebootAfter } from '../simulation/trace/actions.ts'
import type { FaultPoint } from './fault-points.ts'

function pointsIn(model: LessonModel, handler: Handler, kind: FaultKind): FaultPoint[] {
  const { trace, setup } = model
  const { at, host, sends, writes } = handler
  const time = trace.time(at)
  const last = sends.at(-1) ?? at
  const copies = sends.flatMap((send) => {
    const frame = trace.entity(send)
    const { name, receivers = [] } = sentMessage(trace, frame) ?? {}
    return [...new Set(receivers)]
      .filter((receiver) => !setup.protocol?.betweenSends?.reliable.includes(receiver))
      .map((to) => ({ target: `${trace.nameOf(frame)}@${to}`, unsent: `${name} to ${to}` }))
  })
  // A crash before the first send is one before the handler, unless the handler's writes outlast it.
  const isKept = kind === 'reboot' || setup.protocol?.betweenSends?.readsCrashed
  const first = writes.some(({ verb }) => isKept || verb === 'records') ? 0 : 1
  return copies.slice(first).map(({ target, unsent }) => {
    const fault = { time, action: 'crash-before', target } as const
    return {
      ...{ fault, machine: machineName(model, host), host, unsent },
      ...{ fromNs: time, toNs: time, from: last, to: last },
      ...(kind === 'reboot' && { reboot: rebootAfter(fault) }),
    }
  })
}

/** One point before each copy of a message, wherever Check may crash its sender. */
export function sendPointsOf(model: LessonModel, kind: FaultKind, untilNs: number): FaultPoint[] {
  const { trace, setup } = model
  const victims = (kind === 'crash' || kind === 'reboot') && setup.protocol?.betweenSends?.[kind]
  if (!victims) return []
  return handlersOf(trace)
    .filter(({ node, at }) => victims.includes(node) && trace.time(at) <= untilNs)
    .flatMap((handler) => pointsIn(model, handler, kind))
}
