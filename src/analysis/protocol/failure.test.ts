import { expect, test } from 'vitest'
import { explain } from '../../explanation/explain.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { newProtocol } from '../../scenario/document/templates/new-protocol.ts'
import { NONE } from '../../simulation/trace/record.ts'
import { explainedRun } from '../../testing/experiments/experiments.ts'
import { trial } from '../../testing/runs/trial.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import { firstFailure } from '../invariants.ts'
import { stepCursors } from '../story/story-steps.ts'
import { executedAt, sentMessage } from './code-trace.ts'
import { failureOf } from './failure.ts'

const FORGETFUL = newProtocol.replace('["total", "last"]', '["total"]')
const lineOf = (text) => newProtocol.split('\n').findIndex((line) => line.includes(text)) + 1

function runOf(text, ...faults) {
  const { document } = loadDocument(text, { hosts: HOST_LIMITS.file })
  const interventions = faults.map(([ms, action, target, amount]) => ({
    time: ms * 1e6,
    action,
    target,
    amount,
  }))
  return { ...trial(document, { interventions }), document, interventions }
}

async function causesOf({ document, interventions }) {
  const run = await explainedRun(document, { interventions })
  const { steps } = explain({ document, run, baseline: await explainedRun(document, {}) })
  return steps.at(-1).causes
}

const faultsIn = (causes) =>
  causes.filter(({ isFault }) => isFault).map(({ sentence }) => sentence.replaceAll('**', ''))

test('tells the faults before a violation, with what a reboot loses', async () => {
  const run = runOf(FORGETFUL, [0, 'lose', 'S/added.1@C'], [6, 'reboot', 'S'], [90, 'crash', 'S'])
  const causes = await causesOf(run)
  expect(faultsIn(causes)).toEqual([
    expect.stringMatching(/^ADDED.* from S to C is lost/),
    expect.stringMatching(/^S .*restarts/),
  ])
  expect(causes.map(({ sentence }) => sentence).join()).toMatch(/last.* now 0/)
  const { violation, record: end } = failureOf(run)
  expect(violation.id).toBe('at_most_once')
  expect(executedAt(run.trace, end).lines).toContain(lineOf('self.total += 1'))
})

test('has words for every fault, and leaves out one that had no effect', async () => {
  const run = runOf(
    newProtocol,
    [0, 'delay', 'C/add.1', 3000],
    [0, 'duplicate', 'C/add.1'],
    [0, 'lose', 'C/add.99'],
    [30, 'isolate', 'S'],
    [31, 'heal', 'cable'],
    [40, 'pause', 'C', 2000],
    [50, 'crash', 'S'],
    [60, 'reboot', 'S'],
  )
  expect(faultsIn(await causesOf(run))).toEqual([
    'ADD(number=1) from C to S is delayed by 3 ms.',
    'ADD(number=1) from C to S is duplicated.',
    'A partition cuts off S.',
    'The partition heals.',
    'C pauses for 2 ms.',
    expect.stringMatching(
      /^S crashes\. It keeps its variables .*total.*, because its disk survives a crash\.$/,
    ),
    'S restarts.',
  ])
  expect(failureOf(run).record).toBe(NONE)
})

test('an error ends the story, and is no violation', () => {
  const run = runOf(newProtocol.replace('self.total += 1', 'self.total += None'))
  expect(failureOf(run).violation).toBeNull()
  expect(run.trace.field(failureOf(run).record, 'protocolFailed', 'line')).toBe(
    lineOf('self.total += 1'),
  )
})

test('a message knows its fields and its line', () => {
  const { trace } = runOf(newProtocol)
  expect(sentMessage(trace, trace.find('S/added.2'))).toMatchObject({
    fields: 'number=2',
    line: lineOf('"added"'),
  })
})

test('an instant reboot is drawn as one mark, and an outage as two items', async () => {
  const drawn = async (...faults) => {
    const { unfolded } = await loadLessonModel(runOf(newProtocol, ...faults))
    return unfolded.all.map(({ label }) => label).filter((label) => /crashed|restart/.test(label))
  }
  expect(await drawn([6, 'reboot', 'S'])).toEqual(['restart'])
  expect(await drawn([6, 'crash', 'S'], [9, 'reboot', 'S'])).toEqual(['crashed', 'restart'])
})

test('a step at an event inside a handler includes the violation that the handler causes', () => {
  const run = runOf(`
class Server(Node):
    def start(self):
        self.ok = True
        self.set_timer("fail", 5)
    def on_fail(self):
        self.mark("fails")
        self.ok = False
@always
def is_ok():
    return states(Server)[0].ok
`)
  const [cursor] = stepCursors(run.trace, [{ at: { kind: 'nodeMarked' } }])
  expect(firstFailure(run, run.trace.prefix(cursor))?.id).toBe('is_ok')
})
