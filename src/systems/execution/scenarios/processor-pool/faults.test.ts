// @slow
import { expect, test } from 'vitest'
import { Highlights } from '../../../../analysis/lesson/highlights.ts'
import { parseFault } from '../../../../many-runs/search/mutants.ts'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import { records, trial } from '../../../../testing/runs/trial.ts'
import { trialDoubled } from '../../../../testing/runs/two-instances.ts'
import { loadLessonModel } from '../../../../ui/drawing/picture/load-model.ts'
import { cardView } from '../../../../ui/drawing/picture/machines/card-view.ts'
import { processorPool } from './document.ts'

const run = (parameters, ...faults) =>
  trial(processorPool, { parameters, interventions: faults.map(parseFault) }, 'summaries', {
    derived: false,
  })

test('a shared queue strands no job at a crashed idle processor', () => {
  const ONE = { processors: 'one-queue' }
  const usual = run(ONE).trace
  const first = usual.nameOf(usual.entity(records(usual, Kind.jobStarted)[0])).split('.')[0]
  for (const fault of ['90s:crash:P8', `100ms:crash:${first}`]) {
    const { trace, summary } = run(ONE, fault)
    const jobs = (kind) => records(trace, kind).map((i) => trace.a(i))
    const started = jobs(Kind.jobStarted)
    expect(new Set(started)).toEqual(new Set(jobs(Kind.jobQueued).slice(0, started.length)))
    expect(summary.violations).toEqual([])
    expect(summary.metrics.idleWhileQueuedPercent).toBeLessThan(1)
  }
})

test('a job lost with its processor is a named limit', () => {
  const { summary } = run({ users: 4, pool: 2 }, '170s:crash:P1')
  expect(summary.violations).toEqual([])
  expect(summary.limits[0]).toMatchObject({ check: 'jobs-finish', limit: 'job-lost' })
})

test('a placement reserves twice the job’s memory until the next poll', () => {
  const { trace } = run({ pool: 2, users: 4, jobsPerMinute: 6, memoryKB: 2000, pollSeconds: 30 })
  expect(
    records(trace, Kind.hostNamed)
      .slice(0, 4)
      .map((i) => trace.b(i)),
  ).toEqual([1600, 1600, 800, 800])
})

test.each(['pooled', 'one-queue'])('two pools are checked separately: %s', (processors) => {
  const { summary } = trialDoubled(processorPool, { parameters: { processors, users: 3, pool: 2 } })
  expect([summary.violations, summary.limits]).toEqual([[], undefined])
})

test.each([
  [{ time: 55e9, action: 'crash', target: 'P4' }],
  [{ time: 55e9, action: 'isolate', target: 'P4' }],
])('a workstation cannot tell what becomes of its jobs after %j', async (...interventions) => {
  const { cards, trace } = await loadLessonModel(
    trial(processorPool, { parameters: { processors: 'private' }, interventions }),
  )
  const { statuses } = cards.find(({ name }) => name === 'W4')
  expect(statuses.findLast(({ at }) => trace.time(at) < 55.1e9)).toMatchObject({
    text: '4 sent',
    alias: '4 jobs',
  })
  const later = statuses.filter(({ at }) => trace.read(at).type === 'jobFinished')
  expect(later.map(({ text }) => text)).toEqual(
    later.map((each) => statuses[statuses.indexOf(each) - 1].text),
  )
})

test('a stored “4 jobs” highlights only the workstation that has four unfinished jobs', async () => {
  const model = await loadLessonModel(
    trial(processorPool, { parameters: { processors: 'private' } }),
  )
  const moment = {
    model,
    prefix: model.trace.firstAt(55e9),
    highlights: new Highlights(['4 jobs'], model),
  }
  const found = model.cards
    .map((card) => cardView(moment, card))
    .filter(({ match, status }) => match(status?.text ?? '').length > 0)
  expect(found.map(({ node }) => node.name)).toEqual(['W4'])
})
