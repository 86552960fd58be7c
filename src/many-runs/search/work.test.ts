// @slow
import { describe, expect, test } from 'vitest'
import { check } from '../../cli/check.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { library, libraryDocument } from '../../scenario/registry/catalogue.ts'
import { knownNames } from '../../scenario/runner/known.ts'
import { defaultInputs } from '../../scenario/runner/run.ts'
import { formatIntervention } from '../../sharing/links/interventions.ts'
import { failureOf } from '../marking/exercise.ts'
import { Check } from './check.ts'
import { parseFault } from './mutants.ts'
import { notTriedSentence, noWorkSentence } from './results/check.ts'

const load = (protocol) =>
  loadDocument({ protocol }, { hosts: HOST_LIMITS.file }, knownNames()).document
const checked = (document, parameters = {}, calls = [], runs = 100) =>
  new Check(document, {
    ...defaultInputs(document),
    parameters,
    interventions: calls.map(parseFault),
  }).result(runs, 0)

/** A repeated message is counted twice. */
const counter = (start = 'pass', more = '') => `
${more}
class Client(Node):
    def init(self):
        self.asked = 0
    def start(self):
        ${start}
    def on_beat(self):
        self.set_timer("beat", 20)
    @operation
    def add(self):
        self.asked += 1
        self.send(nodes(Server), "add")
    @operation
    def peek(self):
        return self.asked
class Server(Node):
    def init(self):
        self.total = 0
    def on_add(self, sender):
        self.total += 1
    def on_hello(self, sender):
        pass
@always
def once():
    return states(Server)[0].total <= states(Client)[0].asked
faults(duplication=True)
run_for(100)
`
const BY_HAND = 'BY_HAND = param("byHand", ["off", "on"]) == "on"'
const BEAT = 'self.set_timer("beat", 20)'
const HELLO = 'self.send(nodes(Server), "hello")'
const beating = (line) => counter(BEAT).replace('on_beat(self):', `on_beat(self):\n        ${line}`)

describe('by hand', () => {
  test('Check runs the lesson’s own workload', () => {
    const { found } = checked(libraryDocument('paxos'), { quorum: '1', byHand: 'on' })
    expect(found.inputs.parameters).toEqual({ quorum: '1' })
  })

  test('calls that are harmless do not hide what the workload finds', () => {
    const document = load(counter('if not BY_HAND: self.add()', BY_HAND))
    const { found } = checked(document, { byHand: 'on' }, ['1ms:call:C:peek'])
    expect(found.inputs.interventions.map(({ action }) => action)).toEqual(['duplicate'])
  })

  test.each([
    ['no workload', counter(), '5ms'],
    ['no workload, and a late call', counter(), '3s'],
    [
      'a harmless workload',
      counter('if not BY_HAND: self.send(nodes(Server), "hello")', BY_HAND),
      '5ms',
    ],
  ])('with %s, Check makes the user’s calls', (_, code, time) => {
    const { found } = checked(load(code), {}, [`${time}:call:C:add`, '0ms:crash:S'])
    expect(found.inputs.interventions.map(formatIntervention)).toEqual([
      expect.stringContaining(':call:C:add'),
      expect.stringContaining(':duplicate:C/add.1'),
    ])
  })

  test('a call at the end of the declared run has time to finish', () => {
    const code = counter().replace('faults(duplication=True)', '').replace('@always', '@eventually')
    const document = load(code.replace('total <=', 'total =='))
    expect(checked(document, {}, ['99.9ms:call:C:add'])).toMatchObject({
      found: null,
      hasWorked: true,
    })
  })

  const offering = library.filter(({ switches }) => switches.some(({ key }) => key === 'byHand'))
  test.each(offering.map(({ id }) => id))('%s has work to check', { timeout: 60_000 }, (id) => {
    const document = libraryDocument(id)
    const inputs = { ...defaultInputs(document), parameters: { byHand: 'on' } }
    expect(new Check(document, inputs).scan(0, 1).tally.hasWorked).toBe(true)
  })
})

describe('without work', () => {
  test.each([
    ['nothing happens', counter(), false],
    ['there are only heartbeats', counter(BEAT), false],
    ['byHand turns nothing off', counter(BEAT, BY_HAND), false],
    ['byHand turns a workload off', counter(`if not BY_HAND: ${BEAT}`, BY_HAND), true],
    [
      'the workload sends what an operation sends',
      counter('self.asked = 99; self.send(nodes(Server), "add")'),
      true,
    ],
    ['a workload ends without an operation', counter(HELLO), true],
    ['an endless workload changes a variable', beating('self.asked += 1'), true],
    ['an endless workload records a history', beating('record("beats", 1)'), true],
    ['heartbeats are sent to another node', beating(HELLO), false],
    ['the only operation reads', counter(BEAT).replace('@operation', ''), true],
  ])('%s', (_, code, hasWorked) => {
    expect(checked(load(code), {}, [], 10)).toMatchObject({ found: null, hasWorked })
  })

  test('an answer to an exercise is not solved', () => {
    const result = checked(load(counter()), {}, [], 10)
    expect(failureOf({ starter: counter() }, result).sentence).toContain(
      'No run of Check did any work',
    )
  })
})

test('an operation is named until a run tries it', () => {
  const [working, idle] = [load(counter(HELLO).replace('duplication', 'loss')), load(counter(BEAT))]
  expect(notTriedSentence(working, checked(working))).toContain('operation “add”.')
  expect(noWorkSentence(idle, checked(idle))).toContain('operation “add”.')
  expect(notTriedSentence(working, checked(working, {}, ['1ms:call:C:add']))).toBeNull()
})

test('the command takes calls, and refuses faults and unknown calls', async () => {
  const paxos = (...more) =>
    check(['paxos', '--set', 'byHand=on', '--runs', '5', '--workers', '1', ...more])
  expect((await paxos('--at', '5ms:call:P1:propose X')).status).toBe(0)
  await expect(paxos('--at', '5ms:crash:P1')).rejects.toThrow('chooses the faults itself')
  await expect(paxos('--at', '5ms:call:P1:suggest')).rejects.toThrow('no operation “suggest”')
})
