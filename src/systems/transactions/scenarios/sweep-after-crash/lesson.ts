import {
  answer,
  answerBetween,
  atLeast,
  is,
  isNot,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

const CLEANS = is('cleanup', 'on')
const CRASH = is('failure', 'crash')
const RECOVERABLE = atLeast('servers', 4)
const USUAL = { servers: 4, nodes: 3, sessions: 1, coordinator: 'at-client', detectionSeconds: 2 }

export const lesson: Lesson = {
  story: [
    step('problem', 'Who cleans up after a client?', {
      at: { ms: 0 },
      text: 'A program holds state on many servers: a window, a lock, an open file, half an update. If it dies, these resources **leak**.\n\nQuickSilver runs every program inside a transaction, and uses that to find them.',
      highlight: ['W'],
      look: ['W'],
    }),
    step('tag', 'Every request carries a transaction id', {
      at: { ms: 150 },
      text: 'Each server tags what it hands out with the id, and registers with the **transaction manager** on its own node.\n\nA server that calls another server passes the id on.',
      highlight: ['* T*', 'held by *'],
    }),
    step('tree', 'The managers form a tree', {
      at: { ms: 200 },
      text: 'A manager knows only its servers, its **superior** and its **subordinates**. The superior is the node that first brought it the transaction.\n\nSo W needs no list of everything that it holds.',
      highlight: ['Manager *'],
      figure: 'managers',
    }),
    step('protocols', 'Not every server votes', {
      at: { ms: 225 },
      text: 'A server with recoverable state votes in **two-phase commit**.\n\nOne with volatile state only needs to hear that the transaction has ended: **one-phase commit**. It chooses when: at the vote (immediate), at the decision (standard) or last (delayed).',
      highlight: ['window', 'lock', 'file'],
      figure: 'managers',
    }),
    step('links', 'What does a normal commit cost?', {
      at: { ms: 250 },
      text: 'Managers talk to each other, not to remote servers.',
      highlight: ['Manager A'],
      ask: 'links',
      figure: 'managers',
    }),
    step('crash', 'The workstation crashes', {
      at: { kind: 'crash' },
      when: [CRASH],
      text: 'W will never commit or abort. Everything that it acquired is still held.',
      highlight: ['W', 'held by *'],
    }),
    step('partition', 'The workstation is cut off', {
      at: { kind: 'cableCut' },
      when: [is('failure', 'partition')],
      text: 'To the servers, a partition looks like a crash.',
      highlight: ['partition'],
    }),
    step('detect', 'The managers notice', {
      at: { kind: 'ownerLost' },
      when: [CRASH, CLEANS],
      text: 'Each manager probes its superior. One that gets no reply, and has not voted, **aborts** the transaction. The servers need no timers of their own.',
      highlight: ['PROBE', 'abort'],
    }),
    step('sweep', 'One abort releases everything', {
      at: { kind: 'resourceReleased', nth: -1 },
      when: [
        CLEANS,
        isNot('failure', 'none'),
        isNot('failure', 'commit'),
        isNot('failure', 'server'),
      ],
      text: 'The abort travels down the tree. Every server releases what bears the id and discards any unfinished update.\n\nClean-up is complete {metric:cleanupMs} after the failure.',
      highlight: ['free *', 'released'],
    }),
    step('veto', 'A dead server aborts the transaction', {
      at: { kind: 'resourceReleased', nth: -1 },
      when: [is('failure', 'server'), RECOVERABLE],
      text: 'The update server cannot vote, so B’s manager votes NO. The other servers release their resources.',
      highlight: ['NO', 'released'],
    }),
    step('commit', 'The commit releases everything', {
      at: { kind: 'resourceReleased', nth: -1 },
      when: [is('failure', 'none')],
      text: 'The end of the transaction tells every server to release its resources.',
      highlight: ['END', 'released'],
    }),
    step('blocked', 'Prepared nodes must wait', {
      at: { ms: 4000 },
      when: [
        is('failure', 'commit'),
        is('coordinator', 'at-client'),
        is('sessions', 1),
        RECOVERABLE,
      ],
      text: 'B has voted YES, so it may not take W’s silence for an abort. Moving the coordinator to B avoids this.',
      highlight: ['in doubt'],
    }),
    step('moved', 'B commits without the workstation', {
      at: { kind: 'decided', entity: 'B/T*' },
      when: [is('failure', 'commit'), is('coordinator', 'moved'), is('sessions', 1), RECOVERABLE],
      text: 'W handed the coordinator’s role to B before it crashed, so nobody blocks.',
      highlight: ['COORDINATE', 'log COMMIT'],
    }),
    step('end', 'What if nobody watches?', {
      at: { kind: 'runEnd' },
      text: 'A server hears from a client only when the client calls.',
      highlight: ['W'],
      ask: 'leak',
    }),
  ],
  predictions: [
    {
      id: 'links',
      question:
        'W commits. Node A has two one-phase servers, window and lock. How many commit messages pass between W and A?',
      overrides: { ...USUAL, failure: 'none' },
      premise: [
        { occurs: { kind: 'serverJoined', entity: 'A/T*', nth: 2 } },
        { occurs: { kind: 'clientEnded', where: { outcome: 'committed' } } },
        metricIs('messagesPerLink', '=', 4),
      ],
      reveal: {
        from: { kind: 'ownerCommits' },
        to: { kind: 'clientEnded' },
        figure: 'sequence',
        highlight: ['W: END', 'A: ACK', 'W: PREPARE', 'B: YES'],
      },
      metric: 'fewestLinkMessages',
      choices: [
        answer('None', '=', 0),
        answer('Two', '=', 2),
        answer('Four', '=', 4),
        answer('Eight', '=', 8),
      ],
      because:
        'One END and one ACK, however many servers A has. B has recoverable state, so its link also carries PREPARE and a vote: four messages.',
    },
    {
      id: 'leak',
      question:
        'W crashes while it holds five resources, and the managers do not probe. What becomes of the resources?',
      overrides: { ...USUAL, failure: 'crash', cleanup: 'off' },
      premise: [
        { occurs: { kind: 'resourceHeld', nth: 5 } },
        { occurs: { kind: 'crash', entity: 'W' } },
      ],
      reveal: { to: { kind: 'runEnd' }, highlight: ['held by *'] },
      metric: 'resourcesLeaked',
      choices: [
        answer('All are released', '=', 0),
        answerBetween('Only the volatile ones are released', 1, 4),
        answer('All stay held', '=', 5),
      ],
      because:
        'A crashed client looks like an idle one. The window stays open and the lock stays taken until the server itself restarts.',
    },
  ],
  invariants: ['nothing-bears-the-tid', 'one-decision'],
  suggestions: [
    { label: 'Crash and reboot B now', action: 'crash', target: 'B', restartMs: 200 },
    { label: 'Crash W during the commit', set: { failure: 'commit', coordinator: 'at-client' } },
    { label: 'The same, with B as coordinator', set: { failure: 'commit', coordinator: 'moved' } },
  ],
  outcomes: [
    outcome('Nothing is left behind', {
      when: [metricIs('resourcesLeaked', '=', 0)],
      text: 'At the end of the run, no running server holds a resource for the transaction.',
    }),
    outcome('Resources leak', {
      when: [is('cleanup', 'off')],
      text: 'Without clean-up, nobody ends the transaction everywhere. Still held: {metric:resourcesLeaked}.',
    }),
    outcome('Clean-up is blocked', {
      when: [],
      text: 'A node needs a working manager and, once it has voted YES, a decision from its superior. Resources still held: {metric:resourcesLeaked}.',
      lesson: 'coordinator-in-doubt',
    }),
  ],
  takeaway: {
    text: 'If every request carries a transaction id, one mechanism cleans up after any client. Servers with only volatile state take part without voting or logging.',
    today:
      'ZooKeeper sessions, etcd leases and Kubernetes owner references tie resources to an owner’s lifetime.',
    omits:
      'Replicated coordinators and cycles among managers. The order of the one-phase notifications is recalled.',
    next: 'price-of-consistency',
  },
}
