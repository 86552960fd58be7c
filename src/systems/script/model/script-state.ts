/** The operations that set, save and display a script's variables. */
import { Emit, Random, type Step } from '../../../simulation/kernel/api.ts'
import { formatValue } from '../../../simulation/trace/expression/syntax.ts'
import type { ScriptOp, StateOp } from '../../../simulation/trace/script.ts'
import { SHOWN_AS } from '../records.ts'
import { keep, numberOf, type ScriptState } from './script-values.ts'

export const isStateOp = (op: ScriptOp): op is StateOp =>
  ['constants', 'let', 'random', 'save', 'show', 'mark'].some((verb) => verb in op)

export function* stateOperation(op: StateOp, state: ScriptState): Step {
  if ('constants' in op) state.scope.constants = new Map(op.constants)
  else if ('let' in op)
    for (const [name, value] of state.scope.assignments(op.let)) yield* keep(name, value, state)
  else if ('random' in op)
    yield* keep(
      op.random.as,
      yield* Random(numberOf(op.random.below, state, [1, 0x1_0000_0000])),
      state,
    )
  else if ('mark' in op) yield* Emit('scriptMarked', { label: state.scope.text(op.mark) })
  else if ('save' in op)
    for (const name of op.save) {
      const value = state.variables.get(name) ?? 0
      state.lasting.saved.set(name, value)
      yield* Emit('variableSaved', { assignment: `${name} = ${formatValue(value)}` })
    }
  else {
    const { rows = [], status, bars = [] } = op.show
    const chosen = { row: rows, status: status === undefined ? [] : [status], bar: bars }
    for (const display of SHOWN_AS)
      for (const label of chosen[display]) yield* Emit('scriptShows', { display, label })
  }
}
