import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A store has more keys than one server can hold, and any client must be able to find a key’s server. A directory with an entry for each key would be large, and every request would need it. Computing the server from the key avoids that, but the rule should move little data when a server is added or removed.',
  prerequisites:
    'A hash function turns a name into a number that looks random, but is the same each time. The expression h mod n means the remainder when h is divided by n.',
  assumptions:
    'Each key has one copy, and no server crashes. Lost messages are sent again, and a server keeps a key until its new owner has confirmed storing it. The claims about balance and hops assume that hashes spread keys and servers evenly. The identifiers here are chosen by hand.',
  history:
    'Karger and his colleagues at MIT introduced consistent hashing in 1997, to protect web sites from sudden crowds of visitors. They spread the requests over many caches. On the Internet, clients cannot all have the same current list of caches, so they needed a hash function whose results change little when that list changes.',
  questions: [
    {
      question: 'Why not give every server the whole list of servers?',
      answer:
        'That finds any key in one hop, and is a good design for a cluster whose members seldom change. But every server must then hear of every arrival and departure. Finger tables suit very large systems whose members come and go, because a change affects only a few tables.',
    },
    {
      question: 'What if a server on the lookup’s path crashes?',
      answer:
        'In this model, N8 repeats the lookup along the same path, and gets no answer. A practical ring tries another finger, and keeps several successors in case the first has failed. Fingers only make a lookup fast; correct successors are what make it right.',
      step: 'fingers',
      suggestion: { label: 'Crash N42', action: 'crash', target: 'N42' },
      facts: [metricIs('lookup_hops', '=', 'none')],
    },
    {
      question: 'Do virtual nodes help if one key is very popular?',
      answer:
        'No. They even out the number of keys on each server, but all requests for one key still go to its owner. A popular key must be cached or replicated.',
    },
  ],
  readings: [
    cite('karger1997', 'It introduces consistent hashing.'),
    cite('stoica2001', 'This first version of the Chord paper adds the finger tables.'),
    cite('cassandraDynamo', 'It shows a ring with virtual nodes in a present-day database.'),
  ],
}
