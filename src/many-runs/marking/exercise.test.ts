// @slow
import { expect, test } from 'vitest'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { Check } from '../search/check.ts'
import { runSeed } from '../search/swarm.ts'
import { exerciseAssignment } from './exercise.ts'

const starter = `
class Client(Node):
    def start(self):
        self.send(nodes(Server), "get", n=self.random(3))

    def on_got(self, sender, n):
        record("got", n)

class Server(Node):
    def init(self):
        self.level = 1

    def on_get(self, sender, n):
        pass

@eventually
def answered():
    return len(history("got")) > 0

@sometimes
def two():
    """The client gets 2"""
    return 2 in history("got")

show(Server, "level")
run_for(100)
`
const marking = `
@always
def never_lower():
    level = states(Server)[0].level
    return level >= (previous("level", level) or 0)
`
const exercise = { goal: 'Answer.', starter, marking, locked: ['Client'], budget: 5000 }
const documentOf = (protocol, its = exercise) =>
  loadDocument({ protocol, exercise: its }, { hosts: HOST_LIMITS.link }).document
const simulator = {
  findScenario: () => undefined,
  check: async (document) => new Check(document, defaultInputs(document)).result(40, 0),
}
const judged = (protocol, teacher = documentOf(starter), its = simulator) =>
  exerciseAssignment(null, teacher).judge({ document: { protocol } }, { simulator: its })
const REPLY = 'self.send(sender, "got", n=n)'
const right = starter.replace('pass', REPLY)

test.each([
  ['nothing else', right],
  ['another display call', right.replace('"level")', '"level", "id")')],
  ['a false invariant', `${right}@always\ndef mine():\n    return False\n`],
  ['an invariant with an error', `${right}@eventually\ndef mine():\n    return [][0]\n`],
  ['one of marking’s names', `${right}@always\ndef never_lower():\n    return False\n`],
  ['a goal that is never reached', `${right}@sometimes\ndef mine():\n    return False\n`],
  ['a history of its own', right.replace(REPLY, `${REPLY}; record("mine", n)`)],
])('a right answer with %s is solved', async (_, code) => {
  expect(documentOf(code)).toBeDefined()
  expect(await judged(code)).toMatchObject({ met: true })
})

test.each([
  ['self.send(sender, "got", n=1)', /None of Check’s 40 runs reaches the goal “The client gets 2”/],
  ['record("g" + "ot", 2)', /Only the locked classes may record “got”/],
  ['Client.on_got(self, sender, 2)', /Only the locked classes may record “got”/],
  [`${REPLY}; self.level = 0`, /“never_lower” is violated/],
])('%s is not solved', async (body, reason) => {
  expect(await judged(starter.replace('pass', body))).toMatchObject({
    ...{ met: false, isTooSlow: false },
    reason: expect.stringMatching(reason),
  })
})

test('a starter that passes Check is no answer', async () => {
  const teacher = documentOf(right, { ...exercise, starter: right })
  expect(await judged(`${right}# A comment\n`, teacher)).toMatchObject({
    met: false,
    reason: expect.stringMatching('the starter, unchanged'),
  })
})

test('a failed verdict carries a run that shows the violation', async () => {
  const { run } = await judged(starter.replace('pass', `${REPLY}; self.level = 0`))
  expect(runSeed(run.document, run.inputs).failures).toMatchObject([
    { check: 'never_lower', time: run.cursor.time },
  ])
})

test('a slow answer is not marked, unless the same run shows it to be wrong', async () => {
  const loop = 'for i in range(9000): pass'
  expect(await judged(starter.replace('pass', `${REPLY}\n        ${loop}`))).toMatchObject({
    ...{ met: false, isTooSlow: true },
    reason: expect.stringMatching('more than 5,000 steps'),
  })
  expect(await judged(starter.replace('pass', loop))).toMatchObject({ isTooSlow: false })
})

const skewed = `${starter}clock(Server, offset=5)\n`
const HELPERS = 'NOW = true_time\ndef stamp():\n    return NOW()\n'
const withLine = (line) => skewed.replace('pass', `${REPLY}\n        ${line}`) + HELPERS

test.each([
  ['print(stamp())', true],
  ['self.mark(f"{stamp() - self.now():.1f} ms")', true],
  ['self.since = stamp()', true],
  ['record("mine", stamp())', true],
  ['print("late" if stamp() > 1 else "early")', true],
  ['assert stamp() < self.now()', true],
  ['if stamp() < 50: self.send(sender, "got", n=n)', false],
  ['print(self.send(sender, "got", n=n) if true_time() > 50 else "")', false],
  ['self.level = 1 if stamp() < 120 else 0', false],
])('where clocks differ, an answer with %s is solved: %s', async (line, met) => {
  const teacher = documentOf(skewed, { ...exercise, starter: skewed })
  expect(await judged(withLine(line), teacher)).toMatchObject({
    met,
    reason: expect.stringMatching(met ? 'no violation' : 'acts on true_time'),
  })
})

test('an answer may act on the true time if the starter does', async () => {
  const acting = 'if stamp() < 50: self.send(sender, "got", n=2)'
  const its = skewed.replace('pass', acting) + HELPERS
  const teacher = documentOf(its, { ...exercise, starter: its })
  expect(await judged(withLine(acting), teacher)).toMatchObject({ met: true })
})

const WAITS = `
class Client(Node):
    def start(self):
        self.set_timer("go", 60)

    def on_go(self):
        self.send(nodes(Server), "get")

class Server(Node):
    def on_get(self, sender):
        record("got", 1)

@always
def once():
    return len(history("got")) <= 1

@eventually
def arrives():
    return len(history("got")) > 0

@sometimes
def got():
    return len(history("got")) > 0

run_for(100)
`
function checked(code) {
  const { document } = loadDocument({ protocol: code }, { hosts: HOST_LIMITS.link })
  return new Check(document, defaultInputs(document)).result(300, 0)
}

test('late faults strike a protocol that waits for the second half, and do not count against liveness', () => {
  expect(checked(`${WAITS}faults(duplication=True)`)).toMatchObject({
    found: null,
    sometimes: { got: 300 },
  })
  expect(checked(`${WAITS}faults(duplication=True, late=True)`).found.violation.check).toBe('once')
  const lossy = checked(`${WAITS}faults(loss=True, late=True)`)
  expect(lossy.found).toBeNull()
  expect(lossy.sometimes.got).toBeLessThan(300)
})

test('no fault reaches the messages of a reliable class', () => {
  const early = WAITS.replace('"go", 60', '"go", 10')
  expect(checked(`${early}faults(loss=True, duplication=True)`).found).not.toBeNull()
  expect(checked(`${early}faults(loss=True, duplication=True, reliable=[Client])`).found).toBeNull()
})
