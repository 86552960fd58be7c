// A typed session as the page plays it.
import { expect, test } from 'vitest'
import { createStore } from 'zustand/vanilla'
import { sessionBaseline } from '../../experiment/session-baseline.ts'
import { trial } from '../../testing/trial.ts'
import { typedFault } from '../../trace/typed-faults.ts'
import { loadLessonModel } from '../../ui/picture/load-model.ts'
import { initialState } from '../../ui/store/initial-state.ts'
import { playLesson } from '../../ui/store/playback/lesson-playback.ts'
import { isWaitingForUser, runOn, skipAhead } from '../../ui/store/playback/session-clock.ts'
import { eventScale } from '../../ui/store/runs/event-scale.ts'
import { terminalRecords, terminalState } from './analysis/screen.ts'
import { wholeSystem } from './scenarios/whole-system/document.ts'

const typed = (...lines) =>
  lines.map((text, i) => ({
    time: i * 5e8,
    ...(typedFault(text, 'W1', ['W1', 'F1', 'F2', 'F3']) ?? { action: 'type', target: 'W1', text }),
  }))

const screenOf = (trace, time = Number.POSITIVE_INFINITY) =>
  terminalState(
    terminalRecords(trace).filter((record) => record.time <= time),
    'W1',
  ).lines.map(({ text }) => text)

async function session(...lines) {
  const inputs = { interventions: typed(...lines), parameters: {} }
  const run = { inputs, ...trial(wholeSystem, inputs) }
  const scale = eventScale(await loadLessonModel(run))
  const store = createStore(() => ({ ...initialState(), inputs, run, scale }))
  return { store, screen: () => screenOf(run.trace, store.getState().cursor.time).join('\n') }
}

test('time waits at the prompt, and a skip leads to the end of one job', async () => {
  const { store, screen } = await session('sleep 600 &', 'sleep 5 &', 'crash F1')
  runOn(store)
  playLesson(store, 1000)
  expect([isWaitingForUser(store.getState()), screen().includes('Done')]).toEqual([true, false])
  skipAhead(store)
  expect(screen()).toMatch(/Done +sleep 5$/)
  expect(isWaitingForUser(store.getState())).toBe(true)
  skipAhead(store)
  expect(screen()).toMatch(/Done +sleep 600$/)
  expect(isWaitingForUser(store.getState())).toBe(false)
})

test('a command in the foreground takes its real time', async () => {
  const { store } = await session('sleep 600')
  runOn(store)
  playLesson(store, 60)
  expect(store.getState().cursor.time / 1e9).toBeGreaterThan(50)
  expect(store.getState().cursor.time / 1e9).toBeLessThanOrEqual(60)
})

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
