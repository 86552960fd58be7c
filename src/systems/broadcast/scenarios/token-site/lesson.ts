import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is, type Lesson } from '../../../../scenario/document/authoring/shorthand.ts'
import { failures } from '../shared.ts'
import { whatIf } from './cases.ts'
import { notes } from './notes.ts'

const SMALL = { sites: 4, lossPercent: 0 }
const takesToken = (site: string) => ({ kind: 'tokenAccepted', entity: `${site}.*` })
const sent = (site: string) => ({ kind: 'broadcast', entity: `${site}.site/letter1` })
const only = (...messages: string[]) => ({ lanes: ['R*'], messages })
const REFORMATION = ['timeout*', 'REFORM', 'JOIN', 'NEW-LIST']
const HEALED = { kind: 'cableHealed' }
const REFORMED = { kind: 'installed', nth: -1 }
const missesB1 = (site: string) =>
  ['BROADCAST', 'TOKEN-ACK'].map(
    (type) => ({ time: 0, action: 'lose', target: `R2.site/letter1/${type}.1@${site}` }) as const,
  )
const GAP_SEEN = { ms: 31.9 }
const ANNOUNCED = { ms: 576.8 }
const RECOVERED = { ms: 603 }
const ALL_DELIVERED = { kind: 'logged', nth: 4 }
const aboutB1 = (packet: string) => ({ kind: 'packetOut', entity: `R2.site/letter1/${packet}` })
/** R2 waits for another message. Depending on L, it then passes the token on or confirms it. */
const IDLE_TOKEN = [
  { lane: 'R2', from: takesToken('R2'), to: aboutB1('TOKEN-ACK.2') },
  { lane: 'R2', from: { kind: 'logged', entity: 'R2.*' }, to: aboutB1('CONFIRM.1') },
]

export const lesson: Lesson = {
  runs: [
    run('clean', 'No frame is lost', { overrides: SMALL }),
    run('idle', 'One message at a time', { overrides: { ...SMALL, broadcastsPerSecond: 1 } }),
    run('gap', 'R3 misses a message', {
      overrides: SMALL,
      interventions: [{ time: 0, action: 'lose', target: 'R2.site/letter1/BROADCAST.1@R3' }],
    }),
    run('token-waits', 'R3 misses a message and its ACK', {
      overrides: SMALL,
      interventions: missesB1('R3'),
    }),
    run('crash', 'L = 1: R1 waits for a second copy', {
      overrides: { ...SMALL, happens: 'token-site-crashes' },
    }),
    run('short-crash', 'The token site crashes; two messages follow', {
      overrides: { ...SMALL, happens: 'token-site-crashes', letters: 2 },
    }),
    run('one-copy', 'L = 0: R1 delivers at once', {
      overrides: { ...SMALL, happens: 'token-site-crashes', resilience: 0 },
    }),
    run('two-copies', 'R2 delivers a message and crashes', {
      overrides: { ...SMALL, letters: 2, broadcastsPerSecond: 1 },
      interventions: [
        ...missesB1('R3'),
        ...missesB1('R4'),
        { time: 25e6, action: 'crash', target: 'R2' },
      ],
    }),
  ],
  story: [
    step('problem', 'Only the token site acknowledges', {
      aliases: ['own-letter', 'letter', 'data'],
      run: 'clean',
      from: sent('R2'),
      at: { ms: 21 },
      text: 'R2 broadcasts the message B1: the three arrows are one frame. An ACK from every receiver would cost more as the group grows.\n\nIn the **Chang–Maxemchuk** protocol the sites form a logical ring, and only the one with the token acknowledges: the **token site**.',
      show: only('DATA *'),
      ties: [{ sentence: 'In the', at: { ms: 20.9 }, highlight: ['R1: token'] }],
      keywords: { B1: 'DATA B1', 'the token': 'token' },
    }),
    step('one-packet', 'One ACK does three jobs', {
      run: 'clean',
      historyFrom: sent('R2'),
      from: { ms: 21 },
      at: { ms: 25 },
      text: 'R1 broadcasts one ACK. It acknowledges B1, and gives it the **sequence number** #1. So every site puts B1 in the first cell of its **history**. The same ACK passes the token to the next site, R2.\n\nA cell is dashed until the site **delivers** the message to its application.',
      note: 'The ACK tells the sender that it may stop retransmitting. It tells every other site where B1 belongs in the order, and that B1 exists at all.\n\nOnly the site with the token may assign a number, so two messages cannot get the same one. Unlike the token of a token ring, it is not a permission to send: any site may broadcast at any time.',
      show: only('DATA *', 'ACK *'),
      ties: [
        { sentence: 'So every', at: { kind: 'held', nth: 2 } },
        { sentence: 'The same', at: takesToken('R2'), highlight: ['R2: token'] },
      ],
      keywords: { ACK: 'ACK *', token: 'token' },
    }),
    step.withoutButtons('gap', 'A site with a gap may not take the token', {
      aliases: ['hole', 'not-heard'],
      run: 'token-waits',
      from: sent('R2'),
      at: GAP_SEEN,
      text: 'This time R3 misses B1 and its ACK. The next ACK numbers R3’s own message C1 as #2, which shows R3 a **gap** in its history.\n\nThat ACK also offers the token to R3. But a site may take the token only if it has every numbered message, so for now nobody holds it.',
      show: only('DATA *', 'ACK *', 'gap *'),
      ties: [{ sentence: 'The next', at: { kind: 'gapSeen' }, highlight: ['R3: ?'] }],
      keywords: { misses: 'lost', ACK: 'ACK *' },
    }),
    step.withoutButtons('taken', 'Taking the token proves receipt', {
      aliases: ['taken-unchecked'],
      run: 'token-waits',
      historyFrom: { ms: 31.2 },
      from: GAP_SEEN,
      at: { ms: 36 },
      text: 'R3 sends a **negative acknowledgement** (NACK), and R2 resends its history from #1 on. Only when it has B1 does R3 take the token.\n\nSo a site that takes the token is known to have every message numbered so far.',
      show: only('DATA #*', 'ACK *', 'NACK *', 'gap *'),
      ties: [{ sentence: 'Only when', at: takesToken('R3'), highlight: ['R3: token'] }],
      keywords: { NACK: 'NACK *', token: 'token' },
    }),
    step('delivered', 'Delivery waits for a second copy', {
      aliases: ['delivered-at-once'],
      run: 'idle',
      from: { ms: 21.3 },
      at: { kind: 'logged', nth: 4 },
      text: 'To outlast L crashes, a message needs L + 1 copies. A site delivers it once it knows that L + 1 token sites have it.\n\nWe replay B1 with L = 1, no loss and less traffic. R2 takes the token, and delivers. Its next ACK would tell the others, but no message comes within 20 ms, so it sends CONFIRM.',
      note: 'To deliver a message is to hand it to the application, which cannot be undone. The protocol counts only the sites that have held the token since the message was numbered. Others may have it too, but they have not said so. Even its sender does not count until it takes the token, because it may have missed the number. After L passes of the token, L + 1 different sites have the message. A ring with fewer sites waits for all of them.',
      show: only('ACK *', 'TOKEN *', 'CONFIRM', '*deliver B1'),
      waits: IDLE_TOKEN,
      ties: [
        { sentence: 'R2 takes', at: { kind: 'logged' }, highlight: ['R2: B1'] },
        { sentence: 'Its next', at: { kind: 'logged', nth: 4 }, highlight: ['B1'] },
      ],
      keywords: { token: 'token', ACK: 'ACK *', CONFIRM: 'CONFIRM' },
      invariants: ['held-by-resilience'],
      suggestions: [{ label: 'Wait for three copies: L = 2', set: { resilience: 2 } }],
    }),
    step('logs', 'What does a broadcast cost?', {
      from: sent('R4'),
      at: { ms: 41 },
      text: 'Now the sites broadcast in quick succession, and nothing is lost. Each message must be sent, acknowledged and numbered. The token must be passed on, and its arrival confirmed.',
      show: only('DATA *', 'ACK *'),
      ask: 'frames',
    }),
    step.withoutButtons('two-copies', 'A site delivers, and then crashes', {
      run: 'two-copies',
      historyFrom: sent('R2'),
      from: takesToken('R2'),
      at: { ms: 26 },
      text: 'In a new run with L = 1, R3 and R4 miss B1 and its ACK. R2 takes the token, delivers B1 and crashes.\n\nNow the survivors must deliver B1 too, and only R1 has a copy.',
      show: only('DATA *', 'ACK *', '*deliver B1'),
      ties: [
        { sentence: 'R2 takes', at: { kind: 'logged' } },
        { sentence: 'Now the', at: { kind: 'crash' }, highlight: ['R1: B1'] },
      ],
      keywords: { miss: 'lost' },
    }),
    step.withoutButtons('reformation', 'A majority forms a new ring', {
      aliases: ['suspected'],
      run: 'two-copies',
      from: { kind: 'suspected' },
      at: ANNOUNCED,
      text: 'The token is lost with R2. R1 resends its ACK ten times, to R2 alone, and then starts a **reformation**. R3 and R4 answer with JOIN. Three sites of four are a majority, so R1 announces a new ring with NEW-LIST. R1 has the longest history, so it creates the TOKEN, and offers it to R3. Like an ACK, this offer is numbered and broadcast.',
      note: 'A site reports the length of its history when it joins. The new ring must continue from the longest history among its members. A shorter one might lack a message that some site has already delivered, and its number would then be given to another message. R3 has not yet taken the new token, so no site holds it at this moment.\n\nThe ring needs every site to take its turn, so the crash of any site forces a reformation, even if it did not hold the token.',
      show: only(...REFORMATION, 'TOKEN *'),
      ties: [
        { sentence: 'R3 and', at: { ms: 574.8 } },
        { sentence: 'Three sites', at: { kind: 'installed' } },
        { sentence: 'R1 has', at: ANNOUNCED },
      ],
      keywords: { JOIN: 'JOIN', 'NEW-LIST': 'NEW-LIST', TOKEN: 'TOKEN *' },
    }),
    step.withoutButtons('survivors', 'The delivered message survives', {
      run: 'two-copies',
      from: ANNOUNCED,
      at: { ms: 603 },
      text: 'R3 and R4 now see their gap, and each fetches B1 from R1. As the new TOKEN is passed on, all three deliver B1 as #1, just as R2 did before its crash.\n\nWhatever a site delivers has L + 1 copies, so at least one outlasts L crashes.',
      figures: ['sequence', 'delivery-logs'],
      show: { ...only('NACK *', 'DATA #1 *', 'R3: TOKEN *'), cards: false },
      ties: [{ sentence: 'As the', at: ALL_DELIVERED }],
      keywords: { TOKEN: 'TOKEN *' },
      invariants: ['prefix-logs'],
    }),
    step('failure', 'What if the crash comes earlier?', {
      aliases: ['dies', 'unanswered', 'cut-off', 'crash', 'partition'],
      from: sent('R1'),
      at: { ms: 15 },
      text: 'In a new run, R1 broadcasts its own message X1 and numbers it, but both frames are lost and R1 crashes.',
      note: 'Losing X1 does no harm to consistency, because no application has seen it. Had R1 delivered X1 at once, it might have acted on a message that the survivors would never get.\n\nWaiting for L + 1 copies makes delivery uniform: whatever any site delivers, even one that then crashes, the survivors deliver too, provided that at most L sites fail, and that a majority survives to form a new ring.',
      // The logs would give the answer away.
      show: { ...only('DATA X1', 'ACK * X1', '*deliver X1'), cards: false },
      keywords: { lost: 'lost' },
      ask: 'survives',
    }),
    step('new-list', 'Delivering at once is not safe', {
      aliases: ['others-go-on', 'two-lists', 'back', 'end', 'majority'],
      run: 'crash',
      from: sent('R1'),
      at: RECOVERED,
      text: 'The survivors form a new ring, and deliver further messages.\n\nWith L = 1, X1 is lost, but no application has seen it. With L = 0, R1 has delivered a message that no other site will ever get.',
      figures: ['delivery-logs'],
      show: { cards: false },
      invariants: [],
      compare: { run: 'one-copy', from: sent('R1'), at: RECOVERED, place: 'below' },
      suggestions: [{ label: 'Crash R3 as well', action: 'crash', target: 'R3', at: { ms: 36 } }],
    }),
  ],
  predictions: [
    {
      id: 'frames',
      run: 'clean',
      question: 'How many frames does that take for each message?',
      metric: 'framesPerBroadcast',
      choices: [
        answer('Two', '<', 2.5),
        answerBetween(
          'Three',
          2.5,
          3.5,
          'A separate CONFIRM is needed only when no message follows soon enough for the new token site to acknowledge.',
        ),
        answer(
          'Four or more',
          '>',
          3.5,
          'These jobs do not each need a frame: one ACK acknowledges the message, numbers it and passes the token on.',
        ),
      ],
      because:
        'Each ACK passes the token on, and the next ACK confirms that the token arrived. That makes two frames, DATA and ACK, for any number of sites. Only an idle token site needs a third frame to confirm.',
      reveal: {
        historyFrom: sent('R4'),
        from: { ms: 41 },
        to: { ms: 55 },
        ties: [{ sentence: 'That makes', at: { ms: 51.7 } }],
        keywords: { ACK: 'ACK *' },
      },
    },
    {
      id: 'survives',
      run: 'short-crash',
      question: 'With L = 1, which sites deliver X1?',
      metric: 'fewestDeliveries',
      choices: [
        answer(
          'Only R1, before it crashes',
          '=',
          1,
          'Numbering a message is not delivering it: with L = 1, even R1 must wait until a second site has taken the token.',
        ),
        answer(
          'The others, after a NACK',
          '>',
          1,
          'No other site has seen X1 or its ACK, so none notices a gap, and none has a copy to resend.',
        ),
        answer('No site, not even R1', '=', 0),
      ],
      because:
        'R1 never learned of a second copy, so it did not deliver X1. No other site has X1. The token is gone too, so the next message, B1, gets no ACK.',
      reveal: {
        historyFrom: sent('R1'),
        from: { ms: 15 },
        to: { ms: 25 },
        show: { ...only('X1 undelivered', 'ACK #1 X1', 'DATA *'), cards: true },
        highlight: ['X1 undelivered'],
        ties: [{ sentence: 'The token', at: { ms: 20.9 } }],
      },
    },
  ],
  invariants: ['prefix-logs', 'held-by-resilience', 'multicasts-delivered'],
  suggestions: [
    { label: 'Crash R3', action: 'crash', target: 'R3', at: { ms: 36 } },
    { label: 'Partition R1, then reconnect it', set: { happens: 'partition' } },
    {
      label: 'Drop the majority rule',
      set: { majority: 'not-required' },
      when: [is('happens', 'partition')],
    },
  ],
  outcomes: [
    ...failures({
      figures: ['sequence'],
      show: { messages: [...REFORMATION, 'leaves the group'] },
    }),
    outcome('The ring takes R1 back', {
      when: [
        is('majority', 'required'),
        { occurs: { kind: 'installed', entity: 'R1.*', after: HEALED } },
      ],
      witness: { ...REFORMED, after: HEALED },
      text: 'Alone, R1 has no majority and cannot form a ring. After the partition heals, another reformation includes it again, and it must then fetch the others’ history.',
      figures: ['sequence'],
      show: { messages: [...REFORMATION, 'R1: ring of *'] },
      highlight: ['R1: ring of *'],
    }),
    outcome('A majority forms a new ring', {
      when: [is('majority', 'required')],
      witness: REFORMED,
      text: 'A site has stopped answering, so the token cannot go round. Those that JOIN the reformation continue from the longest history.',
      figures: ['sequence'],
      show: { messages: [...REFORMATION, 'restart'] },
    }),
    outcome('Delivery waits for a third copy', {
      when: [is('resilience', 2), is('delivery', 'resilient')],
      witness: { kind: 'logged', nth: 4 },
      text: 'The token must move on once more before a site knows of three copies. At least one of them would outlast two crashes.',
      figures: ['sequence'],
      highlight: ['*deliver *'],
    }),
  ],
  whatIf,
  notes,
  takeaway: {
    title: 'The sequencer’s role rotates',
    text: 'As the token goes round the ring, one ACK acknowledges a message, gives it its place in the total order and proves that the token site has all the earlier ones. A larger L delays delivery, but adds no frames under load.',
    picture: {
      run: 'clean',
      from: sent('R2'),
      at: { ms: 35 },
      show: only('DATA *', 'ACK *'),
    },
    slider: {
      question: 'On an idle ring, how much does each further copy delay delivery?',
      switch: 'resilience',
      step: 'delivered',
    },
    today: 'Totem, used in Corosync clusters, also orders messages with a rotating token.',
    sources:
      'The protocol follows Chang and Maxemchuk, “Reliable Broadcast Protocols” (1984), who call the sequence number a timestamp and the ring a token list. Its details are written from memory of that paper, and the timeouts are our own.',
    omits: 'A crashed site cannot rejoin, and the reformation of the ring is simplified.',
  },
}
