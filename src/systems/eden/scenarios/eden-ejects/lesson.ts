import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { notes } from './notes.ts'

const REACTIVATED = { kind: 'ejectActivated', nth: 2 }
const BEFORE_CRASH = { ms: 2999 }
const DELIVERY = { lanes: ['A', 'H1', 'H2', 'K'] }
/** A node takes over only because a client invokes the mailbox there. */
const REACTIVATION = ['READ at H2', 'TAKE OVER', 'activate']
const INVOKED = { kind: 'ejectInvoked' }
const READ = { kind: 'ejectReturned', entity: 'A*', nth: -1 }

export const lesson: Lesson = {
  runs: [
    run('every', 'Checkpoint after every second message', { overrides: { hosts: 2 } }),
    run('no-crash', 'Checkpoint after every second message', {
      overrides: { hosts: 2, failure: 'none' },
    }),
    run('each', 'Checkpoint before every OK', { overrides: { hosts: 2, checkpoint: 'each' } }),
  ],
  story: [
    step('problem', 'An object that outlives its machine', {
      run: 'no-crash',
      from: { ms: 250 },
      at: { ms: 250.9 },
      show: DELIVERY,
      text: 'In Eden a mailbox is an object that can run on any node. So far it is **passive**: it lies empty on the disk of K, its **checksite**.\n\nThe client A holds a **capability**, a name without a location. So the client may hand the message m1 to any node, here H1.',
      highlight: ['A: Capability', 'DELIVER m1'],
      suggestions: [
        {
          label: 'Crash H1 after two messages',
          action: 'crash',
          target: 'H1',
          at: { kind: 'ejectReturned', nth: 2 },
        },
      ],
    }),
    step.withoutButtons('activate', 'An invocation activates the object', {
      run: 'no-crash',
      historyFrom: INVOKED,
      from: { ms: 250.9 },
      at: { kind: 'ejectReturned' },
      show: DELIVERY,
      text: 'H1 does not have the mailbox, so it sends a CLAIM to K. Every node here knows K. K records that H1 holds the mailbox, and sends the saved STATE. The mailbox is now **active** on H1, and keeps m1 in memory.',
      note: 'An object that nobody is using needs no memory and no process, only its state on a disk. A system can therefore hold far more objects than it could run at once. The client does nothing special to start one. Every claim goes through K, so two nodes that are invoked at the same moment do not both activate it.',
      ties: [
        { sentence: 'K records', at: { ms: 352.4 }, highlight: ['Holder'] },
        { sentence: 'The mailbox is', at: { kind: 'ejectChanged' }, highlight: ['H1: Memory'] },
      ],
      keywords: { CLAIM: 'CLAIM', STATE: 'STATE' },
      highlight: ['CLAIM', 'STATE'],
    }),
    step('checkpoint', 'The object checkpoints itself', {
      run: 'no-crash',
      from: { kind: 'ejectInvoked', nth: 2 },
      at: { kind: 'ejectReturned', nth: 2 },
      show: DELIVERY,
      text: 'A delivers m2. The mailbox takes a **checkpoint**: it writes its whole state to K’s disk. That takes 100 ms, so this mailbox does it only after every second message.',
      note: 'The object decides when to checkpoint, because it knows when its state is consistent and how much that state is worth. The checkpoint must replace the old one atomically, or a crash during the write could destroy both. K therefore writes to two disk blocks in turn, so that the previous checkpoint stays whole.',
      ties: [
        { sentence: 'The mailbox takes', at: { ms: 356.5 } },
        { sentence: 'That takes', at: { ms: 457.1 }, highlight: ['K: Disk'] },
      ],
      keywords: { delivers: 'DELIVER *' },
      highlight: ['DELIVER m2', 'CHECKPOINT'],
      suggestions: [
        {
          label: 'Crash K before the checkpoint',
          action: 'crash',
          target: 'K',
          at: { kind: 'ejectInvoked', nth: 2 },
        },
      ],
    }),
    step('unsaved', 'What survives a crash?', {
      aliases: ['crash'],
      historyFrom: { ...INVOKED, nth: 2 },
      from: { ...INVOKED, nth: 3 },
      at: BEFORE_CRASH,
      // K’s disk would answer the question.
      show: { ...DELIVERY, cards: false },
      text: 'A delivers a third message, m3, and gets OK.',
      keywords: { OK: 'OK' },
      highlight: ['DELIVER m3'],
      suggestions: [
        { label: 'Move the mailbox before the crash', set: { moveAfter: 3 } },
        { label: 'Never checkpoint', set: { checkpoint: 'never' } },
      ],
      ask: 'recovered',
    }),
    step('reactivated', 'The same capability finds it on another node', {
      aliases: ['probe', 'race', 'partition'],
      run: 'every',
      from: BEFORE_CRASH,
      at: READ,
      show: {
        ...DELIVERY,
        messages: ['A: READ *', 'timeout', 'H2: CLAIM', 'PROBE', ...REACTIVATION],
      },
      text: 'A sends READ to H1 six times, 100 ms apart, and then tries H2. K says that the mailbox is AT H1, but H2’s PROBE also goes unanswered six times. So H2 takes over, and **reactivates** the mailbox from K’s STATE.',
      note: 'Recovery reuses activation: once H1 is presumed dead, the object is loaded from K’s disk, as it was the first time. Nothing happens until a client asks. Most of the delay is spent on timeouts, because a slow node and a dead one look alike. Only the first READ to H1 and the first PROBE are drawn. Shorter timeouts would recover sooner, but would more often replace a node that is alive.',
      ties: [
        { sentence: 'K says', at: { ms: 3704 } },
        { sentence: 'So H2', at: REACTIVATED },
      ],
      keywords: { 'AT H1': 'AT H1', PROBE: 'PROBE', STATE: 'STATE' },
      highlight: ['TAKE OVER', 'STATE'],
    }),
    step.withoutButtons('durable', 'Checkpoint before replying', {
      run: 'each',
      from: { kind: 'ejectInvoked', nth: 3 },
      at: READ,
      show: { ...DELIVERY, messages: ['DELIVER *', 'CHECKPOINT', 'disk write', ...REACTIVATION] },
      text: 'Suppose that the mailbox checkpoints before every OK. Then OK means that m3 is on disk, but every delivery waits 100 ms. The same crash now loses nothing.',
      note: 'What matters is the order: first write to the disk, and then reply. A crash between the two leaves a message saved but unacknowledged, which A can handle by trying again, provided that duplicates are recognised. Writing the whole state for each small change is expensive for a large object. Databases therefore append only the change to a log.',
      ties: [
        { sentence: 'Then OK', at: { kind: 'ejectReturned', nth: 3 }, highlight: ['K: m3'] },
        { sentence: 'The same', at: REACTIVATED, highlight: ['m3'] },
      ],
      keywords: { checkpoints: 'CHECKPOINT', OK: 'OK', crash: 'crashed' },
    }),
  ],
  predictions: [
    {
      id: 'recovered',
      question: 'H1 now crashes. What does the mailbox hold when a client next invokes it?',
      run: 'every',
      reveal: {
        historyFrom: { ...INVOKED, nth: 3 },
        from: BEFORE_CRASH,
        to: READ,
        show: { ...DELIVERY, messages: ['DELIVER *', '* in memory', ...REACTIVATION] },
        highlight: ['COUNT *'],
        ties: [{ sentence: 'The mailbox', at: REACTIVATED, highlight: ['H2: Memory'] }],
      },
      metric: 'lettersRecovered',
      choices: [
        answer(
          'All three messages',
          '=',
          3,
          'The OK for m3 meant only that the mailbox had it in memory, and no checkpoint followed.',
        ),
        answer(
          'No messages at all',
          '=',
          0,
          'The crash erases H1’s memory, but the checkpoint is on the disk of another machine, K.',
        ),
        answer('Two messages', '=', 2),
      ],
      because:
        'The mailbox comes back on H2 from its last checkpoint. But m3 was only in H1’s memory, so it is lost although A received an OK.',
    },
  ],
  invariants: ['last-checkpoint', 'one-incarnation', 'capability-works'],
  suggestions: [{ label: 'Cut H1 off instead of crashing it', set: { failure: 'partition' } }],
  outcomes: [
    outcome('Two copies are active', {
      when: [metricIs('incarnations', '>', 1)],
      witness: REACTIVATED,
      text: 'Silence does not tell a partition from a crash. Clients of the two copies now use different mailboxes.',
      lesson: 'slow-or-dead',
    }),
    outcome('A client gives up', {
      witness: { kind: 'ejectUnavailable' },
      text: 'An invocation needs a node that the client can reach. To activate or checkpoint the mailbox, that node also needs the checksite K.',
    }),
    outcome('The object moves with its state', {
      when: [
        { occurs: { kind: 'ejectDeactivated' } },
        is('moveAfter', 3),
        metricIs('lettersLost', '=', 0),
      ],
      witness: REACTIVATED,
      show: { machines: ['A', 'H*', 'K'] },
      text: 'Moving writes a checkpoint, and the next node activates the mailbox from it. The capability still works, and no message is lost.',
    }),
    outcome('Messages since the last checkpoint are lost', {
      when: [metricIs('lettersLost', '>', 0)],
      witness: REACTIVATED,
      show: { machines: ['A', 'H*', 'K', 'B'] },
      text: 'The mailbox comes back from K’s disk. Of the acknowledged messages, it recovers {metric:lettersRecovered} and loses {metric:lettersLost}.',
      lesson: 'snapshots',
    }),
    outcome('The mailbox comes back with every message', {
      when: [metricIs('lettersLost', '=', 0)],
      witness: { kind: 'ejectActivated', after: { kind: 'crash', entity: 'H1' } },
      text: 'The next invocation activates it from K’s disk, which has every acknowledged message.',
    }),
  ],
  notes,
  takeaway: {
    title: 'The name outlives the machine',
    picture: {
      run: 'every',
      waits: [],
      from: { ...INVOKED, nth: 2 },
      at: READ,
      show: { ...DELIVERY, messages: ['DELIVER *', 'CHECKPOINT', ...REACTIVATION] },
      highlight: ['A: Capability'],
    },
    text: 'An object’s name outlives any node that runs it, but its state survives only as far as its last **checkpoint**. Here m3 came after it, and is lost. To make an update durable, checkpoint before replying.',
    today:
      'Microsoft’s Orleans also activates an object on some server when it is called, with the state that it last saved.',
    omits: 'The model omits access rights, replicated checksites and threads within an object.',
    sources:
      'Ejects, capabilities, checkpoints and checksites were written from memory of Lazowska et al. (1981), and not checked against the paper. The protocol that chooses the node (CLAIM, PROBE and TAKE OVER) is ours, not Eden’s.',
  },
  challenges: [
    {
      id: 'lose-a-delivery',
      goal: 'Lose a delivered message with one crash or restart.',
      hint: 'An object is reactivated from its last checkpoint, and this one checkpoints after every second delivery.',
      set: { failure: 'none' },
      budget: { faults: 1, actions: ['crash', 'reboot'] },
      metWhen: [
        { ...metricIs('lettersLost', '>', 0), says: 'A message that was delivered is lost.' },
      ],
      explanation:
        'The message had been delivered, but was still only in the object’s memory. The crash came before the next checkpoint was complete, and only a checkpoint survives. To lose nothing, an object must checkpoint before it replies.',
    },
  ],
}
