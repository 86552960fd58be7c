import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  atLeast,
  is,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { notes } from './notes.ts'

const DECIDED = { kind: 'generalDecided', nth: -1 }
const ORDERED = { kind: 'orderAccepted', where: { path: '1' }, nth: -1 }
const ORDERS = { figures: ['orders'], show: { cards: false } }
const DECISIONS = { witness: DECIDED, ...ORDERS }
const beyond = (limit: string) => ({ occurs: { kind: 'limit', where: { limit } } })
const SIGN = { label: 'Sign the messages', set: { algorithm: 'sm' } }
const HOLDS = metricIs('agreementViolations', '=', 0)
const RELAYED = { kind: 'orderAccepted', nth: -1 }
const START = { ms: 2 }
const SECOND_ROUND = { ms: 9 }
const heardByG2 = (nth: number) => ({ kind: 'orderAccepted', entity: 'G2*', nth })
const FOURTH = { label: 'Add a fourth general', set: { n: 4 } }
const FALSE_COMMANDER = { commander: 'traitor', traitors: 0 }
/** The runs of the proof use the one rule for ties that obeys a loyal commander. */
const OBEDIENT = { n: 3, tie: 'commander' }
/** A run with a loyal commander, beside the run that this lieutenant cannot tell from it. */
function twins(loyalRun: string, lieutenant: string, figure: string) {
  const view = { from: SECOND_ROUND, at: DECIDED, figures: [figure], highlight: [lieutenant] }
  return {
    run: loyalRun,
    ...view,
    show: { cards: false },
    compare: { run: 'split', ...view, place: 'right' as const },
    invariants: [],
  }
}

export const lesson: Lesson = {
  runs: [
    run('obey', 'One round', { overrides: { ...FALSE_COMMANDER, m: 0 } }),
    run('commander', 'The commander is the traitor', { overrides: FALSE_COMMANDER }),
    run('lieutenant', 'G4 is the traitor'),
    run('three', 'G3 is the traitor', { overrides: { n: 3 } }),
    // No step shows this run, but teachers' stored steps may name it.
    run('twin', 'G1 is the traitor', { overrides: { ...FALSE_COMMANDER, n: 3 } }),
    run('attack', 'Run 1: G3 is the traitor', { overrides: OBEDIENT }),
    run('split', 'Run 2: G1 is the traitor', { overrides: { ...OBEDIENT, ...FALSE_COMMANDER } }),
    run('retreat', 'Run 3: G2 is the traitor', {
      overrides: { ...OBEDIENT, order: 'retreat', traitorsAt: 'first' },
    }),
    run('signed', 'Signed messages', { overrides: { n: 3, algorithm: 'sm' } }),
    run('signed-split', 'G1 signs two orders', {
      overrides: { ...FALSE_COMMANDER, n: 3, algorithm: 'sm' },
    }),
    run('seven', 'Seven generals', { overrides: { n: 7, m: 2, traitors: 2 } }),
  ],
  story: [
    step.withoutButtons('problem', 'A traitor divides the loyal generals', {
      aliases: ['order'],
      run: 'obey',
      at: DECIDED,
      ...ORDERS,
      from: START,
      text: 'A machine with a **Byzantine fault**, a traitor, may send anything. G1 tells two lieutenants to ATTACK, and one to RETREAT. Each obeys, and the army is split.\n\nLoyal lieutenants must decide alike (**agreement**), and must obey a loyal commander (**validity**). Together, that is **interactive consistency**.',
      note: 'Agreement alone would be easy: every lieutenant could always retreat. Validity rules that out. It asks nothing when the commander is a traitor, because there is then no true order to obey. The loyal lieutenants may in that case choose either action, as long as they all choose the same.',
      ties: [
        { sentence: 'G1 tells', at: ORDERED },
        { sentence: 'Each obeys', at: DECIDED, highlight: ['G3'] },
      ],
      keywords: { ATTACK: 'ATTACK', RETREAT: 'RETREAT' },
      invariants: [],
    }),
    step.withoutButtons('relay', 'Relay the order, then take the majority', {
      run: 'commander',
      at: DECIDED,
      ...ORDERS,
      from: SECOND_ROUND,
      assumes: [is('tie', 'retreat')],
      text: 'In a second round, each lieutenant tells the others what G1 said. We follow G2. It now has two votes for ATTACK, and one for RETREAT. It follows the **majority**. A tie or a missing message counts as RETREAT.',
      ties: [
        { sentence: 'It now', at: heardByG2(3) },
        { sentence: 'It follows', at: DECIDED },
      ],
      keywords: { ATTACK: 'ATTACK', RETREAT: 'RETREAT' },
      highlight: ['G2'],
    }),
    step('majority', 'The same votes give the same decision', {
      run: 'commander',
      at: DECIDED,
      from: SECOND_ROUND,
      figures: ['votes'],
      show: { cards: false },
      text: 'Each row holds one lieutenant’s votes. Loyal lieutenants relay truthfully, so the rows are equal, whatever G1 said.\n\nAll three attack: even G3, which was ordered to retreat.',
      ties: [
        { sentence: 'Loyal', at: RELAYED },
        { sentence: 'All three', at: DECIDED },
      ],
      keywords: { attack: 'G1: ATTACK', retreat: 'RETREAT' },
      suggestions: [],
      invariants: ['interactive-consistency'],
    }),
    step('lie', 'A lying lieutenant is outvoted', {
      run: 'lieutenant',
      at: DECIDED,
      ...ORDERS,
      from: SECOND_ROUND,
      text: 'Now G1 is loyal, and has told everyone to ATTACK. But G4 tells G2 that the order was RETREAT. These are **oral messages**: G2 cannot check what G4 was really told.\n\nThe two true votes outweigh the lie, so G2 attacks.',
      note: 'With four generals and one traitor, there are two cases. If the commander is the traitor, all three lieutenants relay truthfully, so they hold the same votes and decide alike. If a lieutenant is the traitor, each loyal one holds two true votes and at most one false one, so it obeys the commander.\n\nG2 follows the same rule in both cases, and never has to find out who the traitor is.',
      ties: [
        { sentence: 'But G4', at: heardByG2(3), highlight: ['RETREAT'] },
        { sentence: 'The two', at: DECIDED, highlight: ['G2'] },
      ],
      keywords: { ATTACK: 'ATTACK', RETREAT: 'RETREAT' },
      suggestions: [
        { label: 'Make G3 a second traitor', set: { traitors: 2 } },
        { label: 'Crash G3', action: 'crash', target: 'G3', at: { ms: 1 } },
        SIGN,
      ],
      invariants: ['interactive-consistency'],
    }),
    step('three', 'Are three generals enough?', {
      at: RELAYED,
      ...ORDERS,
      from: SECOND_ROUND,
      text: 'Now there are three generals, and the two loyal ones still outnumber the traitor, G3.',
      highlight: ['G2'],
      suggestions: [FOURTH],
      ask: 'three',
    }),
    step('twin', 'G2 cannot tell who is lying', {
      ...twins('attack', 'G2', 'orders'),
      text: 'Would another rule help? In run 1, G3 is again the traitor. Validity requires G2 to attack, so let a tie mean “obey G1”.\n\nIn run 2, G1 is the traitor, but G2 receives the same two messages. Any rule that makes it attack in run 1 also makes it attack in run 2.',
      ties: [{ sentence: 'In run 2', at: DECIDED }],
      keywords: { attack: 'ATTACK' },
      suggestions: [FOURTH],
    }),
    step.withoutButtons('third-run', 'G3 cannot tell either', {
      ...twins('retreat', 'G3', 'last-lieutenant'),
      text: 'Now follow G3. In run 3, a loyal G1 orders RETREAT, and G2 lies. Validity requires G3 to retreat.\n\nIn run 2, G3 receives the same two messages. Any rule that makes it retreat in run 3 also makes it retreat in run 2.',
      ties: [{ sentence: 'In run 2', at: DECIDED }],
      keywords: { retreat: 'RETREAT' },
    }),
    step('no-rule', 'No rule works in all three runs', {
      run: 'split',
      from: SECOND_ROUND,
      at: DECIDED,
      ...ORDERS,
      figures: ['two-lieutenants'],
      text: 'Here is run 2 again. Validity in run 1 forces G2 to attack, and validity in run 3 forces G3 to retreat.\n\nBoth are loyal, so agreement is violated. Every rule fails in at least one of the three runs.',
      note: 'A general can decide only from the messages that it receives, so it must act alike in two runs that look alike to it. These runs cover every rule that decides after two rounds; more rounds do not help, but that is not shown here.\n\nIt follows that m traitors require at least 3m + 1 generals. If 3m generals could tolerate m traitors, three generals could each play the parts of m of them. One traitor among the three would control only m parts, so the three would have a solution, which is impossible.',
      ties: [{ sentence: 'Both are', at: DECIDED, highlight: ['G2', 'G3'] }],
      keywords: { attack: 'ATTACK', retreat: 'RETREAT' },
      suggestions: [{ label: 'Let a tie mean ATTACK', set: { tie: 'attack' } }],
      invariants: ['interactive-consistency'],
    }),
    step.withoutButtons('forgery', 'A signature exposes a lying lieutenant', {
      run: 'signed',
      from: START,
      at: DECIDED,
      ...ORDERS,
      text: 'G1 is loyal, as in run 1. With **signed messages**, a lieutenant checks G1’s signature on every order. G3 cannot forge that signature for RETREAT, so G2 rejects the lie.\n\nA lieutenant retreats if it has no valid order, or two that differ. Otherwise it obeys. So G2 attacks.',
      note: 'A lieutenant that relays an order adds its own signature, which the receiver checks too. G3’s own signature on RETREAT is good, but that is not enough: a valid order also needs G1’s, and G1 has signed only ATTACK.',
      highlight: ['*bad signature', 'G2'],
      ties: [
        { sentence: 'G3 cannot', at: { kind: 'orderRejected' } },
        { sentence: 'So G2', at: DECIDED },
      ],
      keywords: { attacks: 'ATTACK*', rejects: '*bad signature' },
    }),
    step('signatures', 'The commander signs two orders', {
      aliases: ['signed'],
      from: START,
      at: ORDERED,
      ...ORDERS,
      figures: ['two-lieutenants'],
      text: 'Now G1 is the traitor, as in run\u00a02, and signs a different order for each lieutenant. The second round comes next.',
      note: 'A signature lets G2 tell run 1 from run 2. A lying lieutenant cannot show a second order with G1’s signature. If G2 does see two different signed orders, G1 must be the traitor. So the argument against three generals no longer applies.',
      suggestions: [],
      ask: 'signatures',
    }),
    step('cost', 'Each further traitor costs a round', {
      run: 'seven',
      from: { ms: 0 },
      at: DECIDED,
      figures: ['tree'],
      show: { cards: false },
      text: 'With oral messages, two traitors require seven generals and three rounds. In each further round, a message is relayed to every general that it has not passed through. The decision, not drawn here, is a majority of majorities.\n\nThis algorithm, OM(m) for m traitors, sends {metric:messagesSent@seven} messages here. The number grows exponentially with m.',
      note: 'The commander sends 6 messages. Each is relayed to 5 others, and each of those to 4 more, which makes 6 + 30 + 120.\n\nWith two traitors, the commander and a lieutenant can both lie, so loyal lieutenants may hear different reports of what that lieutenant was told. They settle each report by a majority over one more round of relaying, and then take the majority of the results.',
      ties: [
        { sentence: 'In each', at: { kind: 'orderSent', nth: 7 } },
        { sentence: 'This algorithm', at: { kind: 'orderSent', nth: -1 } },
      ],
      suggestions: [SIGN],
    }),
  ],
  predictions: [
    {
      id: 'three',
      question: 'Which condition, if any, will be violated?',
      run: 'three',
      metric: 'violatedConditionState',
      choices: [
        answer(
          'Neither, since G2 obeys G1',
          '=',
          'neither',
          'G2 does not know that G1 is loyal, so G1’s order counts as one vote, just like G3’s report.',
        ),
        answer(
          'Agreement, since G2 and G3 differ',
          '=',
          'agreement',
          'Agreement concerns only the loyal lieutenants, and G3 is a traitor.',
        ),
        answer('Validity, since G2 disobeys G1', '=', 'validity'),
      ],
      reveal: {
        from: RELAYED,
        to: DECIDED,
        ties: [{ sentence: 'The tie', at: DECIDED, highlight: ['G2'] }],
        keywords: { ATTACK: 'ATTACK', RETREAT: 'RETREAT' },
      },
      because:
        'G2 has one vote for ATTACK and one for RETREAT. The tie makes it retreat, against the order of a loyal commander. Agreement holds, since G2 is the only loyal lieutenant.',
    },
    {
      id: 'signatures',
      question: 'Which condition, if any, is violated this time?',
      run: 'signed-split',
      metric: 'violatedConditionState',
      choices: [
        answer(
          'Agreement, since each obeys its own order',
          '=',
          'agreement',
          'G1 has really signed both orders, so each lieutenant also accepts the one that the other relays.',
        ),
        answer('Neither, since both decide alike', '=', 'neither'),
        answer(
          'Validity, since one of them disobeys G1',
          '=',
          'validity',
          'Validity asks the lieutenants to obey only a loyal commander, and G1 is a traitor.',
        ),
      ],
      reveal: {
        from: SECOND_ROUND,
        to: DECIDED,
        ties: [
          { sentence: 'Each relays', at: RELAYED },
          { sentence: 'Both retreat', at: DECIDED },
        ],
        keywords: { retreat: 'RETREAT*' },
        highlight: ['G2', 'G3'],
      },
      because:
        'Each relays its order, so both hold the same two valid orders, which prove that G1 is the traitor. Both retreat. With signatures, three generals tolerate one traitor, whichever it is.',
    },
  ],
  invariants: ['interactive-consistency', 'generals-decide'],
  suggestions: [SIGN],
  outcomes: [
    outcome('A crashed general counts as a traitor', {
      when: [
        beyond('too-many-faulty'),
        atLeast('m', 1),
        atLeast('n', 4),
        { occurs: { kind: 'crash' } },
      ],
      ...DECISIONS,
      text: 'An order that it fails to send counts as RETREAT, just like a lie. There are now more faulty generals than the algorithm tolerates.',
    }),
    outcome('A loyal lieutenant disobeys a loyal commander', {
      when: [
        metricIs('violatedConditionState', '=', 'validity'),
        { never: { kind: 'intervention' } },
      ],
      ...DECISIONS,
      text: 'Validity is violated. The algorithm tolerates only m traitors, and with oral messages only among more than 3m generals. Here m is {switch:m}.',
    }),
    outcome('Signatures save messages', {
      when: [is('algorithm', 'sm'), HOLDS, atLeast('m', 2)],
      witness: DECIDED,
      figures: ['cost'],
      text: 'A lieutenant relays an order only the first time that it sees that value. The generals send {metric:messagesSent} messages in all.',
    }),
    outcome('A signature exposes the lie', {
      when: [
        HOLDS,
        { occurs: { kind: 'orderRejected', entity: 'G2*', where: { reason: 'bad signature' } } },
      ],
      ...DECISIONS,
      text: 'A traitor cannot forge a loyal commander’s signature, so G2 rejects the altered order. It does not even count as a vote.',
    }),
    outcome('The traitor is outvoted', {
      when: [
        is('algorithm', 'om'),
        HOLDS,
        is('traitors', 1),
        atLeast('n', 4),
        atLeast('m', 1),
        { never: { kind: 'intervention' } },
      ],
      ...DECISIONS,
      text: 'The loyal lieutenants decide alike. With oral messages and one fixed order for ties, that is guaranteed for up to m traitors among more than 3m generals.',
    }),
  ],
  notes,
  takeaway: {
    title: 'Without signatures, three generals are too few',
    picture: 'no-rule',
    text: 'With oral messages, tolerating m traitors takes m + 1 rounds and **3m + 1** generals. With signatures, m + 2 generals are enough. Both algorithms need messages to arrive on time.',
    today:
      'CometBFT, which runs blockchains, also tolerates traitors. It allows late messages, and therefore needs 3m + 1 even with signatures.',
    omits:
      'The signatures are not real cryptography. Clocks do not drift, and rounds are synchronous.',
    sources:
      'The algorithms OM(m) and SM(m) and the argument for three generals follow Lamport, Shostak and Pease, “The Byzantine Generals Problem” (1982). The three runs rule out every way of deciding after these two rounds. That further rounds do not help is not shown here.',
  },
}
