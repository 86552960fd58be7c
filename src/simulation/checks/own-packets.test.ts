import { expect, test } from 'vitest'
import { firstReply } from '../../systems/groups/scenarios/first-reply/document.ts'
import { FakeRun } from '../../testing/runs/fake-run.ts'
import { trial } from '../../testing/runs/trial.ts'
import { CHANGE, Field } from '../trace/fields.ts'
import { Kind, PacketType, SendResult } from '../trace/kinds.ts'
import { ownPackets } from './own-packets.ts'

const [OLD, NEW] = ['A.client/send1', 'A.client#2/send1']
const watched = () => new FakeRun().check(ownPackets)
const arrival = (frame, run = watched()) => run.emit(Kind.packetIn, frame, run.id('A'))
const afterCrash = () => watched().emit(Kind.sendClose, OLD, SendResult.crashed)

test.each([
  ['stops the timer', (run, send) => run.emit(Kind.timerEnd, `${send}/timer1`, 0)],
  ['restarts the timer', (run, send) => run.emit(Kind.heard, `${send}/timer1`)],
  [
    'unblocks the sender',
    (run, send) => run.emit(CHANGE + Field.awaits, 'A.client', run.id(send), -1),
  ],
])('a packet that %s of another Send is a violation', (_, affect) => {
  const frame = `${OLD}/REPLY.1`
  expect(affect(arrival(frame), NEW).told).toEqual([`${frame} was taken for a packet of ${NEW}.`])
  expect(affect(arrival(frame), OLD).told).toEqual([])
  expect(affect(arrival(frame).at(1), NEW).told).toEqual([])
  expect(affect(arrival(frame).emit(Kind.ignored, frame), NEW).told).toEqual([])
  expect(affect(arrival(frame).emit(Kind.burstClose, 'A/cpu'), NEW).told).toEqual([])
})

test('a reply or a FORWARD needs a process that has replied to this request, or forwarded it', () => {
  const after = (kind, send) =>
    watched()
      .emit(kind, send)
      .emit(Kind.packetOut, `${NEW}/FORWARD.1`, PacketType.FORWARD)
      .emit(Kind.sendClose, NEW, SendResult.replied).told
  const redirected = `${NEW} was redirected, but no process had forwarded it.`
  const answered = `${NEW} got a reply, but no process had replied to it.`
  expect(after(Kind.replied, OLD)).toEqual([redirected, answered])
  expect(after(Kind.forwarded, OLD)).toEqual([redirected, answered])
  expect(after(Kind.replied, NEW)).toEqual([redirected])
  expect(after(Kind.forwarded, NEW)).toEqual([answered])
})

test.each([Kind.segmentWritten, Kind.segmentRead])(
  'no data moves for a dead sender (%i)',
  (kind) => {
    expect(afterCrash().emit(kind, OLD).told).toHaveLength(1)
    expect(afterCrash().emit(kind, NEW).told).toEqual([])
    const migrated = afterCrash()
    migrated.emit(CHANGE + Field.awaits, 'B.client', -1, migrated.id(OLD))
    expect(migrated.emit(kind, OLD).told).toEqual([])
  },
)

test('a FORWARD for a dead sender must be ignored, even while no timer is set', () => {
  const frame = `${OLD}/FORWARD.1`
  const arrived = () =>
    arrival(
      frame,
      afterCrash().emit(Kind.forwarded, OLD).emit(Kind.packetOut, frame, PacketType.FORWARD),
    )
  const resend = (run) => run.at(1).emit(Kind.packetOut, `${NEW}/SEND.2`, PacketType.SEND).told
  expect(resend(arrived())).toEqual([
    `${frame} redirected another Send, after its own sender had died.`,
  ])
  expect(resend(arrived().emit(Kind.ignored, frame))).toEqual([])
})

test('it catches a kernel that accepts late replies, if the scenario asks for it', () => {
  const { need } = firstReply.rules.roles
    .flatMap(({ rules }) => rules)
    .find(({ need }) => need?.without.lateReplies)
  const violated = (lateReplies, checks) =>
    trial(
      { ...firstReply, checks },
      {
        seed: need.seed ?? 1,
        parameters: { ...need.overrides, lateReplies },
        interventions: need.interventions,
      },
    ).summary.violations.map(({ check }) => check)
  expect(violated('accepted', ['own-packets'])).toContain('own-packets')
  expect(violated('accepted', [])).toEqual([])
  expect(violated('discarded', ['own-packets'])).toEqual([])
})

test('its violation is on record, and leaves the fingerprint as it is without checks', () => {
  const { need } = firstReply.rules.roles
    .flatMap(({ rules }) => rules)
    .find(({ need }) => need?.without.lateReplies)
  const document = { ...firstReply, checks: ['own-packets'] }
  const { seed = 1, interventions } = need
  const inputs = { seed, interventions, parameters: { ...need.overrides, ...need.without } }
  const { trace, summary } = trial(document, inputs)
  const kinds = trace.recordsOf(trace.find('own-packets')).map((record) => trace.kind(record))
  expect(kinds).toContain(Kind.violation)
  expect(summary.fingerprint).toBe(trial(document, inputs, 'nothing').summary.fingerprint)
})
