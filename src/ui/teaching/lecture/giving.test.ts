// @slow
// What a lecturer, a class and a host's page get while a lecture is given or handed out. @isolated
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { activeSteps } from '../../../scenario/document/story/active-steps.ts'
import { TAKEAWAY } from '../../../scenario/document/story/pictures.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { checksum } from '../../../sharing/links/encoding.ts'
import { lecturePart } from '../../../sharing/links/lecture.ts'
import { checksumOfPage } from '../../../sharing/links/lecture-words.ts'
import { FakeBrowser } from '../../../testing/page/fake-browser.ts'
import { lecturer, startLink } from '../../../testing/page/lecturer.ts'
import { newStorage } from '../../../testing/page/storage.ts'
import { sceneOf } from '../../drawing/picture/scene.ts'
import { Address } from '../../store/links/address.ts'
import { pictureRuns } from '../../store/pictures/step-focus.ts'
import { pageText } from '../../store/story/page-text.ts'
import { EMPTY_CHOICE } from '../annotate/deciders.ts'
import { connectToHost } from '../embed/embed.ts'
import { cuesOf } from '../presenter/cues.ts'
import { followNextPage, hasNextPage, nextPage } from '../presenter/next-page.ts'
import { lessonWithOwnPages } from '../share/deck/deck-contents.ts'
import { lessonSlides } from '../share/deck/lesson-slides.ts'
import { PICTURE_SIZE } from '../share/deck/slide-picture.tsx'
import { Handout, Picture } from '../share/handout.tsx'
import { handoutSteps, omittedPages } from '../share/handout-steps.ts'
import { omittedFromFile, omittedFromPages } from '../share/omitted-work.ts'
import { LARGE_QR_MAX_LENGTH } from '../share/qr-code.tsx'
import { ShareDialog } from '../share/share-dialog.tsx'
import { unreadyPages } from '../share/unready-pages.tsx'
import { visitRun } from '../share/walk-lesson.ts'
import { followsSkippedPage } from './outline.ts'
import { pageOnScreen } from './outline-here.ts'
import { moveRow } from './row-edits.ts'

beforeEach(() => {
  vi.stubGlobal('localStorage', newStorage())
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

const SITE = 'https://example.org/'
const commit = libraryDocument('two-phase-commit')
const ids = activeSteps(commit).map(({ id }) => id)
const LESSON = lecturePart('Commit', startLink(commit.id))
const REPLY = lecturePart('Replies', startLink('lost-reply'))
const byHand = { parameters: { ...commit.byHand.values, byHand: 'on' } }
const SANDBOX = lecturePart('Sandbox', startLink(commit.id, {}, byHand))
const crash = { time: 60_000_000, action: 'crash', target: 'P2' }
const EXPERIMENT = lecturePart('Crash', startLink(commit.id, {}, { interventions: [crash] }))

/** `length` words that do not compress, on every page. */
const reworded = (length: number) => ({
  ...LESSON,
  skips: [ids[1]],
  words: [...ids, TAKEAWAY].map((page) => ({
    page,
    title: `My ${page}`,
    passages: [Array.from({ length }, (_, i) => checksum(`${page} ${i}`)).join(' ')],
    checksum: checksumOfPage(commit, page),
  })),
})

async function giving(lessons, index = 0, entry = 'first') {
  const user = lecturer()
  await user.finish(user.state().openLecture({ title: 'Week 7', lessons, index }, entry))
  return user
}

async function turnToPart(user, direction: 1 | -1, index: number): Promise<void> {
  for (let i = 0; i < 20 && user.state().lecture.index !== index; i++) await user.turn(direction)
  expect(user.state().lecture.index).toBe(index)
}

test.each([
  ['a Sandbox that Next has opened', SANDBOX, 0],
  ['a Sandbox that a link has opened', SANDBOX, 1],
  ['an experiment', EXPERIMENT, 1],
])('the changes in %s outlast Back, Next and a jump', async (_, part, start) => {
  const user = await giving([REPLY, part, LESSON], start, 'last')
  await user.act((s) => s.present(true))
  await turnToPart(user, 1, 1)
  const faults = () => user.state().inputs.interventions
  const given = faults()
  await user.fault('crash', 'P3')
  const changed = faults()
  expect(changed).toHaveLength(given.length + 1)
  for (const direction of [-1, 1, -1]) {
    await turnToPart(user, direction, 1 + direction)
    await turnToPart(user, -direction, 1)
    expect(faults()).toEqual(changed)
  }
  const rows = await user.rows()
  const own = rows.find(({ index }) => index === 1)
  for (const row of [rows.at(-1), own]) await user.jump(row)
  expect(faults()).toEqual(changed)
  await user.jump(own)
  expect(faults()).toEqual(given)
})

test.each([
  ['its lesson', 1, ids[2]],
  ['only its page, if the lesson is too long for it', 40, ids[0]],
])('a slide’s link has the lecturer’s words, and opens %s', async (_, length, afterNext) => {
  const user = await giving([reworded(length), REPLY])
  const [{ lesson }] = await user.walk()
  const slides = lessonSlides(lesson, SITE).filter(({ isTitle }) => !isTitle)
  const states = [...lesson.steps.flatMap(({ state, answer }) => [state, answer ?? []]), lesson.end]
  const student = lecturer()
  for (const [i, state] of [...states.flat().entries()].reverse()) {
    expect(slides[i].url.length).toBeLessThanOrEqual(LARGE_QR_MAX_LENGTH)
    await student.follow(new URL(slides[i].url).hash)
    const { title, caption } = pageText(state)
    expect(title).toMatch(/^My /)
    expect(pageText(student.state())).toMatchObject({ title, caption })
    expect(student.state().mode.kind).toBe(state.mode.kind)
  }
  await student.turn(1)
  expect(pageOnScreen(student.state())).toBe(afterNext)
})

test('past the limit of a QR code, Present’s code opens the page on screen, and says so', async () => {
  vi.stubGlobal('location', { href: SITE })
  for (const isTooLong of [false, true]) {
    const user = await giving([reworded(isTooLong ? 40 : 1), REPLY], 0, { page: ids[2] })
    await user.act((s) => s.present(true))
    const shown = user.markup(ShareDialog)
    expect(shown).toContain('The link as a QR code')
    expect(shown.includes('too long for a QR code')).toBe(isTooLong)
    const student = lecturer()
    await student.follow(/value="[^#"]*(#[^"]*)"/.exec(shown)[1].replaceAll('&amp;', '&'))
    expect(pageText(student.state()).title).toBe(`My ${ids[2]}`)
    expect(student.state().lecture.lessons).toHaveLength(isTooLong ? 1 : 2)
  }
})

test('a file’s steps are outlined as they are played, also after a move against the order of time', async () => {
  const { runs, whatIf, notes, rules, practice, ...plain } = libraryDocument('slow-or-dead')
  const story = [3, 1, 2].map((ms) => ({ id: `at-${ms}`, at: { ms }, title: 'A', text: 'Look.' }))
  const document = { ...plain, story, predictions: [], takeaway: { text: 'The end.' } }
  const user = lecturer()
  await user.open(document, { authored: true })
  async function expectOrder(order: string[]): Promise<void> {
    const rows = await user.rows()
    expect(rows.map(({ page }) => page)).toEqual(order)
    await user.jump(rows[0])
    for (const page of order) {
      expect(pageOnScreen(user.state())).toBe(page)
      await user.turn(1)
    }
  }
  await expectOrder(['at-1', 'at-2', 'at-3', TAKEAWAY])
  for (const place of [2, 1]) await user.edit(moveRow((await user.rows())[place].key, -1))
  await expectOrder(['at-3', 'at-1', 'at-2', TAKEAWAY])
})

const pictureOf = (state) => ({
  inputs: state.run.inputs,
  runs: pictureRuns(state).map(({ cursor, step }) => JSON.stringify({ cursor, step })),
})

test('at the end of a part, the presenter sees the next part’s page, and the class’s page does not simulate it', async () => {
  const one = (i: number) => ({ ...LESSON, from: ids[i], before: ids[i + 1] })
  const broken = lecturePart('Broken', startLink(commit.id).slice(0, -3))
  const lessons = [one(2), one(0), { ...REPLY, from: TAKEAWAY }, one(3), SANDBOX, one(1), broken]
  const user = await giving(lessons)
  onTestFinished(followNextPage(user.store))
  const start = vi.spyOn(user.state().runs, 'start')
  async function foretold() {
    for (let i = 0; i < 50 && !nextPage.getState().page; i++) await user.act(() => undefined)
    return nextPage.getState().page
  }
  for (const part of lessons.slice(1, -1)) {
    start.mockClear()
    const next = await foretold()
    const { nextTitle } = cuesOf(user.state(), next)
    expect(start).not.toHaveBeenCalled()
    expect(hasNextPage(user.state())).toBe(part !== SANDBOX)
    await turnToPart(user, 1, lessons.indexOf(part))
    expect(nextTitle).toBe(part === SANDBOX ? part.title : cuesOf(user.state()).title)
    if (part !== SANDBOX) expect(pictureOf(next)).toEqual(pictureOf(user.state()))
  }
  await foretold()
  expect(nextPage.getState()).toEqual({ page: null, hasFailed: true })
  expect(cuesOf(user.state()).nextTitle).toContain('Broken')
})

test.each([
  ['a step', 1, 'readOnly', 1],
  ['an experiment', 3, 'noVotes', 2],
])('a value that is set on %s in Present still ends after a reload', async (_, at, key, value) => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  const browser = new FakeBrowser(vi.stubGlobal)
  async function load() {
    const user = lecturer()
    await user.act(() => new Address(user.store, libraryDocument).start())
    await user.act((s) => s.present(true))
    return user
  }
  location.hash = startLink(commit.id)
  const before = await load()
  await before.jump((await before.rows())[at])
  const { inputs } = before.state()
  browser.send('click')
  await before.act((s) => s.setParameter(key, value))
  await before.act(() => vi.advanceTimersByTime(1000))
  const { state, act } = await load()
  expect(state().inputs.parameters[key]).toBe(value)
  await act((s) => s.resume())
  expect([pageOnScreen(state()), state().changes]).toEqual([ids[at], {}])
  expect(state().inputs.parameters[key]).toBe(inputs.parameters[key])
})

const setValue = (s) => s.setParameter('readOnly', 1)
const toSandbox = (s) => s.visit('sandbox')
const nothing = () => undefined

test.each([
  ['nothing', LESSON, nothing, /^$/, /^$/],
  ['a value', LESSON, setValue, /^The whole lecture’s .* your values/, /^$/],
  ['an edit', reworded(1), nothing, /^$/, /contain the lecture’s edits/],
  ['both', reworded(1), setValue, /^The slides .* your values/, /contain the lecture’s edits/],
  ['a lesson’s Sandbox', LESSON, toSandbox, /^The slides .* your Sandbox/, /^$/],
  ['an own Sandbox', SANDBOX, nothing, /only a link to a Sandbox/, /^$/],
  ['an own experiment', EXPERIMENT, nothing, /have this page as it was added/, /^$/],
])('in a lecture, Share says what it leaves out of %s', async (_, part, work, pages, file) => {
  const { state, act } = await giving([part])
  await act(work)
  expect(omittedFromPages(state())).toMatch(pages)
  expect(omittedFromFile(state())).toMatch(file)
})

test('a lesson’s slides have the own pages within it and after it, from each of them', async () => {
  const [start, rest] = [
    { ...LESSON, before: ids[2] },
    { ...LESSON, from: ids[2] },
  ]
  const own = [start, ownSteps(), SANDBOX, rest, EXPERIMENT]
  for (const index of own.keys()) {
    const { state } = await giving(
      [...own, REPLY, SANDBOX].map((part) => ({ ...part })),
      index,
    )
    expect(lessonWithOwnPages(state())).toEqual({ title: LESSON.title, lessons: own })
  }
  const { state } = await giving([REPLY, SANDBOX])
  expect(lessonWithOwnPages(state())).toBeNull()
})

const QUESTION = { text: 'Who?', choices: [{ text: 'C' }, { text: 'P1' }], correct: 1, because: '' }
const asking = (page: string, question: object = QUESTION) => ({
  ...{ page, question },
  checksum: checksumOfPage(commit, page),
})
const ownSteps = (question?: object, interventions: object[] = []) =>
  lecturePart(
    'Mine',
    startLink(commit.id, {
      annotation: {
        title: 'Mine',
        steps: [
          { time: 1e6, title: 'First', text: 'Look.', note: 'It is P1.', question },
          { time: 2e6, title: 'Last', text: 'Look again.' },
        ],
        takeaway: 'The end.',
        run: { switches: {}, seed: 1, interventions },
      },
    }),
  )
const asked = activeSteps(commit).flatMap(({ id, ask }) => (ask ? id : []))
const titleOf = (page: string): string => commit.story.find(({ id }) => id === page).title

/** What a deck and a handout without answers have of the lessons' parts. */
async function withoutAnswers(parts) {
  const user = await giving(parts)
  const lessons = (await user.walk(false)).map(({ lesson }) => lesson)
  const printed = { parts: { answers: false, notes: true, map: false }, maps: [], url: SITE }
  return {
    steps: lessons.flatMap((lesson) => handoutSteps(lesson, false)),
    omitted: lessons.flatMap((lesson) => omittedPages(lesson, false)),
    slides: lessons.flatMap((each) =>
      lessonSlides(each, SITE, false).filter((its) => !its.isTitle),
    ),
    paper: lessons.map((lesson) => user.text(Handout, { lesson, ...printed })).join(''),
    rows: (await user.rows()).filter(({ isSkipped }) => !isSkipped),
  }
}

const OWN_QUESTION = ownSteps({
  ...QUESTION,
  choices: QUESTION.choices.map(({ text }) => ({ ...EMPTY_CHOICE, text })),
})
const LIBRARY_PAGE = { ...LESSON, skips: asked, words: [{ ...asking(ids[0]), note: 'It is P1.' }] }

test.each([
  ['own steps', [OWN_QUESTION]],
  ['a library lesson', [LIBRARY_PAGE]],
  ['own steps before the library’s pages', [OWN_QUESTION, { ...LESSON, skips: asked }]],
  ['a library lesson before own steps', [LIBRARY_PAGE, ownSteps(undefined)]],
])('without answers, an own question in %s ends the deck and the handout', async (_, parts) => {
  const { omitted, slides, paper, rows } = await withoutAnswers(parts)
  expect(paper).toContain('Who?')
  expect(slides.map(({ title, notes }) => [title, notes])).toEqual([[rows[0].title, []]])
  expect(omitted).toHaveLength(rows.length - 1)
  expect(paper.match(/is left out, because/g)).toHaveLength(omitted.length)
  expect(paper).not.toContain('It is P1')
})

test.each([
  ['the same lesson', (from) => ({ ...LESSON, from })],
  ['another lesson', () => LESSON],
])('without answers, own steps before a question of %s stay', async (_, later) => {
  const first = { ...LESSON, before: ids[1], words: [asking(ids[0])] }
  const own = ownSteps(undefined, [crash])
  const { steps } = await withoutAnswers([first, own, later(ids[1])])
  expect(
    steps.slice(1, 3).map(({ state, answersStep }) => [pageText(state).title, answersStep]),
  ).toEqual([
    ['First', null],
    ['Last', null],
  ])
})

test('without answers, a question leaves out the later experiments on its scenario, and no other', async () => {
  const user = await giving([EXPERIMENT, OWN_QUESTION, EXPERIMENT, REPLY])
  const walked = await user.walk(false)
  expect(walked.map(({ isOmitted }) => Boolean(isOmitted))).toEqual([false, false, true, false])
  expect(walked[3].lesson.earlierQuestions).toBeUndefined()
})

test('without answers, each page that is left out is named, and blamed on the question that it follows', async () => {
  const [last, next] = [asked.at(-1), ids[ids.indexOf(asked.at(-1)) + 1]]
  const copy = { ...LESSON, from: last, before: next, words: [asking(last)] }
  const parts = [{ ...LESSON, before: next }, copy, { ...LESSON, from: next }]
  const { steps, omitted, slides, paper, rows } = await withoutAnswers(parts)
  const rules = ids.slice(-2).map(titleOf)
  expect(omitted).toEqual([
    ...rules.map((each) => `“${each}”`),
    `the takeaway of “${commit.title}”`,
  ])
  expect(slides).toHaveLength(rows.length - omitted.length)
  const blamed = steps.flatMap(({ answersStep }) => steps[answersStep - 1]?.state ?? [])
  expect(blamed.filter((state) => pageText(state).question)).toHaveLength(rules.length)
  expect(paper.match(/is left out, because/g)).toHaveLength(omitted.length)
})

test('Share names the pages that say Check or have an unfinished question', async () => {
  const unfinished = { ...QUESTION, correct: undefined }
  const stale = (page: string) => ({ page, title: 'Stale', checksum: 'old' })
  const words = [stale(ids[0]), stale(ids[1]), asking(ids[2], unfinished)]
  const user = await giving([{ ...LESSON, skips: [ids[0]], words }])
  const rows = await user.rows()
  expect(unreadyPages(rows)).toBe(
    `Marked Check, because the words may no longer fit the picture: page 1 (“Stale”). Given out without its question, which is unfinished: page 2 (“${titleOf(ids[2])}”).`,
  )
  expect(unreadyPages(rows.slice(3))).toBe('')
  expect(rows.filter((row) => followsSkippedPage(row, rows))).toEqual([rows[1]])
})

test('a printed history has no buttons', async () => {
  const user = await giving([EXPERIMENT])
  const [{ opening }] = await user.walk()
  const state = await user.finish(visitRun(opening, new AbortController().signal))
  const paper = user.text(Picture, { state })
  const { targets } = sceneOf(pictureRuns(state), undefined, PICTURE_SIZE).at(-1).sketch
  expect(targets.map(({ label }) => label)).toContain('‹ Earlier')
  expect(paper).toContain('P2')
  expect(paper).not.toContain('‹ Earlier')
})

test('an embed’s ready and goto count only the pages that are not skipped', async () => {
  const user = await giving([{ ...reworded(1), skips: ids.slice(0, 2) }])
  const [posted, listeners] = [[], []]
  const parent = { postMessage: (message) => posted.push(message) }
  vi.stubGlobal('parent', parent)
  vi.stubGlobal('addEventListener', (_, listener) => listeners.push(listener))
  await user.act(() => connectToHost(user.store))
  const shown = ids.slice(2)
  expect(posted).toMatchObject([
    { type: 'ready', steps: shown.map((id) => ({ id, title: `My ${id}` })) },
    { type: 'step', step: 1, id: shown[0] },
  ])
  async function answerTo(step) {
    const data = { namespace: 'one-machine', type: 'goto', step }
    posted.length = 0
    await user.act(() => listeners[0]({ source: parent, data }))
    return posted.at(-1)
  }
  expect(await answerTo(2)).toMatchObject({ type: 'step', step: 2, id: shown[1] })
  expect(await answerTo(shown[0])).toMatchObject({ type: 'step', step: 1, id: shown[0] })
  for (const step of [ids[1], shown.length + 1])
    expect((await answerTo(step)).message).toContain(`from 1 to ${shown.length}.`)
})
