// @slow
/** An invariant blames an assumption only if what happened to the request concerned explains the outcome. */
import { expect, test } from 'vitest'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { trial } from '../../testing/runs/trial.ts'

/** `edit` puts a mistake into the protocol. */
function verdicts(id, parameters, faults, edit = ['', '']) {
  const document = libraryDocument(id)
  expect(document.protocol).toContain(edit[0])
  const { violations, limits = [] } = trial(
    { ...document, protocol: document.protocol.replace(...edit) },
    { parameters, interventions: faults.map(parseFault) },
    'summaries',
  ).summary
  return [
    ...violations.map(({ says }) => `violation: ${says}`),
    ...limits.map(({ limit, says }) => `${limit}: ${says}`),
  ].join('\n')
}

const BY_HAND = { byHand: 'on', retry: 'off' }
const PROPOSE = '1ms:call:P1:propose X'
const WRITE = '400ms:call:C1:write 1'

test.each([
  ['paxos', [PROPOSE, '0ms:crash:A1', '0ms:crash:A2'], /to or from A1 and A2 has not arrived/],
  ['paxos', [PROPOSE, '0ms:call:P2:propose Y'], /its ballot 11 was refused/],
  ['primary-backup', [WRITE, '0ms:lose:*/forward*'], /the forward has not reached S2/],
  ['raft-log', [WRITE, '0ms:lose:*/reply*'], /the reply has not reached it/],
  ['raft-log', ['1ms:call:C1:write 1'], /S\d has not received its request as the leader/],
])('%s without retries is excused by %o', (id, faults, cause) => {
  const said = verdicts(id, BY_HAND, faults)
  expect(said).toMatch(/^retries: .*$/)
  expect(said).toMatch(cause)
})

test.each([
  ['paxos', [PROPOSE, '0ms:crash:A1'], ['self.votes.add(sender)', 'pass']],
  ['primary-backup', [WRITE, '0ms:crash:S3'], ['op == self.pending:', 'False:']],
  ['raft-log', [WRITE, '0ms:lose:*/append*'], ['self.commit(n)', 'pass']],
])('a mistake in %s is a violation, even without retries and with %o', (id, faults, edit) => {
  expect(verdicts(id, BY_HAND, faults, edit)).toMatch(/^violation: .*$/)
})

test('a reused serial number does not excuse the wrong read of another call', () => {
  const reuse = ['1ms:call:C2:read', '20ms:reboot:C2', '40ms:call:C2:read']
  const loss = ['60ms:call:C1:write 5', '80ms:crash:S2', '250ms:crash:S1', '400ms:call:C1:read']
  expect(
    verdicts('primary-backup', { byHand: 'on', transfer: 'off' }, [...reuse, ...loss]),
  ).toMatch(/^violation: C1 reads 0/)
  const wrongAnswer = [
    'self.send(client, "reply", serial=serial, x=self.x)',
    'self.send(client, "reply", serial=serial, x=99 if serial == 3 else self.x)',
  ]
  expect(
    verdicts('raft-log', {}, ['0ms:lose:C1/request.1', '62ms:reboot:C1'], wrongAnswer),
  ).toMatch(/^violation: C\d reads 99/)
})

test('an invariant that has been excused still reports a later violation', () => {
  const reuse = ['1ms:call:C2:read', '20ms:reboot:C2', '30ms:call:C1:write 5', '60ms:call:C2:read']
  const loss = ['80ms:crash:S2', '250ms:crash:S1', '400ms:call:C1:read']
  const said = (faults: string[]) =>
    verdicts('primary-backup', { byHand: 'on', transfer: 'off' }, faults)
  expect(said(reuse)).toMatch(/^unique-serial-numbers: C2 reads 0.*$/)
  expect(said([...reuse, ...loss])).toMatch(/^violation: C1 reads 0.*\nunique-serial-numbers: /)
})
