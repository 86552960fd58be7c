/** Sessions that show the system at its best. Their faults are timed for the session’s parameters. */

import { fault } from '../../../../scenario/document/authoring/shorthand.ts'
import type { Scene } from '../../../../scenario/document/story/scenes.ts'
import type { Intervention } from '../../../../simulation/trace/run-inputs.ts'

const type = (ms: number, target: string, text: string): Intervention => ({
  time: ms * 1e6,
  action: 'type',
  target,
  text,
})

export const KILLED_JOB = [
  type(100, 'W1', 'sleep 9 | sort | wc &'),
  type(700, 'W1', 'ps'),
  type(1200, 'W1', 'kill %1'),
]

/** F1 misses a write, and is asked again before it has caught up. */
export const STALE_REPLICA = [
  type(100, 'W1', 'echo old > note'),
  fault(400, 'isolate', 'F1'),
  type(500, 'W1', 'echo new > note'),
  fault(4000, 'heal', 'cable'),
  type(4100, 'W2', 'cat note'),
]

const shown = (output: string) => ({ kind: 'textShown', where: { output } })
const CRASH = { occurs: { kind: 'crash' } }

export const MISSED_MULTICAST = [
  type(100, 'W1', 'group join workers P1 P2 P3'),
  type(250, 'W2', 'begin; echo 90 > savings'),
  fault(400, 'isolate', 'P3'),
  type(420, 'W1', 'group send -a workers hello'),
  type(450, 'W2', 'commit'),
  fault(600, 'heal', 'cable'),
]

export const SCENES: readonly Scene[] = [
  {
    label: 'Crash in a build',
    scene: [type(100, 'W1', 'make'), fault(1300, 'crash', 'F1')],
    watch: 'F1 crashes while four compilers run. Watch where their results are stored.',
    outcome: {
      title: 'The build finishes without F1',
      when: [CRASH],
      witness: { kind: 'forgotten', nth: -1 },
      text: 'The compilers time out on F1 and turn to F2 and F3. Two of three servers are a **majority**, so every file commits.',
      lesson: 'two-phase-commit',
    },
  },
  {
    label: 'Lost quorum',
    scene: [
      type(100, 'W1', 'echo one > note'),
      fault(400, 'crash', 'F1'),
      fault(400, 'crash', 'F2'),
      type(500, 'W1', 'echo two > note'),
    ],
    watch: 'Two of the three file servers crash. Watch who answers the second write.',
    outcome: {
      title: 'The second write is refused',
      when: [CRASH],
      witness: shown('*No quorum*'),
      text: 'Only F3 answers, and one of three servers is no **majority**. W1 cannot tell whether the others have a newer note, so it changes nothing.',
    },
  },
  {
    label: 'Conflict',
    scene: [
      type(100, 'W1', 'begin; echo one >> note'),
      type(400, 'W2', 'begin; echo two >> note'),
      type(700, 'W1', 'commit'),
      type(1000, 'W2', 'commit'),
    ],
    watch: 'Two transactions read note and append to it. Watch them overlap, and then commit.',
    outcome: {
      title: 'W2’s transaction aborts',
      when: [],
      witness: shown('*Conflict*'),
      text: 'Both read note before either wrote it. W1 committed first, so W2’s read is **stale**, and its commit would erase W1’s line.',
    },
  },
  {
    label: 'Blocked commit',
    scene: [
      type(100, 'W1', 'echo hi > note'),
      fault(180, 'crash', 'W1'),
      type(500, 'W2', 'cat note'),
    ],
    watch: 'W1 crashes after the servers have voted. Watch W2 try to read the same file.',
    outcome: {
      title: 'note stays locked until W1 is back',
      when: [CRASH],
      witness: shown('*Locked*'),
      text: 'All three servers voted YES, and only W1 can tell them the decision. They are **in doubt**, so they keep the lock and W2 gives up.',
      lesson: 'two-phase-commit',
    },
  },
  {
    label: 'Killed job',
    scene: KILLED_JOB,
    watch: 'A pipeline runs on three processors. Watch how many messages it takes to kill it.',
    outcome: {
      title: 'One multicast kills the whole job',
      when: [],
      witness: shown('Killed*'),
      text: 'The three programs belong to one **process group**. W1 sends KILL to the group, and need not know where they run.',
    },
  },
  {
    label: 'Migration',
    scene: [type(100, 'W1', 'primes 100000 @ P1 &'), type(400, 'W1', 'migrate %1 P3')],
    watch: 'A program computes on P1 and is told to move. Watch its memory travel to P3.',
    outcome: {
      title: 'primes continues on P3',
      when: [],
      witness: shown('*moved*'),
      text: 'The program’s memory was copied while it still ran, so it was frozen only at the end, for the handover. It keeps its state and stays in its job.',
    },
  },
  {
    label: 'Stale replica',
    scene: STALE_REPLICA,
    watch: 'F1 is cut off while note changes. Watch which version W2 reads afterwards.',
    outcome: {
      title: 'W2 reads the new note and repairs F1',
      when: [{ occurs: { kind: 'isolated' } }],
      witness: { ...shown('new*'), entity: 'W2.*' },
      show: { lanes: ['W2', 'F*'], messages: ['W2: READ note*', 'W2: INSTALL*', 'cat note'] },
      text: 'F1 does not know that it has missed the write, and answers with v1. Any **majority** includes a server with v2, so W2 takes that version and installs it on F1.',
    },
  },
  {
    label: 'Missed multicast',
    scene: MISSED_MULTICAST,
    watch: 'P3 is cut off while W1 multicasts and W2 commits. Watch who learns that it is missing.',
    outcome: {
      title: 'P3 misses the text, and nobody notices',
      when: [{ occurs: { kind: 'isolated' } }],
      witness: shown('*Stopped waiting*'),
      text: 'W1 holds no list of the **process group**, so it cannot tell that a reply is missing, and P3 never gets “hello”. W2 knows its participants, and commits only when each has voted.',
    },
  },
]
