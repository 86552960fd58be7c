// @slow
// What the defaults draw and say of users' work, compared with the trace.
import { describe, expect, test } from 'vitest'
import { recordsOf } from '../../analysis/lesson/records.ts'
import { handlerAt } from '../../analysis/protocol/handlers.ts'
import { askedIn, rowOf } from '../../analysis/sandbox/operation-rows.ts'
import { explainRun, toPrintedExplanation } from '../../cli/explain.ts'
import { Check } from '../../many-runs/search/check.ts'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { recordRun } from '../../many-runs/what-if/recorded-run.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import { sceneOf } from '../../ui/drawing/picture/scene.ts'
import { pictureRuns } from '../../ui/store/pictures/step-focus.ts'
import { endOf, jump } from '../../ui/store/playback/lesson-playback.ts'
import { diagramsOf } from '../library/drawn-diagram.ts'
import { testPage } from '../page/page.ts'
import { problemsIn, untoldFaults } from '../protocols/counterexample-problems.ts'
import { documentFrom } from '../protocols/planted.ts'
import { USERS_WORK, usersDocument } from './users-work.ts'
import '../../ui/store/links/own-document.ts'

const SIZE = { width: 800, height: 520 }
const diagramOf = (runs) => diagramsOf(runs, sceneOf(runs, undefined, SIZE))[0]

const runOf = (document, faults = [], seed = defaultInputs(document).seed) =>
  recordRun(document, { ...defaultInputs(document), seed, interventions: faults.map(parseFault) })

/** The sentences of a failing run, and the diagram of its result. */
async function counterexample(document, faults, seed) {
  const run = await runOf(document, faults, seed)
  const explanation = await explainRun(document, run)
  const { picture } = explanation.steps.at(-1)
  return {
    story: toPrintedExplanation(explanation)
      .steps.map(({ text }) => text)
      .join('\n'),
    diagram: diagramOf([{ model: run.model, cursor: picture.to, step: picture }]),
  }
}

const labelsIn = ({ drawn }) => drawn.map(({ item }) => `${item.node.name}: ${item.label}`)

describe('a counterexample shows its cause', () => {
  const commit = usersDocument('three-phase-commit.py')
  const LATE_PRECOMMIT = ['3.047ms:delay:C/precommit.1@P3=100000']

  test('it has both sides of a conflict, although either of two nodes would do for one', async () => {
    const { story, diagram } = await counterexample(commit, LATE_PRECOMMIT, 21)
    expect(story).toMatch(
      /timeout timer, C sets its state to State.COMMITTED.*P\d sets its state to State.COMMITTED.*P3 sets its state to State.ABORTED/s,
    )
    expect(story).toContain(
      'P3 sets its state to State.READY, sends VOTE(yes=True) to C and sets its timeout timer',
    )
    expect(labelsIn(diagram)).toEqual(
      expect.arrayContaining(['C: state = COMMITTED', 'C: DO_COMMIT', 'P3: state = ABORTED']),
    )
  })

  test.each([
    ['three-phase-commit.py', LATE_PRECOMMIT, 21],
    ['chain.py', ['0ns:crash:R1'], 3],
  ])('in %s, no sign of omitted events stands in the future', async (name, faults, seed) => {
    const { layout, sketch } = (await counterexample(usersDocument(name), faults, seed)).diagram
    expect(layout.breaks.length).toBeGreaterThan(0)
    expect(layout.breaks.filter(({ x }) => x > sketch.playhead)).toEqual([])
  })

  test('it lists and draws the request that a crash stops', async () => {
    const { story, diagram } = await counterexample(usersDocument('chain.py'), ['0ns:crash:R1'], 3)
    expect(story).toContain(
      "WRITE(key='x', value=1) from C does not reach R1 (line 80), because R1 is down.",
    )
    expect(labelsIn(diagram)).toContain('C: WRITE x, 1')
  })

  test('it draws the messages that left before a crash, and names the others', async () => {
    const broadcast = documentFrom(`
class Sender(Node):
    def start(self):
        self.send(nodes(Receiver), "data")
class Receiver(Node):
    count = 3
    def on_data(self, sender):
        record("got", self.id)
@eventually
def agreement():
    return len(history("got")) in (0, 3)
`)
    const { diagram } = await counterexample(broadcast, ['0ns:crash-before:S/data.1@R3'])
    expect(labelsIn(diagram)).toEqual(
      expect.arrayContaining(['S: DATA', 'S: not sent: DATA to R3']),
    )
  })

  test('it names the message that a partition stops before a violation', async () => {
    const { story } = await counterexample(commit, ['3.1ms:isolate:P3'], 21)
    expect(story).toMatch(/PRECOMMIT from C does not reach P3 \(line 33\).*is violated/s)
  })

  test('an error is traced to its timer and to the variable in its line', async () => {
    const faults = ['0ns:delay:R1/alive.1@M=150000', '0ns:crash:R1']
    const { story } = await counterexample(usersDocument('chain-retry.py'), faults, 17)
    expect(story).toMatch(
      /M removes R1 from its chain.*On ALIVE from R1, M sets its dead timer \(line 61\).*M stops with an error \(line 64\)/s,
    )
  })

  test('a handler that only cancels a timer says so', async () => {
    const protocol = `
class Client(Node):
    def start(self):
        self.done = False
        self.send(nodes(Server), "ask")
        self.set_timer("retry", 10)
    def on_retry(self):
        self.done = True
    def on_busy(self, sender):
        self.cancel_timer("retry")
class Server(Node):
    def on_ask(self, sender):
        self.send(sender, "busy")
@eventually
def finished():
    return states(Client)[0].done
`
    const { story } = await counterexample(documentFrom(protocol))
    expect(story).toContain('On BUSY from S, C cancels its retry timer (line 10).')
  })

  test.each([
    ['"10.0.2.1945"', "'10.0.2.1945'", '10.0.2.1945'],
    ['0.004', '0.004', '0.004'],
    ['0.1 + 0.2', '0.3', '0.3'],
    ['1.99996', '2.0', '2.0'],
    [`["it's", "x=1"]`, `["it's", 'x=1']`, "[it's, x=1]"],
  ])('the value %s is told as %s, and drawn as %s', async (code, told, drawn) => {
    const protocol = `
class Client(Node):
    def start(self):
        self.send(nodes(Server), "put", v=${code})
class Server(Node):
    def init(self):
        self.v = None
    def on_put(self, sender, v):
        self.v = v
@always
def empty():
    return states(Server)[0].v is None
`
    const { story, diagram } = await counterexample(documentFrom(protocol))
    expect(story).toContain(`On PUT(v=${told}) from C, S sets its v to ${told} (line 9).`)
    expect(labelsIn(diagram)).toContain(`S: v = ${drawn}`)
    if (!/^[\d.]+$/.test(told)) expect(labelsIn(diagram)).toContain(`C: PUT ${drawn}`)
  })

  test('what Check finds is complete, and a handler that “changes nothing” has left no trace', async () => {
    let judged = 0
    for (const { name, document } of USERS_WORK.filter((work) => work.document.protocol)) {
      const { found } = new Check(document, defaultInputs(document)).result(200, 0)
      if (!found) continue
      const run = await recordRun(document, found.inputs)
      const { trace } = run.model
      const explanation = await explainRun(document, run)
      // Code that stops with an error gets a short account, and no counterexample.
      if (!run.summary.error) {
        expect(problemsIn(document, run, explanation), name).toEqual([])
        expect(untoldFaults(run, explanation), name).toEqual([])
      }
      for (const { at, sentence } of explanation.steps.at(-1).causes) {
        if (!sentence.startsWith('On ')) continue
        const { writes, sends, ...handler } = handlerAt(trace, at)
        const timers = trace.notes.timers.filter(({ from }) => from === handler.at)
        const hasFailed = run.summary.error?.time === trace.time(at)
        const isIdle = writes.length + sends.length + timers.length === 0 && !hasFailed
        expect(sentence.includes('changes nothing'), sentence).toBe(isIdle)
        judged++
      }
    }
    expect(judged).toBeGreaterThan(10)
  })
})

describe.each(USERS_WORK)('the default picture of $name', ({ document }) => {
  test('has a lane for each machine that sends, and offers the messages that do not fit', async () => {
    const { store, state, open } = testPage(undefined, { plays: false })
    await open(document, { authored: true, code: document.protocol !== undefined })
    jump(store, endOf(state()))
    const { model, prefix, records, sketch } = diagramOf(pictureRuns(state()))
    const { trace } = model
    const senders = recordsOf(trace, ['messageSent', 'sendOpen', 'messagePosted']).map(
      ({ entity }) => trace.nameOf(entity).split(/[./]/)[0],
    )
    const lanes = model.lanes.map(({ host }) => trace.nameOf(host))
    expect(lanes).toEqual(expect.arrayContaining([...new Set(senders)]))
    if (document.story.length > 0) return
    const isCut = model.unfolded.all.some(({ at }) => at < prefix && !records.has(at))
    const buttons = sketch.targets.filter(({ type }) => type === 'scroll').map(({ label }) => label)
    expect(buttons).toEqual(isCut ? ['‹ Earlier'] : [])
  })
})

test('a protocol without display code has no replies', async () => {
  const { model } = await runOf(usersDocument('chain-first.py'))
  const messages = model.unfolded.all.filter(({ type }) => type === 'message')
  expect(messages.map(({ tone, request }) => [tone, request])).toEqual(
    Array(10).fill(['request', undefined]),
  )
})

test('a script’s read of a balance is drawn with its result, and its card has the value', async () => {
  const { model } = await runOf(usersDocument('department.scenario.json'))
  const labels = model.unfolded.all.map(({ node, label }) => `${node.name}: ${label}`)
  expect(labels.slice(-2)).toEqual(['W2: READ A', 'F: OK 15'])
  const { rows } = model.cards.find(({ name }) => name === 'W2')
  expect(rows.map(({ label, history }) => [label, history.at(-1).chips])).toEqual([
    ['seen', ['15']],
  ])
})

test('in a Sandbox, a call whose request is lost is only sent', async () => {
  const actions = ['20ms:crash:R3', '21ms:call:C:read']
  const { model, inputs } = await runOf(usersDocument('chain.py'), actions)
  const [asked] = askedIn(model, inputs.interventions, [])
  const row = rowOf(model, asked, { prefix: model.trace.length, isSettled: true }, false)
  expect(row).toMatchObject({ state: 'unconfirmed', words: 'sent READ to R3' })
})
