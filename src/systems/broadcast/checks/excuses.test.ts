// @slow
/** A check excuses a run only for an event that it has observed, and names that event. */
import { expect, test } from 'vitest'
import { applyMutation, parseFault } from '../../../many-runs/search/mutants.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { orderedMulticast } from '../scenarios/ordered-multicast/document.ts'
import { tokenSite } from '../scenarios/token-site/document.ts'

function verdicts(parameters, faults, args = {}, scenario = orderedMulticast) {
  const [size, program] =
    scenario === tokenSite ? ['sites', 'token-site'] : ['replicas', 'ordered-member']
  const inputs = {
    parameters: { lossPercent: 0, [size]: 3, letters: 2, ...parameters },
    interventions: faults.map(parseFault),
  }
  const mutate = (bound) => applyMutation(bound, { args: { [program]: args } })
  const { violations, limits = [] } = trial(scenario, inputs, 'summaries', {
    mutate,
  }).summary
  return {
    violations: violations.map(({ says }) => says).join('\n'),
    limits: limits.map(({ limit, says }) => `${limit}: ${says}`).join('\n'),
  }
}

test.each([
  [{}, ['30ms:isolate:R2'], {}, /no-majority: .*a partition cut it off from R1 and R3/],
  [{}, ['30ms:crash:R1', '30ms:crash:R3'], {}, /no-majority: .*R1 has failed; R3 has failed/],
  [{}, ['30ms:crash:R1', '30ms:pause:R3=60000000'], {}, /no-majority: .*R3 was paused/],
  [{ happens: 'sequencer-crashes' }, [], {}, /resilience-exceeded: R1 held C1, and failed/],
  [
    { replicas: 5 },
    ['30ms:cut:cable=115', '5s:heal:cable'],
    {},
    /resilience-exceeded: R1 left the group. R3 formed a view with 3 of the 5 members/,
  ],
  [{ replicas: 4 }, ['0ms:isolate:R4'], {}, /excluded-from-view: R1 formed a view without R4/],
  [
    { replicas: 4, letters: 50 },
    ['30ms:isolate:R4', '15s:heal:cable'],
    { historySize: 16 },
    /history-overrun: R4 left the group. It was 98 numbers behind/,
  ],
])('%o with %o is excused by name', (parameters, faults, args, sentence) => {
  expect(verdicts(parameters, faults, args)).toEqual({
    violations: '',
    limits: expect.stringMatching(sentence),
  })
})

test('a member that leaves as diverged proves no failure', () => {
  const faults = [
    '23210134ns:pause:R1=1500000',
    '574383955ns:lose:*',
    '1546314295ns:pause:R2=800000',
  ]
  const { violations, limits } = verdicts({ resilience: 1 }, faults, { oldHistory: 'erased' })
  expect(violations).toContain('R1.member left the group because a new view lacks a message')
  expect(limits).not.toContain('resilience-exceeded')
})

test('a member that gives up on a healthy majority is a violation', () => {
  const { violations } = verdicts({}, ['30ms:crash:R1'], { inviteMs: 0.001, tries: 0 })
  expect(violations).toContain('for lack of a majority, although it could reach one')
})

test('views that keep changing are excused only by a fault that goes on', () => {
  const hasty = { retryMs: 0.3, tries: 0 }
  expect(verdicts({ letters: 50, resilience: 1 }, [], hasty).violations).toContain(
    'although nothing disturbed it',
  )
  expect(verdicts({ letters: 50, resilience: 1 }, ['0ms:slow:R1=20'], hasty).limits).toMatch(
    /unstable-view: .*R1 was slowed down/,
  )
})

test('only a pause as long as an election excuses giving up on a majority', () => {
  const paused = (us: number) =>
    verdicts({}, ['30ms:crash:R1', `114ms:pause:R3=${us}`], { inviteMs: 0.05, tries: 0 })
  expect(paused(10).violations).toContain('R2.member left the group for lack of a majority')
  expect(paused(100).limits).toMatch(/no-majority: R2 left .*R3 was paused/)
})

test('only a partition as long as an election excuses giving up on a majority', () => {
  const after = (...faults: string[]) =>
    verdicts({}, ['30ms:crash:R1', ...faults], { inviteMs: 0.05, tries: 2 })
  expect(after('227.1ms:isolate:R3', '227.11ms:heal:cable').violations).toContain(
    'R3.member left the group for lack',
  )
  expect(after('114ms:isolate:R3').limits).toMatch(/no-majority: R2 left .*a partition cut it off/)
})

test('only the loss of every retransmission excuses giving up on a majority', () => {
  const after = (...losses: string[]) =>
    verdicts({}, ['30ms:crash:R1', ...losses], { inviteMs: 0.05, tries: 2 })
  expect(after('227ms:lose:*/INVITE.*').violations).toContain('R3.member left the group for lack')
  expect(after(...[1, 2, 3].map((copy) => `30ms:lose:R3*/INVITE.${copy}`)).limits).toMatch(
    /no-majority: R2 left .*to or from R3 kept being lost/,
  )
})

test('only the delay of an election’s packet excuses giving up on a majority', () => {
  const request = ['30ms:crash:R1', '0ms:delay:*/REQUEST.*=60000000']
  expect(verdicts({}, request, { inviteMs: 0.05, tries: 0 }).violations).toContain(
    'R2.member left the group for lack of a majority',
  )
  const calls = ['22ms:crash:R1', ...['R2', 'R3'].map((at) => `22ms:hold:${at}*/REFORM.*=60000000`)]
  expect(verdicts({ letters: 3 }, calls, {}, tokenSite)).toEqual({
    violations: '',
    limits: expect.stringMatching(/no-majority: .*R2.site\/reform65\/REFORM.\d+ was delayed/),
  })
})

test.each(['242.5ms:pause:R1=1', '0ms:slow:R1=99', '0ms:delay:*/no-such-packet=60000000'])(
  '%s does not excuse views that keep changing',
  (fault) => {
    const { violations } = verdicts({ letters: 50, resilience: 1 }, [fault], {
      retryMs: 0.3,
      tries: 0,
    })
    expect(violations).toContain('although nothing disturbed it')
  },
)

test('token-site’s verdicts speak of a ring', () => {
  const { violations, limits } = verdicts(
    { letters: 50 },
    [],
    { retryMs: 0.3, tries: 0 },
    tokenSite,
  )
  expect(violations).toContain('because the ring kept changing')
  expect(limits).toContain('The ring had changed too often')
})

test('a message that is delivered twice is a violation', () => {
  const { violations } = verdicts({ ordering: 'off', senders: 1 }, ['0ms:duplicate:*'])
  expect(violations).toContain('delivered A1 twice')
})

test('elections that fail because every copy of a message is held back are excused by that message', () => {
  const interventions = ['60ms:reboot:R2', '61ms:hold:*=200890000'].map(parseFault)
  const { summary } = trial(orderedMulticast, { seed: 4501, interventions }, 'summaries')
  expect(summary.violations).toEqual([])
  expect(summary.limits[0].says).toMatch(/^R3 left .* could not fetch .*letter2\/ORDERED.* delayed/)
})
