import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A shop wants to accept every addition to a cart, even when its servers cannot reach each other. A replica must then accept a write without asking the others, so two replicas can change the same cart at once. The system needs a way to spread the writes afterwards, and a rule for combining them.',
  prerequisites:
    'Two writes are concurrent if neither writer had seen the other’s write. During a partition, a system cannot both answer at every replica and behave like a single copy.',
  readFirst: ['lamport-clocks', 'price-of-consistency'],
  assumptions:
    'Replicas may restart, and keep their state on disk. Messages may be lost, duplicated or reordered. Convergence requires that partitions heal and that exchanges go on. Only last writer wins uses clocks, and they are exact here.',
  history:
    'In 1987, Demers and his colleagues at Xerox described epidemic algorithms, with which they cured heavy traffic and inconsistent copies in the company’s Clearinghouse name servers. The cart comes from Amazon’s Dynamo paper of 2007. Amazon required that an addition to a cart never be rejected or forgotten, even during failures.',
  questions: [
    {
      question: 'Why keep a tombstone, and not simply delete the item?',
      answer:
        'Another replica still holds the addition, and the next merge would copy it back as if it were new. That happens to the milk in the linked run. A tombstone can be discarded safely only when every replica has seen it, and no older state can still arrive.',
      step: 'crdt',
      suggestion: { label: 'Delete without a tombstone', set: { tombstones: 'off' } },
      facts: [metricIs('items_returned', '>', 0)],
    },
    {
      question: 'How long does “eventually” take?',
      answer:
        'The guarantee gives no bound. Until the replicas have exchanged their states, a read may return an old cart. A customer who switches to another replica may even miss their own write.',
    },
    {
      question: 'Could a bank account work in this way?',
      answer:
        'Deposits could, because their order does not matter. But suppose that the balance is $100, and two separated replicas each pay out $80. They will converge, on a balance of −$60. To forbid an overdraft, they must coordinate before they pay, or divide the money between them in advance.',
    },
  ],
  readings: [
    cite('demers1987', 'It analyses how fast anti-entropy spreads an update.'),
    cite('deCandia2007', 'It has the shopping cart and its concurrent versions.'),
    cite('shapiro2011', 'It gives conditions under which replicas must converge.'),
  ],
}
