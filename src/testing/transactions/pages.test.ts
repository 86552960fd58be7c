// @slow
/** The bars of transactions on the lessons' own pages, in a teacher's steps, and in the whole system. */

import { expect, test } from 'vitest'
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import type { ChosenRange } from '../../sharing/links/chosen-range.ts'
import { signLink } from '../../sharing/links/signed.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import type { PictureRun } from '../../ui/drawing/picture/moment.ts'
import type { Sketch, Target } from '../../ui/drawing/picture/sketch.ts'
import { answerHere, isAtTakeaway } from '../../ui/store/modes/mode.ts'
import { pictureRuns } from '../../ui/store/pictures/step-focus.ts'
import { isAsking } from '../../ui/store/story/questions.ts'
import { Overview } from '../../ui/views/timeline/overview.tsx'
import { timelineScenes } from '../../ui/views/timeline/scene.ts'
import { highlightProblem } from '../../ui/views/timeline/unmatched-highlights.ts'
import { slidesOf } from '../library/slides.ts'
import { testPage } from '../page/page.ts'
import { pageUser, textOf } from '../page/page-user.ts'
import { trial } from '../runs/trial.ts'
import { logEntries } from './distributed-attempts.ts'
import { upTo } from './expected.ts'

const OUTCOME = /· (committed|aborted|blocked|undone|ends)/
/** A site's own commit stands on its lane, so a bar may repeat it during a question. */
const AT_ONE_SITE = /^T1 · committed at (\w+)$/

const pageLink = (id: string, page: string): string =>
  signLink(`p.${id}@${libraryDocument(id).revision}${page}`)

const FIT_RUN = { from: 0, to: 1, fitsRun: true }

const textsIn = ({ shapes }: Sketch): string[] =>
  shapes.flatMap((shape) => (shape.type === 'text' ? shape.text : []))

const sketchesOf = (
  runs: readonly PictureRun[],
  width = 1000,
  timeRange: ChosenRange | null = null,
): Sketch[] =>
  timelineScenes()(
    runs,
    { width, height: 460 },
    { tab: 'timeline', timeRange, unfolded: [] },
  ).panels.map(({ sketch }) => sketch)

const stretchesIn = ({ targets }: Sketch): Target[] =>
  targets.filter(({ bar }) => /T\d|Transaction/.test(bar?.owner))

const hasTick = ({ shapes }: Sketch): boolean =>
  shapes.some((shape) => shape.type === 'rect' && shape.fill === 'ink' && shape.box.width === 4)

test.each([
  'two-phase-commit',
  'coordinator-in-doubt',
  'sweep-after-crash',
  'intentions-list',
  'half-done-work',
])('in %s, outcomes and ticks wait for Reveal', async (id) => {
  const { state, act, open } = testPage()
  await open(libraryDocument(id))
  const [asked, answered]: string[][] = [[], []]
  for (let presses = 0; !isAtTakeaway(state()); presses++) {
    expect(presses).toBeLessThan(40)
    const sketches = sketchesOf(pictureRuns(state()))
    const labels = sketches.flatMap(stretchesIn).map(({ label }) => label)
    if (isAsking(state())) {
      const [{ model, cursor }] = pictureRuns(state())
      const isOnLane = (label: string): boolean =>
        !!model.cards
          .find(({ name }) => name === AT_ONE_SITE.exec(label)?.[1])
          ?.statuses.some(({ at, text }) => text === 'committed' && at < model.trace.prefix(cursor))
      const isFlagSet = model.unfolded.all.some(
        ({ at, label }) => label === 'set flag' && at < model.trace.prefix(cursor),
      )
      const isStated = (label: string): boolean =>
        isOnLane(label) || (isFlagSet && label === 'T1 · committed')
      if (isFlagSet) expect(labels).not.toContain('T1 · shown after Reveal')
      asked.push(...labels.filter((label) => !isStated(label)))
      expect(sketches.some(hasTick)).toBe(false)
    } else if (answerHere(state())) answered.push(...labels)
    await act((now) => (isAsking(now) ? now.reveal() : now.storyStep(1)))
  }
  expect(asked.join()).toMatch(/is down|crashed|after Reveal/)
  expect(asked.join()).not.toMatch(OUTCOME)
  expect(answered.join()).toMatch(OUTCOME)
})

test('a question does not withhold a commit that its picture states, and has no overview', async () => {
  const { state, follow, markup } = pageUser()
  await follow(pageLink('commit-bill', '!page=presume!question=presumed-commit'))
  expect(isAsking(state())).toBe(true)
  const labels = sketchesOf(pictureRuns(state())).map((each) => stretchesIn(each).at(-1).label)
  expect(labels).toEqual(['T1 · committed at C', 'T1 · committed at C'])
  const [{ model }] = pictureRuns(state())
  const strip = { model, range: { from: 0, to: 1e6 }, end: 1e9, left: 0, width: 300 }
  expect(markup(Overview, strip)).toBe('')
})

test('the Diagram’s band has the words of the bar once a crash has cut its phase short', async () => {
  const { follow, picture } = pageUser()
  await follow(pageLink('two-phase-commit', '!page=end!question=blocking!answer=shown'))
  expect(textOf(picture())).toMatch(/T1 · blocked: C is down/)
  await follow(pageLink('coordinator-in-doubt', '!page=timeout!question=unilateral'))
  expect(textOf(picture())).not.toMatch(/blocked|T1 · .*in doubt/)
})

test.each([
  ['two-phase-commit', 'answer to blocking', 'Transaction: T1 at P1, P2, P3 · deciding'],
  ['intentions-list', 'cut', 'T1 · ends in a crash'],
  ['nested-transactions', 'takeaway', 'Transaction: * ends in provisional commit'],
])('a stored step of %s finds a bar by its former words', async (id, name, label) => {
  const slides = await slidesOf(libraryDocument(id))
  const [{ model, step }] = slides.find((slide) => slide.name === name).runs
  expect(highlightProblem(model, { ...step, highlight: [label] }, 'timeline')).toBeNull()
  expect(
    highlightProblem(model, { ...step, highlight: ['T1 * inconsistent'] }, 'timeline'),
  ).not.toBeNull()
})

test.each([
  ['two-phase-commit', 'answer to restart', 'committed at C; P3 in doubt'],
  ['intentions-list', 'answer to relative', 'redoing'],
])('in %s, a long stretch keeps its own words beside short ones', async (id, name, words) => {
  const { runs } = (await slidesOf(libraryDocument(id))).find((slide) => slide.name === name)
  expect(textsIn(sketchesOf(runs, 1000, FIT_RUN)[0]).join()).toContain(words)
})

test('Fit run leaves out the inquiries that are still to come', async () => {
  const inputs = { interventions: [parseFault('115ms:isolate:P3')] }
  const model = await loadLessonModel(
    trial(libraryDocument('two-phase-commit'), inputs, 'everything', { untilNs: 30e9 }),
  )
  const runs = [{ model, cursor: { time: 2.5e9, ordinal: -1 } }]
  const { range } = timelineScenes()(
    runs,
    { width: 1000, height: 460 },
    { tab: 'timeline', timeRange: FIT_RUN, unfolded: [] },
  )
  expect(range.to).toBeLessThan(5e9)
})

test('two compared runs both show their disk accesses, however little room they have', async () => {
  const { runs } = (await slidesOf(libraryDocument('commit-bill'))).find(
    ({ name }) => name === 'cheap-abort',
  )
  const seen = new Set<string>()
  for (let height = 300; height <= 600; height += 20) {
    const { panels } = timelineScenes()(
      runs,
      { width: 1000, height },
      { tab: 'timeline', timeRange: null, unfolded: [] },
    )
    const hasDisks = panels.map(({ rows }) =>
      rows.some(({ stack }) => stack?.spans?.some(([, , track]) => track !== stack.track)),
    )
    seen.add(hasDisks.join())
  }
  expect([...seen]).toEqual(['true,true'])
})

function sessionWith(...faults: string[]): Promise<LessonModel> {
  const document = libraryDocument('whole-system')
  const typed = { time: 39e6, action: 'type', target: 'W1', text: 'echo a > note' } as const
  const inputs = {
    parameters: document.sessionParameters,
    interventions: [typed, ...faults.map(parseFault)],
  }
  return loadLessonModel(trial(document, inputs, 'everything', { untilNs: 3e9 }))
}

test('a short bar of the whole system has a tick, and Look inside withholds its outcome during a question', async () => {
  const model = await sessionWith()
  const to = { time: 300e6, ordinal: -1 }
  const [sketch] = sketchesOf([{ model, cursor: to }], 1000, { from: 0, to: 1e9 })
  expect(stretchesIn(sketch)).toHaveLength(1)
  expect(hasTick(sketch)).toBe(true)
  for (const isQuestionOpen of [true, false]) {
    const step = { to, isQuestionOpen, show: { inside: 'transaction:W1.echo' } }
    const { label, bar } = sketchesOf([{ model, cursor: to, step }])
      .flatMap(stretchesIn)
      .at(-1)
    expect(bar.owner).toBe('T1')
    expect(label).toContain(isQuestionOpen ? 'after Reveal' : 'committed')
  }
})

test('the whole system’s bar follows the logs, if a machine crashes during or after any forced write', async () => {
  const { trace: usual } = await sessionWith()
  const crashes = logEntries(usual)
    .filter(({ word }) => word === 'prepared' || word === 'commit')
    .flatMap(({ index, host }) =>
      [...new Set(['W1', host])].map((victim) => [victim, usual.time(index) + 1000] as const),
    )
  const seen = new Set<string>()
  for (const [victim, crash] of crashes) {
    const fault = `${crash}ns:crash:${victim}`
    const model = await sessionWith(fault)
    const to = { time: crash + 60e6, ordinal: -1 }
    const last = model.trace.prefix(to) - 1
    const commits = logEntries(model.trace).filter(({ word }) => word === 'commit')
    const doubtingAt = (at: number): string =>
      ['F1', 'F2', 'F3']
        .filter((server) => !upTo(commits, at).some(({ host }) => host === server))
        .join(', ')
    const doubting = victim === 'W1' && doubtingAt(last)
    const undecided = victim === 'W1' ? 'blocked' : 'voting'
    const committed = doubting ? `committed at W1; ${doubting} in doubt` : 'commit'
    const word = upTo(commits, last).some(({ isOnDisk }) => isOnDisk) ? committed : undecided
    seen.add(word)
    for (const width of [1000, 390]) {
      const [sketch] = sketchesOf([{ model, cursor: to }], width)
      const stretches = stretchesIn(sketch)
      expect(new Set(stretches.map(({ bar }) => bar.first)).size, fault).toBe(1)
      expect(stretches.at(-1).label, fault).toContain(word)
      expect(textsIn(sketch).join(), fault).not.toMatch(/T1[^,]*✗/)
    }
    for (const { at, words } of model.bars()[0].stretches)
      if (words[0].endsWith('in doubt')) expect(words[0], fault).toContain(`; ${doubtingAt(at)} in`)
    const [asked] = sketchesOf([{ model, cursor: to, step: { to, isQuestionOpen: true } }])
    expect(stretchesIn(asked).at(-1).label, fault).toContain(
      word === 'voting' ? word : 'after Reveal',
    )
  }
  expect([...seen]).toEqual(
    expect.arrayContaining(['voting', 'blocked', 'commit', 'committed at W1; F1, F2, F3 in doubt']),
  )
})

test('the whole system’s bar goes on while a server that is cut off is in doubt', async () => {
  const { trace } = await sessionWith()
  const { index } = logEntries(trace).find(({ word }) => word === 'commit')
  const [{ stretches }] = (await sessionWith(`${trace.time(index) + 1000}ns:isolate:F1`)).bars()
  expect(stretches.at(-1).words).toEqual(['committed at W1; F1 in doubt'])
})
