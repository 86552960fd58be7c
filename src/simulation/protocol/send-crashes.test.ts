// @slow
import { describe, expect, test } from 'vitest'
import { explanationOf } from '../../cli/explain.ts'
import { Check } from '../../many-runs/search/check.ts'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { ProtocolTrials } from '../../many-runs/search/protocol-trials.ts'
import { bindDocument } from '../../scenario/document/binding/bind.ts'
import { defaultInputs, runScenario } from '../../scenario/runner/run.ts'
import { formatIntervention, parseIntervention } from '../../sharing/links/interventions.ts'
import { documentFrom } from '../../testing/protocols/planted.ts'

const BROADCAST = `
class Sender(Node):
    durable = ["rounds"]
    def init(self):
        self.rounds = 0
    def start(self):
        if self.rounds == 0:
            self.set_timer("go", 5)
            self.set_timer("also", 5)
    def on_go(self):
        self.send(nodes(Receiver), "data")
        self.send(nodes(Log), "note")
        self.rounds += 1
    def on_also(self):
        record("got", "also")
class Receiver(Node):
    count = 3
    def init(self):
        self.got = False
    def on_data(self, sender):
        self.got = True
        record("got", str(self.id))
class Log(Node):
    def on_note(self, sender):
        record("got", "L")
@eventually
def agreement():
    """If one receiver delivers, all do"""
    got = [r.got for r in states(Receiver)]
    return all(got) or not any(got)
@metric
def got():
    return ",".join(history("got"))
@metric
def sender():
    return ",".join(str(s.rounds) for s in states(Sender))
latency(1)
run_for(50)
`

function run(faults, claims = '', source = BROADCAST) {
  const document = documentFrom(source + claims)
  const interventions = faults.split(' ').map(parseFault)
  return runScenario(document, { ...defaultInputs(document), interventions }, { level: 'nothing' })
}

describe('a crash between sends', () => {
  test.each([
    ['0ms:crash-before:S/data.1', '', 0],
    ['0ms:crash-before:S/data.1@R2', 'R1', 1],
    ['5ms:crash-before:S/data.1@R3', 'R1,R2', 2],
    ['0ms:crash-before:S/note.1', 'R1,R2,R3', 3],
  ])('%s lets only %j get their messages, and no other handler run', (fault, got, messagesSent) => {
    expect(run(fault).metrics).toMatchObject({ got, messagesSent, sender: '' })
  })

  test('saves the durable writes that follow the last send', () => {
    expect(run('0ms:crash-before:S/data.1@R2 6ms:reboot:S').metrics.sender).toBe('1')
  })

  test('spares a reliable link', () => {
    expect(run('0ms:crash-before:S/data.1@R2', 'faults(reliable=[Log])').metrics.got).toBe('R1,L')
  })

  test('ends the work that has waited for a pause', () => {
    expect(run('1ms:pause:S=10ms 2ms:crash-before:S/data.1@R2').metrics.got).toBe('R1')
  })

  test('can strike at the first boot', () => {
    const early = BROADCAST.replace('self.set_timer("go", 5)', 'self.on_go()')
    expect(run('0ms:crash-before:S/data.1@R2', '', early).metrics.got).toBe('R1')
  })

  test('does not apply to a message that has left', () => {
    const { metrics, didNotApply } = run('5.5ms:crash-before:S/data.1@R2')
    expect([metrics.got, didNotApply.length]).toEqual(['also,R1,R2,R3,L', 1])
  })

  test('is told after its handler, with the copies that have not left', async () => {
    const document = documentFrom(BROADCAST)
    const interventions = [parseFault('5ms:crash-before:S/data.1@R2')]
    const { steps } = await explanationOf(document, { ...defaultInputs(document), interventions })
    expect(steps.map(({ text }) => text).join('\n')).toMatch(
      /S sends DATA to R1\b.*It has sent DATA to R1, but not DATA to R2 and R3 and NOTE to L \(lines 11 and 12\)\./s,
    )
  })

  test('must name a sender', () => {
    expect(parseIntervention('1ms:crash-before:S').sentence).toContain(
      'is not a message of one sender',
    )
  })
})

describe('Check', () => {
  const search = (claims, exercise = undefined) => {
    const document = { ...documentFrom(BROADCAST + claims), exercise }
    return new Check(document, defaultInputs(document)).result(400, 20).found
  }
  const trialsOf = (claims) => new ProtocolTrials(bindDocument(documentFrom(claims)).bound)

  test.each([
    ['crash={Sender: 1}', /^5ms:crash-before:S\/data\.1@R[23]$/],
    ['reboot=[Sender]', /^5ms:crash-before:S\/data\.1@R[23] \S+:reboot:S$/],
  ])('breaks a broadcast under faults(%s)', (claims, faults) => {
    const { inputs, violation } = search(`faults(${claims})`)
    expect(inputs.interventions.map(formatIntervention).join(' ')).toMatch(faults)
    expect(violation.check).toBe('agreement')
  })

  test.each([
    'faults(crash={Sender: 1}, atomic_handlers=True)',
    'faults(crash={Sender: 1}, reliable=[Receiver])',
    'faults(crash={Log: 1}, pause=[Sender])',
  ])('passes it under %s', (claims) => {
    expect(search(claims)).toBeNull()
  })

  test('tries it in an exercise only if that asks for it', () => {
    const claims = 'faults(crash={Sender: 1})'
    const exercise = { goal: 'Repair it.', starter: BROADCAST + claims }
    expect(search(claims, exercise)).toBeNull()
    expect(search(claims, { ...exercise, crashesBetweenSends: true })).not.toBeNull()
  })

  test('leaves no machine down that may only reboot', () => {
    const trials = trialsOf(`${BROADCAST}faults(reboot=[Sender])`)
    const failures = ['4ms', '6ms'].map((at) =>
      trials.replay(1, [['0ms:crash-before:S/data.1@R2', `${at}:reboot:S`].map(parseFault)]),
    )
    expect(failures).toEqual([null, 'agreement'])
  })

  test('shows a plain crash if that is enough', () => {
    const needsSender = '@eventually\ndef up():\n    return len(states(Sender)) == 1\n'
    const trials = trialsOf(`${BROADCAST}${needsSender}faults(crash={Sender: 1})`)
    const faults = trials.finish(1, [[parseFault('0ms:crash-before:S/note.1')]])
    expect(faults.map(formatIntervention)).toEqual(['5ms:crash:S'])
  })

  test('searches near an earlier counterexample only while its crash between sends is claimed', () => {
    const { inputs } = search('faults(reboot=[Sender])')
    const found = ['reboot=[Sender]', 'reboot=[Sender], atomic_handlers=True'].map((claims) => {
      const document = documentFrom(`${BROADCAST}faults(${claims})`)
      return new Check(document, defaultInputs(document)).near(inputs)?.violation.check
    })
    expect(found).toEqual(['agreement', undefined])
  })
})
