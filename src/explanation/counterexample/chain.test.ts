// @slow
import { expect, test } from 'vitest'
import { markedByStep } from '../../analysis/protocol/code-trace.ts'
import { handlersOf } from '../../analysis/protocol/handlers.ts'
import { actionWords } from '../../analysis/sandbox/event-lines.ts'
import { explainRun, toPrintedExplanation } from '../../cli/explain.ts'
import { Check } from '../../many-runs/search/check.ts'
import { recordRun } from '../../many-runs/what-if/recorded-run.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import { exercises } from '../../scenario/registry/catalogue.ts'
import doubleCount from '../../testing/fixtures/double-count.py?raw'
import halfRelayed from '../../testing/fixtures/half-relayed.py?raw'
import { audited, HALF_SENT } from '../../testing/fixtures/half-sent.ts'
import informedEarly from '../../testing/fixtures/informed-early.py?raw'
import noWriteBack from '../../testing/fixtures/no-write-back.py?raw'
import slowLease from '../../testing/fixtures/slow-lease.py?raw'
import staleRelease from '../../testing/fixtures/stale-release.py?raw'
import { problemsIn, untoldFaults } from '../../testing/protocols/counterexample-problems.ts'
import { documentFrom } from '../../testing/protocols/planted.ts'
import { untoldRestarts } from '../../testing/protocols/step-problems.ts'

/** Explains the first failure that Check finds, and requires that its counterexample is complete. */
async function explained(document) {
  const { inputs } = new Check(document, defaultInputs(document)).result(200, 0).found
  const run = await recordRun(document, inputs)
  const explanation = await explainRun(document, run, true)
  expect(problemsIn(document, run, explanation)).toEqual([])
  expect(untoldFaults(run, explanation)).toEqual([])
  const { steps } = toPrintedExplanation(explanation)
  return { run, explanation, steps, story: steps.map(({ text }) => text).join('\n') }
}

test('the repeated release has its step between the two grants', async () => {
  expect((await explained(documentFrom(staleRelease))).story).toMatch(
    /On GIVE_BACK from (U\d), .*sets its borrower to U\d.*On GIVE_BACK from \1, L sets its borrower to None \(line 44\).*sets its borrower to U\d/s,
  )
})

test('an answer that is counted twice has two steps', async () => {
  const { story } = await explained(documentFrom(doubleCount))
  expect(story.match(/(?<=sets its accepted to )\d/g)).toEqual(['1', '2', '3'])
  expect(story).toMatch(/On ANSWER\(free=True\) from (G\d).*On ANSWER\(free=True\) from \1/s)
})

test('a call that is executed twice passes the server twice, and the other client has no step', async () => {
  const { story } = await explained(exercises.find(({ id }) => id === 'repair-at-most-once'))
  expect(story.match(/^On CALL.* S sends EXECUTE/gm)).toHaveLength(2)
  expect(new Set(story.match(/\bC\d\b/g)).size).toBe(1)
})

test('a crash before a send has its handler, its restart, and the test that prevents a second send', async () => {
  const { run, explanation, story } = await explained(documentFrom(informedEarly))
  expect(story).toMatch(
    /decision to 'commit' and adds S1, S2 and S3 to its informed.*\nC crashes before.*\nC restarts\..* C sends nothing, .*“shard not in self.informed” is false \(line 32\)/,
  )
  const without = (words) => {
    const result = explanation.steps.at(-1)
    const causes = result.causes.map((each) => ({
      ...each,
      sentence: each.sentence.replace(words, ''),
    }))
    const told = { ...explanation, steps: explanation.steps.with(-1, { ...result, causes }) }
    return [...untoldFaults(run, told), ...untoldRestarts(run, told)]
  }
  expect(without('C restarts')).toEqual(['No step tells “C restarts.”'])
  expect(without('(line 32)')).toEqual([expect.stringContaining('keeps a restart from acting')])
})

test.each(Object.entries(HALF_SENT))('the steps name the faulty line: %s', async (_name, code) => {
  const { explanation, story } = await explained(documentFrom(code))
  const faulty = code.split('\n').findIndex((line) => line.endsWith('# bug')) + 1
  expect(story).toMatch(/crashes between its sends\. It has sent PURGE\(page='home'\)/)
  expect(story).not.toContain('page=home')
  expect(story).toContain(`(line ${faulty})`)
  expect(explanation.steps.length).toBeLessThanOrEqual(10)
})

test.each(Object.entries(HALF_SENT))('so do those of a violation: %s', async (_name, code) => {
  const { story } = await explained(documentFrom(audited(code)))
  const faulty = code.split('\n').findIndex((line) => line.endsWith('# bug')) + 1
  expect(story).toContain(`(line ${faulty})`)
})

test('a restart names what it keeps, and marks no line that would reset it', async () => {
  const code = audited(
    HALF_SENT['a loop over a lost list'].replace('in self.left', 'in self.left * self.purged'),
  )
  const { run, explanation, story } = await explained(documentFrom(code))
  expect(story).toMatch(/restarts\. It loses its left.*\(line 6\)\. It keeps its purged\./)
  const step = explanation.steps.find(({ title }) => title.includes('restarts'))
  const { trace } = run.model
  expect(markedByStep(trace, trace.prefix(step.picture.to), step).lines).not.toContain(5)
})

test('a crash between sends names its node and message, which is drawn at the crash', async () => {
  const { run } = await explained(documentFrom(HALF_SENT['a timer’s test']))
  const { model, inputs } = run
  expect(actionWords(model, inputs.interventions[0])).toMatch(
    /^you \*\*crash\*\* O just before it sends PURGE to C\d$/,
  )
  const { at } = model.unfolded.all.find(({ label }) => label.startsWith('not sent'))
  expect(at).toBe(model.outages[0].at)
})

test('the requirement rejects a step that marks other code, and an untold silence', async () => {
  const document = documentFrom(HALF_SENT['a timer’s test'])
  const { run, explanation } = await explained(document)
  const { handler } = explanation.steps[2]
  const steps = explanation.steps.map((step) => ({ ...step, handler }))
  expect(problemsIn(document, run, { ...explanation, steps }).join('\n')).toMatch(
    /not mark the lines that it names.*restarts.* marks the code of C\d.*line 13 keeps O from avoiding/s,
  )
})

test('an unmet goal names the test that keeps a handler from relaying', async () => {
  expect((await explained(documentFrom(halfRelayed))).story).toContain(
    'to its delivered (line 22). It sends nothing, because “sender == origin” is false (line 23).',
  )
})

test('the timer that a slow clock delays is told, and acts are in the order of the code', async () => {
  const { story } = await explained(documentFrom(slowLease))
  expect(story).toContain('(lines 36 and 38). Its slow clock delays its release timer')
  expect(story).toMatch(/sets its expire timer and sends GRANT.*\(lines 12, 13 and 14\)/)
})

test('answers that share a step each have their write', async () => {
  expect((await explained(documentFrom(noWriteBack))).steps.at(-1).text).toMatch(
    /from R\d and R\d, C sets its answers\[R\d\] and answers\[R\d\] to 0/,
  )
})

const counting = (limit) => `
class Sender(Node):
    def start(self):
        self.send(nodes(Counter), "add")
    def on_added(self, sender):
        self.send(sender, "add")
class Counter(Node):
    def init(self):
        self.total = 0
    def on_add(self, sender):
        if self.total < ${limit}:
            self.total += 1
            self.send(sender, "added")
class Bystander(Node):
    def start(self):
        self.set_timer("wake", 1)
    def on_wake(self):
        self.is_awake = True
@always
def small():
    return states(Counter)[0].total < ${limit}
run_for(200)
`

test('a long chain folds its earlier steps under one line, and each is drawn in its own picture', async () => {
  const { steps, explanation } = await explained(documentFrom(counting(20)))
  expect(steps).toHaveLength(13)
  expect(steps[0].text).toBe('“folded” has 28 earlier steps of the chain.')
  const all = steps.flatMap((step) => step.folded ?? step).map(({ text }) => text)
  expect(all.join().match(/(?<=sets its total to )\d+/g)).toEqual(
    Array.from({ length: 20 }, (_, i) => `${i + 1}`),
  )
  for (const [i, { picture, causes }] of explanation.steps.entries()) {
    expect(picture.causes).toContain(causes[i])
    expect(picture.causes.length).toBeLessThanOrEqual(12)
  }
  expect((await explained(documentFrom(counting(8)))).steps).toHaveLength(16)
})

test('the requirement rejects a missing link and a bystander', async () => {
  const document = documentFrom(counting(3))
  const { run, explanation } = await explained(document)
  const changed = (change) => {
    const causes = change(explanation.steps.at(-1).causes)
    const steps = explanation.steps.map((step) => ({ ...step, causes }))
    return problemsIn(document, run, { ...explanation, steps }).join()
  }
  const untold = (causes) => causes.with(3, { ...causes[3], sentence: '' })
  expect(changed(untold)).toMatch(/^A condition depends on “C sets its total to 2.” in line 12/)
  const { at } = handlersOf(run.model.trace).find(({ name }) => name === 'on_wake')
  const idle = (causes) => causes.with(0, { at, sentence: 'On its wake timer, B wakes.' })
  expect(changed(idle)).toContain('The violation does not depend on “On its wake timer')
})

test.each([
  'all(w.result for w in states(Worker))',
  'all([w.result is not None for w in states(Worker)])',
  'len([w for w in states(Worker) if w.result]) == 3',
])('the unmet goal “%s” names the node that has not finished', async (goal) => {
  const { steps } = await explained(
    documentFrom(`
class Worker(Node):
    count = 3
    def start(self):
        self.result = None
        self.set_timer("work", 1)
    def on_work(self):
        if self.index != 2:
            self.result = 7
@eventually
def finished():
    return ${goal}
`),
  )
  expect(steps.at(-1).text).toContain('W2’s result is None')
})
