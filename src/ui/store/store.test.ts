import { beforeEach, describe, expect, test, vi } from 'vitest'
import type { StoreApi } from 'zustand/vanilla'
import { BEGIN } from '../../analysis/cursors.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import { fixtureDocument } from '../../testing/fixtures/scenarios.ts'
import { restoreClient } from '../../testing/page/fake-client.ts'
import { testPage } from '../../testing/page/page.ts'
import type { Store } from './app-state.ts'
import { linkOf, readLink } from './links/link.ts'
import { sameRun } from './links/loaded-runs.ts'
import { isAtTakeaway } from './modes/mode.ts'
import { createAppStore } from './store.ts'
import { questionHere, runAnswer } from './story/questions.ts'
import { currentStep, stepHere, storyOf } from './story/steps.ts'

const document = fixtureDocument('lost-reply') as ScenarioDocument

let store: StoreApi<Store>
let act: (action: (state: Store) => void) => Promise<void>
const state = (): Store => store.getState()
beforeEach(async () => {
  const page = testPage(fixtureDocument)
  ;({ store, act } = page)
  await page.open(document)
})

test('a run that cannot be made for what was done to it can be made without', async () => {
  restoreClient()
  const inputs = defaultInputs(document)
  const notice = async (interventions: RunInputs['interventions']): Promise<Store['notice']> => {
    state().gallery()
    state().openRun({ document, authored: false, inputs: { ...inputs, interventions } })
    await vi.waitFor(() => expect(state().notice).not.toBeNull())
    return state().notice
  }
  // There is no worker here, so that no run can be made.
  expect((await notice([]))?.action).toBeUndefined()
  const { action } = (await notice([{ time: 1, action: 'crash', target: 'Nobody' }])) ?? {}
  expect(action?.label).toBe('Run without the faults')
  action?.run()
  expect(state().inputs).toEqual({ ...inputs, interventions: [] })
})

describe('moving', () => {
  test('steps go on, back, and to both ends', () => {
    expect(state().cursor).toEqual(BEGIN)
    state().step(1)
    const first = state().cursor
    expect(first.time).toBeGreaterThan(0)
    state().step(1)
    state().step(-1)
    expect(state().cursor).toEqual(first)
    state().toEnd()
    expect(state().cursor.time).toBe(state().run?.summary?.simulatedNs)
    state().toStart()
    expect(state().cursor).toEqual(BEGIN)
  })

  test('Next alone leads through every step, past every question, to the takeaway', async () => {
    const seen = new Set<string | undefined>()
    for (let i = 0; i < 20 && !isAtTakeaway(state()); i++) {
      await act((s) => s.storyStep(1))
      seen.add(stepHere(state())?.title)
    }
    expect([...seen]).toEqual(storyOf(state()).map(({ title }) => title))
    expect(isAtTakeaway(state())).toBe(true)
  })

  test('the events of the selected machine can be stepped through alone', () => {
    state().select({ entity: 'S.server' })
    const { trace, events } = state().scale
    const own = events.filter((each) => /^S\b/.test(trace.nameOf(trace.entity(each))))
    expect(own.length).toBeGreaterThan(1)
    for (const record of own) {
      state().stepLane(1)
      expect(state().cursor.time).toBe(trace.time(record))
    }
    state().stepLane(1)
    expect(state().announcement).toBe('S has no later event.')
    state().stepLane(-1)
    expect(state().cursor.time).toBe(trace.time(own.at(-2)))
  })

  test('the end of the run is no place to stay when Play is pressed', () => {
    for (const { id } of document.predictions)
      store.setState({ answers: { ...state().answers, [id]: { choice: null, revealed: true } } })
    state().toEnd()
    state().play()
    expect(state().cursor).toEqual(BEGIN)
    expect(state().playing).toBe(true)
  })
})

test('presses that are ahead of the run wait for it, and are not lost', async () => {
  await act((s) => {
    s.openRun({ document, authored: false, inputs: defaultInputs(document) })
    s.storyStep(1)
    s.storyStep(1)
    expect(state().run).toBeNull()
  })
  expect(currentStep(state())).toBe(1)
})

describe('predicting', () => {
  test('a question hides what is to come, keeps the choice, and is answered by the run', async () => {
    while (state().openQuestion === null) await act((s) => s.storyStep(1))
    expect(state().hiddenFrom).toBe(state().cursor.time)
    state().choose(0)
    const question = questionHere(state())
    expect(state().answers[question.id]).toEqual({ choice: 0, revealed: false })
    await act((s) => s.reveal())
    expect(state().hiddenFrom).toBe(null)
    expect(runAnswer(state(), question)?.choice).toBe(2)
    state().choose(1)
    expect(state().answers[question.id]?.choice).toBe(0)
  })

  test('before it is reached, a question about this run veils what lies behind it', async () => {
    state().toStart()
    const asked = state().storySteps[storyOf(state()).findIndex(({ ask }) => ask === 'frames')]
    expect(asked?.time).toBeGreaterThan(0)
    expect(state().openQuestion).toBe(null)
    expect(state().hiddenFrom).toBe(asked?.time)
    state().seek({ time: (asked?.time ?? 0) + 1e6, ordinal: -1 })
    expect(state().openQuestion).toBe('frames')
    await act((s) => s.reveal())
    await act((s) => s.toStart())
    expect(state().hiddenFrom).toBe(null)
  })

  test('a question whose overrides are what the parameters say is about this run', () => {
    const asking = (overrides: Record<string, string>): number | null => {
      const predictions = document.predictions.map((each) => ({ ...each, overrides }))
      store.setState({ document: { ...document, predictions }, answers: {} })
      state().step(1)
      state().toStart()
      return state().hiddenFrom
    }
    expect(asking({ duplicateTable: 'kept' })).toBeGreaterThan(0)
    expect(asking({ duplicateTable: 'off' })).toBe(null)
    store.setState({ document, answers: {} })
  })

  test('two runs are looked at without a veil', () => {
    state().toStart()
    store.setState({ other: state().run })
    expect(state().hiddenFrom).toBe(null)
    store.setState({ other: null })
    expect(state().hiddenFrom).not.toBe(null)
  })
})

describe('another run', () => {
  test('a parameter that cannot be turned so is refused with a sentence', () => {
    state().setParameter('retriesMax', 99)
    expect(state().notice?.sentence).toMatch(/retriesMax/)
    state().setParameter('retriesMax', 5)
    expect(state().notice).toBe(null)
  })

  test('what is done is kept in the order of time, and can be taken out', async () => {
    await act((s) => s.intervene({ time: 5e6, action: 'crash', target: 'S' }))
    state().intervene({ time: 1e6, action: 'crash', target: 'A' })
    expect(state().inputs?.interventions.map(({ target }) => target)).toEqual(['A', 'S'])
    state().removeIntervention(0)
    expect(state().inputs?.interventions.map(({ target }) => target)).toEqual(['S'])
  })

  test('comparing wants another run', () => {
    state().compare()
    expect(state().notice?.sentence).toMatch(/only one run/)
    state().toDifference()
    expect(state().other).toBe(null)
  })
})

describe('links', () => {
  test('hold the run and the place in it', async () => {
    state().setParameter('requests', 3)
    state().intervene({ time: 5e6, action: 'slow', target: 'S', amount: 10 })
    state().seek({ time: 123_456, ordinal: -1 })
    state().select({ entity: 'A.client' })
    const read = await readLink(linkOf(state()), fixtureDocument)
    expect(read).toMatchObject({
      ok: true,
      opening: { cursor: { time: 123_456, ordinal: -1 }, selection: { entity: 'A.client' } },
    })
    if (read.ok) expect(sameRun(state(), read.opening)).toBe(true)
    state().setParameter('requests', 2)
    if (read.ok) expect(sameRun(state(), read.opening)).toBe(false)
  })

  test('wait for a scenario that has to be loaded, and say so when it cannot be', async () => {
    const link = linkOf(state())
    const late = await readLink(link, () => Promise.resolve(document))
    expect(late).toMatchObject({ ok: true, opening: { document: { id: 'lost-reply' } } })
    const lost = await readLink(link, () => Promise.reject(new Error('offline')))
    expect(lost).toMatchObject({ ok: false, sentence: expect.stringContaining('“lost-reply”') })
    const none = readLink(link, () => undefined)
    expect(none).toMatchObject({ ok: false, sentence: expect.stringContaining('does not exist') })
  })

  test('to a scenario that is not here are refused with a sentence', () => {
    const link = linkOf(state())
    expect(readLink(link, () => undefined)).toMatchObject({ ok: false })
    state().open('no-such-scenario')
    expect(state().notice?.sentence).toMatch(/no-such-scenario/)
    expect(state().screen).toBe('gallery')
  })
})

describe('opening a scenario that is still being loaded', () => {
  const later = async (its: ScenarioDocument, act: () => void): Promise<Store> => {
    let arrive = (): void => undefined
    const coming = new Promise<ScenarioDocument>((resolve) => {
      arrive = () => resolve(its)
    })
    store = createAppStore(() => coming)
    state().open('lost-reply')
    act()
    arrive()
    await coming
    return state()
  }

  test('shows it when it has come', async () => {
    expect((await later(document, () => undefined)).document?.id).toBe('lost-reply')
  })

  test('leaves the reader where he has gone meanwhile', async () => {
    const own = { ...document, id: 'own' }
    const opening = { document: own, authored: true, inputs: defaultInputs(own) }
    expect((await later(document, () => state().openRun(opening))).document?.id).toBe('own')
  })
})
