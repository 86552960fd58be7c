import { expect, test } from 'vitest'
import { libraryDocument } from '../../registry/catalogue.ts'
import { tiesOfStep, withCaption } from '../annotation/annotated-ties.ts'
import { applyAnnotation } from '../annotation/annotation.ts'
import { HOST_LIMITS, loadDocument } from '../loading/load.ts'
import { keywordOffsets, passagesOf } from './ties.ts'

const lesson = libraryDocument('lost-reply')
const text = 'A waits 0.5 ms. **S** replies. That is the rule.\n\nS replies again.'
const tie = (sentence: string) => ({ sentence, at: { ms: 1 } })

test('a passage is a tied sentence with the untied ones after it', () => {
  expect(passagesOf(text, [tie('S replies'), tie('S replies')])).toEqual([
    'A waits 0.5 ms.',
    '**S** replies. That is the rule.',
    'S replies again.',
  ])
  expect(passagesOf(text, [tie('A waits')])).toEqual(['', text])
  expect(passagesOf(text, [])).toEqual([text])
})

test.each([
  ['A envía «DEPOSIT.»', '¿Él responde?'],
  ['A envoie « DEPOSIT. »', 'B répond.'],
  ['A sendet „DEPOSIT.“', 'B antwortet.'],
  ['A 发送「存款。」', 'B 回复。'],
])('a sentence ends after the closing quotation mark of %s', (first, second) => {
  expect(passagesOf(`${first} ${second}`, [tie(second.slice(0, 3))])).toEqual([first, second])
})

test('a keyword matches whole words, also across bold marks', () => {
  expect(keywordOffsets('P10 asks **P1** now', 'P1')).toEqual([9])
  expect(keywordOffsets('P10 asks **P1** now', 'asks P1')).toEqual([4])
})

test.each([
  [{ ties: [tie('replies')] }, 'no sentence of the text begins with'],
  [{ ties: [tie('That'), tie('A waits')] }, 'no sentence after that of the previous tie'],
  [{ ties: ['A', 'S', 'That', 'S'].map(tie) }, /ties.*3/],
  [{ keywords: { reply: 'REPLY' } }, 'the text does not have the words'],
])('the loader refuses %j', (voice, reason) => {
  const story = [{ id: 'only', title: 'Only', at: { ms: 2 }, text, ...voice }, ...lesson.story]
  expect(loadDocument({ ...lesson, story }, { hosts: HOST_LIMITS.library }).sentence).toMatch(
    reason,
  )
})

const step = {
  time: 5e6,
  title: '',
  text: 'A asks. S replies.',
  ties: [{ sentence: 1, time: 4e6, highlight: 'REPLY*, S' }],
}

test('a teacher’s tie becomes a tie of the step, unless its event is too late', () => {
  const load = (time: number) =>
    applyAnnotation(lesson, { title: '', takeaway: '', steps: [{ ...step, time }] })
  expect(load(5e6).document.story[0].ties).toEqual([
    { sentence: 'S replies.', at: { ms: 4 }, highlight: ['REPLY*', 'S'] },
  ])
  expect(load(3e6).sentence).toContain('Sentence 2 is tied to an event after the step')
})

test('a teacher’s tie follows its sentence through edits', () => {
  const tiedAfter = (...texts: string[]) =>
    tiesOfStep(texts.reduce(withCaption, step)).map(({ sentence }) => sentence)
  expect(tiedAfter('A asks. S answers.')).toEqual(['S answers.'])
  expect(tiedAfter('A asks. It waits.S replies.', 'A asks. It waits. S replies.')).toEqual([
    'S replies.',
  ])
  expect(tiedAfter('A asks S replies.', 'A asks! S replies.')).toEqual(['S replies.'])
  expect(tiedAfter('A asks.')).toEqual([])
})
