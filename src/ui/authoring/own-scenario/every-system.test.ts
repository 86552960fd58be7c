// @slow
// A text is a scenario in any system: it is stored, shared, replayed, saved and made into pages.
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { withoutMarks } from '../../../analysis/wording/marks.ts'
import { hasSandbox, runsShell } from '../../../scenario/document/by-hand.ts'
import { library, libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { decodeLink } from '../../../sharing/links/link.ts'
import { WITHOUT_NOTES } from '../../../sharing/links/students-steps.ts'
import { sampleOfLessons } from '../../../testing/harness/sweep-size.ts'
import { pageUser, textOf } from '../../../testing/page/page-user.ts'
import { scenarioTab } from '../../../testing/page/scenario-author.ts'
import { emptyBrowser } from '../../../testing/page/teacher-walk.ts'
import { recordsHash } from '../../../testing/release/corpus.ts'
import { ActionList } from '../../experimenting/sandbox/action-list.tsx'
import { press } from '../../experimenting/sandbox/pressing.ts'
import { openFile } from '../../site/loading/open-file.ts'
import { editAction } from '../../store/changes/action-edits.ts'
import { placeOf } from '../../store/modes/mode.ts'
import { startAgain } from '../../store/modes/places.ts'
import { actionsOf, progressWords } from '../../store/modes/replay.ts'
import { ownHosts } from '../../store/modes/shell.ts'
import { titleHere } from '../../store/own-scenario.ts'
import { advanceClock } from '../../store/playback/sandbox-clock.ts'
import { draftChallenge, finishDraft } from '../../store/story/annotating.ts'
import { newChallenge } from '../../teaching/annotate/new-challenge.ts'
import { FILES } from '../../teaching/share/files.ts'
import { linkToReplay, sharedLink } from '../../teaching/share/share-dialog.tsx'
import { studentsLesson } from '../../teaching/share/students-lesson.ts'
import { openStored } from './opening.ts'
import { ReplayCaption } from './replay-caption.tsx'
import { scenarioOfFile } from './scenario-file.ts'
import { SCENARIOS } from './stored-scenarios.ts'

beforeEach(() => emptyBrowser(vi.stubGlobal))
afterEach(() => vi.unstubAllGlobals())

async function author(text) {
  const tab = scenarioTab()
  await tab.write(text)
  return tab
}

async function student(link) {
  const user = pageUser()
  await user.follow(link)
  const next = async () => {
    await user.act((s) => s.storyStep(1))
    if (user.state().playing) await user.act(() => advanceClock(user.store, 1000))
  }
  const rows = () =>
    user
      .markup(ActionList)
      .match(/<tr.*?<\/tr>/g)
      .map((row) => textOf(row).trim().split(/\n+/).slice(0, 2).join(' · '))
  return { ...user, next, rows, caption: () => user.text(ReplayCaption).trim().split('\n') }
}

const pagesOf = async (state) =>
  decodeLink((await studentsLesson(state, WITHOUT_NOTES)).lessons[0].link.join('')).state.annotation
    .steps

/** A line that the lesson's Sandbox offers. */
async function firstLine(document) {
  const { open, act, store, state } = pageUser()
  await open(document, { entersSandbox: true })
  if (runsShell(document)) return `${ownHosts(state().run)[0]} pwd`
  await act(() => press(store, 0))
  const [{ target, text }] = state().inputs.interventions
  return `${target} ${text}`
}

const SYSTEMS = sampleOfLessons(library.filter(hasSandbox))

test.each(SYSTEMS.map(({ id }) => id))('a scenario in %s', async (id) => {
  const line = await firstLine(libraryDocument(id))
  const text = `title <b>Mine\nsystem ${id}\ncaption Look.\n${line}\ncaption It is **done.`
  const { state } = await author(text)
  const facts = ({ run, cursor, ownScenario, mode }) => [
    recordsHash(run.summary.fingerprint),
    cursor.time,
    ownScenario.text,
    mode.kind,
  ]
  const [made, file] = [facts(state()), await (await FILES.json(state())).text()]
  const again = scenarioTab({ plays: false })
  await again.finish(openStored(again.store, state().ownScenario.id))
  expect(facts(again.state())).toEqual(made)

  emptyBrowser(vi.stubGlobal)
  const reader = await student(linkToReplay(state()))
  expect([titleHere(reader.state()), ...reader.rows()]).toEqual(['<b>Mine', `${line} · to come`])
  await reader.next()
  expect(reader.state().cursor.time).toBe(state().cursor.time)
  const [, result] = reader.rows()[0].split(' · ')
  expect(result).not.toMatch(/^(to come|asked)$/)
  expect(reader.caption().slice(0, 2)).toEqual(['It is **done.', `${line} → ${result}`])
  expect(SCENARIOS.latest().entries).toEqual([])

  await again.finish(openFile(again.store, libraryDocument, { name: 'a.json', text: file }))
  expect(facts(again.state())).toEqual(made)

  const [first, page] = await pagesOf(state())
  expect([first.title, first.text, page.title]).toEqual(['<b>Mine', 'Look.', line])
  expect(withoutMarks(page.text)).toContain(`It is **done.\n`)
  expect(withoutMarks(page.text)).toContain(result)
})

const LOST_REPLY = `title A lost reply
system lost-reply
set duplicateTable=off
A add 5
caption A asks.
drop REPLY from S to A
caption The reply is lost.
drop NOTHING
A get
meanwhile crash S
wait 20 ms
caption Nobody answers.`

test('a replay tells every action of an instant, the results that follow, and the captions', async () => {
  const { state, next, caption, rows } = await student(
    linkToReplay((await author(LOST_REPLY)).state()),
  )
  const told = []
  for (let i = 0; i < 3; i++) {
    await next()
    told.push([progressWords(state()), ...caption()])
  }
  expect(told).toEqual([
    ['1 of 4', 'A asks.', expect.stringMatching(/^A add 5 → /)],
    [
      '2 of 4',
      'The reply is lost.',
      'A add 5 → 110 (executed twice)',
      'drop REPLY from S to A → lost',
      'drop NOTHING → does not occur',
    ],
    ['4 of 4', 'Nobody answers.', expect.stringMatching(/^A get → /), 'crash S → done'],
  ])
  expect(rows()).toHaveLength(6)
})

test('a student’s changes are listed among the lines, and Start again takes them back', async () => {
  const link = linkToReplay((await author(LOST_REPLY)).state())
  const { state, store, act, next, rows } = await student(link)
  const given = rows()
  await act(() => editAction(store, actionsOf(state()).at(-1)))
  for (let i = 0; i < 3; i++) await next()
  await act((s) => s.intervene({ time: s.cursor.time + 1, action: 'crash', target: 'A' }))
  expect(rows().map((row) => row.split(' · ')[0])).toEqual([
    ...['A add 5', 'drop REPLY from S to A', 'drop NOTHING', 'A get'],
    ...['crash A', 'wait 20 ms'],
  ])
  await act(() => startAgain(store))
  expect([rows(), progressWords(state())]).toEqual([given, '0 of 4'])
})

test('without its actions, the link has the author’s values and words, and no line', async () => {
  const { state } = await student(
    sharedLink((await author(LOST_REPLY)).state(), true, WITHOUT_NOTES),
  )
  expect(state()).toMatchObject({
    mode: { kind: 'operations' },
    inputs: { parameters: { duplicateTable: 'off' }, interventions: [] },
  })
  expect(state().ownScenario).toEqual({ title: 'A lost reply', instructions: '' })
})

test('“What if?” and a challenge begin from the scenario, and leave it as it is', async () => {
  const { state, store, act } = await author(LOST_REPLY)
  const [stored, actions] = [SCENARIOS.latest().entries, actionsOf(state())]
  await act((s) => s.visit('map'))
  expect([placeOf(state()), titleHere(state()), actionsOf(state())]).toEqual([
    'map',
    'A lost reply',
    actions,
  ])
  await act((s) => s.visit('sandbox'))
  await act((s) => draftChallenge(store, { ...newChallenge(s), goal: 'Execute it twice.' }))
  await act(() => finishDraft(store))
  expect([state().notice, state().mode.kind]).toEqual([null, 'challenge'])
  expect(SCENARIOS.latest().entries).toEqual(stored)
})

test('a file stays a scenario when its lesson is rewritten', async () => {
  const { state } = await author(LOST_REPLY)
  const json = await (await FILES.json(state())).text()
  const lesson = { ...state().document, subtitle: 'Rewritten', challenges: [] }
  expect(scenarioOfFile(JSON.parse(json), json, lesson).ownScenario.text).toBe(LOST_REPLY)
})

test('a file of another revision opens with its text, and offers the saved run', async () => {
  const text = `${LOST_REPLY}\ncompare duplicateTable=volatile`
  const tab = await author(text)
  const document = { ...tab.state().document, revision: tab.state().document.revision + 1 }
  const json = await (await FILES.json({ ...tab.state(), document })).text()
  const { store, state, finish, act } = scenarioTab()
  await finish(openFile(store, libraryDocument, { name: 'a.json', text: json }))
  expect([state().ownScenario?.text, actionsOf(state())]).toEqual([text, actionsOf(tab.state())])
  expect(state().other.inputs.parameters.duplicateTable).toBe('volatile')
  expect(state().notice.sentence).toContain('the run may have changed')
  await act((s) => s.notice.action.run())
  expect([state().ownScenario, state().notice]).toEqual([null, null])
  expect(state().document.revision).toBe(document.revision)
})

const openText = async (name, text) => {
  const tab = scenarioTab({ plays: false })
  await tab.finish(openFile(tab.store, libraryDocument, { name, text }))
  return tab.state()
}

test('a text file opens under any name, and is stored once with its comments', async () => {
  const text = `# Mine\n${LOST_REPLY}\n`
  for (const name of ['notes.yaml', 'Makefile'])
    expect((await openText(name, text.replaceAll('\n', '\r\n'))).ownScenario.text).toBe(text)
  expect(SCENARIOS.latest().entries.map(({ title }) => title)).toEqual(['A lost reply'])
})

test('a text file with a mistake names its line, and opens unless its system is unknown', async () => {
  const wrong = await openText('a.txt', 'system lost-reply\nA ad 5')
  expect(wrong.notice.sentence).toMatch(/^a.txt is open, but it cannot run yet. Line 2: .*add/)
  expect([wrong.ownScenario.text, actionsOf(wrong)]).toEqual(['system lost-reply\nA ad 5', []])
  const unknown = await openText('a.txt', 'system lost-replies\nA add 5')
  expect(unknown.notice.sentence).toMatch(/^a.txt cannot be opened. Line 1: .*lost-reply/)
})
