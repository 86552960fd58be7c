// @slow
// “Why?” explains what was selected, and finds machines only where a decision or a bar names them in a field.
import { expect, test } from 'vitest'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { parseFault } from '../../../many-runs/search/mutants.ts'
import { HOST_LIMITS, loadDocument } from '../../../scenario/document/loading/load.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { knownNames } from '../../../scenario/runner/known.ts'
import { signLink } from '../../../sharing/links/signed.ts'
import { causesOf, runOf } from '../../../testing/library/explanation-tests.ts'
import { pageUser } from '../../../testing/page/page-user.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { PaneButtons } from '../../lesson/story/pane-buttons.tsx'
import { WhyPane } from '../../lesson/story/why-pane.tsx'
import { levelHere } from '../../store/inside/level-here.ts'
import { listHere, withCauses } from '../../store/pictures/experiment-focus.ts'
import { pictureRuns } from '../../store/pictures/step-focus.ts'

const { store, state, act, follow, text } = pageUser()
const model = (): LessonModel => lessonModelOf(state().run)
const visit = (id: string, rest: string): Promise<void> =>
  follow(signLink(`p.${id}@${libraryDocument(id).revision}${rest}`))

async function why(): Promise<string> {
  await act((s) => s.setPane('why'))
  return text(WhyPane)
}

/** Selects the first stretch with these words, as a click on the Timeline does. */
function selectStretch(words: RegExp): void {
  const { trace, bars } = model()
  const [{ name, stretches }] = bars()
  const { at } = stretches.find((each) => words.test(each.words[0]))
  store.setState({
    selection: { entity: trace.nameOf(trace.entity(at)), record: at },
    selectedBar: { title: name, name, at, end: trace.length },
  })
}

test('inside a transaction, it explains the selected vote, and the level stays open', async () => {
  await visit(
    'whole-system',
    '!t=4086698631!step=crash!answer=shown!sel=W1.coordinator/send7/REPLY.1!rec=24670!tab=timeline!inside=transaction:P1.cc!left=4086914231.9',
  )
  const { inside, selection } = state()
  expect(inside).toBe('transaction:P1.cc')
  const answer = await why()
  expect(state()).toMatchObject({ inside, selection })
  expect(answer).toMatch(/W1 receives YES from F2\.\s*$/)
  expect(answer).not.toMatch(/F3 commits|ACK/)
  expect(text(PaneButtons)).toContain(`Back to “${levelHere(state()).label}”`)
  expect(withCauses(state(), pictureRuns(state()))[0].causes).not.toEqual([])
})

test.each([
  [
    'two-phase-commit',
    '!page=participant-failure!question=restart!answer=shown',
    /^committed at C; P3 in doubt/,
    /P3 crashes/,
  ],
  ['two-phase-commit', '!page=end!question=blocking!answer=shown', /^blocked/, /C crashes/],
  [
    'coordinator-in-doubt',
    '!page=timeout!question=unilateral!answer=shown',
    /^committed at .*; aborted at/,
    /C commits.*C crashes.*P2 aborts/s,
  ],
])('in %s%s, it names the fault behind %s', async (id, page, words, fault) => {
  await visit(id, page)
  selectStretch(words)
  expect(await why()).toMatch(fault)
})

test('an experiment’s list names the message that a crash destroys at its sender', async () => {
  await visit(
    'half-done-work',
    '~failAtMs=0~recovery=replay!do=152.332625ms:crash:F!t=752507192!step=buffered!experiment=3',
  )
  const [crash, loss] = listHere(state()).map(({ sentence }) => sentence)
  expect(crash).toMatch(/^F crashes/)
  expect(loss).toMatch(/OK.* from F to \w+ is lost in its sender’s crash/)
})

test('a stale read is put down to the missing warning of its own machine', async () => {
  await visit('stale-cache', '!page=state!question=silent!answer=shown')
  const { trace, work } = model()
  const reads = work().operations.filter(({ isWrong }) => isWrong)
  for (const name of ['W2', 'W3']) {
    const { end } = reads.find(({ host }) => trace.nameOf(host) === name)
    const run = { ...state().run, document: state().document, model: model() }
    const sentences = causesOf(run, run, end).map(({ sentence }) => sentence)
    expect(sentences.join().match(/does not warn W\d/g)).toEqual([`does not warn ${name}`])
  }
})

const retry = (before: string): string => `
class Client(Node):
    def start(self):
        self.set_timer("retry", 10)
    def on_retry(self):
        ${before}
        self.because("gives up", "A reply is overdue")
class Auditor(Node):
    def start(self):
        self.mark("idle")
run_for(30)
`

async function retried(before: string): ReturnType<typeof runOf> {
  const protocol = retry(before)
  const { document } = loadDocument({ protocol }, { hosts: HOST_LIMITS.file }, knownNames())
  return runOf({ ...document, id: before }, [parseFault('5ms:crash:A')])
}

test.each([
  ['pass', false],
  ['self.waits_for(nodes(Auditor))', true],
  ['self.waits_for(nodes(Auditor)[0])', true],
])('after “%s”, A’s crash is a cause: %s', async (before, isCause) => {
  const run = await retried(before)
  const { at } = run.model.work().decisions.find(({ act }) => act === 'gives up')
  const sentences = causesOf(run, run, at).map(({ sentence }) => sentence)
  expect(sentences.join()).toContain('gives up')
  expect(/A \**crashes/.test(sentences.join())).toBe(isCause)
})

test.each([
  ['primary-backup', '100ms:crash:S1', /makes S2 the primary/],
  ['ordered-multicast', '1ms:crash:R1', /suspects R1/],
  ['token-site', '1ms:crash:R1', /calls for a new ring/],
  ['token-site', '40.5ms:crash:R1', /resends C2/],
  ['token-site', '40.5ms:crash:R3', /resends the token/],
  ['global-names', '1ms:crash:edu', /asks again/],
  ['two-phase-commit', '55ms:crash:C', /aborts alone/],
  ['commit-bill', '738.9ms:crash:C', /aborts alone/],
  ['nested-transactions', '722.7ms:crash:W', /aborts alone/],
  ['how-much-of-the-wire', '6.5ms:crash:R1', /resends from/],
  ['gateway-firewall', '436.8ms:crash:G2', /aborts the connection/],
  ['byzantine-generals', '1us:crash:G1', /decides RETREAT/],
])('%s names the silent machine after %s', async (id, crash, act) => {
  const run = await runOf(libraryDocument(id), [parseFault(crash)], 5000)
  const { at } = run.model.work().decisions.find((each) => act.test(each.act))
  const sentences = causesOf(run, run, at).map(({ sentence }) => sentence)
  expect(sentences[0]).toMatch(new RegExp(`${crash.split(':')[2]} \\**crashes`))
})

test('a timer that does not retry owes nothing to the later fate of its node’s messages', async () => {
  const protocol = `
class Client(Node):
    def start(self):
        self.send(nodes(Server), "release")
        self.set_timer("want", 50)
    def on_want(self):
        self.because("wants the lock", "it has thought for long enough")
        self.send(nodes(Server), "request")
class Server(Node):
    def on_release(self, sender):
        self.send(nodes(Other), "grant")
    def on_request(self, sender):
        pass
class Other(Node):
    def on_grant(self, sender):
        pass
run_for(80)
`
  const { document } = loadDocument({ protocol }, { hosts: HOST_LIMITS.file }, knownNames())
  const run = await runOf({ ...document, id: 'no-retry' }, [parseFault('1us:crash:O')])
  const { at } = run.model.work().decisions.find(({ act }) => act === 'wants the lock')
  expect(run.model.unfolded.all.some(({ arrivals }) => arrivals[0]?.lost)).toBe(true)
  expect(causesOf(run, run, at).filter(({ isFault }) => isFault)).toEqual([])
})
