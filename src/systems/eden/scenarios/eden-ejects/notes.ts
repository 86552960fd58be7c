import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A mailbox should last for years, whereas the machine that runs it may crash or be replaced at any time. Files last, but have no behaviour; processes have behaviour, but die with their machine. Eden’s objects, called Ejects, are meant to have both. That raises two questions: how does a client find the object again, and what does it still know?',
  prerequisites:
    'An object is data together with the operations on it. To invoke it means to call one of those operations, here by a request and a reply. A crash erases a machine’s memory, but not its disk.',
  readFirst: ['lost-reply'],
  assumptions:
    'Any node can run the mailbox’s code. K has the only checkpoint and decides who holds the object, so activation and checkpoints depend on K and its disk. A node that does not answer is taken to have crashed, which may be wrong.',
  history:
    'Eden was a five-year project at the University of Washington, which Lazowska and his colleagues described in 1981. They wanted users to have machines of their own, and yet to share data and programs easily. Their answer was to make the system’s resources objects, which every node could reach through one simple interface.',
  questions: [
    {
      question: 'What if H1 has not crashed, but is only cut off?',
      answer:
        'H2 cannot tell the difference, so it takes over, and two copies of the mailbox are active. A client that can still reach H1 sees a different mailbox from the others. K refuses any later checkpoint from the old holder, which protects the disk, but not that client.',
      step: 'reactivated',
      suggestion: { label: 'Cut H1 off instead of crashing it', set: { failure: 'partition' } },
      facts: [metricIs('incarnations', '=', 2)],
    },
    {
      question: 'How does an object move to another node on purpose?',
      answer:
        'It writes a checkpoint that names the new holder, and becomes passive. The next invocation activates it there, with every message. Clients keep their capabilities, because these name no location.',
      step: 'reactivated',
      suggestion: { label: 'Move the mailbox before the crash', set: { moveAfter: 3 } },
      facts: [{ occurs: { kind: 'ejectDeactivated' } }, metricIs('lettersLost', '=', 0)],
    },
    {
      question: 'Would more nodes make the mailbox safer?',
      answer:
        'They give it more places to run, but they hold no copies of its state. If K’s disk is lost, so is the checkpoint. To survive that, the checkpoint itself must be replicated.',
    },
  ],
  readings: [
    cite('lazowska1981', 'It sets out Eden’s objects, whose names contain no location.'),
    cite('coulourisObjects', 'It summarizes what changes when objects are distributed.'),
    cite('bernstein2014', 'It describes objects that are activated on demand in a data centre.'),
  ],
}
