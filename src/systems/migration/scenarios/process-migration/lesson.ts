import {
  answer,
  answerBetween,
  atLeast,
  defaultsOf,
  is,
  isNot,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'
import { parameters } from './parameters.ts'

/** The explanations describe the default workload, so the questions fix it. */
const DEFAULTS = defaultsOf(parameters)

export const lesson: Lesson = {
  story: [
    step('problem', 'Process migration', {
      at: { ms: 0 },
      text: 'A program is running on Old, whose owner wants the machine back. It must move to New with its {switch:addressSpaceKB} of memory.\n\nIts client C should notice only a short pause.',
      highlight: ['Old', 'New'],
    }),
    step('steady', 'The program has state and a client', {
      at: { kind: 'change:value', entity: 'C.client/heard', nth: 3 },
      text: 'C keeps sending ADD, and the program replies with its count. A lost or repeated request would show as a wrong count.',
      highlight: ['ADD', 'Old: Count'],
      look: ['*'],
    }),
    step('round', 'Pre-copy: copy while it runs', {
      at: { kind: 'moveClose', entity: 'New.room/send*/move*', where: { result: 'done' }, nth: 4 },
      when: [is('method', 'pre-copy')],
      text: 'Old copies the memory pages to New while the program keeps serving C.\n\nA page that the program modifies meanwhile is a **dirty page**: New’s copy may be out of date.',
      highlight: ['PAGES', 'Old: Dirty'],
      look: ['*'],
    }),
    step('turned-back', 'Dirty pages are copied again', {
      at: { kind: 'roundBegun', where: { round: 2 } },
      when: [is('method', 'pre-copy'), atLeast('dirtyKBps', 10), atLeast('roundsMax', 2)],
      text: 'Round 2 copies only the pages dirtied during round 1. A shorter round leaves less time to dirty pages, so the rounds usually shrink.',
      figure: 'rounds',
      highlight: ['round 2'],
      look: ['*'],
    }),
    step('stays', 'New crashes, and the migration aborts', {
      at: { kind: 'migrationEnded', where: { outcome: 'stayed' } },
      when: [is('method', 'pre-copy'), is('happens', 'new-dies')],
      text: 'The transfer times out. Only copies of pages are lost: the program has never left Old.',
      figure: 'timeline',
      highlight: ['Old', 'New'],
      look: ['*'],
    }),
    step('frozen', 'Freeze for the final copy', {
      at: { kind: 'roundBegun', where: { round: 0 } },
      when: [is('method', 'pre-copy'), is('rest', 'copied'), isNot('happens', 'new-dies')],
      text: 'A running program keeps dirtying pages. So Old **freezes** it and copies the pages that remain.',
      figure: 'rounds',
      highlight: ['frozen', 'final copy'],
      look: ['*'],
    }),
    step('frozen-first', 'Stop-and-copy', {
      at: { kind: 'guestFrozen' },
      when: [is('method', 'freeze-and-copy')],
      text: 'Old **freezes** the program before copying anything. It cannot serve C until the migration ends.',
      highlight: ['frozen'],
      look: ['*'],
    }),
    step('waits', 'The client is told to wait', {
      at: { kind: 'packetIn', entity: 'C.client/*/REPLY-PENDING*', after: { kind: 'guestFrozen' } },
      when: [is('replyPending', 'on'), is('happens', 'nothing')],
      text: 'Old’s kernel answers C’s request with REPLY-PENDING. C will retransmit it, and does not mistake the freeze for a crash.',
      highlight: ['ADD', 'REPLY-PENDING'],
      look: ['*'],
    }),
    step('taken-for-dead', 'The client times out', {
      at: { kind: 'change:text', entity: 'C.client/heard' },
      when: [is('method', 'freeze-and-copy'), is('replyPending', 'off'), is('happens', 'nothing')],
      text: 'Without REPLY-PENDING, C cannot tell a frozen program from a crashed one, and gives up.',
      highlight: ['C'],
      look: ['*'],
    }),
    step('thawed', 'The handover', {
      at: { kind: 'guestThawed', where: { hasMoved: true } },
      when: [is('rest', 'copied'), isNot('happens', 'new-dies'), isNot('happens', 'call-lost')],
      text: 'Old sends the kernel state, then TAKE OVER. New resumes the program with the **same process identifiers**. Old keeps its frozen copy until New confirms.',
      highlight: ['KERNEL STATE', 'TAKE OVER', 'New: running'],
      look: ['*'],
    }),
    step('thawed-old', 'The program resumes with stale memory', {
      at: { kind: 'guestThawed', where: { hasMoved: true } },
      when: [is('rest', 'left')],
      text: 'This faulty variant skips the final copy, so the program’s latest writes are lost.',
      highlight: ['New'],
      look: ['*'],
    }),
    step('here', 'The client follows', {
      at: { kind: 'countHeard', after: { kind: 'migrationEnded', where: { outcome: 'moved' } } },
      when: [is('happens', 'nothing'), is('oldCopy', 'deleted'), is('replyPending', 'on')],
      text: 'New broadcasts the new location and confirms with RUNNING, so Old deletes its copy. C’s request now goes to New.',
      highlight: ['NEW LOCATION', 'RUNNING', 'copy deleted', 'COUNT *'],
      look: ['*'],
    }),
    step('two', 'Two copies run', {
      at: { kind: 'migrationEnded', where: { outcome: 'moved' } },
      when: [is('oldCopy', 'kept')],
      text: 'This faulty variant resumes the source copy too. Both have the same identifiers, and their states diverge.',
      highlight: ['running'],
      look: ['*'],
    }),
    step('asks-everybody', 'The cached location is only a hint', {
      at: {
        kind: 'rebound',
        entity: 'C',
        where: { binding: 'stale' },
        after: { kind: 'guestThawed', where: { hasMoved: true } },
      },
      when: [is('happens', 'here-lost'), is('oldCopy', 'deleted')],
      text: 'C missed the broadcast and still sends to Old. After two timeouts it broadcasts its request.',
      highlight: ['C', 'ADD'],
      look: ['*'],
    }),
    step('asked-again', 'The duplicate filter migrates too', {
      at: { kind: 'duplicate', entity: 'C.client/send*/SEND.3', where: { receiver: 'New' } },
      when: [is('method', 'pre-copy'), is('happens', 'answer-lost'), is('answers', 'move')],
      text: 'Old’s reply was lost, and C’s retransmission reaches New. New has the cached reply and does not execute the request again.',
      highlight: ['ADD', 'New'],
      look: ['*'],
    }),
    step('done-twice', 'A request is executed twice', {
      at: {
        kind: 'executed',
        where: { executions: 2 },
        after: { kind: 'guestThawed', where: { hasMoved: true } },
      },
      when: [is('method', 'pre-copy'), is('happens', 'answer-lost'), is('answers', 'stay')],
      text: 'Old’s reply was lost, and C’s retransmission reaches New. Without Old’s duplicate filter, New executes it again.',
      highlight: ['ADD', 'New'],
      look: ['*'],
    }),
    step('in-doubt', 'Old is in doubt', {
      at: { kind: 'moveInDoubt' },
      when: [is('happens', 'word-lost'), is('inDoubt', 'asks')],
      text: 'TAKE OVER got no reply. Resuming might run two copies, and deleting might leave none. Old stays frozen and asks New.',
      highlight: ['in doubt'],
      look: ['*'],
    }),
    step('it-does-not', 'New never took over', {
      at: { kind: 'migrationEnded', where: { outcome: 'stayed' }, after: { kind: 'moveInDoubt' } },
      when: [is('happens', 'call-lost'), is('inDoubt', 'asks')],
      text: 'TAKE OVER was lost, so Old asked for the status. New will refuse a late copy of that request, and Old can safely resume.',
      highlight: ['STATUS?', 'NOT TAKEN'],
      look: ['*'],
    }),
    step('nobody-can-say', 'New has rebooted and cannot tell', {
      at: { kind: 'migrationEnded', where: { outcome: 'lost' } },
      when: [is('happens', 'dies-in-doubt'), is('inDoubt', 'asks')],
      text: 'The program may have run on New. Resuming the old copy could undo requests that C saw succeed, so Old discards it.',
      highlight: ['UNKNOWN', 'Old'],
      look: ['*'],
    }),
    step('two-in-doubt', 'A wrong guess: two copies', {
      at: { kind: 'migrationEnded', where: { outcome: 'stayed' } },
      when: [is('happens', 'word-lost'), is('inDoubt', 'goes-on')],
      text: 'Old timed out and resumed its copy. But only the reply was lost, and New is running the program too.',
      highlight: ['running'],
      look: ['*'],
    }),
    step('none-in-doubt', 'A wrong guess: no copy', {
      at: { kind: 'migrationEnded', where: { outcome: 'lost' } },
      when: [is('happens', 'call-lost'), is('inDoubt', 'gives-up')],
      text: 'Old timed out and assumed success. But TAKE OVER never reached New.',
      highlight: ['Old', 'New'],
      look: ['*'],
    }),
    step('old-dies', 'Old crashes after the migration', {
      at: {
        kind: 'crash',
        entity: 'Old',
        after: { kind: 'migrationEnded', where: { outcome: 'moved' } },
      },
      when: [is('happens', 'old-dies'), is('oldCopy', 'deleted')],
      text: 'The program is unaffected unless it still needs something on Old.',
      figure: 'timeline',
      highlight: ['Old'],
      look: ['*'],
    }),
    step('stuck', 'A residual dependency', {
      at: { kind: 'change:text', entity: 'New.worker/worker' },
      when: [is('happens', 'old-dies'), is('leans', 'yes')],
      text: 'The program still used a server on Old, so it fails with a machine that it has left.',
      highlight: ['I/O error'],
      look: ['*'],
    }),
    step('end', 'The freeze time', {
      at: { kind: 'runEnd' },
      when: [is('happens', 'nothing')],
      text: 'Old copied {metric:copiedKB} in total. The **freeze time**, in which the program ran on neither host, was **{metric:freezeMs}**.',
      figure: 'timeline',
      highlight: ['frozen'],
    }),
    step('ask-freeze', 'What if Old freezes first?', {
      at: { kind: 'runEnd' },
      text: '**Stop-and-copy** sends each page only once.',
      figure: 'timeline',
      highlight: ['Copying'],
      ask: 'freeze',
    }),
    step('ask-crash', 'What if the destination crashes?', {
      at: { kind: 'runEnd' },
      text: 'After round 1, New has a version of every page.',
      figure: 'timeline',
      highlight: ['New'],
      ask: 'crash',
    }),
  ],
  predictions: [
    {
      id: 'freeze',
      question: 'Old freezes a 1,024 KB program and then copies it. How long is the freeze?',
      overrides: { ...DEFAULTS, method: 'freeze-and-copy' },
      unit: 'ms',
      premise: [is('method', 'freeze-and-copy'), is('addressSpaceKB', 1024)],
      reveal: {
        from: { ms: 0 },
        to: { kind: 'runEnd' },
        figure: 'timeline',
        highlight: ['frozen'],
      },
      metric: 'freezeMs',
      choices: [
        answer('Under half a second, as with pre-copy', '<', 500),
        answerBetween('About a second', 500, 2000),
        answer('Several seconds', '>', 2000),
      ],
      because:
        'The program is frozen for the whole copy. The migration ends sooner than with pre-copy, but C waits {metric:sendDelayMs} for one reply.',
    },
    {
      id: 'crash',
      question:
        'New crashes during the second pre-copy round. Where does the program run afterwards?',
      overrides: { ...DEFAULTS, happens: 'new-dies' },
      premise: [
        {
          occurs: {
            kind: 'crash',
            entity: 'New',
            after: { kind: 'roundBegun', where: { round: 2 } },
          },
        },
        { never: { kind: 'roundEnded', where: { round: 2 } } },
      ],
      reveal: {
        from: { kind: 'roundEnded' },
        to: { kind: 'runEnd' },
        figure: 'timeline',
        highlight: ['Old: running', 'New'],
      },
      metric: 'runningCopyState',
      choices: [
        answer('On Old', '=', 'Old'),
        answer('Nowhere: it is lost', '=', 'nowhere'),
        answer('On New, after a restart', '=', 'New'),
      ],
      because:
        'Until the handover, New holds only copies. The transfer times out, and the program keeps running on Old without a freeze.',
    },
  ],
  invariants: ['one-copy-runs', 'program-kept', 'counted-in-order'],
  suggestions: [
    {
      label: 'Crash Old during the freeze',
      action: 'crash',
      target: 'Old',
      at: { kind: 'guestFrozen' },
    },
    { label: 'Lose the handover’s reply', set: { happens: 'word-lost' } },
    { label: 'Dirty pages faster', set: { dirtyKBps: 600, workingSetKB: 512 } },
  ],
  outcomes: [
    outcome('The program runs nowhere', {
      when: [
        metricIs('runningCopyState', '=', 'nowhere'),
        { occurs: { kind: 'crash', entity: 'Old' } },
        { never: { kind: 'guestThawed', where: { hasMoved: true } } },
      ],
      text: 'Old crashed before the handover. Copied pages alone are not enough for New to resume the program. Migration is not replication.',
      lesson: 'price-of-consistency',
    }),
    outcome('The program runs nowhere', {
      when: [metricIs('runningCopyState', '=', 'nowhere')],
      text: 'Its only usable copy crashed, was terminated or was left frozen.',
    }),
    outcome('The handover is in doubt', {
      when: [metricIs('runningCopyState', '=', 'in doubt')],
      text: 'Old never learned whether New took over. Resuming could run two copies, so no copy runs.',
      lesson: 'coordinator-in-doubt',
    }),
    outcome('The program was discarded', {
      when: [metricIs('runningCopyState', '=', 'given up')],
      text: 'Old could not establish whether the program had run on New, and discarded its copy.',
    }),
    outcome('The program stays on Old', {
      when: [metricIs('runningCopyState', '=', 'Old')],
      text: 'At the end, the only running copy is at the source.',
    }),
    outcome('The program runs on New', {
      when: [metricIs('runningCopyState', '=', 'New')],
      text: 'The handover succeeded. The freeze time was {metric:freezeMs}.',
    }),
    outcome('Two copies run', {
      when: [metricIs('runningCopyState', '=', 'Old and New')],
      text: 'Old resumed its copy although New had taken over.',
    }),
  ],
  takeaway: {
    text: 'Pre-copy transfers more data in exchange for a short freeze. The source keeps its copy until the destination confirms, so a failed transfer can be aborted.',
    today: 'Live migration of virtual machines in Xen, KVM and VMware.',
    omits:
      'Devices, paging and post-copy migration. The workload is invented, and the kernel-state costs are recalled from the V paper.',
  },
  // A source in doubt retries indefinitely.
  challenges: [
    {
      id: 'lose-the-program',
      goal: 'Lose the program by crashing Old after the third pre-copy round has begun.',
      hint: 'Until the migration commits, the copy on New is not allowed to run.',
      budget: { faults: 1, actions: ['crash', 'reboot'], at: ['Old'] },
      metWhen: [metricIs('precopyRounds', '>=', 3), metricIs('runningCopyState', '=', 'nowhere')],
    },
  ],
}
