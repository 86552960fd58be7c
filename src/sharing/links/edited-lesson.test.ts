// @slow
import { expect, test } from 'vitest'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import { newProtocol } from '../../scenario/document/templates/new-protocol.ts'
import { documents, libraryDocument } from '../../scenario/registry/catalogue.ts'
import { editionsOf } from '../upgrade/editions.ts'
import { documentForLink, editedCopy, hasEditions, withLesson } from './edited-lesson.ts'
import { decodeLink, encodeLink } from './link.ts'
import { signLink } from './signed.ts'
import { USUAL_VIEW } from './state.ts'

const edited = (lesson, isLibrary = true, code = `${lesson.protocol}# Mine\n`) =>
  editedCopy(lesson, code, isLibrary).document
const linkTo = (document, parts = documentForLink(document)) =>
  encodeLink({
    inputs: defaultInputs(document),
    cursor: { time: 0, ordinal: 0 },
    selection: null,
    view: USUAL_VIEW,
    ...parts,
  })
const stateOf = (document, parts) => decodeLink(linkTo(document, parts)).state
const paxos = libraryDocument('paxos')

test.each(documents.filter(hasEditions))(
  'a small edit of $id has a short link, which opens whole even after the lesson has changed',
  (lesson) => {
    const document = edited(lesson, true, lesson.protocol.replaceAll('(Node):', '(Node):  # Mine'))
    expect(linkTo(document).length).toBeLessThan(1000)
    const whole = { ok: true, document, note: null }
    expect(withLesson(stateOf(document), lesson, [])).toEqual(whole)
    for (const later of [
      { ...lesson, protocol: newProtocol },
      { ...lesson, protocolDisplay: 'show(Renamed, "x")' },
      null,
    ])
      expect(withLesson(stateOf(document), later, [lesson, later ?? []].flat())).toEqual(whole)
  },
)

test('a long insertion and a rewritten protocol come back as they were typed', () => {
  const comments = Array.from({ length: 2000 }, (_, i) => `# ${i} 🙂 "\\n"\n`)
  for (const code of [
    paxos.protocol + comments.slice(0, 400).join(''),
    paxos.protocol + comments.join(''),
    newProtocol.trimEnd(),
  ]) {
    const { document } = withLesson(stateOf(edited(paxos, true, code)), paxos, [])
    expect(document.protocol).toBe(code)
  }
})

test('the same edition lends its later story, but does not change the run', () => {
  const story = paxos.story.map((step) => ({ ...step, text: `${step.text} New.` }))
  const later = { ...paxos, story, revision: 99, seed: 7 }
  const { document } = withLesson(stateOf(edited(paxos)), later, [paxos])
  expect(document.story).toEqual(story.filter(({ id }) => id !== 'rules'))
  expect(defaultInputs(document)).toEqual(defaultInputs(paxos))
  expect(documentForLink(edited(document, false)).edit).toBeDefined()
})

test('a copy of an earlier edition is shared as a short link to that edition', () => {
  const editions = editionsOf('paxos')
  const document = edited(editions[0])
  expect(linkTo(document).length).toBeLessThan(1000)
  expect(withLesson(stateOf(document), paxos, editions).document).toEqual(document)
})

test('code that the lesson does not fit opens by itself, with a notice', () => {
  expect(withLesson(stateOf(edited(paxos, true, newProtocol)), paxos, [])).toMatchObject({
    document: { protocol: newProtocol, story: [] },
    note: expect.stringMatching('default picture'),
  })
  const story = [...paxos.story, { ...paxos.story[0], id: 'later', run: 'unknown' }]
  expect(withLesson(stateOf(edited(paxos)), { ...paxos, story }, []).note).toMatch('left out')
})

test.each([
  [{ edition: 'future' }, /edition of the lesson that does not exist here.*newer/],
  [{ changes: ['class Server(Node:\n'] }, /cannot be opened: protocol: Line 1/],
  [{ changes: [1.5] }, /cannot be opened: changes/],
  [{ seed: 'one' }, /cannot be opened: seed/],
])('an edit with %j is refused', (change, sentence) => {
  const document = edited(paxos)
  const link = decodeLink(
    linkTo(document, { edit: { ...documentForLink(document).edit, ...change } }),
  )
  expect((link.ok ? withLesson(link.state, paxos, []) : link).sentence).toMatch(sentence)
})

test('a user’s own scenario and an exercise are carried whole', () => {
  for (const document of [edited(paxos, false), edited(libraryDocument('repair-name-cache'))])
    expect(documentForLink(document)).toEqual({ document })
})

test('only a link with an edit has version 2, and it opens with version 1 too, as 1.2.0 wrote it', () => {
  const link = linkTo(edited(paxos))
  expect(link).toMatch(/^#s=2d\./)
  expect(linkTo(edited(paxos, false))).toMatch(/^#s=1d\./)
  const released = signLink(`d.${link.split('.')[1]}`, 1)
  expect(decodeLink(released)).toEqual({ ok: true, state: stateOf(edited(paxos)) })
})

test('a link to an edition that was never stored gives back the user’s lines', () => {
  const unpublished = { ...paxos, protocol: `${paxos.protocol}# Unpublished\n` }
  const ownLines = '# Mine\n'.repeat(100)
  const state = stateOf(edited(unpublished, true, unpublished.protocol + ownLines))
  expect(withLesson(state, paxos, editionsOf('paxos'))).toEqual({
    ok: false,
    sentence: expect.stringMatching(/never published.*“# Mine\n.{200,300}…”\.$/s),
    ownLines,
  })
})
