import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'Files are spread over several servers, and an operator sometimes moves them to balance the load or to retire a machine. Programs should be able to go on using the same names. Something must therefore translate a name into its current server, without slowing down every open.',
  prerequisites:
    'To resolve a name means to find what it currently refers to. A binding is the pair of a name and its server. A multicast reaches every member of a process group, and the sender need not know who they are.',
  readFirst: ['multicast-or-unicast', 'first-reply'],
  assumptions:
    'Each name has at most one owner, and a server always knows whether it owns a name. Cached entries are safe only because of that. All machines are on one Ethernet, and in the lesson’s runs it loses no frames. Files move less often than they are opened.',
  history:
    'Cheriton and Mann built this kind of naming for V, and described it in a report of 1986 and a paper of 1989. They let each server handle the names of its own objects, and used multicast and caches to find that server.',
  questions: [
    {
      question: 'Why not put the server’s name into the file’s name?',
      answer:
        'That would save the lookup, but the name would change whenever the file moved. Every program and user that had stored the old name would then have a wrong one. A lookup lets the name stay the same while its binding changes.',
    },
    {
      question: 'Why does a server not tell the clients when a name moves?',
      answer:
        'It would have to remember which clients have cached each name, and reach them all, including those that are cut off. Since that can fail, the server would still have to check each open. Once it checks, the notices are no longer needed for correctness.',
    },
    {
      question: 'How much does the cache save?',
      answer:
        'Here C1 opens n0 ten times, and the file moves twice. With the cache, lookups take {metric:lookupFrames@multicast} frames in all. Without it they take 20, and each of the ten lookups interrupts every file server.',
      step: 'hit',
      suggestion: { label: 'Turn off the name cache', set: { hints: 'off' } },
      facts: [metricIs('lookupFrames', '=', 20), metricIs('hintHits', '=', 0)],
    },
  ],
  readings: [
    cite('cheriton1989', 'It combines multicast with caches of names, as this lesson does.'),
    cite('coulourisNames', 'It compares the ways to resolve a name.'),
    cite('rfc6762', 'It specifies how today’s local networks resolve names without a server.'),
  ],
}
