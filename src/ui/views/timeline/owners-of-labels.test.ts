// @slow
// A label on the Timeline stands on the bar and at the row that it is about.
import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { signLink } from '../../../sharing/links/signed.ts'
import { pageUser } from '../../../testing/page/page-user.ts'
import type { PictureRun } from '../../drawing/picture/moment.ts'
import { comparedRunTitle } from '../../store/pictures/compared-run-title.ts'
import { withCauses } from '../../store/pictures/experiment-focus.ts'
import { pictureRuns } from '../../store/pictures/step-focus.ts'
import { lanesOfTimeline } from './lanes.ts'
import { type TimelinePanel, type TimelineScene, timelineScenes } from './scene.ts'

const LAPTOP = { width: 1118, height: 370 }

async function runsOf(lesson: string, link: string): Promise<readonly PictureRun[]> {
  const { follow, state } = pageUser({ plays: false })
  await follow(signLink(`p.${lesson}@${libraryDocument(lesson).revision}${link}!tab=timeline`))
  return withCauses(state(), pictureRuns(state()))
}

const sceneOf = (runs: readonly PictureRun[], size = LAPTOP): TimelineScene =>
  timelineScenes()(runs, size, { tab: 'timeline', timeRange: null, unfolded: [] })

const panelOf = async (lesson: string, link: string): Promise<TimelinePanel> =>
  sceneOf(await runsOf(lesson, link)).panels[0]

const textsOf = ({ sketch }: TimelinePanel) =>
  sketch.shapes.filter((shape) => shape.type === 'text')

const barsOf = ({ rows }: TimelinePanel, row: string): string[] =>
  rows
    .find(({ name }) => name === row)
    .stack.spans.map(([span, , track]) => track.lookOf(span, span.end).label)

test('a write is named after the mark that asks for it, and not after one that ends the write before', async () => {
  const journal = await panelOf(
    'half-done-work',
    '~failAtMs=0~recovery=replay!do=150.231326ms:lose:C.client/send6/SEND.1!t=296354164!step=buffered!experiment=3',
  )
  expect(barsOf(journal, 'F').filter((label) => label.includes('disk'))).toEqual(
    Array(4).fill(expect.stringMatching(/^disk write/)),
  )
  const votes = await panelOf('two-phase-commit', '!page=participant-failure')
  expect(barsOf(votes, 'P2')).toContain('log PREPARED')
})

test('among close rows, no mark is labelled below its own, and no handle hides a label', async () => {
  const runs = await runsOf(
    'coordinator-in-doubt',
    '~crashPoint=after-one-decision~fanOut=parallel~participant=impatient!do=1.096266263s:isolate:P2!t=5870048400!step=timeout!experiment=3',
  )
  const scene = sceneOf(runs)
  const [panel] = scene.panels
  const aborts = textsOf(panel).filter(({ text }) => text === 'unilateral abort')
  const owners = aborts.map(({ at }) => panel.rows.find(({ y }) => y >= at[1] - 1).name)
  expect(owners.sort()).toEqual(['P2', 'P3'])
  expect(lanesOfTimeline(runs[0], scene)[0].hidesLabel(aborts[0].box)).toBe(true)
})

test('each participant’s forced write is drawn, however long the range is', async () => {
  const panel = await panelOf(
    'two-phase-commit',
    '~fanOut=parallel!do=76.924059ms:crash:C!do=78.5ms:crash:P3!do=1.1s:reboot:P3!t=1735098280!step=participant-failure!experiment=3',
  )
  for (const row of ['P1', 'P2', 'P3']) expect(barsOf(panel, row), row).toContain('log PREPARED')
})

test('a dropped message has its label, although its neighbours take the room for one', async () => {
  const runs = await runsOf(
    'optimistic-pages',
    '~rounds=1!do=379.34309ms:lose:F.files/send7/REPLY.1!t=840249728!step=test-and-set!experiment=3',
  )
  const unlabelled = [900, 950, 1000, 1050, 1100, 1150].filter((width) =>
    textsOf(sceneOf(runs, { width, height: 326 }).panels[0]).every(({ text }) => text !== 'SET C1'),
  )
  expect(unlabelled).toEqual([])
})

test('the SYNCs that a crashed member leaves unanswered are drawn, with the other’s answers', async () => {
  const panel = await panelOf(
    'ordered-multicast',
    '~happens=sequencer-crashes~letters=2~lossPercent=0~replicas=4!do=616.928077ms:crash:R2!t=50741680054!step=failure!experiment=3',
  )
  expect(textsOf(panel).map(({ text }) => text)).toEqual(
    expect.arrayContaining(['SYNC × 10', 'STATUS × 10', 'suspects R2']),
  )
  const syncs = panel.sketch.targets.filter(({ label, path }) => path && label === 'SYNC')
  expect(syncs[0].description).toMatch(/does not reach R2/)
  expect(textsOf(panel).map(({ text }) => text)).toContain(
    'Not drawn: INVITE from R4, which nobody has received',
  )
})

test('in a low chart, no label stands over the next write or on the next request', async () => {
  const runs = await runsOf(
    'half-done-work',
    '~failAtMs=0~recovery=replay!do=150.231326ms:lose:C.client/send6/SEND.1!t=296354164!step=buffered!experiment=3',
  )
  const seen = new Set<string>()
  for (const width of [800, 850, 900, 950, 1000])
    for (const height of [150, 170, 190]) {
      const { panels, x } = sceneOf(runs, { width, height })
      const { trace, unfolded } = runs[0].model
      const placesOf = (name: string): number[] => {
        const { at, end } = unfolded.all.findLast(({ label }) => label === name)
        return [x(trace.time(at)), x(trace.time(end))]
      }
      const [[debit], [from, to]] = [placesOf('debit on disk'), placesOf('HISTORY')]
      for (const { text, box } of textsOf(panels[0])) {
        const [left, right] = [box.x, box.x + box.width]
        seen.add(text)
        if (text === 'debit on disk') expect(left, `${width} × ${height}`).toBeLessThan(debit - 10)
        if (text === 'CREDIT') expect(right, `${width} × ${height}`).toBeLessThan((from + to) / 2)
      }
    }
  expect([...seen]).toEqual(expect.arrayContaining(['debit on disk', 'CREDIT']))
})

test('where a count means attempts, one message to each of two receivers has none', async () => {
  const runs = await runsOf(
    'coordinator-in-doubt',
    '~crashPoint=after-one-decision~fanOut=parallel~participant=impatient!do=1.096266263s:isolate:P2!do=5.8700484s:heal:cable!t=5870048400!step=timeout!experiment=3',
  )
  const [panel] = sceneOf(runs, { width: 850, height: 320 }).panels
  const commits = textsOf(panel).filter(({ text }) => text.startsWith('COMMIT'))
  expect(commits.map(({ text }) => text).sort()).toEqual(['COMMIT', 'COMMIT × 6'])
})

test('the write before a round has its bar, and so has one that fills a wait', async () => {
  const panel = await panelOf(
    'commit-bill',
    '~fanOut=parallel~participants=2~variant=presumed-commit!do=806.31011ms:crash:P2!do=838.810456ms:reboot:P2!t=917340382!step=presume!experiment=5',
  )
  expect(
    ['C', 'P1', 'P2'].flatMap((row) => barsOf(panel, row)).filter((label) => /^log/.test(label)),
  ).toEqual(['log COLLECTING', 'log COMMIT', 'log PREPARED', 'log PREPARED'])
  expect(barsOf(panel, 'P2').filter((label) => label.startsWith('disk write'))).toHaveLength(2)
})

test('Compare calls a dropped message as its arrow does', async () => {
  const { revision } = libraryDocument('half-done-work')
  const { follow, state } = pageUser({ plays: false })
  await follow(
    signLink(
      `p.half-done-work@${revision}~failAtMs=0~recovery=replay!do=150.231326ms:lose:C.client/send6/SEND.1!t=296354164!step=buffered!experiment=3`,
    ),
  )
  const { run, document } = state()
  const without = { ...run, inputs: { ...run.inputs, interventions: [] } }
  expect(comparedRunTitle(run, without, document)).toBe('CREDIT from C to F is lost')
})
