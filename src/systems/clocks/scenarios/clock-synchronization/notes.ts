import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'You edit a source file on one machine, and build the program on another. The build tool compares timestamps to see what has changed. If the first machine’s clock is behind, the edit looks old, and is ignored. Machines can compare their clocks only by sending messages, and no machine knows exactly how long a message took.',
  prerequisites:
    'A computer keeps time by counting the oscillations of a quartz crystal. A round trip is the time from sending a request to receiving its reply.',
  assumptions:
    'The server has the true time, and does not lie. Each client’s clock drifts at a constant rate, and is set in one jump. The error bound of a setting needs no limit on delays, because the client measures the round trip. To stay accurate, however, a client needs prompt replies regularly: it discards one whose measured delay exceeds 40 ms.',
  history:
    'Flaviu Cristian published this way to read a remote clock, with a bound on its error, in 1989. David Mills developed NTP for the Internet during the same decade. Google’s Spanner database, described in 2012, orders transactions by their timestamps, so it must know how wrong a clock can be. When the uncertainty grows, Spanner waits longer.',
  questions: [
    {
      question: 'Why not simply set each clock once, very accurately?',
      answer:
        'A setting corrects what a clock shows, but not how fast it runs. If the clients ask only once, after a minute, they are more than 40 ms apart four minutes later. The error keeps growing until the next setting.',
      step: 'drift',
      suggestion: { label: 'Set the clocks once', set: { polling: 'once' } },
      facts: [metricIs('adjustments', '=', 2), metricIs('skew', '>', 40)],
    },
    {
      question: 'Why does it matter if a clock is set back?',
      answer:
        'A program that subtracts two readings may get a negative duration, and a new file may look older than the one from which it was built. It is safer to slow a fast clock until the true time catches up. To measure a duration, use a monotonic clock, which is never set back.',
    },
    {
      question: 'What if the server crashes?',
      answer:
        'The clients keep their last settings, and drift again. Nothing stops, but the error is no longer limited to the drift of one minute. Here it passes 20 ms before the run ends.',
      step: 'sawtooth',
      suggestion: { label: 'Crash the server', action: 'crash', target: 'S', at: { ms: 70_000 } },
      facts: [metricIs('worst_error', '>', 20)],
    },
  ],
  readings: [
    cite('cristian1989', 'It bounds a clock’s error by the round trip.'),
    cite('coulourisTime', 'It compares Cristian’s method with NTP.'),
    cite('rfc5905', 'Section 8 computes the offset and the delay from four timestamps.'),
  ],
}
