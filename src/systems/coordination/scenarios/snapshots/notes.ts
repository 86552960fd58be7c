import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'An auditor wants to know how much money three banks hold together. Each bank knows only its own balance, and transfers are on their way all the time. The banks could stop work until every transfer had arrived, but their customers would have to wait. A snapshot records a meaningful global state while the work goes on.',
  prerequisites:
    'A channel carries messages in one direction between two processes. A global state consists of the state of every process and the messages in every channel. You should know the happened-before relation.',
  readFirst: ['lamport-clocks'],
  assumptions:
    'No bank fails, and each channel delivers every message exactly once, in the order of sending. The banks share neither a clock nor memory. Delays may have any finite length, and only postpone the end of the snapshot. If a marker is lost, its channel is never closed. The rules for restarts and for the Sandbox’s repeated snapshots are ours.',
  history:
    'Chandy and Lamport published the algorithm in 1985. They wanted to detect conditions that no single process can see, such as a deadlock or the end of a computation, without disturbing that computation. They compare the task to photographing a sky full of migrating birds: several photographers must piece their pictures together, and the birds do not hold still.',
  questions: [
    {
      question: 'Why not let all banks record at noon?',
      answer:
        'Their clocks differ, so they would not record at the same moment. Even perfect clocks would miss the money that is on its way at noon. In this lesson’s run, the balances alone add up to $270, although the markers have drawn a consistent cut.',
      step: 'result',
      suggestion: { label: 'Do not record the channels', set: { recording: 'off' } },
      facts: [metricIs('total', '=', 270)],
    },
    {
      question: 'What if several banks start the snapshot?',
      answer:
        'Each bank still records only once, either on its own initiative or at its first marker. Their efforts merge into one snapshot, which holds $300 and takes six markers, one on each channel. With N fully connected banks, it would take N(N − 1) markers.',
      step: 'result',
      suggestion: { label: 'Let every bank start', set: { initiators: '3' } },
      facts: [metricIs('total', '=', 300), metricIs('markers', '=', 6)],
    },
  ],
  readings: [
    cite('chandy1985', 'It proves that the recorded state could have occurred.'),
    cite('coulourisTime', 'It defines consistent cuts, and works through an example.'),
    cite('carbone2015', 'It adapts the algorithm for Flink.'),
  ],
}
