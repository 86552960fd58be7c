// Two runs on the screen: what is selected, and by what, stays in the one that it is of.
import { beforeEach, expect, test } from 'vitest'
import type { StoreApi } from 'zustand/vanilla'
import { stepCursors } from '../../../analysis/story/story-steps.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { activeSteps } from '../../../scenario/document/story/active-steps.ts'
import { runKey } from '../../../scenario/document/story/pictures.ts'
import type { Intervention } from '../../../simulation/trace/run-inputs.ts'
import { fixtureDocument } from '../../../testing/fixtures/scenarios.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { press } from '../../site/keyboard/keyboard.ts'
import type { RunView, Store } from '../app-state.ts'
import { type LinkResult, linkOf, readLink } from '../links/link.ts'
import { revisit } from '../links/revisiting.ts'
import { comparedRunTitle } from '../pictures/compared-run-title.ts'
import { endOf } from '../playback/lesson-playback.ts'
import { createAppStore } from '../store.ts'

globalThis.requestAnimationFrame ??= () => 0
globalThis.Element ??= class {} as typeof Element

const document = fixtureDocument('lost-reply') as ScenarioDocument

function runView(interventions: readonly Intervention[]): RunView {
  const inputs = { ...defaultInputs(document), interventions }
  return { inputs, interventions, ...trial(document, inputs) }
}

/** The client's machine crashes before the answer is sent again, so that this run ends early. */
const early = runView([{ time: 4_463_402, action: 'crash', target: 'A' }])
const whole = runView([])

let store: StoreApi<Store>
const state = (): Store => store.getState()
const key = (name: string, shiftKey = false): void =>
  press(store, { key: name, shiftKey, preventDefault: () => undefined, target: null } as never)

beforeEach(() => {
  store = createAppStore(fixtureDocument)
  state().openRun({ document, authored: false, inputs: early.inputs })
  store.setState({
    run: early,
    other: whole,
    comparison: { kind: 'faults' },
    prepared: new Map([[runKey(document, whole.inputs), whole]]),
    storySteps: stepCursors(early.trace, activeSteps(document)),
    stepsLocated: true,
  })
})

test('the arrow keys walk through the machines of the first, then of the second, and back', () => {
  const seen: string[] = []
  for (let i = 0; i < 5; i++) {
    key('ArrowDown')
    const { entity, comparedRun = 1 } = state().selection ?? { entity: '' }
    seen.push(`${comparedRun} ${entity}`)
  }
  const each = ['A', 'S']
  const all = [...each.map((name) => `1 ${name}`), ...each.map((name) => `2 ${name}`)]
  expect(seen).toEqual([...all, all.at(-1)])
  for (let i = 0; i < 2; i++) key('ArrowUp')
  expect(state().selection).toEqual({ entity: 'S' })
})

test('a key goes to the same thing in the other run, where it exists', () => {
  state().select({ entity: 'S.server', record: 3 })
  key('ArrowUp', true)
  expect(state().selection).toEqual({ entity: 'S.server', record: 3 })
  key('ArrowDown', true)
  expect(state().selection).toEqual({ entity: 'S.server', comparedRun: 2 })
  key('ArrowUp', true)
  expect(state().selection).toEqual({ entity: 'S.server' })
  // Only where it keeps its power is the request sent again.
  const again = { entity: 'A.client/send1/SEND.2', comparedRun: 2 as const }
  state().select(again)
  key('ArrowUp', true)
  expect(state().selection).toEqual(again)
  expect(state().notice?.sentence).toMatch(/does not exist in run 1/)
})

test('a selection in the second goes over to the first when that is alone again', () => {
  state().select({ entity: 'S.server', record: 3, comparedRun: 2 })
  key('c')
  expect(state().other).toBe(null)
  expect(state().selection).toEqual({ entity: 'S.server' })
  state().compare()
  state().select({ entity: 'S', comparedRun: 2 })
  state().intervene({ time: 5e6, action: 'crash', target: 'S' })
  expect(state().selection).toBeNull()
})

test('what differs is told at once, in place of what was selected', () => {
  key('c')
  state().select({ entity: 'S.server' })
  key('c')
  expect(state()).toMatchObject({ other: whole, selection: null })
  // Asked for again, as by the address, it takes nothing away.
  state().select({ entity: 'S' })
  state().compare()
  expect(state().selection).toEqual({ entity: 'S' })
})

const end = (run: RunView): number => run.summary?.simulatedNs ?? 0

test('playback goes on to the end of the run that lasts longer', () => {
  expect(end(early)).toBeLessThan(end(whole))
  expect(endOf(state()).time).toBe(end(whole))
  state().seek({ time: end(early), ordinal: -1 })
  state().play(true)
  expect(state().cursor.time).toBe(end(early))
})

test('a second thing that is done stands against the first, not against nothing', () => {
  const more = runView([
    ...early.inputs.interventions,
    { time: 4_700_000, action: 'crash', target: 'S' },
  ])
  expect(comparedRunTitle(more, early, document)).toBe('S crashes at 4.7 ms')
  expect(comparedRunTitle(early, more, document)).toBe('Without the added fault')
  expect(comparedRunTitle(whole, early, document)).toBe('Without the fault')
  const call = { time: 0, action: 'call', target: 'A', text: 'add 1' }
  const asked = { ...whole, inputs: { ...whole.inputs, interventions: [call] } }
  expect(comparedRunTitle(whole, asked, document)).toBe('Without the operation')
  const lose = (target: string) => runView([{ time: 0, action: 'lose', target }])
  // It is lost when it is sent, not when that was asked for.
  const title = comparedRunTitle(lose('A.client/send1/SEND.1'), whole, document)
  expect(title).toBe('SEND 1 from A’s client is lost')
  expect(comparedRunTitle(lose('A.client/send*/SEND.1'), whole, document)).toBe(title)
  expect(comparedRunTitle(lose('A.client/send9/SEND.1'), whole, document)).toBe(
    'The fault had no effect',
  )
})

test('a link has the other run in it while that is still being run', () => {
  const both = linkOf(state())
  store.setState({ comparison: null, prepared: new Map() })
  expect(linkOf(state())).not.toBe(both)
  state().compare()
  expect(state().other).toBe(null)
  expect(linkOf(state())).toBe(both)
})

test('a link says in which of two runs something is selected, and nothing of it otherwise', () => {
  const opened = (link: string): Store['selection'] => {
    const read = readLink(link, fixtureDocument) as Extract<LinkResult, { ok: true }>
    state().openRun(read.opening)
    return state().selection
  }
  state().select({ entity: 'S.server' })
  const first = linkOf(state())
  state().select({ entity: 'S.server', comparedRun: 2 })
  const second = linkOf(state())
  expect(second.length).toBe(first.length + '!in=2'.length)
  expect(opened(second)).toEqual({ entity: 'S.server', comparedRun: 2 })
  expect(opened(first)).toEqual({ entity: 'S.server' })
})

test('a link’s other run is shown, and not another one that is at hand', () => {
  const read = readLink(linkOf(state()), fixtureDocument) as Extract<LinkResult, { ok: true }>
  state().compare({ kind: 'linked', inputs: { ...whole.inputs, parameters: { retriesMax: 1 } } })
  revisit(store, read.opening)
  expect(state().comparison).toEqual({ kind: 'faults' })
  expect(state().other).toBe(whole)
})
