import {
  answer,
  is,
  isNot,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

const USUAL = {
  checkpoint: 'every',
  k: 2,
  checkpointMs: 100,
  hosts: 3,
  deliveries: 3,
  moveAfter: 0,
  failure: 'crash',
}
const CRASHES = [is('failure', 'crash'), is('moveAfter', 0)]
const REACTIVATED = { kind: 'ejectActivated', nth: 2 }
const DONE = { kind: 'ejectReturned', nth: -1 }
const COPIES = [answer('One', '=', 1), answer('Two', '=', 2)]

export const lesson: Lesson = {
  story: [
    step('problem', 'An object that outlives its machine', {
      at: { ms: 0 },
      text: 'In Eden a mailbox is an object, or **Eject**. Clients A and B name it by a capability that includes no location.\n\nIt can run on any node. Its saved state is on the disk of K, its **checksite**.',
      highlight: ['H*', 'K: Disk'],
    }),
    step('activate', 'An invocation activates the object', {
      at: { kind: 'ejectReturned' },
      text: 'A invokes DELIVER at H1. The mailbox is not running, so H1 claims it from K and loads its state.\n\nThe mailbox is now active and holds m1 in memory.',
      highlight: ['CLAIM', 'STATE', 'H1: Mail'],
    }),
    step('checkpoint', 'The object checkpoints itself', {
      at: { kind: 'ejectCheckpointed' },
      when: [isNot('checkpoint', 'never')],
      text: 'A **checkpoint** writes the whole mailbox to K’s disk. That takes {switch:checkpointMs}, so the object chooses how often to do it.',
      highlight: ['CHECKPOINT', 'K: Disk'],
    }),
    step('unsaved', 'What would survive a crash?', {
      at: { ms: 2999 },
      text: 'Compare the mail in memory with the copy on disk.',
      highlight: ['H1: Mail', 'K: Disk'],
      ask: 'recovered',
    }),
    step('crash', 'H1 crashes', {
      at: { kind: 'received', after: { kind: 'ejectInvoked', entity: 'B.reader' } },
      when: CRASHES,
      text: 'Nothing happens until the mailbox is needed again. A client’s READ gets no answer from H1, so it tries another node with the same capability.',
      highlight: ['H1', 'READ'],
    }),
    step('probe', 'Is the holder still alive?', {
      at: { kind: 'ejectSuspected' },
      when: CRASHES,
      text: 'K answers that the mailbox is at H1. A node may replace the holder only after its PROBE has timed out.',
      highlight: ['AT H1', 'PROBE', 'timeout'],
    }),
    step('race', 'Two nodes race', {
      at: { ms: 4350 },
      text: 'K handles one request at a time, and each TAKE OVER names the activation that it replaces.',
      highlight: ['TAKE OVER'],
      ask: 'race',
    }),
    step('reactivated', 'The object is reactivated', {
      at: REACTIVATED,
      when: CRASHES,
      text: 'K records the new holder and sends it the last checkpoint. The mailbox is active again, on another node.',
      highlight: ['STATE', 'active', 'K: Holder'],
    }),
    step('partition', 'A timeout can be wrong', {
      at: DONE,
      text: 'A probe also times out if the holder is alive but unreachable.',
      ask: 'partition',
    }),
  ],
  predictions: [
    {
      id: 'recovered',
      question:
        'The mailbox checkpoints after m2, then acknowledges m3. H1 crashes. What does the mailbox hold when it is next invoked?',
      overrides: { ...USUAL, hosts: 2 },
      premise: [metricIs('checkpoints', '=', 1)],
      metric: 'lettersRecovered',
      choices: [
        answer('Nothing', '=', 0),
        answer('m1 and m2', '=', 2),
        answer('m1, m2 and m3', '=', 3),
      ],
      reveal: {
        from: { kind: 'ejectSuspected' },
        to: REACTIVATED,
        highlight: ['STATE', 'H2: Mail', 'K: Disk'],
      },
      because:
        'It restarts from its last checkpoint. m3 was only in H1’s memory, so it is lost although A was told OK.',
    },
    {
      id: 'race',
      question:
        'H2 and H3 both find that H1 has crashed, and both ask to take over. How many copies become active?',
      overrides: USUAL,
      premise: [{ occurs: { kind: 'ejectSuspected', nth: 2 } }],
      metric: 'incarnations',
      choices: COPIES,
      reveal: {
        from: { kind: 'ejectSuspected' },
        to: DONE,
        highlight: ['STATE', 'AT H2', 'active'],
      },
      because:
        'The first request wins. The second asks to replace H1, which is no longer the holder, so it is redirected to H2.',
    },
    {
      id: 'partition',
      question:
        'H1 keeps running, but a partition separates A and H1 from the rest. B invokes the mailbox. How many copies are then active?',
      overrides: { ...USUAL, failure: 'partition' },
      premise: [{ occurs: { kind: 'cableCut' } }],
      metric: 'incarnations',
      choices: COPIES,
      reveal: { from: { kind: 'cableCut' }, to: REACTIVATED, highlight: ['active', 'partition'] },
      because:
        'H3 cannot tell a partition from a crash. K will refuse H1’s checkpoints, but until then A and B see different mailboxes.',
    },
  ],
  invariants: ['last-checkpoint', 'one-incarnation', 'capability-works'],
  suggestions: [
    { label: 'Checkpoint each delivery', set: { checkpoint: 'each' } },
    { label: 'Move it before the crash', set: { moveAfter: 3 } },
    { label: 'Crash the checksite', action: 'crash', target: 'K', at: { ms: 2999 } },
  ],
  outcomes: [
    outcome('The object is unavailable', {
      when: [{ occurs: { kind: 'ejectUnavailable' } }],
      text: 'A client gives up. Activation and checkpoints need both a reachable node and the checksite’s disk. Acknowledged messages lost: {metric:lettersLost}.',
    }),
    outcome('Two copies are active', {
      when: [metricIs('incarnations', '>', 1)],
      text: 'A node activated the mailbox while another was still running it.',
      lesson: 'slow-or-dead',
    }),
    outcome('The object is reactivated', {
      when: [{ occurs: REACTIVATED }],
      text: 'Messages recovered from the checkpoint: {metric:lettersRecovered}. Acknowledged messages lost: {metric:lettersLost}.',
    }),
  ],
  takeaway: {
    text: 'An object’s name outlives any machine, but its state survives only as far as its last **checkpoint**. To make an update durable, checkpoint before replying.',
    today: 'Virtual actors in Orleans, and Cloudflare’s Durable Objects.',
    omits:
      'Access rights, replicated checksites and threads within an object. The claim protocol is ours, not Eden’s.',
    next: 'stable-storage',
  },
  challenges: [
    {
      id: 'lose-a-delivery',
      goal: 'Lose a delivered message with one crash or reboot.',
      hint: 'An object is reactivated from its last checkpoint, and this one checkpoints after every second delivery.',
      set: { failure: 'none' },
      budget: { faults: 1, actions: ['crash', 'reboot'] },
      metWhen: [metricIs('lettersLost', '>', 0)],
    },
  ],
}
