import { expect, test } from 'vitest'
import { PAGE, SpanKind, Spans } from './spans.ts'

/** Span i lasts from 10 i to 10 i + 5; the first stays open. */
function longRow(): Spans {
  const spans = new Spans()
  for (let i = 0; i < 2 * PAGE + 3; i++) {
    const slot = spans.open(10 * i, SpanKind.send, i + 1, i + 2, i + 3)
    if (i > 0) spans.close(slot, 10 * i + 5)
  }
  return spans
}

test.each([1, 16, PAGE - 1, PAGE, 2 * PAGE + 2])('span %i of a long row is as it was made', (i) => {
  const spans = longRow()
  expect([spans.start(i), spans.end(i), spans.kind(i)]).toEqual([10 * i, 10 * i + 5, SpanKind.send])
  expect([spans.record(i), spans.entity(i), spans.extra(i)]).toEqual([i + 1, i + 2, i + 3])
  spans.amend(i, 'extra', -1)
  expect([spans.extra(i - 1), spans.extra(i)]).toEqual([i + 2, -1])
})

test('a window over the edge of a page has the spans of both, and one that began long before', () => {
  const found: number[] = []
  longRow().each(20 * PAGE - 6, 20 * PAGE + 1, (slot) => found.push(slot))
  expect(found).toEqual([0, 2 * PAGE - 1, 2 * PAGE])
})
