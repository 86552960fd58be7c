// @slow
// The whole system with other numbers of machines, and with a second site.
import { expect, test } from 'vitest'
import { recordsOf } from '../../analysis/api.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { labelProblems } from '../../testing/audit/labels.ts'
import { testPage } from '../../testing/page/page.ts'
import { trial } from '../../testing/runs/trial.ts'
import { at, typed } from '../../testing/shell/session.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import { sceneOf } from '../../ui/drawing/picture/scene.ts'
import { overlap } from '../../ui/drawing/picture/sketch.ts'
import { namedCuts } from '../../ui/experimenting/act/cable-cuts.ts'
import { menuPlaceOf } from '../../ui/experimenting/act/faults.tsx'
import { countChoices, setCount } from '../../ui/store/changes/machine-counts.ts'
import { startAgain } from '../../ui/store/modes/places.ts'
import { skipToResult } from '../../ui/store/playback/sandbox-clock.ts'

const document = libraryDocument('whole-system')
const modelOf = (parameters, ...interventions) =>
  loadLessonModel(trial(document, { parameters, interventions }))

function stageOf(model, width = 950) {
  const cursor = { time: 1e9, ordinal: -1 }
  const step = { first: cursor, to: cursor, figures: ['topology'] }
  return sceneOf([{ model, cursor }], step, { width, height: 290 })[0]
}

const targetsOf = ({ sketch }, type) => sketch.targets.filter((each) => each.type === type)

test.each([
  { workstations: 1, fileServers: 1, pool: 1, runServers: 0, printers: 0 },
  { remoteServers: 1 },
  { workstations: 4, fileServers: 5, pool: 9, remoteServers: 2 },
  { workstations: 4, fileServers: 5, pool: 16, remoteServers: 3 },
])('one stage names each machine of %o once', async (parameters) => {
  const model = await modelOf(parameters, typed(0.1, ''))
  const names = model.setup.hosts.map(({ name }) => name).sort()
  for (const width of [950, 680, 390]) {
    const panel = stageOf(model, width)
    const texts = panel.sketch.shapes.flatMap(({ text }) => (names.includes(text) ? text : []))
    const boxes = targetsOf(panel, 'machine').map(({ box }) => box)
    expect(texts.sort()).toEqual(names)
    expect(boxes.filter((box, i) => boxes.slice(0, i).some((it) => overlap(box, it)))).toEqual([])
    expect(labelProblems(panel)).toEqual([])
    expect(targetsOf(panel, 'network')).toHaveLength(parameters.remoteServers ? 2 : 1)
    expect(targetsOf(panel, 'heading').map(({ entity }) => entity)).toContain('pool')
  }
})

const waysOf = ({ traffic }, label) => [
  ...new Set(
    traffic.all
      .filter((item) => item.label === label)
      .map(
        ({ node, arrivals }) =>
          `${node.name} → ${arrivals.map(({ to, lost }) => (lost ? `${to.name} (${lost})` : to.name))}`,
      ),
  ),
]

test('a message goes through the gateway to its receiver, and a local one stays at its site', async () => {
  const model = await modelOf(
    { remoteServers: 1, fileServers: 1 },
    typed(0.1, 'cat /remote/hello main.c'),
  )
  expect(waysOf(model, 'READ hello')).toEqual(['W1 → R1'])
  expect(waysOf(model, 'READ main.c')).toEqual(['W1 → F1'])
  expect(waysOf(model, 'v1').sort()).toEqual(['F1 → W1', 'R1 → W1'])
})

test.each([
  [at(0.5, 'crash', 'G'), 'W1 → G (host down)'],
  [at(0.5, 'cut', 'cable', { amount: 470 }), 'W1 → G (cut off)'],
  [at(0.5, 'crash', 'R1'), 'W1 → R1 (host down)'],
  [at(0.5, 'cut', 'site2', { amount: 30 }), 'W1 → R1 (cut off)'],
])('after %o, a remote read ends as %s', async (fault, way) => {
  const read = (seconds) => typed(seconds, 'cat /remote/hello')
  const model = await modelOf({ remoteServers: 1 }, read(0.1), fault, read(0.6))
  expect(waysOf(model, 'READ hello')).toEqual(['W1 → R1', way])
})

test.each([
  ['cable', 470, 'G, R1, R2'],
  ['site2', 80, 'R2'],
])('a cut of %s at %d m cuts off %s', async (cable, amount, side) => {
  const model = await modelOf(
    { remoteServers: 2 },
    typed(0.1, ''),
    at(0.5, 'cut', cable, { amount }),
  )
  expect(targetsOf(stageOf(model), 'partition')[0].description).toContain(
    `between ${side} on one side`,
  )
})

test('a reason names the site whose majority it means', async () => {
  const model = await modelOf(
    { remoteServers: 3 },
    at(0.05, 'crash', 'F3'),
    at(0.05, 'crash', 'R3'),
    typed(0.1, 'touch a; echo b > /remote/hello; mv a /remote'),
  )
  const reasons = model
    .work()
    .decisions.map(({ reason }) => reason)
    .join()
  expect(reasons).toMatch(
    /\(F1 and F2\)[^(]*majority at the first site.*majority at the second site.*majority at each site/,
  )
})

async function session(parameters, ...interventions) {
  const page = testPage(libraryDocument, { plays: false })
  const inputs = {
    ...defaultInputs(document),
    parameters: { ...document.sessionParameters, ...parameters },
    interventions,
  }
  await page.open(document, { inputs, cursor: { time: interventions[0].time, ordinal: -1 } })
  const choose = (key, label) =>
    page.act((state) =>
      setCount(
        page.store,
        countChoices(state, key).find((each) => each.label.startsWith(label)),
      ),
    )
  return { ...page, choose }
}

test('halving the pool shows the finished build again, and Start again keeps the pool', async () => {
  const { store, state, act, choose } = await session({}, typed(0.1, 'make -B'))
  const ending = () => recordsOf(state().run.trace, ['commandEnded'])[0]
  await act(() => skipToResult(store))
  const times = [ending().time]
  for (const pool of [4, 2, 1]) {
    await choose('pool', 'Halve')
    expect(state().inputs.parameters.pool).toBe(pool)
    expect(ending().status).toBe(0)
    expect(state().cursor.time).toBeGreaterThanOrEqual(ending().time)
    times.push(ending().time)
  }
  const [eight, four, two, one] = times
  expect(four / eight).toBeCloseTo(1, 1)
  expect(Math.min(two / four, one / two)).toBeGreaterThan(1.2)
  expect(countChoices(state(), 'pool').map(({ limit }) => limit)).toEqual([
    undefined,
    'at least 1',
    'at least 1',
    undefined,
  ])
  await choose('pool', 'Double')
  await act(() => startAgain(store))
  expect(state().inputs).toMatchObject({ parameters: { pool: 2 }, interventions: [{ text: '' }] })
})

test.each([
  ['workstations', /W2, which your command “ls”/, typed(0.2, 'ls', 'W2')],
  [
    'workstations',
    /W2, which your action “you crash F1”/,
    at(0.2, 'crash', 'F1', { typedOn: 'W2' }),
  ],
  ['pool', /P8, which your command “primes 10 @ P8”/, typed(0.2, 'primes 10 @ P8')],
  ['fileServers', /F3, which your action “you crash F3”/, at(0.2, 'crash', 'F3')],
  [
    'remoteServers',
    /the network of site 2, which your action “you cut/,
    at(0.2, 'cut', 'site2', { amount: 30 }),
  ],
])('lowering %s is refused with %s', async (key, words, action) => {
  const { state, act, choose } = await session({ remoteServers: 1 }, typed(0.1, ''), action)
  const { inputs } = state()
  await choose(key, 'Remove')
  expect(state().notice.sentence).toMatch(words)
  expect(state().inputs).toBe(inputs)
  const { length } = state().run.setup.hosts
  await act((s) => s.notice.action.run())
  expect(state().run.setup.hosts.length).toBeLessThan(length)
  expect(state().inputs.interventions).toEqual([typed(0.1, '')])
  await act((s) => s.undo())
  expect(state().inputs).toEqual(inputs)
})

test('a cut of the main cable stays when a machine behind it goes', async () => {
  const actions = [typed(0.1, ''), at(0.2, 'cut', 'cable', { amount: 370 })]
  const { state, choose } = await session({}, ...actions)
  await choose('fileServers', 'Remove')
  expect(state().run.inputs).toMatchObject({
    parameters: { fileServers: 2 },
    interventions: actions,
  })
})

test('the menus of both cables name what a cut separates from the rest', async () => {
  const { run, cursor } = (await session({ remoteServers: 2 }, typed(0.1, ''))).state()
  const cutsOf = (cable) => namedCuts(menuPlaceOf(run, cursor), cable).map(({ label }) => label)
  expect(cutsOf('site2')).toEqual(['Cut off R1 and R2', 'Cut off R2'])
  expect(cutsOf('cable').at(-1)).toBe('Cut off G with the site behind it')
})
