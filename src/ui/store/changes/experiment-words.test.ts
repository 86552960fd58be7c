// @slow
// What the side column and the menus say before and after a change to a lesson's run.
import { expect, test } from 'vitest'
import { HOST_LIMITS, loadDocument } from '../../../scenario/document/loading/load.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { fixtureDocument } from '../../../testing/fixtures/scenarios.ts'
import { pageUser, userOf } from '../../../testing/page/page-user.ts'
import { Numbers } from '../../lesson/story/numbers.tsx'
import { linkOf } from '../links/link.ts'
import { isAsking } from '../story/questions.ts'
import { isAtResult } from './experiment.ts'
import { undoChanges } from './parameter-actions.ts'

const commit = libraryDocument('two-phase-commit')
const atStep = (lesson, step) => userOf(lesson, { page: { step } })

test('a question offers its suggestion with the answer', async () => {
  const { act, column } = await atStep(commit.id, 'end')
  const [reboot] = commit.story.find(({ id }) => id === 'end').suggestions
  expect(column()).toContain('What do the participants do?')
  expect(column()).not.toContain(reboot.label)
  await act((s) => s.storyStep(1))
  expect(column()).toContain(reboot.label)
  await act((s) => s.applySuggestion(reboot))
  expect(column()).toContain('C restarts')
})

test('a fault replaces the step with its outcome, also after a reload', async () => {
  const sender = await atStep(commit.id, 'instant')
  const [crash] = commit.story.find(({ id }) => id === 'instant').suggestions
  await sender.act((s) => s.applySuggestion(crash))
  const link = linkOf(sender.state())
  expect(link).toMatch(/!experiment=[2-9]/)
  const recipient = pageUser()
  await recipient.follow(link)
  const { title, lesson } = commit.outcomes.find((each) => /blocks/.test(each.title))
  for (const { column } of [sender, recipient]) {
    expect(column()).toContain(title)
    expect(column()).toContain(libraryDocument(lesson).title)
  }
})

test('a case and its fold come only with the last step of an experiment', async () => {
  const { act, column, fault, state } = await atStep(commit.id, 'instant')
  await fault('crash', 'P2')
  const count = state().mode.experiment.explanation.steps.length
  expect(column()).toContain('Your experiment · Result')
  expect(column()).toContain('What happens in this run')
  await act((s) => s.storyStep(-1))
  expect(column()).toContain(`${count - 1} of ${count}`)
  expect(column()).not.toContain('What happens in this run')
})

test('when presenting, a thing to try ends on before and after, and can be undone', async () => {
  const lesson = libraryDocument('program-load')
  const { state, act, column } = await userOf(lesson.id)
  await act((s) => s.present(true))
  await act((s) => s.applySuggestion(lesson.suggestions[0]))
  for (let press = 0; press < 8 && !isAtResult(state()); press++) await act((s) => s.storyStep(1))
  expect(column()).toContain('W’s program load takes 135 ms instead of 34 ms.')
  await act((s) => s.undo())
  expect(column()).toContain(lesson.story[0].title)
})

test('a parameter stays through the steps, or the page says why not', async () => {
  const { store, state, act, column, picture } = await atStep(commit.id, 'instant')
  expect(column()).toContain('Every vote is YES')
  await act((s) => s.setParameter('participants', 5))
  expect(picture()).toContain('P5')
  expect(column()).not.toContain('Every vote is YES')
  await act((s) => s.storyStep(-1))
  expect(column()).toContain('With Participants: 5')
  expect(picture()).toContain('P5')
  for (let press = 0; press < 8 && !isAsking(state()); press++) await act((s) => s.storyStep(1))
  expect(column()).toContain('Shown without Participants: 5. The question')
  expect(picture()).not.toContain('P5')
  await act(() => undoChanges(store))
  expect(column()).not.toContain('Participants: 5')
})

test('an experiment on a step with two runs says which one it changes', async () => {
  const { column, fault } = await atStep('processor-pool', 'response')
  await fault('crash', 'P4')
  expect(column()).toContain('In the run “Private processors”')
})

test('a violation in a step’s second run is listed with that run’s title', async () => {
  const protocol = `
OK = param("ok", ["on", "off"]) == "on"
class Server(Node):
    def start(self):
        self.set_timer("work", 5)
        self.ok = True
    def on_work(self):
        self.ok = OK
@always
def is_ok():
    """The server is healthy"""
    return states(Server)[0].ok
run_for(20)
`
  const runs = [
    { id: 'good', title: 'Repaired' },
    { id: 'bad', title: 'Broken', overrides: { ok: 'off' } },
  ]
  const step = { id: 'both', title: 'Both', text: 'Text.', at: { ms: 5 }, run: 'good' }
  const story = [{ ...step, compare: { run: 'bad', at: step.at } }]
  const text = JSON.stringify({ title: 'Two runs', protocol, runs, story })
  const { document } = loadDocument(text, { hosts: HOST_LIMITS.file })
  const { open, column } = pageUser()
  await open(document, { authored: true })
  expect(column()).toContain('Violated in “Broken”: The server is healthy')
})

test('reference values do not give away an open question', async () => {
  const { act, text, column } = await atStep('ethernet-under-load', 'first-frame')
  expect(column()).toContain('How much of the 10 Mb/s')
  expect(text(Numbers)).toContain('Hidden until you predict.')
  expect(column() + text(Numbers)).not.toMatch(/9\.5[78]/)
  await act((s) => s.reveal())
  expect(column() + text(Numbers)).toMatch(/9\.5[78]/)
})

test('a station’s backoff cannot be chosen once it does not back off any more', async () => {
  const { open, act, menu } = pageUser()
  await open(fixtureDocument('ethernet-collision'), { authored: true })
  await act((s) => s.toEnd())
  expect(menu('S1', true)).toContainEqual(
    expect.stringContaining('S1 does not back off after this moment'),
  )
})
