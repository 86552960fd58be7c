import { expect, test } from 'vitest'
import { buildLessonModel } from '../../../analysis/lesson/build.ts'
import { chipText } from '../../../analysis/lesson/figure.ts'
import { namedInputs } from '../../../scenario/document/story/pictures.ts'
import { cardHistories, finalFigure } from '../../../testing/pictures/lesson-labels.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { jobAsAGroup } from '../scenarios/job-as-a-group/document.ts'
import { kOfNReplies } from '../scenarios/k-of-n-replies/document.ts'
import { multicastOrUnicast } from '../scenarios/multicast-or-unicast/document.ts'
import { nobodyHoldsTheList } from '../scenarios/nobody-holds-the-list/document.ts'
import { replyImplosion } from '../scenarios/reply-implosion/document.ts'
import { describeLesson as describeJob } from './job-diagram.ts'
import { describeLesson as describeMembership } from './membership-diagram.ts'
import { describeLesson as describeQuery } from './query-diagram.ts'
import { describeLesson as describeUpdates } from './update-diagram.ts'

const named = (document, id) => trial(document, namedInputs(document, id))

test.each([
  ['first-ack', ['W1 master', 'W1 worker']],
  ['all-acks', []],
])('the orphans of the run %s', (id, orphans) => {
  const { members } = finalFigure(named(jobAsAGroup, id), describeJob, 'job')
  expect(members.filter(({ text }) => text === 'orphan').map(({ label }) => label)).toEqual(orphans)
})

test('the operator’s list shows which processes needed a unicast', () => {
  const { rows } = finalFigure(named(jobAsAGroup, 'all-acks'), describeJob, 'job-list')
  expect(rows.map(({ label, cells }) => [label, ...cells.map(chipText)])).toEqual([
    ['W1 master', 'missing', 'ACK'],
    ['W1 worker', 'missing', 'ACK'],
    ['W2 worker', 'ACK', ''],
    ['W3 worker', 'ACK', ''],
  ])
})

test('a group that is created during a partition is drawn apart from the first', () => {
  const { sets } = finalFigure(
    named(nobodyHoldsTheList, 'partitioned'),
    describeMembership,
    'tables',
  )
  expect(sets.at(-1)).toMatchObject({ label: 'another group 256', members: ['founder2 on D'] })
})

test('the founder’s list keeps the crashed members, and no table does', () => {
  const { sets } = finalFigure(trial(nobodyHoldsTheList), describeMembership, 'member-list')
  expect(sets.map(({ members }) => members)).toEqual([
    ['founder on A'],
    ['helper on C'],
    ['worker on B', 'worker2 on B', 'helper on C'],
  ])
})

test('every reply of the burst has an arrow, and each overrun a sign', () => {
  const { title, edges } = finalFigure(named(replyImplosion, 'burst'), describeQuery, 'replies')
  expect(title).toBe('Replies to A: 7 kept, 9 dropped')
  expect([edges.length, edges.filter(({ lost }) => lost).length]).toEqual([16, 9])
})

test('a reply that waits in a buffer is kept, and no longer travels', () => {
  const run = named(replyImplosion, 'burst')
  const time = 4.98e6
  const prefix = run.trace.firstAt(time)
  const past = (records) => records.filter(({ index }) => index < prefix)
  const draw = buildLessonModel(run, [describeQuery]).figures.get('replies')
  const { title, edges } = draw({ prefix, time, until: time, past })
  expect(title).toBe('Replies to A: 7 pending, 4 kept, 5 dropped')
  expect(edges.filter(({ moving }) => moving)).toHaveLength(7)
})

test('four replies to a multicast take the client’s CPU four times as long as one reply', () => {
  const [all, one] = ['multicast', 'unicast'].map(
    (id) =>
      finalFigure(named(multicastOrUnicast, id), describeQuery, 'waiting').rows.at(-1).bars[1],
  )
  expect([all.label, one.label]).toEqual(['replies', 'reply'])
  expect((all.to - all.from) / (one.to - one.from)).toBeCloseTo(4)
})

test('k replicas are marked as counted for each update', () => {
  const { rows } = finalFigure(named(kOfNReplies, 'lossy'), describeUpdates, 'updates')
  const counted = (i) => rows.filter(({ cells }) => cells[i].text === '+1 counted').length
  expect([0, 1, 2, 3].map(counted)).toEqual([3, 3, 3, 3])
})

test('a crashed replica is down for every later update', () => {
  const interventions = [{ time: 40e6, action: 'crash', target: 'R2' }]
  const run = trial(kOfNReplies, { ...namedInputs(kOfNReplies, 'one'), interventions })
  const { rows } = finalFigure(run, describeUpdates, 'updates')
  expect(rows[2].cells.map(chipText)).toEqual(['+1', 'down', 'down', 'down'])
})

test.each([
  ['multicast', 'filtered'],
  ['unfiltered', 'discarded'],
  ['unicast', 'idle'],
])('in the run %s, a bystander ends as %s', (id, status) => {
  const { B1 } = cardHistories(named(multicastOrUnicast, id), describeQuery)
  expect(B1.statuses.at(-1)).toBe(status)
})
