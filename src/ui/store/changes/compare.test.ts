// @slow
// Compare draws two runs so that they can be compared.
import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { signLink } from '../../../sharing/links/signed.ts'
import { pageUser } from '../../../testing/page/page-user.ts'
import type { PictureRun } from '../../drawing/picture/moment.ts'
import { type Panel, sceneOf } from '../../drawing/picture/scene.ts'
import { pageSettings } from '../../views/timeline/authored-runs.ts'
import { type TimelineScene, timelineScenes } from '../../views/timeline/scene.ts'
import { pictureRuns } from '../pictures/step-focus.ts'
import { comparisonsHere } from './before.ts'

const LAPTOP = { width: 1006, height: 640 }
const PHONE = { width: 390, height: 420 }

const { state, act, follow } = pageUser()
const visit = (id: string, rest: string): Promise<void> =>
  follow(signLink(`p.${id}@${libraryDocument(id).revision}${rest}`))

const textsIn = (panels: readonly Panel[]): string[] =>
  panels.flatMap(({ sketch }) =>
    sketch.shapes.flatMap((each) => (each.type === 'text' ? each.text : [])),
  )

/** What a phone draws of each run. */
const onPhone = (runs: readonly PictureRun[]): Panel[][] =>
  runs.map((run, i) =>
    sceneOf([{ ...run, title: undefined, beside: runs[1 - i] }], undefined, PHONE),
  )

test('both histories begin where the runs part, and lost retries give way', async () => {
  await visit(
    'two-phase-commit',
    '~fanOut=parallel!do=93.919108ms:crash:C!t=1061922247!step=instant!experiment=3!vs!as=fanOut=parallel',
  )
  const runs = pictureRuns(state())
  const panels = sceneOf(runs, undefined, LAPTOP)
  const halves = [1, 2].map((n) => panels.filter(({ comparedRun }) => comparedRun === n))
  for (const [crashed, usual] of [halves, onPhone(runs)]) {
    const labels = [crashed, usual].map((half) =>
      half
        .flatMap(({ sketch }) => sketch.targets.filter(({ record }) => record))
        .map(({ label }) => label),
    )
    for (const each of labels) {
      expect(each).toContain('log COMMIT')
      expect(each).not.toContain('YES')
    }
    expect(labels[0].filter((label) => label === 'DECISION?')).toHaveLength(3)
    expect(textsIn(crashed)).toContain('Not to scale; lost retries left out')
    expect(textsIn(usual)).toContain('Time is not to scale')
  }
})

function timelineOf(runs: readonly PictureRun[]): TimelineScene {
  const settings = { ...pageSettings(state()), timeRange: null, unfolded: [] }
  return timelineScenes()(runs, LAPTOP, { ...settings, tab: 'timeline' })
}

test('after a fault, both Timelines are elastic, and begin where the runs part', async () => {
  await visit(
    'two-phase-commit',
    '~fanOut=parallel!do=93.919108ms:crash:C!t=1061922247!step=instant!experiment=3!vs!as=fanOut=parallel',
  )
  const { panels } = timelineOf(pictureRuns(state()))
  expect(panels).toHaveLength(2)
  for (const panel of panels) {
    expect(textsIn([panel])).toEqual(expect.arrayContaining(['not to scale', 'deciding']))
    expect(textsIn([panel])).not.toContain('YES')
  }
})

test.each([
  ['forceMs', 30, false],
  ['participants', 2, true],
])('when %s is compared at %s, the Timeline is elastic: %s', async (key, value, isElastic) => {
  await visit('two-phase-commit', '!page=instant')
  await act((s) => s.setParameter(key, value))
  await act((s) => s.compare())
  const { panels, axis } = timelineOf(pictureRuns(state()))
  expect([panels.length, !!axis.isElastic]).toEqual([2, isElastic])
})

test('a phone draws the bars of both runs on one scale', async () => {
  await visit('andrew-or-nfs', '!page=calls')
  await act((s) => s.setParameter('loadUnits', 2))
  await act((s) => s.compare())
  const [ofTwo, ofOne] = onPhone(pictureRuns(state())).map((panels) =>
    Math.max(
      ...panels.flatMap(({ sketch }) =>
        sketch.shapes.flatMap((each) =>
          each.type === 'rect' && each.fill && each.fill !== 'none' ? each.box.width : [],
        ),
      ),
    ),
  )
  expect(ofTwo / ofOne).toBeCloseTo(2, 0)
})

test('runs that stop at different times say so', async () => {
  await visit(
    'chorus-ports',
    '~members=2~migrateAtMs=100~serviceMs=5!t=50825346!step=migrate!experiment=2!pane=parameters!card=serviceMs!with=migrateAtMs=100!with=serviceMs=5!vs!as=members=2!as=migrateAtMs=100',
  )
  const titles = textsIn(sceneOf(pictureRuns(state()), undefined, LAPTOP)).filter((each) =>
    each.startsWith('Run'),
  )
  expect(titles).toEqual([
    expect.stringMatching(/up to 50.8.ms$/),
    expect.stringMatching(/up to 1\d\d.ms$/),
  ])
})

test('alike pictures offer their first difference, also when a value changes beside them', async () => {
  await visit('raft-log', '!page=diverge')
  await act((s) => s.setParameter('bug', 'log-lost'))
  await act((s) => s.compare())
  await act((s) => s.setParameter('bug', 'no-check'))
  const { notice, cursor } = state()
  expect(notice.sentence).toMatch(/same events until/)
  await act(() => notice.action.run())
  expect(state().cursor.time).toBeGreaterThan(cursor.time)
})

test.each([
  ['workstations', 3, 'W3', 'ls'],
  ['pool', 9, 'W1', 'hostname @ P9'],
])('%s=%i is compared only until a line needs the new machine', async (key, value, host, line) => {
  await visit('whole-system', `~fanOut=parallel~dirtyKBps=80~${key}=${value}!do=0ns:type:W1:ls`)
  expect(comparisonsHere(state())).toEqual([{ kind: 'value', key }])
  await act((s) => s.compare())
  expect(state().other).not.toBeNull()
  await act((s) => s.typeLine(host, line))
  expect(comparisonsHere(state())).toEqual([])
  expect([state().other, state().notice]).toEqual([null, null])
})
