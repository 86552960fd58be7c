// @slow
// A label or a number on the Timeline claims no other time or order than the run's.
import { expect, test } from 'vitest'
import { withSubject } from '../../../analysis/lesson/subject.ts'
import { sum } from '../../../base/arithmetic.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { signLink } from '../../../sharing/links/signed.ts'
import { slidesOf } from '../../../testing/library/slides.ts'
import { pageUser } from '../../../testing/page/page-user.ts'
import { placeCauses } from '../../drawing/picture/cause-places.ts'
import type { PictureRun } from '../../drawing/picture/moment.ts'
import { overlap, Sketch } from '../../drawing/picture/sketch.ts'
import { linkedViewpoint } from '../../store/links/viewpoint.ts'
import { withCauses } from '../../store/pictures/experiment-focus.ts'
import { pictureRuns } from '../../store/pictures/step-focus.ts'
import { type TimelinePanel, type TimelineScene, timelineScenes } from './scene.ts'
import { labelStretches } from './stretch-labels.ts'

const FIT_RUN = { from: 0, to: 1, fitsRun: true }
const LAPTOP = { width: 1118, height: 350 }

async function runsAfter(
  lesson: string,
  fault: string,
  time: number,
): Promise<readonly PictureRun[]> {
  const { follow, state } = pageUser({ plays: false })
  const { revision } = libraryDocument(lesson)
  await follow(signLink(`p.${lesson}@${revision}!do=${fault}!t=${time}!tab=timeline`))
  return withCauses(state(), pictureRuns(state()))
}

const sceneOf = (runs: readonly PictureRun[], size = LAPTOP, timeRange = FIT_RUN): TimelineScene =>
  timelineScenes()(runs, size, { tab: 'timeline', timeRange, unfolded: [] })

const textsOf = ({ sketch }: TimelinePanel) =>
  sketch.shapes.filter((shape) => shape.type === 'text').sort((a, b) => a.box.x - b.box.x)

function textsInRow(panel: TimelinePanel, row: string): ReturnType<typeof textsOf> {
  const { y } = panel.rows.find(({ name }) => name === row)
  return textsOf(panel).filter(({ at, text }) => at[1] === y && text !== row)
}

test('no arrow dates a commit at the time when a participant hears of it', async () => {
  const runs = await runsAfter('two-phase-commit', '138ms:crash:P2', 770024659)
  const [{ model }] = runs
  for (let width = 350; width <= 1150; width += 50) {
    const { panels, x } = sceneOf(runs, { ...LAPTOP, width })
    const tick = x(model.trace.time(model.bars()[0].commitPoint))
    const labels = textsInRow(panels[0], 'T1')
    expect(labels.at(-1).text).toMatch(/committed at C|P2 still in doubt/)
    for (const { text, box } of labels.filter(({ text }) => /committed.*→/.test(text)))
      expect(box.x + box.width, text).toBeLessThan(tick)
  }
})

test('after the sequencer’s crash, the views keep their words and no delivery is silently left out', async () => {
  const runs = await runsAfter('ordered-multicast', '2.451s:crash:R1', 18620306699)
  for (let width = 380; width <= 460; width += 10) {
    const views = textsInRow(sceneOf(runs, { width, height: 290 }).panels[0], 'Replicas')
    expect(views.map(({ text }) => text).join(), `${width} px`).toMatch(/R1–R5.*R1 is down.*R2–R5/)
  }
  const [panel] = sceneOf(runs).panels
  const readings = panel.rows
    .filter(({ node }) => node)
    .map(({ y, height }) =>
      textsOf(panel)
        .filter(({ at, text }) => text.startsWith('deliver') && at[1] < y && at[1] > y - height)
        .flatMap(({ text }) => text.match(/[AB]\d|…/g))
        .join(''),
    )
    .filter(Boolean)
  expect(readings.length).toBeGreaterThan(2)
  for (const reading of readings)
    expect('A1A2B1B2A3B3').toMatch(new RegExp(`${reading.replaceAll('…', '.+')}$`))
})

test('Fit run reaches the cursor, and a crash before the range has no number', async () => {
  const runs = await runsAfter('one-machine-image', '3.02s:crash:F1', 13035112000)
  const [{ causes, model, cursor }] = runs
  const [whole, command] = [FIT_RUN, null].map((range) => sceneOf(runs, LAPTOP, range))
  const hasCrash = ({ panels }: TimelineScene): boolean =>
    placeCauses(panels, causes, model).some(({ cause }) => cause.isFault)
  expect(whole.range.to).toBeGreaterThan(cursor.time)
  expect(command.range.from).toBeGreaterThan(3.02e9)
  expect([whole, command].map(hasCrash)).toEqual([true, false])
})

test('no label of the first machine covers the group’s bar', async () => {
  const [panel] = sceneOf(await runsAfter('job-as-a-group', '83ms:crash:W2', 3829481592)).panels
  const own = textsInRow(panel, 'Job’s group')
  const stretches = panel.sketch.targets.filter(({ bar }) => bar?.owner === 'Job’s group')
  expect(stretches).not.toEqual([])
  expect(
    textsOf(panel)
      .filter((each) => !own.includes(each) && stretches.some(({ box }) => overlap(box, each.box)))
      .map(({ text }) => text),
  ).toEqual([])
})

test('questions to a crashed coordinator are drawn once, with a true count, unless the chart is to scale', async () => {
  const runs = await runsAfter('two-phase-commit', '93ms:crash:C', 1061922247)
  const draw = (isToScale: boolean): TimelineScene =>
    timelineScenes()(runs, LAPTOP, { tab: 'timeline', timeRange: FIT_RUN, unfolded: [], isToScale })
  const { axis, panels, x } = draw(false)
  const { trace, unfolded } = withSubject(runs[0].model, runs[0].step.show)
  const questions = unfolded.all.filter(
    ({ label, at }) => label === 'DECISION?' && trace.time(at) <= runs[0].cursor.time,
  )
  const first = questions.filter(({ at }) => !axis.repeats.has(at))
  expect(first.map(({ node }) => node.name).sort()).toEqual(['P1', 'P2'])
  const texts = textsOf(panels[0]).map(({ text }) => text)
  expect(texts.filter((text) => text.startsWith('DECISION?'))).toEqual(
    Array(2).fill(`DECISION? × ${questions.length / 2}`),
  )
  expect(texts).toContain('not to scale')
  expect(texts).not.toContain('host down')
  for (const { at, end } of first)
    expect(x(trace.time(end)) - x(trace.time(at))).toBeGreaterThan(15)
  expect(textsOf(draw(true).panels[0]).map(({ text }) => text)).not.toContain('not to scale')
})

test('after a crash in a ring, a narrow chart names the new ring’s messages, and leaves out the routine', async () => {
  const runs = await runsAfter('token-site', '55ms:crash:R1', 2153962875)
  const [panel] = sceneOf(runs, { width: 700, height: 700 }, null).panels
  const texts = textsOf(panel).map(({ text }) => text)
  expect(texts.join('|')).toMatch(/DATA \w+, ….*REFORM.*NEW-LIST/)
  expect(texts.filter((text) => /^(Ethernet|2 known)/.test(text))).toEqual([])
})

test('a message that arrives just as its sender crashes is drawn', async () => {
  const { follow, state } = pageUser({ plays: false })
  const { revision } = libraryDocument('two-phase-commit')
  const faults = 'do=78.5ms:crash:P3!do=1.1s:reboot:P3!do=1.134740478s:crash:C'
  await follow(
    signLink(
      `p.two-phase-commit@${revision}~fanOut=parallel!${faults}!t=1753537458!step=participant-failure!experiment=2`,
    ),
  )
  const [{ sketch }] = sceneOf(pictureRuns(state()), LAPTOP, null).panels
  expect(sketch.targets.filter(({ path }) => path).map(({ label }) => label)).toContain('COMMITTED')
})

test('a request is drawn in full if its answer is, however many attempts came before', async () => {
  const runs = await runsAfter(
    'name-lookup',
    '1.103208224s:lose:O.mover/send2/SEND.1@F2',
    1724562964,
  )
  const { axis } = sceneOf(runs, LAPTOP, null)
  const items = withSubject(runs[0].model, runs[0].step.show).unfolded.all
  const answers = items.filter(({ at, request }) => request !== undefined && !axis.repeats.has(at))
  expect(items.some(({ at, label }) => label.startsWith('LOOKUP') && axis.repeats.has(at))).toBe(
    true,
  )
  expect(answers.map(({ label }) => label)).toContain('FOUND')
  expect(answers.filter(({ request }) => axis.repeats.has(request))).toEqual([])
})

test('To scale and a zoom survive in a link', async () => {
  const { follow, state } = pageUser({ plays: false })
  const { revision } = libraryDocument('two-phase-commit')
  await follow(
    signLink(
      `p.two-phase-commit@${revision}!t=9000!tab=timeline!range=5-9000!magnify=2.5!axis=time`,
    ),
  )
  expect(linkedViewpoint(state())).toMatchObject({
    timelineAxis: 'time',
    timeRange: { from: 5, to: 9000, magnification: 2.5 },
  })
})

test('an omitted row returns for a miss that upright arrows hide, and for a highlight that only it can show', async () => {
  const rowsOf = (runs: readonly PictureRun[], isToScale = false): string[] =>
    timelineScenes()(
      runs,
      { ...LAPTOP, height: 600 },
      {
        tab: 'timeline',
        timeRange: FIT_RUN,
        unfolded: [],
        omitted: ['multicast', 'network'],
        isToScale,
      },
    )
      .panels[0].rows.map(({ name }) => name)
      .filter((name) => /Multicast|Ethernet/.test(name))
  const [{ runs }] = (await slidesOf(libraryDocument('job-as-a-group'))).filter(
    ({ name }) => name === 'suspend',
  )
  const withHighlight = (pattern: string): PictureRun[] => [
    { ...runs[0], step: { ...runs[0].step, highlight: [pattern], reserved: undefined } },
  ]
  expect(rowsOf(runs)).toEqual([])
  expect(rowsOf(withHighlight('Ethernet: SUSPEND'))).toEqual(['Ethernet'])
  const missed = await runsAfter('job-as-a-group', '79ms:isolate:W2', 2e9)
  expect([rowsOf(missed, true), rowsOf(missed)]).toEqual([['Multicast'], []])
})

test('neighbouring stretches that have room only for the same words say them once', () => {
  const said = (widths: readonly number[]): string[] => {
    const sketch = new Sketch(1000, 22)
    const stretches = widths.map((width, i) => ({
      at: i,
      tone: 'reply' as const,
      words: [`committed at D; ${['P1, P2, P3', 'P2, P3', 'P3'][i]} in doubt`, 'committed at D'],
      box: { x: sum(widths.slice(0, i)), y: 0, width, height: 22 },
    }))
    labelStretches(sketch, stretches, {
      name: undefined,
      lastResorts: [],
      groupNames: [],
      room: undefined,
    })
    return sketch.shapes.filter((shape) => shape.type === 'text').map(({ text }) => text)
  }
  expect(said([120, 40, 120])).toEqual(['committed at D'])
  expect(said([60, 60, 400])).toEqual(['committed at D', 'committed at D; P3 in doubt'])
})

test('a partition’s bar calls a machine as its row does', async () => {
  const [panel] = sceneOf(await runsAfter('intentions-list', '1.533s:isolate:A', 2.2e9)).panels
  expect(textsInRow(panel, 'Partition').map(({ text }) => text)).toEqual(['Client cut off'])
})
