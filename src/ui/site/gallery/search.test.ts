// @slow
import { expect, test } from 'vitest'
import { glossary, library, searchable } from '../../../scenario/registry/catalogue.ts'
import { createSearch } from './search.ts'

const search = createSearch(searchable, glossary)

test.each([
  ['two-phase-commit', 'two-phase commit; atomic commit; 2PC; 2 phase commit; How does 2PC work?'],
  [
    'coordinator-in-doubt',
    'two-phase commit; atomic commit; in-doubt; 3PC; Skeen; indistinguishability',
  ],
  ['price-of-consistency', 'quorum; voting; replication; replicati; network partitions; CAP'],
  [
    'ordered-multicast',
    'sequencer; failover; total order; totally ordered multicast; atomic multicast',
  ],
  ['stale-cache', 'cache consistency; cache coherence; lease'],
  [
    'lost-reply',
    'RPC; remote procedure call; at most once; at-least-once; exactly-once; idempotent',
  ],
  ['ethernet-collision', 'CSMA/CD; csmacd; exponential back-off; exponential backoff algorithm'],
  ['intentions-list', 'write-ahead log; write ahead logging'],
  ['host-selection', 'load balancing; load balancer'],
  ['slow-or-dead', 'failure detection; timeout; time-outs'],
  ['name-lookup', 'naming; decentralised naming'],
  ['price-of-consistency', 'sequential consistency; read your writes'],
  ['eventual-consistency', 'gossip; CRDT'],
  ['ordered-multicast', 'view change; Isis'],
  ['clock-synchronization', "Cristian; Cristian's algorithm; NTP"],
  ['slow-or-dead', 'FLP'],
  ['program-load', 'MTU'],
  ['apollo-store', 'DSM'],
  ['parallel-make', "Amdahl; Amdahl's law; speed-up"],
])('%s is among the first three results for: %s', (id, queries) => {
  for (const query of queries.split('; ')) {
    const { ids, approximate } = search(query)
    expect(ids.slice(0, 3), query).toContain(id)
    expect(approximate, query).toBe(false)
  }
})

test.each([
  ['neighbour', 'neighbor'],
  ['neighbours', 'neighbors'],
  ['behaviour', 'behavior'],
  ['synchronise', 'synchronize'],
  ['analysed', 'analyzed'],
  ['centre', 'center'],
  ['defence', 'defense'],
  ['marshalling', 'marshaling'],
  ['acknowledgement', 'acknowledgment'],
])('“%s” and “%s” find the same lessons', (british, american) => {
  expect(search(british).ids).not.toEqual([])
  expect(search(american)).toEqual({ ...search(british), approximate: false })
})

test('every lesson is the first result for its title, and is found by its id and terms', () => {
  for (const { id, title, terms } of searchable) {
    expect(search(title).ids[0], title).toBe(id)
    for (const query of [id, ...terms.slice(0, 3)]) expect(search(query).ids, query).toContain(id)
  }
})

test('parts of words and scattered words do not match a term', () => {
  const text = 'At least once, most locks are released.'
  const find = createSearch(
    [
      { id: 'x', title: 'Locks', terms: [], text, notes: [{ text }] },
      { id: 'y', title: 'Calls', terms: ['lease', 'at-most-once'], text: '', notes: [] },
    ],
    [],
  )
  expect(find('lease').ids).toEqual(['y'])
  expect(find('at most once').ids).toEqual(['y'])
})

test('“work” is ignored only at the end of a question', () => {
  const find = createSearch(
    [{ id: 'x', title: 'Steal policy', terms: [], text: '', notes: [] }],
    [],
  )
  expect(find('How does stealing work?').approximate).toBe(false)
  expect(find('work stealing').approximate).toBe(true)
})

test('a misspelling gives approximate results', () => {
  expect(search('quorom').approximate).toBe(true)
  expect(search('quorom').ids).toContain('price-of-consistency')
})

test('an abbreviation finds its definition', () => {
  expect(search('wal').definitions[0].term).toBe('Write-ahead log')
})

test.each(['', '(*', 'zzzzqq', 'Привет'])('“%s” finds nothing', (query) => {
  expect(search(query)).toMatchObject({ ids: [], definitions: [] })
})

test('the number of a week is not a search term', () => {
  expect(search('week 5: replication')).toEqual(search('replication'))
})

test('a lesson is found by the title of its exercise', () => {
  expect(search('replicated counter').ids).toContain('eventual-consistency')
})

test('every lesson is found by the words of a note, a rule and a reading', () => {
  for (const { id, story, notes, rules } of library) {
    const texts = [
      story.find(({ note }) => note)?.note,
      rules?.roles[0].rules[0].text,
      notes.readings[0].citation,
    ]
    for (const text of texts.filter(Boolean))
      expect(search(text.split('{')[0].split(' ').slice(0, 8).join(' ')).ids, text).toContain(id)
  }
})

test('a title, a search term and a caption come before the notes', () => {
  const blank = { title: 'Other', terms: [], text: '', notes: [] }
  const find = createSearch(
    [
      {
        ...blank,
        id: 'a',
        notes: [{ text: 'A lease protocol grants a lease, and renews the lease.' }],
      },
      { ...blank, id: 'b', text: 'The lease ends.' },
      { ...blank, id: 'c', terms: ['lease'] },
      { ...blank, id: 'd', title: 'Leases' },
    ],
    [],
  )
  for (const query of ['lease', 'lease protocol'])
    expect(find(query).ids).toEqual(['d', 'c', 'b', 'a'])
})

test.each(['Skeen 1981', '1981 skeen', 'Skeen 198', '1981, Ske'])(
  '“%s” finds its sentence and its place',
  (query) => {
    expect(search(query).quotes.get('coordinator-in-doubt')).toEqual({
      text: expect.stringMatching(/^[^.]*Skeen analysed it in 1981[^.]*\.$/),
      anchor: 'history',
    })
  },
)

test('a name keeps its lessons while it is typed', () => {
  const { ids } = search('Kleppmann')
  expect(ids.length).toBeGreaterThan(5)
  for (const query of ['Klep', 'Kleppm', 'Kleppman']) expect(search(query).ids, query).toEqual(ids)
})

test('a quote has just the sentences with the words, which must share a paragraph', () => {
  const notes = [
    { text: 'It is old. Özalp wrote it. That was in 1993. It works.' },
    { text: 'Keith read it.' },
  ]
  const find = createSearch([{ id: 'x', title: 'Old cuts', terms: [], text: '', notes }], [])
  expect(find('1993 ozalp').quotes.get('x').text).toBe('Özalp wrote it. That was in 1993.')
  expect(find('Keith 1993').ids).toEqual([])
  expect(find('old')).toMatchObject({ ids: ['x'], quotes: new Map() })
})
