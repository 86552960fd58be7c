/** Three steps that go down from a build to one frame. */

import { run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import type { Lesson } from '../../../../scenario/document/document.ts'
import { ON_TOUR } from '../shared.ts'

/** It begins a little later than a user's first command, so that no link to a Sandbox is taken for this run. */
export const PLAIN_BUILD = run('plain-build', 'A build without a fault', {
  overrides: { fanOut: 'parallel' },
  interventions: [{ time: 100_500_000, action: 'type', target: 'W1', text: 'make' }],
})

const IN_BUILD = { run: PLAIN_BUILD.id, when: [ON_TOUR], onPhone: 'figures' } as const
const PREPARE = 'W1.coordinator-call1/send1'
const FRAME = `${PREPARE}/SEND.1`
const SENT = { kind: 'transmitOpen', entity: `${FRAME}/*` }
const ACCEPTED = { kind: 'accepted', after: SENT }
const RECEIVED = { kind: 'received', entity: PREPARE }

export const STEPS_INSIDE: Lesson['story'] = [
  step('inside-transaction', 'Inside the build: a transaction', {
    ...IN_BUILD,
    inside: 'transaction:P1.cc',
    from: { kind: 'changeProposed' },
    at: { kind: 'packetIn', entity: 'W1.coordinator-call6/send1/REPLY.1' },
    text: 'Here is the build without the crash. P1 sends main.o to the file servers. This time W1 sends PREPARE to all three at once, which is faster than asking them in turn. Each logs the change, which means that it adds a record to a **log** on its disk, and votes YES. W1 logs its decision, and then tells them.',
    note: 'The solid bars are writes to a disk, and they take more than half of the time. A server must log the change before it votes, so that it can keep its promise after a crash. W1 must log the decision before it tells anyone, so that it gives the same answer after a crash.',
    ties: [
      { sentence: 'This time', at: SENT },
      { sentence: 'Each logs', at: { kind: 'voted' } },
      { sentence: 'W1 logs', at: { kind: 'decided' } },
    ],
  }),
  step('inside-message', 'Inside that: one PREPARE', {
    ...IN_BUILD,
    inside: `message:${PREPARE}`,
    from: { kind: 'sendOpen', entity: PREPARE },
    at: RECEIVED,
    text: 'The network carries data in packets called **frames**. W1’s **kernel**, the core of its operating system, is busy with all three PREPAREs. It puts this one into a frame, and F1’s kernel takes it out. The message takes 1.9 ms, of which only 4 % is spent on the cable.',
    note: 'The PREPARE waits on W1 because the same processor is also sending those for F2 and F3. The rest is the kernels’ own work: they run the protocol, copy the frame to and from the network interfaces, and switch to the receiving process.',
    ties: [{ sentence: 'The message takes', at: RECEIVED }],
  }),
  step('inside-frame', 'Inside that: its frame', {
    ...IN_BUILD,
    inside: `frame:${FRAME}`,
    from: SENT,
    at: ACCEPTED,
    text: 'The signal spreads along the cable, which is drawn from top to bottom. F1 has the whole frame after 73 µs.\n\nA faster cable would hardly speed up this message. Its time goes to the software at both ends.',
    ties: [{ sentence: 'F1 has', at: ACCEPTED }],
  }),
]
