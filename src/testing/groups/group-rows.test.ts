// @slow
import { describe, expect, test } from 'vitest'
import type { LessonModel } from '../../analysis/lesson/model.ts'
import type { ProcessGroup } from '../../analysis/lesson/process-groups.ts'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { recordRun } from '../../many-runs/what-if/recorded-run.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import { namedInputs } from '../../scenario/document/story/pictures.ts'
import { library, libraryDocument } from '../../scenario/registry/catalogue.ts'
import { NONE } from '../../simulation/trace/record.ts'
import { withFault } from '../../simulation/trace/run-inputs.ts'
import { placeCauses } from '../../ui/drawing/picture/cause-places.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import { sceneOf } from '../../ui/drawing/picture/scene.ts'
import { timelineScenes } from '../../ui/views/timeline/scene.ts'
import { spreadCases, spreadSeeds } from '../harness/sweep-size.ts'
import { drawCalls } from '../library/random-calls.ts'
import { AFTERMATH_NS, runsAndFaults } from '../library/runs-and-faults.ts'
import { slidesOf } from '../library/slides.ts'
import { wordsOfSketch } from '../pictures/sketch-words.ts'
import { trial } from '../runs/trial.ts'
import { groupProblems } from './group-problems.ts'
import { newStates } from './new-states.ts'
import { changesOf, TRUTHS } from './true-groups.ts'

const SIZE = { width: 1000, height: 600 }
const STATES = { tiers: 3, full: Number.POSITIVE_INFINITY }
/** These have many or long runs, and a lesson that gets faults in every run has the same kind of group. */
const TAKE_TURNS = ['whole-system', 'job-as-a-group', 'token-site']
const lessons = Object.keys(TRUTHS).map(libraryDocument)

async function modelOf(id: string, faults: string[] = [], parameters = {}): Promise<LessonModel> {
  const document = libraryDocument(id)
  const inputs = { ...defaultInputs(document), parameters, interventions: faults.map(parseFault) }
  return (await recordRun(document, inputs)).model
}

function timelineOf(model: LessonModel, highlight: string[] = []) {
  const cursor = { time: model.trace.time(model.trace.length - 1), ordinal: -1 }
  const runs = [{ model, cursor, step: { to: cursor, highlight } }]
  const timeRange = { from: 0, to: cursor.time }
  const [{ sketch }] = timelineScenes()(runs, SIZE, {
    tab: 'timeline',
    timeRange,
    unfolded: [],
  }).panels
  return {
    matches: sketch.highlights.flatMap(({ matches }) => matches),
    wordsOf: (row: string): string[] =>
      sketch.targets
        .filter(({ bar }) => bar?.owner === row)
        .map(({ label }) => label.replace(`${row} · `, '')),
  }
}

for (const document of lessons)
  test(`${document.id}: each group has one true bar, also after a fault`, {
    timeout: 0,
  }, async () => {
    const truth = TRUTHS[document.id]
    const unseen = newStates(truth)
    const faults = { tiers: 1, takeTurns: TAKE_TURNS.includes(document.id) }
    let withGroups = 0
    for await (const { name, model } of runsAndFaults(document, faults, AFTERMATH_NS)) {
      expect(
        groupProblems(model, truth, (all) => spreadCases(unseen(model, all), STATES, name)),
        name,
      ).toEqual([])
      if (changesOf(model).some(({ index }) => truth(model, index + 1).length > 0)) withGroups++
    }
    expect(withGroups).toBeGreaterThan(1)
  })

for (const document of library.filter(({ id, groups }) => groups?.length || id in TRUTHS))
  test(`${document.id}: only the lesson’s groups have bars`, async () => {
    const truth = TRUTHS[document.id] ?? (() => [])
    const model = await modelOf(document.id)
    expect(groupProblems(model, truth, (all) => spreadCases(all, STATES, document.id))).toEqual([])
  })

for (const document of lessons.filter(({ switches }) =>
  switches.some(({ key }) => key === 'byHand'),
))
  test(`${document.id}: the bars are true after a user’s operations`, async () => {
    const parameters = { ...document.byHand?.values, byHand: 'on' }
    const { offers } = trial(document, { parameters }).setup
    for (const seed of spreadSeeds({ tiers: 1, full: 20 })) {
      const model = await loadLessonModel(
        trial(document, { parameters, interventions: drawCalls(offers, seed) }),
      )
      expect(groupProblems(model, TRUTHS[document.id]), `seed ${seed}`).toEqual([])
    }
  })

test('a job keeps its bar if a crash empties its group before its remote program joins', async () => {
  const model = await modelOf('one-machine-image', ['2520ms:crash:W'])
  expect(groupProblems(model, TRUTHS['one-machine-image'])).toEqual([])
})

test('a job has a second bar if a remote program joins after a crash has ended its first', async () => {
  const document = libraryDocument('whole-system')
  const inputs = withFault(namedInputs(document, 'build'), parseFault('5390ms:crash:W1'))
  const { model } = await recordRun(document, inputs)
  expect(timelineOf(model).wordsOf('Group').slice(-2)).toEqual([
    'job “make -j4” · W1 (P5 leaves)',
    'job “make -j4” · P3',
  ])
})

const RESTART = ['100ms:crash:S1', '400ms:reboot:S1']

describe('the comparison catches a mutant', () => {
  test.each<[string, (group: ProcessGroup) => ProcessGroup[], RegExp]>([
    [
      'a wrong member',
      (group) => [
        {
          ...group,
          members: group.members.map((each, i) => (i === 1 ? { ...each, host: 'A' } : each)),
        },
      ],
      /“A, S1, S3, S4, S5” is false/,
    ],
    [
      'a member that outlives its crash',
      (group) => [{ ...group, members: group.members.map((each) => ({ ...each, end: NONE })) }],
      /no bar of Replica group lists S2, S3, S4, S5.*misses S1/,
    ],
    [
      'a doubled bar',
      (group) => [group, { ...group }],
      /the bars are \[Replica group,Replica group\]/,
    ],
    ['a missing bar', () => [], /the bars are \[\]/],
  ])('with %s', async (_, mutate, problem) => {
    const model = await modelOf('first-reply', RESTART)
    const mutant = { ...model, processGroups: model.processGroups.flatMap(mutate) }
    // The mutant's states must count as new, although the right model has shown the same run.
    const unseen = newStates(TRUTHS['first-reply'])
    const problemsOf = (each) =>
      groupProblems(each, TRUTHS['first-reply'], (all) => unseen(each, all))
    expect(problemsOf(model)).toEqual([])
    expect(problemsOf(mutant).join()).toMatch(problem)
  })
})

test('the stage’s outline leaves out a replica that has restarted without joining', async () => {
  const model = await modelOf('first-reply', RESTART)
  const stageAt = (ms: number): string =>
    wordsOfSketch(
      sceneOf([{ model, cursor: { time: ms * 1e6, ordinal: -1 } }], undefined, SIZE)[0].sketch,
    )
  expect(stageAt(0)).toContain('Replica group: S1, S2, S3, S4, S5.')
  expect(stageAt(450)).toContain('Replica group: S2, S3, S4, S5.')
})

test('a crashed member stays in its view until the next is formed', async () => {
  expect(
    timelineOf(await modelOf('ordered-multicast', ['5ms:crash:R1'])).wordsOf('Replicas'),
  ).toEqual([
    'view 1: R1, R2, R3, R4, R5',
    'view 1: R1, R2, R3, R4, R5; R1 is down',
    'view 2: R2, R3, R4, R5',
  ])
})

test('in the Sandbox, a second group has its own bar until the partition heals', async () => {
  const id = 'nobody-holds-the-list'
  const actions = [
    '1s:isolate:C,D',
    '2s:call:C:add',
    '3s:call:D:join d1',
    '4s:heal:cable',
    '5s:crash:B',
    '6s:call:A:multicast',
  ]
  const model = await modelOf(id, actions, { ...libraryDocument(id).byHand.values, byHand: 'on' })
  const { wordsOf } = timelineOf(model)
  expect(groupProblems(model, TRUTHS[id])).toEqual([])
  expect(wordsOf('Another 256')).toEqual(['c1', 'c1, d1 (d1 joins)'])
  expect(wordsOf('Group 256').slice(-2)).toEqual([
    'a1, b1, c1, d1 (the groups merge)',
    'a1, c1, d1 (b1 crashes)',
  ])
})

test('a step that highlights an internal group draws it, with a gap while it is empty', async () => {
  const { matches, wordsOf } = timelineOf(await modelOf('andrew-or-nfs'), ['Group: clients: *'])
  expect(matches).toContain('Group: clients: *')
  expect(wordsOf('Group clients')).toEqual([
    expect.stringMatching(/^[ER], [ER]$/),
    'R (E leaves)',
    'W1',
  ])
})

test('a step finds a bar by the kernels’ name for its group', async () => {
  const former = 'file-servers: S2, S3, S4, S5'
  expect(timelineOf(await modelOf('first-reply', RESTART), [former]).matches).toContain(former)
})

test('the second group has no row until the answer founds it', async () => {
  const document = libraryDocument('nobody-holds-the-list')
  const slides = await slidesOf(document)
  const rowsOf = (name: string): string[] =>
    timelineScenes()(slides.find((slide) => slide.name === name).runs, SIZE, {
      tab: 'timeline',
      timeRange: null,
      unfolded: [],
    }).panels[0].rows.map((row) => row.name)
  expect(rowsOf(document.story.find(({ ask }) => ask === 'partition').id)).not.toContain(
    'Another 256',
  )
  expect(rowsOf('answer to partition')).toContain('Another 256')
})

test.each([
  ['k-of-n-replies', 'A'],
  ['multicast-or-unicast', 'A'],
  ['reply-implosion', 'A'],
  ['nobody-holds-the-list', 'A'],
  ['job-as-a-group', 'W1'],
  ['name-lookup', 'C'],
  ['host-selection', 'U'],
])('%s keeps its groups if %s crashes before its program starts', async (id, client) => {
  const { hosts } = (await modelOf(id)).setup
  const faults = hosts.flatMap(({ name }) => (name.startsWith(client) ? `1ns:crash:${name}` : []))
  const model = await modelOf(id, faults)
  expect(model.outages).not.toEqual([])
  expect(groupProblems(model, TRUTHS[id])).toEqual([])
  const cursor = { time: model.trace.simulatedNs, ordinal: -1 }
  const step = { to: cursor, figures: [...model.figures.keys()] }
  expect(() => [model.work(), sceneOf([{ model, cursor }], step, SIZE)]).not.toThrow()
})

async function textsInRow(id: string, page: string, row: string): Promise<string[]> {
  const { runs } = (await slidesOf(libraryDocument(id))).find(({ name }) => name === page)
  const [{ rows, sketch }] = timelineScenes()(runs, SIZE, {
    tab: 'timeline',
    timeRange: null,
    isToScale: true,
    unfolded: [],
  }).panels
  const { y } = rows.find(({ name }) => name === row)
  return sketch.shapes
    .filter(({ at, text }) => at?.[1] === y && text !== row)
    .map(({ text }) => text)
}

test('of two departures that seem to coincide, a label does not name only the second', async () => {
  expect(await textsInRow('job-as-a-group', 'loss', 'Job’s group')).toEqual(['W1, W2, W3', 'W1'])
})

test('a short stretch leaves a long one its own words', async () => {
  expect(await textsInRow('token-site', 'new-list', 'Sites')).toContain(
    'ring 1: R1, R2, R3, R4; R1 is down',
  )
})

test('a label between two multicasts points at its own', async () => {
  const texts = await textsInRow('first-reply', 'half-way', 'Multicast')
  expect(texts).not.toEqual([])
  for (const text of texts) expect(text).toMatch(/^← |→$/)
})

const multicastsOf = (model: LessonModel): string =>
  timelineOf(model).wordsOf('Multicast').join('|')

test.each([[['10ms:crash:R4']], [['10ms:crash:R4', '15ms:reboot:R4']]])(
  'after %j, a multicast misses the member that its view still lists',
  async (faults) => {
    expect(multicastsOf(await modelOf('ordered-multicast', faults))).toContain(
      'DATA #1 A1 reaches R2, R3, R5; misses R4',
    )
  },
)

test('a unicast that a bystander also loses is not a multicast', async () => {
  const { unfolded } = await modelOf('ordered-multicast', ['15ms:crash:R1', '900ms:reboot:R1'])
  const requests = unfolded.all.filter(({ label }) => label.startsWith('REQUEST'))
  expect(new Set(requests.map(({ arrivals }) => arrivals.length))).toEqual(new Set([1]))
})

test('a multicast says so if one of its arrows ends outside the group', async () => {
  expect(multicastsOf(await modelOf('first-reply', ['20ms:crash:S2']))).toContain(
    'UPDATE #2 reaches S1, S3; misses S4, S5; S2 is not a member',
  )
  const parameters = { addressing: 'broadcast', removeAtMs: 30 }
  expect(multicastsOf(await modelOf('chorus-ports', [], parameters))).toContain(
    'm5 reaches S2, S3; S1 is not a member',
  )
})

test('servers that join no group are not called a process group', async () => {
  const { runs } = (await slidesOf(libraryDocument('name-lookup'))).find(
    ({ name }) => name === 'answer to central',
  )
  expect(sceneOf(runs, undefined, SIZE)[0].sketch.shapes.map(({ text }) => text)).toContain(
    'File servers',
  )
})

test('the number of a resend stands at its own time, and not at the label of its repeats', async () => {
  const model = await modelOf('job-as-a-group', ['60ms:crash:W2'])
  const { at } = model.unfolded.all.find(({ dashed, node }) => dashed && node.name === 'W4')
  const causes = [{ number: 1, at, records: [at], machine: 'W4', isFault: false }]
  const { panels, x } = timelineScenes()(
    [{ model, causes, cursor: { time: 4e8, ordinal: -1 } }],
    SIZE,
    { tab: 'timeline', timeRange: { from: 0, to: 2e9 }, unfolded: [] },
  )
  const [place] = placeCauses(panels, causes, model)
  expect(Math.abs((place.instantX ?? place.at[0]) - x(model.trace.time(at)))).toBeLessThan(15)
})
