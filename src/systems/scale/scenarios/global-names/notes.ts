import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'People use names, but packets need addresses. On one network, a machine can broadcast a name and wait for its owner to answer. That cannot work for the whole world, and neither can one table that a single office maintains. The Domain Name System (DNS) must let many organizations manage their own names, while anyone can look them up.',
  prerequisites:
    'A cache keeps a copy of an answer, to save asking again. The copy is stale if the original has changed since.',
  readFirst: ['name-lookup', 'stale-cache'],
  assumptions:
    'Every resolver knows the root’s server, and all servers tell the truth. Messages may be lost, and the client then repeats its query. A TTL is a duration, so the clocks need not agree on the time, but only run at about the same rate. The bound on staleness also assumes that an answer is not delayed for long.',
  history:
    'Before DNS, the Network Information Center kept the Internet’s host names in one file, HOSTS.TXT, which every host downloaded. Paul Mockapetris designed DNS, and his RFC 1034, of 1987, explains why the file had to go. The traffic for each new version grew as the square of the number of hosts, and organizations had to wait for the centre to publish their changes.',
  questions: [
    {
      question: 'Does everything stop if the root crashes?',
      answer:
        'Not at once. Thanks to the resolver’s cache, all the lookups in the linked run are still answered. A name under org would fail, and so would the others once the cached referrals expired. Real zones therefore have several servers.',
      step: 'iterative',
      suggestion: { label: 'Crash the root after this lookup', action: 'crash', target: 'root' },
      facts: [metricIs('answered', '=', 8), metricIs('root_queries', '=', 1)],
    },
    {
      question: 'Why not spread the names by hashing them?',
      answer:
        'Hashing would balance the names well, but it would put an organization’s names on strangers’ servers. With a tree, each owner runs the servers for its own names and decides who may change them. Related names also share referrals, which makes caching effective.',
    },
  ],
  readings: [
    cite('mockapetris1988', 'It reviews the design after its first years of use.'),
    cite('coulourisNames', 'It compares DNS with other global name services.'),
    cite('rfc1034', 'It is still the standard for zones, referrals and caching.'),
  ],
}
