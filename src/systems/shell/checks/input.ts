/** Invariants of keyboard input, judged from the keys pressed on each workstation. */

import type { Checker, EntityId, FoldContext } from '../../../simulation/checks/api.ts'
import { livenessCheck } from '../../../simulation/checks/api.ts'

interface Keyboard {
  partial: string
  focus: string
  readonly lines: { text: string; time: number }[]
}

/** A restarted process is the same program. */
const identityOf = (context: FoldContext, process: EntityId): string =>
  context.nameOf(process).replace(/#\d+$/, '')

function followKeyboards(context: FoldContext): (process: EntityId) => Keyboard {
  const keyboards = new Map<EntityId, Keyboard>()
  const keyboardOf = (process: EntityId): Keyboard => {
    const keyboard = keyboards.get(context.parentOf(process)) ?? {
      partial: '',
      focus: '',
      lines: [],
    }
    keyboards.set(context.parentOf(process), keyboard)
    return keyboard
  }
  context.on('focusChanged', ({ entity, focus }) => {
    keyboardOf(entity).focus = identityOf(context, focus)
  })
  context.on('crash', ({ entity }) => keyboards.delete(entity))
  context.on('keyPressed', ({ entity, key, time }) => {
    const keyboard = keyboardOf(entity)
    if (key === '\n') keyboard.lines.push({ text: keyboard.partial, time })
    keyboard.partial = key === '\n' ? '' : keyboard.partial + key
  })
  return keyboardOf
}

export const oneReader: Checker = {
  id: 'one-reader',
  label: 'input follows the focus',
  says: 'The terminal server delivers each line once, in order, to the program that has the focus.',
  start(context, verdict) {
    const keyboardOf = followKeyboards(context)
    context.on('lineDelivered', ({ entity, reader, line, index }) => {
      const { focus, lines } = keyboardOf(entity)
      verdict.exercised()
      if (lines.shift()?.text !== line)
        verdict.broken(`“${line}” is not the next line that was typed.`, index)
      if (identityOf(context, reader) !== focus)
        verdict.broken(`${context.nameOf(reader)} got a line while ${focus} had the focus.`, index)
    })
  },
}

export const inputOutlivesReader: Checker = {
  id: 'input-outlives-reader',
  label: 'a crashed reader gets no input',
  says: 'The terminal server never sends a line to a program that had crashed before the line was complete.',
  start(context, verdict) {
    const keyboardOf = followKeyboards(context)
    const deaths = new Map<EntityId, number>()
    context.on('processDestroyed', ({ entity, time }) => deaths.set(entity, time))
    context.on('lineDelivered', ({ entity, reader, index }) => {
      const typed = keyboardOf(entity).lines.shift()?.time ?? 0
      verdict.exercised()
      if ((deaths.get(reader) ?? typed) < typed)
        verdict.broken(`A line was sent to ${context.nameOf(reader)}, which had crashed.`, index)
    })
  },
}

export const linesAreRead = livenessCheck({
  id: 'lines-are-read',
  label: 'every line is read',
  says: 'Every typed line reaches a program, unless the user sees that it was not echoed.',
  deadlineMs: 10_000,
  track(context, operations, faults) {
    const focus = new Map<EntityId, EntityId>()
    const waiting = new Map<EntityId, number[]>()
    const lastKey = new Map<EntityId, number>()
    const typed = new Map<EntityId, number>()
    context.on('focusChanged', ({ entity, focus: process }) =>
      focus.set(context.parentOf(entity), process),
    )
    context.on('keyPressed', (at) => {
      const host = context.parentOf(at.entity)
      lastKey.set(host, at.keystroke)
      if (at.key !== '\n') return
      if (!waiting.get(host)?.push(at.keystroke)) waiting.set(host, [at.keystroke])
      const line = (typed.get(host) ?? 0) + 1
      typed.set(host, line)
      operations.begin([host, at.keystroke], at, {
        client: host,
        what: `line ${line}`,
        unfinished: `Line ${line} from ${context.nameOf(host)}’s keyboard has not reached a program.`,
        needs: () => [focus.get(host) ?? host, ...(terminals.get(host) ?? [])],
      })
    })
    const terminals = new Map<EntityId, EntityId[]>()
    context.on('inputAwaited', ({ entity }) => terminals.set(faults.hostOf(entity), [entity]))
    context.on('lineDelivered', ({ entity }) =>
      operations.finish([faults.hostOf(entity), waiting.get(faults.hostOf(entity))?.shift() ?? 0]),
    )
    // A remote echo proves that the program has the key.
    context.on('keyEchoed', ({ entity, latencyUs, bytes }) => {
      if (latencyUs < 0 || bytes > 0)
        operations.finish([faults.hostOf(entity), lastKey.get(faults.hostOf(entity)) ?? 0])
    })
  },
})
