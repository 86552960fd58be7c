import { expect, test } from 'vitest'
import type { StoreApi } from 'zustand/vanilla'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { fixtureDocument } from '../../../testing/fixtures/scenarios.ts'
import { trial } from '../../../testing/runs/trial.ts'
import type { Store } from '../../store/app-state.ts'
import { createAppStore } from '../../store/store.ts'
import { keyOf, press } from './keyboard.ts'

globalThis.requestAnimationFrame ??= () => 0
globalThis.Element ??= class {} as typeof Element

function opened(): StoreApi<Store> {
  const document = fixtureDocument('lost-reply') as ScenarioDocument
  const inputs = defaultInputs(document)
  const store = createAppStore(fixtureDocument)
  store.getState().openRun({ document, authored: false, inputs })
  store.setState({ run: { inputs, ...trial(document, inputs) } })
  return store
}

test('of a dark screen any key of the map brings the picture back, and does nothing else', () => {
  const store = opened()
  const state = (): Store => store.getState()
  const key = (name: string): boolean => {
    let isKept = false
    press(store, { key: name, preventDefault: () => (isKept = true), target: null } as never)
    return isKept
  }
  state().present(true)
  state().play(true)
  key('b')
  const dark = state()
  expect(dark).toMatchObject({ blank: true, playing: false })
  for (const name of [' ', 'ArrowRight', 'End', 'PageDown', 'Escape', 'p', '.', 'b']) {
    store.setState(dark)
    expect(key(name)).toBe(true)
    expect({ ...state(), blank: true }).toEqual(dark)
    expect(state().blank).toBe(false)
  }
  store.setState(dark)
  expect(key('F5')).toBe(false)
  expect(state().blank).toBe(true)
})

test('X opens the list at the instant on screen, and another key of the page dismisses it', () => {
  const store = opened()
  const key = (key: string) =>
    press(store, { key, preventDefault: () => undefined, target: null } as never)
  store.setState({ stepsLocated: true, waiting: [], cursor: { time: 3000, ordinal: -1 } })
  key('x')
  expect(store.getState().menu).toEqual({ time: 3000 })
  key(']')
  expect(store.getState()).toMatchObject({ menu: null, rate: 2 })
})

test.each([
  [{ key: ']', altKey: true }, { rate: 2 }],
  [{ key: ']', altKey: true, ctrlKey: true }, { rate: 2 }],
  [{ key: ']', ctrlKey: true }, { rate: 1 }],
  [{ key: ']', metaKey: true }, { rate: 1 }],
  [{ key: 'з', code: 'KeyP' }, { presenting: true }],
  [{ key: 'p', code: 'KeyR' }, { presenting: true }],
  [{ key: 'π', code: 'KeyP', altKey: true }, { presenting: false }],
])('keyboard layouts: %o gives %o', (event, expected) => {
  const store = opened()
  press(store, { ...event, preventDefault: () => undefined, target: null })
  expect(store.getState()).toMatchObject(expected)
})

test.each([
  ['Russian', 'х', 'BracketLeft', '['],
  ['Greek', 'ς', 'KeyW', 'w'],
  ['Hebrew', 'ר', 'KeyR', 'r'],
  ['Hebrew', "'", 'KeyW', 'w'],
  ['Arabic', 'لا', 'KeyB', 'b'],
  ['AZERTY', '&', 'Digit1', '1'],
  ['AZERTY', 'é', 'Digit2', '2'],
  ['AZERTY with AltGr', '[', 'Digit5', '['],
  ['German', 'ü', 'BracketLeft', 'ü'],
  ['Dvorak', ',', 'KeyW', ','],
  ['Dvorak', ';', 'KeyZ', ';'],
  ['Dvorak', 'w', 'Comma', 'w'],
  ['an input method', 'Process', 'KeyN', 'n'],
])('%s: %s on the key %s means %s', (_, key, code, meaning) => {
  expect(keyOf({ key, code })).toBe(meaning)
})

test('AZERTY’s 6 chooses an answer at a question, and otherwise zooms out', () => {
  const store = opened()
  const done = []
  store.setState({ choose: (i) => done.push(i), zoomTimeline: () => done.push('zoom') })
  for (const openQuestion of [null, 'question']) {
    store.setState({ openQuestion })
    press(store, { key: '-', code: 'Digit6', preventDefault: () => undefined, target: null })
  }
  expect(done).toEqual(['zoom', 5])
})

test('keys are told apart by Shift only where that matters', () => {
  expect(keyOf({ key: 'W', shiftKey: true })).toBe('Shift+w')
  expect(keyOf({ key: 'W', shiftKey: false })).toBe('w')
  expect(keyOf({ key: '?', shiftKey: true })).toBe('?')
  expect(keyOf({ key: 'ArrowLeft', shiftKey: true })).toBe('Shift+ArrowLeft')
})

test.each([
  ['US', '.', true],
  ['French', ':', true],
  ['Russian', 'ю', true],
  ['Turkish', 'ç', true],
  ['Hebrew', 'ץ', true],
  ['Arabic', 'ز', true],
  ['Dvorak', 'v', false],
])('on the %s layout, the full stop key types %s, and blanks the screen: %s', (_, key, blanks) => {
  const store = opened()
  store.getState().present(true)
  press(store, { key, code: 'Period', preventDefault: () => undefined, target: null })
  expect(store.getState().blank).toBe(blanks)
})
