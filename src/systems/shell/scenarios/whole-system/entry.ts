import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { wholeSystem } from './document.ts'

/** A retransmission arrives after P1's kernel has forgotten the request. */
const LATE_DUPLICATE = [
  '1s:type:W1:group join a P1',
  '2s:lose:W1.group*/*/REPLY.1',
  '2s:delay:W1.group*/*/SEND.2=3000000',
  '2s:type:W1:group send a old',
  '4s:type:W1:group send a new',
]

export const entry: LibraryEntry = {
  position: 0,
  lecture: { id: 'introduction', position: 1 },
  document: wholeSystem,
  terms: [
    'distributed operating system',
    'shell',
    'command line',
    'prompt',
    'whole system',
    'cluster',
    'demo',
  ],
  code: ['shell/model/files/file-coordinator.ts', 'shell/model/jobs/job.ts'],
  moment: { step: 'make', says: 'One command, four compilers on four machines.' },
  claims: [
    {
      section: 'introduction',
      position: 4,
      text: 'A distributed operating system makes many machines look like one.',
      step: 'start',
    },
    {
      section: 'introduction',
      position: 5,
      text: 'A file stays available after a crash, because other servers have copies.',
      step: 'behind',
    },
    {
      section: 'introduction',
      position: 7,
      text: 'A job can be divided among processes that run at the same time and exchange messages.',
      step: 'make',
    },
  ],
  mutants: [
    mutant('majority quorums', 'reads-see-commits', {
      parameters: { tour: 'off' },
      args: { 'command-shell': { quorum: 1 } },
      faults: ['500ms:crash:F1', '1s:type:W1:echo new > a', '3s:reboot:F1', '3.1s:type:W2:cat a'],
    }),
    mutant('validation at commit', 'commits-are-serial', {
      parameters: { tour: 'off' },
      args: { 'file-replica': { validation: 'off' } },
      faults: ['1s:type:W1:begin; echo one >> a', '2s:type:W2:echo two >> a', '3s:type:W1:commit'],
    }),
    mutant('asking the servers after log damage', 'servers-agree', {
      parameters: { tour: 'off' },
      args: { 'file-coordinator': { damageCheck: 'off' } },
      faults: ['500ms:tear:W1/disk', '1s:type:W1:echo one > a', '1.12s:reboot:W1'],
    }),
    mutant('catching up after log damage', 'voters-are-current', {
      parameters: { tour: 'off' },
      args: { 'file-replica': { damageCheck: 'off' } },
      faults: [
        '1s:type:W1:echo one > a',
        '2s:replace:F1/disk',
        '2s:reboot:F1',
        '2.2s:type:W1:touch b',
      ],
    }),
    mutant('refusing a program that was killed on its way', 'killed-jobs-end', {
      parameters: { tour: 'off' },
      args: { 'task-manager': { killCheck: 'off' } },
      faults: ['1s:type:W1:sleep 9 @ P2 &', '2s:type:W2:migrate P2 P3', '2450ms:type:W1:kill %1'],
    }),
    mutant('recognising a late duplicate', 'texts-taken-once', {
      parameters: { tour: 'off' },
      args: { 'task-manager': { duplicates: 'taken' } },
      faults: LATE_DUPLICATE,
    }),
    mutant('answering a late duplicate', 'members-answer', {
      parameters: { tour: 'off' },
      args: { 'task-manager': { duplicates: 'dropped' } },
      faults: LATE_DUPLICATE,
    }),
    mutant('ending a member whose JOIN is interrupted', 'members-join', {
      parameters: { tour: 'off' },
      args: { 'task-manager': { forwardCheck: 'off' } },
      faults: ['100ms:type:W1:group join x', '135ms:type:W1:^C'],
    }),
    mutant('reporting errors', 'commands-end', {
      parameters: { tour: 'off' },
      args: { 'command-shell': { onError: 'retry' } },
      faults: ['1s:type:W1:cat nothing'],
      untilMs: 35_000,
    }),
  ],
}
