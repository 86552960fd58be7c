// @slow
import { expect, test } from 'vitest'
import { nowAt } from '../../../../analysis/lesson/figure.ts'
import { machinesInFigure, messagesInFigure } from '../../../../analysis/lesson/figure-entities.ts'
import { parseFault } from '../../../../many-runs/search/mutants.ts'
import { HOST_LIMITS, loadDocument } from '../../../../scenario/document/loading/load.ts'
import { knownNames } from '../../../../scenario/runner/known.ts'
import { wordsOfSketch } from '../../../../testing/pictures/sketch-words.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { placeCauses } from '../cause-places.ts'
import { loadLessonModel } from '../load-model.ts'
import { sceneOf } from '../scene.ts'

const protocol = `
latency(10, 10)
class Server(Node):
    count = 3
    def start(self):
        self.role = "leader" if self.index == 1 else "follower"
        if self.index == 1:
            self.send(nodes(Server)[1], "ping")
    def on_ping(self, sender):
        self.send(sender, "pong")
    def on_pong(self, sender):
        pass
`

// No figure here handles a fault itself.
const protocolDisplay = `
show(Server, status="role")
def servers():
    return states(Server, crashed=True)
def title(s):
    return f"{s.id} {s.role}"
def graph(edges):
    boxes = [{"id": s.id, "label": title(s), "note": s.role} for s in servers()]
    return {"type": "graph", "layout": "ring", "nodes": boxes, "edges": edges}
@figure
def given():
    return graph(messages())
@figure
def labelled():
    return graph([{"from": "S1", "to": "S2", "label": "1. PING"}, {"from": "S2", "to": "S3", "label": "next"}])
@figure
def unbound():
    return {"type": "graph", "nodes": [{"id": "S1"}, {"id": "S2", "machine": ""}],
            "edges": [{"from": "S1", "to": "S2", "label": "PING", "message": ""}]}
@figure
def ring():
    return {"type": "ring", "size": 3, "nodes": [{"id": s.index, "at": s.index, "label": s.id} for s in servers()]}
@figure
def sets():
    return {"type": "sets", "members": [{"label": s.id, "text": s.role} for s in servers()], "sets": []}
@figure
def table():
    return {"type": "table", "rows": [{"label": title(s), "cells": [1]} for s in servers()]}
@figure
def slots():
    return {"type": "slots", "columns": nodes(Server), "rows": [{"cells": [1, 2, 3]}]}
@figure
def bars():
    return {"type": "bars", "unit": "", "rows": [{"label": title(s), "parts": [{"value": 1}]} for s in servers()]}
@figure
def gantt():
    rows = [{"label": s.id, "bars": [{"from": 0, "to": 3e7, "label": "works"}]} for s in servers()]
    return {"type": "gantt", "from": 0, "to": 3e7, "rows": rows}
@figure
def events():
    dots, arrows = [], []
    for m in messages()[:1]:
        dots.append({"id": "sent", "lane": "S1", "at": 1})
        if m["state"] == "delivered":
            dots.append({"id": "received", "lane": "S2", "at": 9})
        arrows.append({"from": "sent", "to": "received" if len(dots) > 1 else "S2"})
    return {"type": "events", "from": 0, "to": 10, "lanes": nodes(Server), "events": dots, "messages": arrows}
@figure
def other():
    return {"type": "grid", "columns": 1, "cells": ["x"]}
`

const { document } = loadDocument(
  { protocol, protocolDisplay },
  { hosts: HOST_LIMITS.file },
  knownNames(),
)

async function drawn(name, ms, ...faults) {
  const model = await loadLessonModel(trial(document, { interventions: faults.map(parseFault) }))
  const cursor = { time: ms * 1e6, ordinal: -1 }
  const step = { to: cursor, figures: [name], show: { cards: false } }
  const panels = sceneOf([{ model, cursor }], step, { width: 900, height: 600 })
  const { shapes, targets } = panels[0].sketch
  return {
    model,
    panels,
    description: wordsOfSketch(panels[0].sketch),
    figure: model.figures.get(name)(nowAt(model.trace.prefix(cursor), cursor.time)),
    texts: shapes.flatMap(({ full }) => full ?? []).join('|'),
    entities: (type) => targets.filter((each) => each.type === type).map(({ entity }) => entity),
    arrow: targets.find(({ type }) => type === 'message'),
  }
}

test.each(['given', 'ring', 'sets', 'table', 'slots', 'bars', 'gantt', 'events'])(
  'in the figure “%s”, machines can be selected, and are shown as crashed or cut off',
  async (name) => {
    const healthy = await drawn(name, 5)
    expect(healthy.entities('machine')).toEqual(['S1', 'S2', 'S3'])
    expect(healthy.texts).not.toMatch(/crashed|cut off/)
    const { texts } = await drawn(name, 5, '2ms:crash:S1', '2ms:isolate:S3')
    expect(texts).toMatch(/crashed/)
    expect(texts).not.toMatch(/leader/)
    expect(texts.match(/cut off/g)).toHaveLength(1)
    expect((await drawn(name, 5, '2ms:isolate:S3', '3ms:heal:cable')).texts).not.toMatch(/cut off/)
  },
)

test('a crash ends a machine’s bars', async () => {
  const { figure } = await drawn('gantt', 9, '2ms:crash:S1', '6ms:reboot:S1')
  expect(figure.rows[0]).toMatchObject({
    label: 'S1',
    bars: [
      { from: 0, to: 2e6, label: 'works' },
      { from: 2e6, to: 6e6, label: 'crashed' },
    ],
  })
})

test('a crashed machine that the figure leaves out is named beside its title', async () => {
  const { texts, entities } = await drawn('other', 5, '2ms:crash:S3')
  expect(texts).toContain('S3 crashed')
  expect(entities('machine')).toEqual(['S3'])
})

test.each(['given', 'labelled', 'events'])(
  'in the figure “%s”, an arrow takes its fate from its message',
  async (name) => {
    const fate = async (ms, ...faults) => {
      const { description, entities } = await drawn(name, ms, ...faults)
      expect(entities('message')[0]).toBe('S1/ping.1')
      return /Arrow from [^.]* to [^.]*S2[^(]*?(?:\((.*?)\))?\.(?! PING)/.exec(description)[1]
    }
    expect(await fate(5, '0ms:lose:S1/ping.1')).toBe('in transit')
    expect(await fate(11)).toBeUndefined()
    expect(await fate(11, '0ms:lose:S1/ping.1')).toBe('lost')
    expect(await fate(11, '2ms:isolate:S2')).toBe('cut off')
  },
)

test('only what stands for a machine or a message counts as drawn', async () => {
  const { model, figure } = await drawn('labelled', 11)
  const ping = model.unfolded.all.find(({ label }) => label === 'PING')
  expect([...messagesInFigure(model, figure)]).toEqual([ping.at])
  expect(machinesInFigure(model, figure).size).toBe(3)
  const unbound = await drawn('unbound', 11)
  expect([unbound.entities('machine'), unbound.entities('message')]).toEqual([['S1'], []])
})

test.each(['given', 'events'])(
  'in the figure “%s”, an arrow grows along its final path',
  async (name) => {
    const ends = []
    for (const ms of [1, 5, 9, 11]) {
      const [x0, y0, ...rest] = (await drawn(name, ms)).arrow.path.match(/[\d.]+/g).map(Number)
      const [dx, dy] = [rest.at(-2) - x0, rest.at(-1) - y0]
      ends.push({ length: Math.hypot(dx, dy), angle: Math.atan2(dy, dx) })
    }
    for (const [i, { length, angle }] of ends.slice(0, -1).entries()) {
      expect(length).toBeLessThan(ends[i + 1].length)
      expect(angle).toBeCloseTo(ends[3].angle, 1)
    }
  },
)

test('a cause is numbered at its arrow', async () => {
  const { model, panels, arrow } = await drawn('labelled', 11)
  const { at } = model.unfolded.all.find(({ label }) => label === 'PING')
  const [place] = placeCauses(panels, [{ number: 1, records: [at], isFault: false }])
  const [x, y] = place.at.map((value) => value / panels[0].scale)
  expect(Math.hypot(x - arrow.box.x, y - arrow.box.y)).toBeLessThan(100)
})
