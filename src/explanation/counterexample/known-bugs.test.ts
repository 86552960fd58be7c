// @slow
import { expect, test } from 'vitest'
import { variableTables } from '../../analysis/protocol/variable-table.ts'
import { explainRun, explanationOf, toPrintedExplanation } from '../../cli/explain.ts'
import { answerDocument } from '../../many-runs/marking/exercise.ts'
import { Check } from '../../many-runs/search/check.ts'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { fewestFaults, withoutIdleHeals } from '../../many-runs/search/shrink.ts'
import { recordRun } from '../../many-runs/what-if/recorded-run.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import { exercise as rpc } from '../../systems/ipc/scenarios/lost-reply/exercise.ts'
import { exercise as commit } from '../../systems/transactions/scenarios/two-phase-commit/exercise.ts'
import { answers } from '../../testing/fixtures/answers/commit-recovery.ts'
import { applyEdits } from '../../testing/fixtures/answers/edits.ts'
import { memoize } from '../../testing/harness/memoize.ts'
import { problemsIn } from '../../testing/protocols/counterexample-problems.ts'
import { isFaultShown, knownBugs, wholeStory } from '../../testing/protocols/counterexamples.ts'
import { explain } from '../explain.ts'

const LONG = { timeout: 600_000 }
const bugs = knownBugs()
const bug = (word) => bugs.find(({ name }) => name.endsWith(word))
const explained = memoize(async ({ document, inputs }) => {
  const run = await recordRun(document, inputs)
  return { run, explanation: await explainRun(document, run) }
})
const story = async (each) => wholeStory(toPrintedExplanation((await explained(each)).explanation))

test('the faulty handler is a step for 95 % of the known bugs', LONG, async () => {
  const missed = []
  for (const each of bugs) {
    const { run, explanation } = await explained(each)
    if (!isFaultShown(each, run, explanation)) missed.push(each.name)
  }
  expect(missed.length / bugs.length, missed.join()).toBeLessThanOrEqual(0.05)
})

test.each(bugs)('the counterexample of $name is complete', async (each) => {
  const { run, explanation } = await explained(each)
  expect(problemsIn(each.document, run, explanation)).toEqual([])
})

test.each([
  [
    'commit-past-match',
    /log\[1\] is Entry\(term=2, command='a'\), and .*\[1\] is Entry\(term=1, command='b'\)/,
  ],
  ['commit-past-match', /sets its role to Role\.LEADER/],
  [
    'epoch-first',
    /P1 sets its epoch to 7 and its unsaved .*\(lines 67 and 68\)\.\nP1 crashes and restarts\. It loses its unsaved/,
  ],
  ['keep-common', /set\.dots\['x'\] to \{\(R\d, 1\)\}/],
  [
    'keep-common',
    /R3 sets [^\n]*adds \(R1, 1\) to its set\.dots\['x'\].*\("x" in r\.set\) is True/s,
  ],
  ['skip-empty-round', /R3 sets .*accepted to \(\(1, 1\), 'x'\)/],
  ['leader-forgets', /S4 and S5\..*The partition heals.*cuts off S1\..*The partition heals/s],
  ['read-without-fence', /At the violation, .*writer\.confirmed is 2, and recoverer\.last is 1/],
])('%s tells %s', async (name, words) => {
  expect(await story(bug(name))).toMatch(words)
})

test('a step has the conditions that led to it, and no others', async () => {
  const { explanation } = await explained(bug('commit-past-match'))
  expect(explanation.steps.at(-1).conditions).toEqual([85, 91, 101])
})

async function columns(name, ms) {
  const { run, explanation } = await explained(bug(name))
  const { variables: names, to } = explanation.steps.at(-1).picture
  const { trace } = run.model
  const prefix = trace.prefix(ms ? { time: ms * 1e6, ordinal: -1 } : to)
  const { tables } = variableTables(trace, { prefix, names, room: 80 })
  return Object.fromEntries(tables.flatMap((each) => each.columns).map((each) => [each.name, each]))
}

test.each([
  ['commit-past-match', 'role'],
  ['read-without-fence', 'fenced'],
  ['read-unsynced', 'disk'],
])('the table of %s shows %s', async (name, variable) => {
  expect(Object.keys(await columns(name))).toContain(variable)
})

test('the table shows the data of objects', async () => {
  expect((await columns('skip-empty-round', 24)).accepted.texts[2]).toContain("'x'")
  expect((await columns('commit-past-match')).log.lists.slots.length).toBeGreaterThan(2)
  expect((await columns('keep-common')).set.texts[2]).toContain("'x'")
})

test('a run without faults has the same steps with any baseline', async () => {
  const { document, inputs } = bug('keep-common')
  const run = await recordRun(document, inputs)
  expect(toPrintedExplanation(explain({ document, run, baseline: run }))).toEqual(
    await explanationOf(document, inputs),
  )
})

test('a leader that forgets its vote needs at most eight faults', LONG, () => {
  const { document, inputs } = bug('leader-forgets')
  const found = new Check(document, { ...inputs, seed: 1 }).attempt(6525)
  expect(found.inputs.interventions.length).toBeLessThanOrEqual(8)
})

test('adjacent partitions are joined, and idle heals are dropped', () => {
  const { document, inputs } = bug('commit-past-match')
  const { trials } = new Check(document, inputs)
  const episodes = [0, 2, 4].map((i) => inputs.interventions.slice(i, i + 2))
  const fails = (some) => trials.replay(inputs.seed, some) === 'agreement'
  expect(fewestFaults(episodes, fails, true).flat()).toHaveLength(4)
  expect(withoutIdleHeals(bug('leader-forgets').inputs.interventions)).toHaveLength(21)
})

test('a stuck call is followed to the result that the server lost', async () => {
  const server = `class Server(Node):
    durable = ["seen"]
    def init(self):
        self.seen, self.results = set(), {}
    def on_call(self, sender, number, amount):
        if (sender, number) in self.results:
            self.send(sender, "reply", number=number, result=self.results[sender, number])
        elif (sender, number) not in self.seen:
            self.seen.add((sender, number))
            self.send(nodes(Account), "execute", client=sender, number=number, amount=amount)
    def on_done(self, sender, client, number, result):
        self.results[client, number] = result
        self.send(sender, "noted", client=client, number=number)
        self.send(client, "reply", number=number, result=result)
`
  const code = rpc.protocol.replace(/class Server.*?(?=# Everything below)/s, server)
  const document = answerDocument(rpc, rpc.exercise, code)
  const interventions = ['60ms:isolate:S', '80ms:heal:cable', '80ms:reboot:S'].map(parseFault)
  const inputs = { ...defaultInputs(document), seed: 2, interventions }
  const told = (await explanationOf(document, inputs)).steps.map(({ text }) => text).join('\n')
  expect(told).toMatch(/It loses its results.*from C1, S changes nothing.*of C1 never returns/s)
  // The other client matters only by a deposit that changes the balance.
  expect(told.match(/^.*C2.*$/gm)).toEqual([expect.stringContaining('A sets its balance')])
})

test.each(Object.keys(answers.wrong).filter((name) => name.includes('is forgotten')))(
  'a participant fails within 2,000 runs if %s',
  LONG,
  (name) => {
    const document = answerDocument(
      commit,
      commit.exercise,
      applyEdits(commit.protocol, answers.wrong[name]),
    )
    expect(new Check(document, defaultInputs(document)).firstFailing(2000)).not.toBeNull()
  },
)
