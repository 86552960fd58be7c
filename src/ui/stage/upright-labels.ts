/** Words about a cable that stands up, where there is room between the rows. */
import type { StageModel, StageWave } from '../../analysis/stage/stage-model.ts'
import type { Box } from './label-places.ts'
import { partitionWords, tapsBeside } from './partition-words.ts'
import { type Scene, words } from './scene.ts'

/** Of the size of small letters. */
const LINE = 1.45

/** Where it is cut, and what the first signal is. `at` gives the height of a metre, px. */
export function labelUpright(scene: Scene, model: StageModel, at: (metre: number) => number): void {
  for (const metre of model.partitions) {
    const [text] = partitionWords(metre, model.hosts)
    const place = placeNear(scene, at(midway(metre, model)), scene.width(text, 'note', true), 1)
    if (place)
      scene.add(
        'labels',
        words(`cut ${metre}`, 't-note2 b i-loss', place.x, baseOf(scene, place, 0), text),
      )
  }
  const [wave] = model.waves
  if (wave) labelWave(scene, wave, at(wave.source))
}

/** m: between the taps on either side of a cut, so that its words stand between their rows. */
function midway(metre: number, { hosts }: StageModel): number {
  const [before, next] = tapsBeside(metre, hosts)
  return before && next ? (before.metre + next.metre) / 2 : metre
}

function labelWave(scene: Scene, wave: StageWave, from: number): void {
  const lines = [wave.title, ...wave.detail.split(/(?<=\.) /)]
  const widths = lines.map((line, i) => scene.width(line, i === 0 ? 'label' : 'note', i === 0))
  const place = placeNear(scene, from, Math.max(...widths), lines.length)
  if (!place) return
  lines.forEach((line, i) => {
    const style = i === 0 ? `t-lab i-${wave.hue}` : 't-note2 num'
    scene.add('labels', words(`${wave.open} ${i}`, style, place.x, baseOf(scene, place, i), line))
  })
}

function baseOf(scene: Scene, place: Box, line: number): number {
  return place.y + scene.input.sizes.note * LINE * (line + 0.8)
}

function placeNear(scene: Scene, from: number, w: number, lines: number): Box | undefined {
  const u = scene.unit
  const { frame, sizes } = scene.input
  const x = frame.x + 80 * u
  const h = sizes.note * LINE * lines + 4 * u
  const candidates: Box[] = []
  for (let far = 0; far < frame.h; far += 8 * u)
    for (const y of [from + far, from - far - h]) candidates.push({ x, y, w, h })
  return scene.places.place(candidates)
}
