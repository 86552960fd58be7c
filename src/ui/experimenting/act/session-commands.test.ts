// @slow
// The shell's Sandbox is played without typing.
import { expect, test } from 'vitest'
import { recordsOf } from '../../../analysis/lesson/records.ts'
import { eventLinesOf } from '../../../analysis/sandbox/event-lines.ts'
import { askedIn, rowOf } from '../../../analysis/sandbox/operation-rows.ts'
import { repairAdvice, staleServers } from '../../../analysis/sandbox/session-state.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { testPage } from '../../../testing/page/page.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { allSuggestions } from '../../lesson/story/suggestions.tsx'
import { countChoices, setCount } from '../../store/changes/machine-counts.ts'
import { commandsHere } from '../../store/changes/offered-commands.ts'
import { namedCuts } from './cable-cuts.ts'
import { menuPlaceOf } from './faults.tsx'
import { jobToStop, migrationOf, runCommand, stopJob } from './session-commands.ts'

async function session(id = 'whole-system') {
  const page = testPage()
  const { store, state, act } = page
  await page.open(libraryDocument(id), { entersSandbox: true })
  const model = () => lessonModelOf(state().run)
  const prefix = () => state().run.trace.prefix(state().cursor)
  const seek = (time) => act((s) => s.seek({ time, ordinal: -1 }))
  const finish = () => seek(state().run.trace.time(state().run.trace.length - 1))
  return {
    ...{ ...page, model, prefix, finish },
    /** Goes to that long after the last action. */
    after: (ms) => seek(state().inputs.interventions.at(-1).time + ms * 1e6),
    press: (label) =>
      act((s) =>
        runCommand(
          store,
          commandsHere(s).find((each) => each.label === label),
        ),
      ),
    fault: (action, target) =>
      act((s) => s.intervene({ time: Math.round(s.cursor.time), action, target })),
    rows: () =>
      askedIn(model(), [], []).map((each) => {
        const { label, words } = rowOf(model(), each, { prefix: prefix(), isSettled: false }, false)
        return `${label} ${words}`
      }),
  }
}

test.each([
  ['whole-system', {}],
  ['one-machine-image', {}],
  ['one-machine-image', { regime: 'network' }],
])('every command of %s %o succeeds, and shows its time', async (id, set) => {
  const { state, act, press, finish, rows } = await session(id)
  if ('regime' in set) await act((s) => s.applySuggestion({ label: '', set }))
  for (const { label } of commandsHere(state())) {
    await press(label)
    await finish()
  }
  expect(rows()).toEqual(
    Array(5).fill(expect.stringMatching(/ (done in [\d.]+ m?s|draft 1 \([\d.]+ m?s\))$/)),
  )
})

test('a build does not yet run on a processor that has only joined its group', async () => {
  const { act, model, press, rows } = await session()
  await press('Run the build')
  const [, { time }] = recordsOf(model().trace, ['taskBegun'])
  await act((s) => s.seek({ time: time - 1000, ordinal: -1 }))
  expect(rows()).toEqual(['W1: “make -B” runs on W1'])
})

test('a build says where it runs, and its events name their files', async () => {
  const { state, model, press, after, rows } = await session()
  await press('Run the build')
  await after(1000)
  expect(rows()).toEqual(['W1: “make -B” runs on P1, P2, P4 and P6'])
  const lines = eventLinesOf(model(), { all: state().inputs.interventions, given: 0, missed: [] })
  expect(lines.filter(({ kind }) => kind !== 'retry').map(({ sentence }) => sentence)).toEqual([
    ...Array(6).fill(expect.stringMatching(/^W1 \*\*commits its change to (\w+\.o|calc)/)),
    '“make -B” succeeds.',
  ])
})

test('during a build, other work goes to the free workstation, and a second build is refused', async () => {
  const { state, press, after, finish } = await session()
  await press('Run the build')
  await after(1000)
  await press('Run the build')
  expect(state().notice.sentence).toContain('W1 is still running “make -B”')
  await press('Save a file')
  await finish()
  await press('Save a file')
  expect(state().inputs.interventions.slice(2)).toMatchObject([
    { target: 'W2', text: 'echo draft 1 > note' },
    { target: 'W1', text: 'echo draft 2 > note' },
  ])
})

test.each([
  ['Run the build', /stopped after 5\d\d ms/],
  ['Start a background job', /stopped after 5\d\d ms/],
])('Stop ends the job of “%s”', async (label, result) => {
  const { store, state, act, press, after, finish, rows } = await session()
  await press(label)
  await after(500)
  await act(() => stopJob(store))
  await finish()
  expect(rows()[0]).toMatch(result)
  expect(jobToStop(state())).toBeUndefined()
})

test.each(['restart', 'write'])(
  'a cut leaves F3 stale until a %s, as its advice says',
  async (remedy) => {
    const { state, act, model, prefix, press, fault } = await session()
    const cuts = namedCuts(menuPlaceOf(state().run, state().cursor), 'cable')
    await act((s) =>
      s.intervene(cuts.find(({ label }) => label === 'Cut off F3 and L1').intervention),
    )
    await press('Save a file')
    expect(repairAdvice(model(), 'F3', prefix())).toContain('Once the partition is healed')
    await fault('heal', 'cable')
    expect(staleServers(model(), prefix())).toEqual(['F3'])
    await (remedy === 'restart' ? fault('reboot', 'F3') : press('Save a file'))
    expect(staleServers(model(), prefix())).toEqual([])
  },
)

test.each(['Start a background job', 'Run the build'])(
  'after “%s”, the menu of a busy processor migrates its program',
  async (label) => {
    const { store, state, act, press, after, finish, rows } = await session()
    await press(label)
    await after(500)
    expect(['W1', 'P8'].map((machine) => migrationOf(state(), machine))).toEqual([
      undefined,
      undefined,
    ])
    await act((s) => runCommand(store, migrationOf(s, 'P1')))
    await finish()
    expect(rows()).toEqual([
      expect.stringMatching(/ done in /),
      expect.stringMatching(/“migrate P1 P[23]” done in /),
    ])
  },
)

test('a second site comes with a command that commits there, and the page says so', async () => {
  const { store, state, act, model, press, finish } = await session()
  await act((s) => setCount(store, countChoices(s, 'fileServers').at(-1)))
  expect(state().notice.sentence).toMatch(/“Copy a file to the second site”.*\/remote/)
  await press('Copy a file to the second site')
  await finish()
  expect(recordsOf(model().trace, ['replicaStored']).at(-1)).toMatchObject({
    host: 'R1',
    path: '/remote/main.c',
  })
})

test('in the Sandbox of the single-system image, the files move only on request', async () => {
  const { state, act } = await session('one-machine-image')
  expect(state().inputs.parameters.change).toBe('none')
  const [scene, ...others] = allSuggestions(state())
  expect(others).toEqual([])
  await act((s) => s.applySuggestion(scene))
  expect(
    JSON.stringify(state().mode.experiment.explanation.steps.map(({ title }) => title)),
  ).toContain('finds the paper on F2')
})
