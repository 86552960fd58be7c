// @slow
import { expect, test } from 'vitest'
import { hostName, programsOf, recordsOf } from '../../../analysis/api.ts'
import { runningJobs } from '../../../analysis/sandbox/session-state.ts'
import { groupBy } from '../../../base/group-by.ts'
import { pick } from '../../../many-runs/search/random/sampling.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { RandomStream } from '../../../simulation/engine/random.ts'
import { changesOf, tablesAt } from '../../../testing/groups/true-groups.ts'
import { spreadCases, spreadSeeds } from '../../../testing/harness/sweep-size.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { at, typed } from '../../../testing/shell/session.ts'
import { loadLessonModel } from '../../../ui/drawing/picture/load-model.ts'
import { sceneOf } from '../../../ui/drawing/picture/scene.ts'
import { timelineScenes } from '../../../ui/views/timeline/scene.ts'
import { captionAt } from './captions.ts'

const WORKSTATIONS = ['W1', 'W2', 'W3', 'W4']
const POOL = ['P1', 'P2', 'P3', 'P4']
const COLOURS = { W1: 'strong', W2: 'owner2', W3: 'owner3', W4: 'owner4' }
const SIZE = { width: 950, height: 340 }

const modelOf = (interventions, parameters = {}) =>
  loadLessonModel(
    trial(libraryDocument('whole-system'), {
      parameters: { tour: 'off', workstations: 4, pool: 4, ...parameters },
      interventions: interventions.toSorted((a, b) => a.time - b.time),
    }),
  )

function stageAt(model, time, run = {}, highlight = []) {
  const cursor = { time, ordinal: -1 }
  const step = { first: cursor, to: cursor, figures: ['topology'], highlight }
  const [{ sketch }] = sceneOf([{ model, cursor, ...run }], step, SIZE)
  const machines = sketch.drawn.filter(({ type }) => type === 'machine')
  return {
    sketch,
    outlines: sketch.drawn.flatMap(({ text = '' }) => (/job .*”: /.test(text) ? text : [])),
    ownersOn: (host) =>
      machines.find(({ name }) => name === host).things.find(({ thing }) => thing.state === 'Owner')
        ?.state.values[0]?.text ?? '',
    toneOf: (host) => machines.find(({ name }) => name === host).colour.tone,
  }
}

function timelineAt(model, from, time) {
  const settings = { tab: 'timeline', timeRange: { from, to: time }, unfolded: [] }
  const [{ sketch }] = timelineScenes()(
    [{ model, cursor: { time, ordinal: -1 } }],
    SIZE,
    settings,
  ).panels
  return {
    bars: sketch.targets.filter(({ bar }) => bar?.owner === 'Group'),
    texts: sketch.shapes.flatMap(({ text }) => text ?? []),
  }
}

/** The four workstations first start a job each, and then type anything. No line has a job that may be skipped. */
function drawSession(seed) {
  const random = new RandomStream(seed, 'jobs')
  const any = (choices) => pick(random, choices)
  const job = () =>
    any(['primes 40000 @ *', `primes 30000 @ ${any(POOL)}`, 'cat main.c | sort | wc', 'sleep 1'])
  const line = () =>
    any([
      `${job()} &`,
      `${job()} & ${job()} & ps`,
      `${job()}; ${job()}`,
      'cat absent @ * &',
      'make -j2 main.o util.o &',
      `kill %${any([1, 2])}`,
      '^C',
    ])
  const [victim, down] = [any([...WORKSTATIONS, ...POOL, ...POOL]), 0.8 + random.below(900) / 1000]
  const fault = any([
    [at(down, 'crash', victim), at(down + 0.5, 'reboot', victim)],
    [at(down, 'isolate', victim), at(down + 1, 'heal', 'ether')],
  ])
  return [
    typed(0.1, 'primes 60000 @ P1 & cat absent @ * &'),
    typed(0.11, `migrate %1 ${any(POOL.slice(1))}`),
    ...WORKSTATIONS.slice(1).map((host) => typed(0.15, `${job()} &`, host)),
    // Any sooner, a Ctrl-C could stop the migration before it has begun.
    ...Array.from({ length: 8 }, () =>
      typed(0.6 + random.below(2000) / 1000, line(), any(WORKSTATIONS)),
    ),
    ...fault,
  ]
}

/** What the terminals say of each job's group. A line's jobs start in order, and each that ends in & is announced. */
function typedJobs(model) {
  const { trace } = model
  const joins = changesOf(model).filter(
    ({ type, after }) => type === 'change:memberOf' && after >= 0,
  )
  const leaders = recordsOf(trace, ['commandJoined']).filter(
    ({ entity }) => programsOf(trace).get(entity) === 'sh-job',
  )
  const shown = recordsOf(trace, ['textShown'])
  return recordsOf(trace, ['commandBegun']).flatMap(({ command, line, host: owner }) => {
    const parts = line.match(/[^;&]+&?/g)
    const numbers = shown.flatMap((each) =>
      each.command === command ? (/^\[(\d)\] [a-z]/.exec(each.output)?.[1] ?? []) : [],
    )
    return leaders
      .filter((each) => each.command === command)
      .map(({ entity: leader }, i) => {
        const group = joins.find(({ entity }) => trace.parentOf(entity) === leader)?.after
        const number = parts[i].endsWith('&') ? numbers.shift() : undefined
        const isSpread = joins.some(({ after, host }) => after === group && host !== owner)
        const program = parts[i].trim().split(' ')[0]
        return { group, leader, owner, number, program, isDrawn: isSpread || !!number }
      })
  })
}

/** The idle helpers of a make that has ended stay in the kernel's table, but no longer belong to a job. */
function runningAt(model, jobs, prefix) {
  const runs = (program) => (entry) => programsOf(model.trace).get(entry.process) === program
  const tables = groupBy(tablesAt(model, prefix), ({ group }) => group)
  return jobs.flatMap((job) => {
    const all = tables.get(job.group) ?? []
    const entries = all.some(runs('sh-make')) ? all : all.filter((each) => !runs('sh-recipe')(each))
    return job.isDrawn && entries.length > 0 ? { ...job, entries } : []
  })
}

const hostsIn = (list) =>
  list.split(', ').flatMap((part) => {
    const [, first, last] = /^P(\d)–P(\d)$/.exec(part) ?? []
    return first ? POOL.slice(first - 1, last) : part
  })

/** A drawn label in the form of `factsOf`. */
function readLabel(label) {
  const [, owner, number = '-', program, list] =
    /^(W\d)’s job (?:(\d) )?“(\w+).*”(?: ·|:) ([^(]*?)(?: \(.*)?$/.exec(label) ?? []
  return list ? `${owner} ${number} ${program} ${hostsIn(list).sort()}` : label
}

const factsOf = ({ owner, number = '-', program, entries }) =>
  `${owner} ${number} ${program} ${[...new Set(entries.map(({ host }) => host))].sort()}`

function checkState(model, jobs, time, cursor) {
  const { trace } = model
  const prefix = trace.firstAt(cursor + 1)
  const running = runningAt(model, jobs, prefix)
  const bars = timelineAt(model, time, cursor).bars.filter(({ bar }) => bar.end >= prefix)
  expect(bars.map(({ label }) => readLabel(label)).sort()).toEqual(running.map(factsOf).sort())

  const stage = stageAt(model, cursor)
  const joinOf = ({ leader }) => trace.recordsOf(leader)[0]
  const newest = running.toSorted((a, b) => joinOf(a) - joinOf(b)).slice(-1)
  expect(stage.outlines.map(readLabel)).toEqual(newest.map(factsOf))
  const started = recordsOf(trace, ['taskBegun', 'guestThawed'], 0, prefix - 1)
  const runsOn = (host) => (entry) =>
    entry.host === host && started.some(({ entity }) => entity === entry.process)
  for (const host of POOL) {
    const own = running.filter(({ entries }) => entries.some(runsOn(host)))
    const owners = [...new Set(own.map(({ owner }) => owner))].sort()
    const text =
      { 3: `W${owners.map((name) => name[1])}`, 4: '4 users' }[owners.length] ?? owners.join(', ')
    expect(stage.ownersOn(host).replace('for ', ''), host).toBe(text)
    if (owners.length === 1) expect(stage.toneOf(host)).toBe(COLOURS[owners[0]])
  }

  const stoppable = running.filter(
    ({ number, leader, entries }) => number && entries.some(({ process }) => process === leader),
  )
  expect(
    runningJobs(model, prefix)
      .flatMap(({ host, stop }) => (stop === '^C' ? [] : `${host} ${stop}`))
      .sort(),
  ).toEqual(stoppable.map(({ owner, number }) => `${owner} kill %${number}`).sort())
  return running
}

test('an old job does not take the outline when its first member leaves', async () => {
  const model = await modelOf([
    typed(0.1, 'primes 60000 @ P1 &'),
    typed(0.3, 'primes 60000 @ P2 &', 'W2'),
    typed(0.5, 'migrate %1 P3', 'W1'),
    at(1.5, 'crash', 'W1'),
  ])
  const running = checkState(model, typedJobs(model), 1.5e9, 1.51e9)
  expect(running.map(factsOf)).toEqual(['W1 1 primes P3', 'W2 1 primes P2,W2'])
})

test.each(spreadSeeds({ tiers: 2, full: 60 }))(
  'in random session %i, the drawn jobs agree with the kernels’ tables and the terminals',
  { timeout: 0 },
  async (seed) => {
    const model = await modelOf(drawSession(seed))
    const { trace } = model
    const jobs = typedJobs(model)
    const times = [...new Set(changesOf(model).map(({ time }) => time))].filter((ns) => ns > 1e8)
    const states = times.slice(0, -1).map((time, i) => [time, times[i + 1] - 1])
    const seen = spreadCases(states, { tiers: 30, full: 1000 }, `${seed}`).map(([time, cursor]) =>
      checkState(model, jobs, time, cursor),
    )
    const notices = recordsOf(trace, ['textShown']).flatMap(({ index, entity, output }) => {
      const [, number, result] = /^\[(\d)\] (Done|Exit)/.exec(output) ?? []
      return number ? { index, number, result, host: hostName(trace, entity) } : []
    })
    for (const { index, number, result, host } of notices)
      expect(captionAt(model, index + 1)).toMatch(
        new RegExp(
          `^Job ${number}, .* has ${result === 'Done' ? 'finished' : 'failed'} on ${host}`,
        ),
      )

    expect(new Set(notices.map(({ result }) => result))).toEqual(new Set(['Done', 'Exit']))
    expect(
      Math.max(...seen.map((all) => new Set(all.map(({ owner }) => owner)).size)),
    ).toBeGreaterThan(1)
    expect(recordsOf(trace, ['migrationBegun']).length).toBeGreaterThan(0)
    expect(recordsOf(trace, ['crash', 'isolated']).length).toBe(1)
  },
)

const TWO_JOBS = await modelOf([typed(0.1, 'primes 90000 @ P1 & primes 90000 @ P2 & ps')])

test('two jobs of one line are two groups, and the newer or the selected one has the outline', () => {
  const { bars, texts } = timelineAt(TWO_JOBS, 0, 0.8e9)
  const first = bars.find(({ label }) => label.startsWith('job 1'))
  for (const name of ['job 1', 'job 2']) expect(texts.join()).toContain(`${name} “primes 90000 &”`)
  expect(stageAt(TWO_JOBS, 0.8e9).outlines).toEqual(['job 2 “primes 90000 &”: W1, P2'])
  const selectedBar = { name: first.bar.name, at: first.record }
  expect(stageAt(TWO_JOBS, 0.8e9, { selectedBar }).outlines).toEqual([
    'job 1 “primes 90000 &”: W1, P1',
  ])
  expect(captionAt(TWO_JOBS, TWO_JOBS.trace.firstAt(0.8e9))).toBe('P2 runs “primes 90000” for W1.')
})

test('a line lasts as long as the jobs that it has left in the background', () => {
  const [{ end }] = TWO_JOBS.work().operations
  expect(end).toBe(recordsOf(TWO_JOBS.trace, ['textShown']).at(-1).index)
})

test('a stored step finds a job by its former name', async () => {
  const model = await modelOf([typed(0.1, 'primes 90000 @ P1'), typed(0.2, 'sleep 2 @ P2 &', 'W3')])
  const former = 'job 2 “sleep 2 @ P2 &”'
  const { outlines, sketch } = stageAt(model, 1e9, {}, [former])
  expect(outlines).toEqual(['W3’s job 1 “sleep 2 @ P2 &”: P2, W3'])
  expect(sketch.highlights.flatMap(({ matches }) => matches)).toContain(former)
})

test.each([
  ['W1', 'sleep 20 &'],
  ['W2', 'sleep 20 &'],
  ['W2', 'cd /; sleep 20 &'],
  ['W1', 'sleep 0; false && echo "a; b"; sleep 20 &'],
  ['W1', 'sleep 20 @ P2 &'],
])('on %s, the outline of “%s” has the GROUP that ps prints', async (host, line) => {
  const model = await modelOf([typed(0.1, line, host), typed(1, 'ps', host)], {
    workstations: 2,
    printers: 0,
  })
  const output = recordsOf(model.trace, ['textShown']).map((each) => each.output)
  const [, group] = /^\d+ +(\d+) +\w+ +sleep 20$/m.exec(output.join(''))
  const { shapes } = stageAt(model, 2e9).sketch
  expect(shapes.flatMap(({ text = '' }) => /group (\d+)/.exec(text)?.[1] ?? [])).toEqual([group])
})

test('an outline between two close headings has a short name, and its number in words', async () => {
  const model = await modelOf([typed(0.1, 'sleep 20 &', 'W2')], { workstations: 2 })
  const { sketch } = stageAt(model, 2e9)
  expect(sketch.shapes.map(({ text }) => text)).toContain('job 1')
  expect(sketch.drawn.map(({ text }) => text)).toContain(
    'job 1 “sleep 20 &” is the process group 32',
  )
})

test('a job has no group number if a skipped command could be taken for it', async () => {
  const model = await modelOf([typed(0.1, 'false && sleep 1; sleep 20 &')])
  expect(model.processGroups.map(({ number }) => number)).toEqual([undefined])
})
