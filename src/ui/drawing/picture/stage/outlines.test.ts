import { expect, test } from 'vitest'
import { isCutOff, ONLY_FRAMES_BLOCKED } from '../../../../analysis/lesson/cable.ts'
import { libraryDocument } from '../../../../scenario/registry/catalogue.ts'
import { sandboxRun } from '../../../../testing/sandbox/sandbox-run.ts'
import { sceneOf } from '../scene.ts'

async function pictureAfter(fault: string, width: number) {
  const actions = [fault, '1us:call:S1:send', '3us:call:S2:send']
  const { model } = await sandboxRun(libraryDocument('ethernet-collision'), actions)
  const cursor = { time: 20_000, ordinal: -1 }
  const step = { to: cursor, figures: ['space-time'] }
  const sketches = sceneOf([{ model, cursor }], step, { width, height: 600 }).map(
    ({ sketch }) => sketch,
  )
  const texts = sketches.flatMap(({ shapes }) => shapes.flatMap(({ text }) => text ?? []))
  return {
    texts,
    targets: sketches.flatMap(({ targets }) => targets),
    isCutOff: isCutOff(model, model.trace.find('S2'), model.trace.prefix(cursor)),
  }
}

test.each([390, 1006])(
  'at %i px, only a cut between stations is drawn as a break',
  async (width) => {
    const isolated = await pictureAfter('1us:isolate:S2', width)
    expect(isolated.texts).toContain(ONLY_FRAMES_BLOCKED)
    expect(isolated.texts.join()).not.toMatch(/partition|cut off/)
    expect(isolated.isCutOff).toBe(false)
    const cut = await pictureAfter('1us:cut:cable=1250', width)
    expect(cut.texts).toContain('partition')
    expect(cut.texts.join()).not.toContain('collision')
  },
)

test('a break is drawn where the signals end', async () => {
  const xOf = async (metre: number): Promise<number> => {
    const { targets } = await pictureAfter(`1us:cut:cable=${metre}`, 1006)
    return targets.find(({ type }) => type === 'partition').box.x
  }
  expect((await xOf(1250)) - (await xOf(500))).toBeGreaterThan(50)
})

test('the separate outlines of one side name each other', async () => {
  const { model } = await sandboxRun(libraryDocument('paxos'), ['1ms:isolate:A1,A3'])
  const cursor = { time: 2e6, ordinal: -1 }
  const [{ sketch }] = sceneOf([{ model, cursor }], { to: cursor }, { width: 1006, height: 600 })
  const captions = sketch.shapes.flatMap(({ text }) => (text?.startsWith('cut off') ? text : []))
  expect(captions).toEqual(['cut off with A3', 'cut off with A1'])
})
