// A typed session as the page plays it.
import { expect, test } from 'vitest'
import { sessionBaseline } from '../../explanation/session-baseline.ts'
import { typedFault } from '../../simulation/trace/typed-faults.ts'
import { trial } from '../../testing/runs/trial.ts'
import { terminalRecords, terminalState } from './analysis/screen.ts'
import { wholeSystem } from './scenarios/whole-system/document.ts'

const typed = (...lines) =>
  lines.map((text, i) => ({
    time: i * 5e8,
    ...(typedFault(text, 'W1', ['W1', 'F1', 'F2', 'F3']) ?? { action: 'type', target: 'W1', text }),
  }))

const screenOf = (trace) =>
  terminalState(terminalRecords(trace), 'W1').lines.map(({ text }) => text)

test('a typed fault is answered with what it did', () => {
  const replies = [
    ['heal', '[there is no partition]'],
    ['crash F2', '[F2 crashed]'],
    ['crash F2', '[F2 is already down]'],
    ['reboot F2', '[F2 restarted]'],
    ['partition F1 F3', '[F1 and F3 cut off]'],
    ['heal', '[partition healed]'],
    ['crash W1', '[W1 crashed]'],
  ]
  const { trace } = trial(wholeSystem, { interventions: typed(...replies.map(([line]) => line)) })
  expect(screenOf(trace)).toEqual(replies.flatMap(([line, reply]) => [`$ ${line}`, reply]))
})

test.each([
  [['ls', 'pwd'], ['ls']],
  [
    ['crash F1', 'crash F2', 'ls'],
    ['', 'ls'],
  ],
  [
    ['ls', 'crash F1', 'reboot F1', 'partition F2', 'pwd', 'heal'],
    ['ls', 'crash', 'reboot', 'pwd'],
  ],
])('the baseline of %j is %j', (lines, kept) => {
  const { interventions } = sessionBaseline({ interventions: typed(...lines) })
  expect(interventions.map(({ text, action }) => text ?? action)).toEqual(kept)
})
