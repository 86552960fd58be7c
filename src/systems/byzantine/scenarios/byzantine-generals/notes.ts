import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'Most protocols assume that a faulty machine simply stops. But a damaged or compromised machine may keep running, and tell different machines different things. A vote among replicas does not help if they were given different inputs. The correct machines must first agree on what was sent, without knowing which machines are faulty.',
  prerequisites:
    'One general, the commander, gives an order to the others, the lieutenants. A loyal general follows the algorithm. The number m is the largest number of traitors that the algorithm is meant to tolerate. In one round, the generals send messages and wait until a fixed deadline for those of the others.',
  assumptions:
    'The system is synchronous: a loyal general’s message arrives within its round, so a missing message proves that its sender is faulty. Every general can reach every other directly, and knows who sent each message. Traitors may cooperate. If a loyal general’s message is lost or late, that general counts as one of the m faults.',
  history:
    'Lamport, Shostak and Pease of SRI International published “The Byzantine Generals Problem” in 1982. Their concern was a reliable computer in which a failed component sends conflicting information to different parts. They had posed the problem in a paper of 1980, and Lamport later wrote that he added the generals to draw attention to it.',
  questions: [
    {
      question: 'What do generals have to do with computers?',
      answer:
        'The commander is a source of input, such as a sensor or a client, and the lieutenants are replicas that must all act on the same value. A traitor need not be malicious. A faulty circuit whose weak signal one receiver reads as 0 and another as 1 has the same effect.',
    },
    {
      question: 'What if there are more traitors than the algorithm was run for?',
      answer:
        'Then it guarantees nothing, and the loyal generals may not even notice. With two traitors among these four, both tell G2 that the order was RETREAT. They outvote the loyal commander, and G2 retreats.',
      step: 'lie',
      suggestion: { label: 'Make G3 a second traitor', set: { traitors: 2 } },
      facts: [metricIs('violatedConditionState', '=', 'validity')],
    },
    {
      question: 'Does a general that merely crashes count as a traitor?',
      answer:
        'Yes. Sending nothing is one of the things that a traitor may do, and it uses up one of the m faults. If G3 crashes while G4 lies, G2 counts the missing message as RETREAT, and disobeys a loyal commander.',
      step: 'lie',
      suggestion: { label: 'Crash G3', action: 'crash', target: 'G3', at: { ms: 1 } },
      facts: [metricIs('violatedConditionState', '=', 'validity')],
    },
  ],
  readings: [
    cite('lamport1982', 'It has both algorithms, with their proofs.'),
    cite('coulourisAgreement', 'It works through the cases of three and four generals.'),
    cite('castro2002', 'It describes PBFT, which stays safe when messages are late.'),
  ],
}
