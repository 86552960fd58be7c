/** A host's keyboard: lines typed by the user wait here until a process reads them. */

import { withStandardNames } from '../../engine/host-symbols.ts'
import { type Outcome, SystemCall } from '../../engine/program.ts'
import { Kind } from '../../trace/kinds.ts'
import type { Kernel } from '../kernel.ts'
import type { Process } from './process.ts'
import { blockOn, wake } from './run-process.ts'

export interface TypedLine {
  /** The line's number within the whole run, from 1. */
  readonly command: number
  readonly text: string
}

export class ReadKeyboardCall extends SystemCall<TypedLine> {}

export function ReadKeyboard(): ReadKeyboardCall {
  return new ReadKeyboardCall()
}

const keyboard = (): { lines: TypedLine[]; reader: Process | null } => ({ lines: [], reader: null })

export function readKeyboard(kernel: Kernel, process: Process): Outcome {
  const state = kernel.volatile(keyboard)
  const line = state.lines.shift()
  if (line) return { result: line }
  state.reader = process
  return blockOn(kernel, process, 'the keyboard')
}

export function typeLine(kernel: Kernel, line: TypedLine): void {
  const { sim } = kernel
  const text = withStandardNames(line.text)
  for (let i = 0; i < text.length; i++) sim.fingerprint.mix(text.charCodeAt(i))
  sim.emit(Kind.lineTyped, kernel.host, line.command, sim.string(line.text))
  const state = kernel.volatile(keyboard)
  const { reader } = state
  state.reader = null
  if (reader) wake(kernel, reader, line)
  else state.lines.push(line)
}
