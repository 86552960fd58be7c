// @slow
import { expect, test } from 'vitest'
import { nowAt, recordsOf } from '../../../analysis/api.ts'
import { levelName } from '../../../analysis/inside/level.ts'
import { rowOf } from '../../../analysis/lesson/row-of.ts'
import { latest } from '../../../analysis/lesson/sorted.ts'
import { eventLinesOf } from '../../../analysis/sandbox/event-lines.ts'
import { staleServers } from '../../../analysis/sandbox/session-state.ts'
import { namedInputs } from '../../../scenario/document/story/pictures.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { EntityType } from '../../../simulation/trace/entities.ts'
import { withFault } from '../../../simulation/trace/run-inputs.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { at, typed } from '../../../testing/shell/session.ts'
import { loadLessonModel } from '../../../ui/drawing/picture/load-model.ts'
import { momentOf } from '../../../ui/drawing/picture/moment.ts'
import { sceneOf } from '../../../ui/drawing/picture/scene.ts'
import { along, boxAround, overlap } from '../../../ui/drawing/picture/sketch.ts'
import { routeToEnd, withPieces } from '../../../ui/drawing/picture/stage/cable-pieces.ts'
import { LEGIBLE_SCALE } from '../../../ui/drawing/picture/stage/layout.ts'
import { stageLayout } from '../../../ui/drawing/picture/stage/stage.ts'
import { captionAt } from './captions.ts'
import { terminalRecords, terminalState } from './screen.ts'

const SIZE = { width: 950, height: 290 }
/** A phone draws its picture at nine tenths of the size. */
const PHONE = { width: 390 / 0.9, height: 260 }
const modelOf = (parameters, interventions, id = 'whole-system') =>
  loadLessonModel(trial(libraryDocument(id), { parameters, interventions }))

function textsAt(model, time, show, size = SIZE) {
  const cursor = { time, ordinal: -1 }
  const [{ sketch }] = sceneOf(
    [{ model, cursor }],
    { first: cursor, to: cursor, figures: ['topology'], show },
    size,
  )
  return sketch.shapes.flatMap(({ text }) => text ?? [])
}

const cutAt = (amount, cable = 'cable') => at(0.5, 'cut', cable, { amount })

async function stageAfter(parameters, faults, size = SIZE) {
  const model = await modelOf(parameters, [typed(0.1, ''), ...faults])
  const moment = momentOf({ model, cursor: { time: 1e9, ordinal: -1 } }, undefined)
  const before = stageLayout(moment, model.stage, size)
  const layout = withPieces(moment, before)
  const all = [...layout.machines.values()]
  const named = (name) => all.find(({ node }) => node.name === name)
  return { before, layout, all, named }
}

test.each([
  [{}, [cutAt(15)], 'W1'],
  [{}, [cutAt(350)], 'F2,F3,L1'],
  [{}, [cutAt(320), cutAt(350)], 'F1'],
  [{ pool: 16 }, [cutAt(61)], 'P1,W1,W2'],
  [{ remoteServers: 1 }, [cutAt(350)], 'F2,F3,L1'],
  [{ remoteServers: 3 }, [cutAt(120, 'site2')], 'R3'],
])(
  'with %o, each of %o breaks one straight cable once, and cuts off %s',
  async (parameters, cuts, names) => {
    for (const size of [SIZE, PHONE]) {
      const { before, layout, all, named } = await stageAfter(parameters, cuts, size)
      const { pieces, bus } = layout
      expect(pieces.flatMap(({ ends }) => ends)).toHaveLength(2 * cuts.length)
      for (const { box } of pieces) expect(box.y).toBe(bus.y)
      for (const { node, box } of all) expect(box).toEqual(before.machines.get(node).box)
      const own = pieces.find(({ isCutOff }) => isCutOff)
      const attached = all.filter(({ tap }) => overlap(own.box, boxAround(tap, 4, 4)))
      expect(
        attached
          .map(({ node }) => node.name)
          .sort()
          .join(),
      ).toBe(names)
      expect(pieces.filter(({ box }) => overlap(box, own.box))).toHaveLength(1)
      expect(own.ends).toContain(routeToEnd(layout, attached[0], named('RS')).at(-1)[0])
    }
  },
)

test.each([
  [{}, 'P2,F3'],
  [{ pool: 16 }, 'P2'],
])(
  'with %o, isolating %s leaves the cable whole, and stops a frame on the drop',
  async (parameters, names) => {
    const { layout, named } = await stageAfter(parameters, [at(0.5, 'isolate', names)])
    expect(layout.pieces.map(({ ends }) => ends)).toEqual([[]])
    expect(layout.pieces[0].isolated.map(({ node }) => node.name).join()).toBe(names)
    const { port, tap } = named('P2')
    expect(routeToEnd(layout, named('W2'), named('P2')).at(-1)).toEqual(along(port, tap, 0.5))
  },
)

test('with a second site, the stage shows the collision of an open frame', async () => {
  const model = await modelOf({ remoteServers: 1 }, [typed(0.1, 'make')])
  const { trace } = model
  const { entity, time } = recordsOf(trace, ['jamOpen']).at(-1)
  const inside = levelName('frame', trace.nameOf(trace.within(entity, EntityType.frame)))
  expect(textsAt(model, time + 1, { inside }).join()).toContain('collision: ')
})

test('every machine of the single-system image is on its stage before it is used', async () => {
  const model = await modelOf({}, [typed(0, '', 'W')], 'one-machine-image')
  for (const { name } of model.setup.hosts) expect(textsAt(model, 0)).toContain(name)
  expect(textsAt(model, 0, {}, PHONE)).toContain('Typesetter')
})

test('a server in doubt names only a file of its own site', async () => {
  const model = await modelOf({ remoteServers: 1 }, [typed(0.1, 'echo a > /remote/new')])
  const texts = textsAt(model, recordsOf(model.trace, ['voted']).at(-1).time)
  expect(texts.filter((text) => text === 'in doubt')).toHaveLength(4)
  expect(texts.filter((text) => text === 'new')).toHaveLength(1)
})

test('the run server shows the host that it has chosen', async () => {
  const model = await modelOf({}, [typed(0.2, 'hostname @ *')])
  const [{ output }] = recordsOf(model.trace, ['textShown'])
  expect(textsAt(model, 1e9)).toContain(`chose ${output.trim()}`)
})

test('a renamed server shows both of its names', async () => {
  const model = await modelOf({ change: 'rename' }, [], 'one-machine-image')
  expect(textsAt(model, 3e9)).toContain('F1')
  expect(textsAt(model, 5e9)).toContain('Oak (F1)')
})

test.each([
  ['one-machine-image', {}, 'W', 'use @ N1]'],
  ['whole-system', { pool: 2 }, 'W1', 'use @ P1]'],
  ['whole-system', {}, 'W1', 'usage'],
])('help in %s with %o names a host that exists', async (id, parameters, host, last) => {
  const { trace } = await modelOf(parameters, [typed(0.1, 'help', host)], id)
  expect(terminalState(terminalRecords(trace), host).lines.at(-1).text).toContain(last)
})

test('a resend is listed once', async () => {
  const all = [
    typed(0.1, 'echo a > note'),
    at(0.5, 'cut', 'cable', { amount: 350 }),
    typed(0.6, 'echo b > note'),
  ]
  const lines = eventLinesOf(await modelOf({}, all), { all, given: 0, missed: [] })
  const resends = lines.filter(({ kind }) => kind === 'retry').map(({ sentence }) => sentence)
  expect(resends.length).toBeGreaterThan(0)
  expect(resends).toEqual([...new Set(resends)])
})

test('a processor with several programs counts them', async () => {
  expect(textsAt(await modelOf({ pool: 1 }, [typed(0.1, 'make')]), 2e9)).toContain('runs 4')
})

test('a crash during a commit does not set a compiler’s progress back', async () => {
  const progressOf = ({ cards }) =>
    cards
      .find(({ name }) => name === 'P1')
      .stageRows.find(({ label }) => label === 'Progress')
      .history.find(({ during }) => during).during
  const plain = await modelOf({}, [typed(0, 'make')])
  const [vote] = recordsOf(plain.trace, ['voted'])
  const crashed = await modelOf({}, [
    typed(0, 'make'),
    { time: vote.time, action: 'crash', target: 'W1' },
  ])
  expect(progressOf(crashed)).toEqual(progressOf(plain))
  expect(progressOf(plain)[1] - progressOf(plain)[0]).toBeGreaterThan(0.5e9)
})

test('a server that has heard the decision is no longer in doubt', async () => {
  const model = await modelOf({ fileServers: 1 }, [typed(0, 'echo a > b')])
  const { time } = recordsOf(model.trace, ['decided']).find(({ host }) => host === 'F1')
  expect(textsAt(model, time - 1e6)).toContain('committing')
  expect(textsAt(model, time - 1e6)).not.toContain('in doubt')
})

test('compilers that cannot read their sources have no bar, and are said to be trying', async () => {
  const cut = at(0.2622, 'cut', 'cable', { amount: 350 })
  const model = await modelOf({}, [typed(0.039, 'make -B'), cut])
  const bars = model.cards
    .flatMap(({ stageRows = [] }) => stageRows.filter(({ label }) => label === 'Progress'))
    .flatMap(({ history }) => history)
  expect(bars.length).toBeGreaterThan(0)
  expect(bars.filter(({ during }) => during)).toEqual([])
  expect(captionAt(model, model.trace.firstAt(0.76e9))).toMatch(
    /^(P\d, ){2}P\d and P\d are still trying to read/,
  )
})

test('a compiler has its progress bar until its processor crashes', async () => {
  const progressOf = async (...faults) =>
    (await modelOf({}, [typed(0, 'make'), ...faults])).cards
      .find(({ name }) => name === 'P1')
      .stageRows.find(({ label }) => label === 'Progress')
      .history.find(({ during }) => during).during
  const [plain, crashed] = [await progressOf(), await progressOf(at(1, 'crash', 'P1'))]
  expect(crashed[0]).toBe(plain[0])
  expect(crashed[1] / plain[1]).toBeCloseTo(1, 1)
})

test('a processor that has only joined the group is not said to run the build', async () => {
  const model = await modelOf({}, [typed(0, 'make')])
  const [, first, second] = recordsOf(model.trace, ['taskBegun'])
  expect(captionAt(model, second.index)).toContain(`${first.host} runs “cc`)
})

test('the servers of /remote are the second site, whatever the machines’ labels say', async () => {
  const lesson = libraryDocument('whole-system')
  const hosts = lesson.hosts.map((host) => ({
    ...host,
    label: host.name === 'F' ? 'remote disk' : 'machine',
  }))
  const run = trial({ ...lesson, hosts }, { parameters: { remoteServers: 2 } })
  const { groups } = await loadLessonModel(run)
  const { members } = groups.find(({ label }) => label === 'Second site')
  expect(members.map(({ name }) => name)).toEqual(['R1', 'R2'])
})

test('a processor is ready, and not idle, while its program waits for a start that never comes', async () => {
  const document = libraryDocument('whole-system')
  const inputs = withFault(namedInputs(document, 'build'), at(5.39, 'crash', 'W1'))
  const texts = textsAt(await loadLessonModel(trial(document, inputs)), 9e9)
  expect(texts.filter((text) => text === 'ready')).toHaveLength(1)
  expect(texts[texts.indexOf('P3') + 1]).toBe('ready')
})

test.for([0, 0.005])(
  'a file server that crashes at %f s lacks the initial files only until it has rebooted',
  async (seconds) => {
    const model = await modelOf({}, [
      typed(0, ''),
      at(seconds, 'crash', 'F1'),
      at(1, 'reboot', 'F1'),
      typed(3, 'echo x >> main.c'),
    ])
    const { trace, cards, figures } = model
    const stored = recordsOf(trace, ['replicaStored']).filter(
      ({ host, path }) => host === 'F1' && !path.endsWith('/'),
    )
    const row = rowOf(
      cards.find(({ name }) => name === 'F1'),
      'File',
    )
    const shownAt = (ns) => latest(row.history, trace.firstAt(ns)).chips[0].text
    const storedBy = (ns) => stored.filter(({ time }) => time < ns).length
    expect([0.9e9, 2e9].map(storedBy)).toEqual([0, 7])
    expect([0.9e9, 2e9, 9e9].map(shownAt)).toEqual(['0 files', '7 files', 'main.c v2'])
    const disksAt = (ns) => figures.get('disks')(nowAt(trace.firstAt(ns), ns)).rows
    expect(disksAt(0.9e9)[0].cells.map(({ text }) => text)).toEqual(Array(7).fill('absent'))
    expect(disksAt(2e9)[0].cells).toEqual(disksAt(2e9)[1].cells)
  },
)

test('the stage and Files agree that a server is stale once it aborts an attempt that was repeated without it', async () => {
  const save = [typed(0, ''), typed(0.039, 'echo one > note')]
  const values = { fanOut: 'parallel' }
  const saved = await modelOf(values, save)
  const vote = recordsOf(saved.trace, ['voted']).find(({ host }) => host === 'F3')
  const model = await modelOf(values, [
    ...save,
    at(vote.time / 1e9 - 0.001, 'isolate', 'F3'),
    at(3, 'heal', 'cable'),
  ])
  const { length } = model.trace
  const aborted = recordsOf(model.trace, ['decided']).find(({ host }) => host === 'F3')
  const shownAt = (prefix) =>
    ['File', 'Replica'].map(
      (label) =>
        latest(
          rowOf(
            model.cards.find(({ name }) => name === 'F3'),
            label,
          ).history,
          prefix,
        ).chips[0]?.text,
    )
  expect(aborted.decision).toBe('abort')
  expect(shownAt(model.trace.firstAt(2.9e9))).toEqual(['note', 'in doubt'])
  expect(staleServers(model, aborted.index - 1)).toEqual([])
  expect(shownAt(length)).toEqual(['no note', 'stale'])
  expect(staleServers(model, length)).toEqual(['F3'])
})

test('an empty line leaves the prompt as it is', async () => {
  const texts = textsAt(await modelOf({}, [typed(0, '')]), 1e9)
  expect(texts.filter((text) => text.startsWith('$'))).toEqual(['$ _', '$ _'])
})

test('a small system has a low stage with legible type, on which a crash has its word', async () => {
  const lines = [
    typed(0.1, 'group join workers P1 P2'),
    at(0.5, 'crash', 'P2'),
    at(0.5, 'crash', 'P4'),
  ]
  const size = { width: 950, height: 254 }
  const { before } = await stageAfter({ pool: 4 }, lines, size)
  expect(before.plan.isLow).toBe(true)
  expect(before.scale).toBeGreaterThanOrEqual(LEGIBLE_SCALE)
  const texts = textsAt(await modelOf({ pool: 4 }, lines), 1e9, undefined, size)
  expect(texts.filter((text) => text === 'crashed')).toHaveLength(2)
  const withProgram = await modelOf({ pool: 4 }, [...lines, typed(1, 'sleep 1 @ P3')])
  expect(withProgram.stage.isLow).toBeUndefined()
  expect(textsAt(withProgram, 1.5e9)).toEqual(expect.arrayContaining(['sleep', 'workers']))
})

test('on a phone, the bolt of a crash leaves a workstation’s name legible', async () => {
  const model = await modelOf({ workstations: 4 }, [typed(0.1, ''), at(0.5, 'crash', 'W3')])
  const cursor = { time: 1e9, ordinal: -1 }
  const step = { first: cursor, to: cursor, figures: ['topology'] }
  const [{ sketch }] = sceneOf([{ model, cursor }], step, PHONE)
  const name = sketch.shapes.find(({ text }) => text === 'W3').box
  const bolt = sketch.shapes.find(({ type, fill }) => type === 'path' && fill === 'loss')
  expect(bolt.origin[0]).toBeGreaterThan(name.x + name.width)
})
