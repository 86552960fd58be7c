import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A long computation is running on a borrowed workstation when the owner comes back. Killing it would waste its work, and leaving it would slow the owner down. Moving it means copying its whole memory, which takes seconds for a large program. If it stops for that long, its clients are held up, and may even conclude that it has crashed.',
  prerequisites:
    'A process’s state consists of its memory, which is divided into pages, its registers, and what the kernel records about it. The memory hardware marks each page that is written. A client’s kernel resends a request that gets no reply.',
  readFirst: ['lost-reply'],
  assumptions:
    'Both machines can run the same code, and the program uses no device on Old. It keeps writing to a small part of its memory, its **working set**, at a steady rate. The short freeze depends on that. By this model’s own choice, pre-copy ends early if a round leaves at most 3 KB dirty, or over three quarters as much as the round before. Messages may be lost and machines may crash, and a timeout does not tell Old which has happened.',
  history:
    'Powell and Miller described process migration in the DEMOS/MP system in 1983. In 1985, Theimer, Lantz and Cheriton at Stanford wanted to use the idle workstations of the V system as a pool of processors, without disturbing their owners. A guest program therefore had to be able to leave at any time, and to depend on nothing that it left behind.',
  questions: [
    {
      question: 'What if the program dirties pages faster than Old can copy them?',
      answer:
        'Then the rounds stop shrinking: each finds most of the working set dirty again. Old must give up on further rounds and freeze the program anyway, so the freeze lasts more than twice as long here. If the working set were the whole memory, pre-copy would gain nothing.',
      step: 'round',
      suggestion: { label: 'Dirty pages faster', set: { dirtyKBps: 600 } },
      facts: [metricIs('freezeMs', '>', 200)],
    },
    {
      question: 'What if TAKE OVER gets no reply?',
      answer:
        'Old cannot know whether New has resumed the program. If Old resumed it too, two copies might run, and if Old deleted it, there might be none. So Old keeps its copy frozen, and asks New. In the linked run, only the reply was lost, and the program ends up on New.',
      step: 'thawed',
      suggestion: { label: 'Lose the handover’s reply', set: { happens: 'word-lost' } },
      facts: [{ occurs: { kind: 'moveInDoubt' } }, metricIs('runningCopyState', '=', 'New')],
    },
  ],
  readings: [
    cite('theimer1985', 'It introduces pre-copy.'),
    cite('clark2005', 'It applies pre-copy to Xen’s virtual machines, and measures the freeze.'),
  ],
}
