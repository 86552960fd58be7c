// @slow
// The result of each window, which gives its band a colour.
import { expect, test } from 'vitest'
import { wrongIn } from '../../explanation/ending.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import { inputsOfRound } from '../../scenario/document/story/case-rounds.ts'
import { namedInputs, runOfStep } from '../../scenario/document/story/pictures.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { sweepResults } from '../../testing/case-sweep/results.ts'
import { textOf } from '../../ui/experimenting/what-if/case-words.ts'
import { resolveText } from '../text/resolve.ts'
import { faultMapOf, outcomeOf, runWith, tryPoint } from './fault-map.ts'
import {
  instantsNote,
  isOfOneInstant,
  linesOf,
  openedAt,
  sentenceOf,
} from './results/window-list.ts'
import { windowsOf } from './results/windows.ts'

const mapWith = (id, parameters, seed?) => {
  const document = libraryDocument(id)
  const inputs = { ...defaultInputs(document), parameters, ...(seed && { seed }) }
  return faultMapOf(document, inputs, 'crash')
}

/** The lock server's run without its written cases, so that the map computes its own lines. */
async function plainLockMap() {
  const map = await mapAt('mutual-exclusion', 'release', 'crash')
  return { ...map, document: { ...map.document, whatIf: undefined } }
}

function mapAt(id, stepId, kind) {
  const document = libraryDocument(id)
  const run =
    stepId &&
    runOfStep(
      document,
      document.story.find((each) => each.id === stepId),
    )
  return faultMapOf(document, run ? namedInputs(document, run) : defaultInputs(document), kind)
}

async function progressOf(map, machine) {
  const outcomes = new Map()
  for (const [index, point] of map.points.entries())
    if (!machine || point.machine === machine) outcomes.set(index, await tryPoint(map, index))
  return { points: map.points, outcomes }
}

const outcomeAt = async (map, time, target) =>
  outcomeOf(map, await runWith(map, { time, action: 'crash', target }))

test.each(['snapshots', 'stale-cache', 'lost-reply'])(
  'in every step’s run of %s, a sample of the runs that violate safety is called wrong',
  async (id) => {
    const { counts, problems } = await sweepResults(libraryDocument(id), 3)
    expect(problems).toEqual([])
    expect(Object.keys(counts)).toEqual(expect.arrayContaining(['ok', 'wrong']))
  },
  60_000,
)

test('the sweep rejects a map that is green wherever the fault adds no violation', async () => {
  const mutant = (map, run) => {
    const outcome = outcomeOf(map, run)
    return outcome.verdict === 'violation' ? outcome : { ...outcome, result: 'ok' }
  }
  const { problems } = await sweepResults(libraryDocument('snapshots'), 1, mutant)
  expect(problems.join()).toContain('is “ok”')
}, 60_000)

test('a disagreement is wrong with and without the fault, and a crash that prevents it only blocks', async () => {
  const map = await mapAt('paxos', 'problem', 'crash')
  expect(wrongIn(map.baseline)).toMatch(/X.*Y|Y.*X/)
  expect((await outcomeAt(map, 5e6, 'A1')).result).toBe('wrong')
  expect((await outcomeAt(map, 5e6, 'A3')).result).toBe('blocked')
})

test('a harmless case is wrong, and loses its word, in a run that executes twice anyway', async () => {
  const map = await mapAt('lost-reply', 'lost', 'reboot')
  const lines = linesOf(map.document.whatIf.cases, await progressOf(map, 'S'))
  const first = lines.find(({ windows }) => windows[0].fromNs === 0)
  expect([first.result, first.label]).toEqual(['wrong', 'wrong result'])
  expect(first.windows[0].outcome.evidence).toMatch(/twice/)
})

test('a crash of the lock server blocks, and no band calls that a violation', async () => {
  const map = await plainLockMap()
  const lines = linesOf([], await progressOf(map, 'S'))
  expect(new Set(lines.map(({ label }) => label))).toEqual(new Set(['blocked', 'OK']))
})

test('a window ends where its title stops being true', async () => {
  const document = libraryDocument('consistent-hashing')
  const inputs = { ...defaultInputs(document), parameters: { scheme: 'ring' } }
  const map = await faultMapOf(document, inputs, 'crash')
  const { points, outcomes } = await progressOf(map, 'B')
  const [first] = windowsOf(points, outcomes)
  expect(first.outcome.title).toBe((await outcomeAt(map, 5e6, 'B')).title)
  expect(first.outcome.title).toContain('7 keys')
})

test('a green window begins only when the last message has left its machine', async () => {
  const map = await mapAt('remote-execution', undefined, 'crash')
  const own = map.points.filter(({ machine }) => machine === 'G2')
  const point = own.find(({ fromNs }) => fromNs > 567.9e6)
  const around = await Promise.all(
    [-1000, 1000].map((ns) => outcomeAt(map, point.fromNs + ns, 'G2')),
  )
  expect(around.map(({ result }) => result)).toEqual(['failed', 'ok'])
})

/** The case and result that the map shows at an instant, which must be those of a crash at that very instant. */
async function shownAt(map, ms, target) {
  const time = ms * 1e6
  const index = map.points.findIndex(
    ({ fault, fromNs, toNs }) => fault.target === target && fromNs <= time && time < toNs,
  )
  const shown = await tryPoint(map, index)
  expect(await outcomeAt(map, time, target)).toMatchObject({
    case: shown.case,
    result: shown.result,
  })
  return [shown.case, shown.result]
}

test('a protocol’s window ends where a message is sent, and not where it arrives', async () => {
  const peers = await mapWith('mutual-exclusion', { entries: '1' }, 63)
  expect((await shownAt(peers, 12, 'P1'))[1]).toBe('ok')
  expect((await shownAt(peers, 20, 'P2'))[1]).toBe('ok')
  expect((await shownAt(peers, 8.5, 'P3'))[1]).toBe('failed')
  const central = await mapWith('mutual-exclusion', { algorithm: 'central', entries: '1' }, 22)
  expect((await shownAt(central, 6, 'P3'))[1]).toBe('blocked')
  expect((await shownAt(central, 24, 'S'))[1]).toBe('ok')
})

test('a copy that is not drawn ends a window, and an unreachable file is no wrong result', async () => {
  const map = await mapWith('swap-the-name', { editors: 1, servers: 1 })
  for (const ms of [4115, 4130, 4140])
    expect(await shownAt(map, ms, 'F1')).toEqual(['only-copy', 'failed'])
  expect(await shownAt(map, 4141, 'F1')).toEqual(['copy-serves', 'ok'])
  expect(await shownAt(map, 4100, 'D1')).toEqual(['directory-silent', 'failed'])
}, 60_000)

test('a call that is executed once and fails is failed, whichever machine crashes', async () => {
  const map = await mapWith('lost-reply', { duplicateTable: 'off' })
  for (const target of ['A', 'S']) expect((await shownAt(map, 50, target))[1]).toBe('failed')
})

test('a participant that crashes in doubt leaves the transaction blocked', async () => {
  const map = await mapWith('two-phase-commit', { fanOut: 'parallel' })
  expect(await shownAt(map, 96.3, 'P1')).toEqual(['others-commit', 'blocked'])
})

test('a wrong line without a case is headed by what is wrong', async () => {
  const map = await mapAt('paxos', 'problem', 'crash')
  const wrong = linesOf([], await progressOf(map, 'A1')).filter(({ result }) => result === 'wrong')
  expect(wrong).not.toEqual([])
  for (const { heading } of wrong) expect(heading).toMatch(/X.*Y|Y.*X/)
})

test('a participant is out of doubt as soon as the commit is on its disk', async () => {
  const map = await mapAt('two-phase-commit', undefined, 'crash')
  const run = await runWith(map, { time: 178_703_880, action: 'crash', target: 'P3' })
  expect(outcomeOf(map, run).result).toBe('ok')
  const reasons = run.model.work().decisions.map(({ reason }) => reason)
  expect(reasons).toContain('that record has just reached its disk')
  expect(reasons.join()).not.toContain('no decision')
})

test('no window that precedes the build reaches beyond its beginning', async () => {
  const map = await mapAt('parallel-make', undefined, 'crash')
  const { model } = map.baseline
  const begunNs = model.trace.time(model.work().operations[0].start)
  expect(map.points.filter(({ fromNs, toNs }) => fromNs < begunNs && begunNs < toNs)).toEqual([])
})

test('a title without a case names no other machine’s work, and is said to describe one instant', async () => {
  const map = await plainLockMap()
  const lines = linesOf([], await progressOf(map, 'P1'))
  const window = lines
    .flatMap(({ windows }) => windows)
    .find(({ fromNs, toNs }) => fromNs < 13e6 && 13e6 < toNs)
  expect((await outcomeAt(map, 13e6, 'P1')).title).toBe('No operation’s result changes')
  expect((await outcomeAt(map, window.point.fault.time, 'P1')).title).toBe(window.outcome.title)
  expect(isOfOneInstant(window)).toBe(true)
  expect(instantsNote(lines)).toContain('marks each instant that was tried')
})

test('written cases hold for their whole windows, and need no note', async () => {
  const map = await mapWith('two-phase-commit', { fanOut: 'parallel' })
  const lines = linesOf(map.document.whatIf.cases, await progressOf(map, 'P1'))
  expect(lines.length).toBeGreaterThan(1)
  expect(instantsNote(lines)).toBe('')
})

test('an open that fails without the name server is failed, whether that crashes or is cut off', async () => {
  const document = libraryDocument('name-lookup')
  const central = await faultMapOf(document, namedInputs(document, 'server'), 'crash')
  const without = { ...central, document: { ...document, whatIf: undefined } }
  for (const [action, id] of [
    ['crash', 'name-server-down'],
    ['isolate', 'name-server-cut-off'],
  ]) {
    const run = await runWith(central, { time: 200e6, action, target: 'N' })
    expect(outcomeOf(central, run)).toMatchObject({ case: id, result: 'failed' })
    expect(outcomeOf(without, run)).toMatchObject({ case: null, result: 'failed' })
  }
})

test('crashes that leave the same machines waiting share one window, which names them all, and such windows share a line', async () => {
  const map = await plainLockMap()
  const blocked = linesOf([], await progressOf(map, 'S')).filter(
    ({ result }) => result === 'blocked',
  )
  expect(
    blocked.map(({ heading, windows }) => [heading, windows.map(({ toNs }) => toNs / 1e6)]),
  ).toEqual([
    [
      'P1 cannot enter without a GRANT from S; P3 and P2 also wait, or one of 2 other outcomes',
      [3, 13, 23],
    ],
  ])
  expect(blocked[0].windows.map((window) => textOf(blocked[0], window))).toEqual([
    'P1 cannot enter without a GRANT from S; P3 and P2 also wait.',
    'P3 cannot enter without a GRANT from S; P2 also waits.',
    'P2 cannot enter without a GRANT from S.',
  ])
  const last = blocked[0].windows.at(-1)
  expect(openedAt(blocked[0], last).heading).toBe('P2 cannot enter without a GRANT from S')
  const [first] = linesOf([], await progressOf(map, 'P1'))
  expect([first.heading, textOf(first), first.result]).toEqual([
    'The crashed machine does not finish its work, but the others finish theirs',
    'P1 crashes before its request to enter.',
    'ok',
  ])
})

test('a crash that changes nothing names no other machine’s operation', async () => {
  const map = await plainLockMap()
  for (const machine of ['P1', 'P2', 'P3', 'S']) {
    const { heading, result } = linesOf([], await progressOf(map, machine)).at(-1)
    expect([heading, result]).toEqual(['No operation is affected', 'ok'])
  }
})

test('where the others commit, the line says who is blocked', async () => {
  const map = await mapWith('two-phase-commit', { fanOut: 'parallel' })
  const lines = linesOf(map.document.whatIf.cases, await progressOf(map, 'P1'))
  expect(lines.find(({ result }) => result === 'blocked')).toMatchObject({
    heading: 'A participant, after YES: only it stays in doubt',
    label: 'the others commit',
  })
})

test.each([
  ['k-of-n-replies', 1],
  ['first-reply', 0],
])(
  'in %s, the later updates count as failed whether their sender crashes or is cut off',
  async (id, round) => {
    const document = libraryDocument(id)
    const inputs = inputsOfRound(document, document.whatIf.rounds[round])
    for (const kind of ['crash', 'isolate']) {
      const map = await faultMapOf(document, inputs, kind)
      const last = map.points.findLastIndex(
        ({ machine, toNs }) => machine === 'A' && toNs <= map.round.toNs,
      )
      expect(await tryPoint(map, last)).toMatchObject({
        result: 'failed',
        title: expect.stringContaining('UPDATE #1 succeeds'),
      })
    }
  },
)

test('requests that time out have failed, although later ones still wait when the run ends', async () => {
  const map = await mapWith('hundred-workstations', { seconds: 15 })
  const run = await runWith(map, { time: 1312e6, action: 'crash', target: 'F1' })
  expect(run.model.work().operations.map(({ state }) => state)).toContain('waiting')
  expect(outcomeOf(map, run)).toMatchObject({ result: 'failed', evidence: 'W8’s request fails' })
}, 60_000)

test('a build that never begins has failed', async () => {
  expect(await outcomeAt(await mapWith('parallel-make', {}), 1000, 'M')).toMatchObject({
    result: 'failed',
    evidence: expect.stringMatching(/^M.* build/),
  })
})

test('work that another machine does instead is not missing', async () => {
  const map = await mapWith('swap-the-name', {})
  const plain = { ...map, document: { ...map.document, whatIf: undefined } }
  expect((await outcomeAt(plain, 1640e6, 'D1')).result).toBe('ok')
})

test('a stream that lacks only its end is not said to stop after all its records', async () => {
  const map = await mapWith('pipeline', { records: 10 })
  const [line, ...others] = linesOf([], await progressOf(map, 'C')).filter(
    ({ result }) => result === 'failed',
  )
  const sentences = line.windows.map(({ outcome }) => outcome.evidence)
  expect(others).toEqual([])
  expect(sentences).toContain('Every record arrives, but the end of the stream does not')
  expect(sentences.join()).not.toContain('10 of 10')
}, 60_000)

test('a program whose user crashes after START still runs', async () => {
  const map = await mapWith('host-selection', { hosts: 6 })
  expect(await outcomeAt(map, 5005e6, 'U1')).toMatchObject({
    result: 'ok',
    evidence: 'U1’s program starts on H6, but U1 crashes before it is told',
  })
  expect(await outcomeAt(map, 5000.5e6, 'U1')).toMatchObject({
    result: 'failed',
    evidence: 'U1’s program start is cut short by a crash',
  })
})

test.each([
  ['global-names', 100e6, 'org', /old address of www.uni.edu, with or without this fault$/],
  ['rpc-stubs', 154e6, 'A', /^No operation’s result changes$/],
])('in %s, a harmless crash is not credited with the result', async (id, time, target, words) => {
  expect(sentenceOf(await outcomeAt(await mapWith(id, {}), time, target))).toMatch(words)
})

test.each(['crash', 'reboot', 'isolate', 'lose'])(
  'a case whose windows differ in their results has a heading for each line: %s',
  async (kind) => {
    const map = await mapAt('lost-reply', 'executed', kind)
    const headings = linesOf(map.document.whatIf.cases, await progressOf(map)).map(
      ({ heading }) => heading,
    )
    expect(headings.length).toBeGreaterThan(1)
    expect(headings).toEqual([...new Set(headings)])
  },
)

test('failures share a line only if they have one cause', async () => {
  const document = libraryDocument('whole-system')
  const interventions = [
    { time: 40e6, action: 'type', target: 'W1', text: 'group join g P1 P2' },
    { time: 300e6, action: 'type', target: 'W2', text: 'echo 90 > s' },
  ]
  const parameters = { pool: 2, fileServers: 2 }
  const inputs = { ...defaultInputs(document), parameters, interventions }
  const map = await faultMapOf(document, inputs, 'crash')
  const firsts = ['P1', 'P2', 'F1', 'F2'].map((name) =>
    map.points.findIndex(({ machine }) => machine === name),
  )
  const outcomes = new Map()
  for (const index of firsts) outcomes.set(index, await tryPoint(map, index))
  const lines = linesOf([], { points: map.points, outcomes, expected: null, failure: null })
  expect(lines.map(({ heading }) => heading).sort()).toEqual([
    '“echo 90 > s” fails on W2: no quorum',
    '“group join g P1 P2” fails on W1: P1 does not answer, or one other outcome',
  ])
})

test('a line in whose windows different transactions abort names each', async () => {
  const document = libraryDocument('two-phase-commit')
  const text = `system two-phase-commit\nset participants=2\nC begin T\nC write T a 5\nC write T b 7
C commit T\ndrop the first YES\nC begin U\nC read U a\nC read U b\nC commit U`
  const { inputs, endNs } = (await resolveText(document, text)).resolved.main
  const map = await faultMapOf(document, inputs, 'crash', undefined, endNs)
  const lines = linesOf([], await progressOf(map, 'P1'))
  expect(lines.map(({ heading }) => heading)).toContain('T aborts, or U aborts')
})
