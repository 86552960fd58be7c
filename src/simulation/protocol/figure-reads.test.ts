// @slow
import { expect, test, vi } from 'vitest'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { knownNames } from '../../scenario/runner/known.ts'
import { trial } from '../../testing/runs/trial.ts'
import { FigureReads } from './figure-reads.ts'

const PROTOCOL = `
class Peer(Node):
    count = 2
    def start(self):
        self.ticks, self.round, self.log = 0, 0, [[]]
        self.set_timer("tick", 5)
    def on_tick(self):
        self.ticks += 1
        self.send(others(self), "ping" if self.ticks % 3 else "news")
        self.round = self.ticks // 4
        if self.ticks % 5 == 0:
            self.log[0].append(self.ticks)
        if self.ticks % 7 == 0:
            record("sevens", self.ticks)
        self.set_timer("tick", 5)
    def on_ping(self, sender):
        pass
    def on_news(self, sender):
        self.informed = True
run_for(100)
`
const FAULTS = [
  '0ms:lose:P1/news.2',
  '41ms:isolate:P2',
  '52ms:heal:cable',
  '63ms:crash:P1',
  '74ms:reboot:P1',
]

function runWith(protocolDisplay: string) {
  const { document } = loadDocument(
    { protocol: PROTOCOL, protocolDisplay },
    { hosts: HOST_LIMITS.file },
    knownNames(),
  )
  return trial(document, { interventions: FAULTS.map(parseFault) })
}

/** Each version of a figure that shows this expression, with the number of its record. */
function versionsOf(expression: string) {
  const protocolDisplay = `@figure\ndef shown():\n    return {"type": "grid", "columns": 1, "cells": [str(${expression})]}`
  const { trace } = runWith(protocolDisplay)
  return Array.from({ length: trace.length }, (_, i) => trace.read(i)).flatMap((record, i) =>
    record.type === 'figureDrawn' ? `${i} ${record.data}` : [],
  )
}

test.each([
  '[p.round for p in states(Peer)]',
  '[p.log for p in states(Peer)]',
  '[hasattr(p, "informed") for p in states(Peer)]',
  '[p.is_running() for p in states(Peer, crashed=True)]',
  '[p.time_left("tick") for p in states(Peer)]',
  '[(m["id"], m["state"]) for m in messages(last=3, without=["ping"])]',
  '[m.get("ended") for m in messages(last=2)]',
  '[list(m.values())[5:] for m in messages(last=2)]',
  '[m["sent"] for m in messages(last=2)]',
  'history("sevens")',
  'connected(*nodes(Peer))',
  'sent("news")',
])('a figure of %s has the records that evaluating it after every handler gives', (expression) => {
  const versions = versionsOf(expression)
  expect(versions.length).toBeGreaterThan(2)
  // A figure that reads the time is never skipped.
  expect(versions).toEqual(versionsOf(`(true_time(), ${expression})[1]`))
})

test('`without` removes messages from the last ones, and must be a list', () => {
  expect(versionsOf('[m["id"] for m in messages(last=3, without=["ping"])]')).toEqual(
    versionsOf('[m["id"] for m in messages(last=3) if m["name"] != "ping"]'),
  )
  expect(versionsOf('messages(without="ping")')[0]).toContain('without must be a list')
})

test('an arrival outdates a figure only if that has read the message’s state or end', () => {
  const evaluations = (key: string): number => {
    const during = vi.spyOn(FigureReads.prototype, 'during')
    versionsOf(`[m["${key}"] for m in messages(last=2)]`)
    const { length } = during.mock.calls
    during.mockRestore()
    return length
  }
  expect(evaluations('name')).toBeLessThan(evaluations('state'))
})

test('a message’s dict can be changed like any other', () => {
  const changed = '[(m.update(name="x"), m["name"], m.pop("id") and m.get("id"), len(m))'
  expect(versionsOf(`${changed} for m in messages(last=1)]`).at(-1)).toContain(
    "[(None, 'x', None, 7)]",
  )
})

test('the heartbeats of Raft’s election evaluate only the figure of its timers', () => {
  const during = vi.spyOn(FigureReads.prototype, 'during')
  const { trace } = trial(libraryDocument('raft-election'))
  const { contexts } = during.mock
  during.mockRestore()
  const handlers = Array.from({ length: trace.length }, (_, i) => trace.read(i)).filter(
    ({ type }) => type === 'handlerRan',
  )
  const counts = [...new Set(contexts)].map(
    (figure) => contexts.filter((each) => each === figure).length,
  )
  expect(counts.filter((count) => count > handlers.length / 2)).toHaveLength(1)
})

/** Each version of a card's row with this expression. A ping changes nothing, so its observer must see no change. */
function cardsOf(expression: string) {
  const protocolDisplay = `show(Peer, shown=lambda p: str(${expression}))
@observer(Peer, "on_ping")
def seen(p, event):
    p.because("hears a ping", str((event.before.ticks, event.before.log) == (p.ticks, p.log)))`
  const { trace } = runWith(protocolDisplay)
  const seen = trace.notes?.work?.decisions.filter(({ act }) => act === 'hears a ping')
  expect(new Set(seen?.map(({ reason }) => reason))).toEqual(new Set(['True']))
  return Array.from({ length: trace.length }, (_, i) => trace.read(i)).flatMap((record, i) =>
    record.type === 'cardDrawn' ? `${i} ${record.rows}` : [],
  )
}

test.each([
  'p.log',
  'hasattr(p, "informed")',
  'p.time_left("tick")',
  '[each.ticks for each in states(Peer)]',
  'history("sevens")',
])('a card of %s has the records that drawing it after every handler gives', (expression) => {
  const versions = cardsOf(expression)
  expect(versions.length).toBeGreaterThan(3)
  expect(versions).toEqual(cardsOf(`(true_time(), ${expression})[1]`))
})
