/** Keeps the sizes of a phone's pictures, so that each is searched for once, and if possible before it is shown. */

import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { cached } from '../../../base/cached.ts'
import { LruCache } from '../../../base/lru-cache.ts'
import { atOnce, type Parts } from '../../../base/parts.ts'
import { atStepEnd, isPhoneWidth, searchLegibleSize } from './legible-height.ts'
import { type PictureRun, withBeside } from './moment.ts'
import type { PictureSize, Size } from './scene.ts'
import { searchTrimmedSize } from './trimmed-height.ts'

export interface PictureBox extends Size {
  /** The text follows the picture, and gains whatever height that gives up. */
  readonly shrinks?: boolean
}

const SIZES_KEPT = 32

const sizesOf = cached((_: LessonModel) => new LruCache<string, PictureSize>(SIZES_KEPT))
/** Each action makes another model, so a Sandbox is known by its setup. */
const sandboxSizes = new LruCache<string, { readonly size: PictureSize; readonly rows: string }>(
  SIZES_KEPT,
)

let objectCount = 0
const numberOf = cached((_: object) => objectCount++)

/** Models, origins and plots are compared by identity, and the rest by value. */
function keyOf({ model, plots, beside: _beside, ...values }: PictureRun): unknown {
  const origin = values.step?.show?.seating?.origin
  return [values, [model, origin ?? model, ...(plots?.values() ?? [])].map(numberOf)]
}

/** The machines keep their height after an action. So does a history, unless it gains a lane or its bar of phases. */
function* searchSandboxSize(run: PictureRun, box: Size): Parts<PictureSize> {
  const { setup, lanes, cards, phases } = run.model
  const { figures, show } = run.step ?? {}
  const machines = show?.keepsLanes ? [...cards, ...lanes] : lanes
  const rows = `${new Set(machines.map(({ id }) => id)).size} ${phases.length > 0}`
  // An action also moves the end of the run.
  const lasting = [
    { ...setup, until: null },
    { ...show, additions: [] },
  ]
  const key = JSON.stringify([lasting, figures, run.title, box])
  const known = sandboxSizes.get(key)
  if (known?.rows === rows && figures?.join() === 'sequence') return known.size
  const steady = known && known.size.height - (known.size.extra ?? 0)
  const size = yield* searchLegibleSize([run], box, steady)
  sandboxSizes.set(key, { size, rows })
  return size
}

function* searchNewSize(
  runs: readonly PictureRun[],
  { shrinks, ...box }: PictureBox,
): Parts<PictureSize> {
  const [run, second] = runs
  if (run?.step?.show?.mode === 'sandbox' && !second) return yield* searchSandboxSize(run, box)
  const legible = yield* searchLegibleSize(runs, box)
  return shrinks ? yield* searchTrimmedSize(runs, box, legible) : legible
}

/** It ends at once if the size is known. */
export function* searchSize(shown: readonly PictureRun[], box: PictureBox): Parts<PictureSize> {
  const { width, height, shrinks = false } = box
  if (shown[0]?.step?.whole) return shown[0].step.whole.sizeOf(shown, { width, height })
  if (!shown[0] || !isPhoneWidth(box)) return { width, height }
  const runs = atStepEnd(shown)
  const known = sizesOf(shown[0].model)
  const key = JSON.stringify([withBeside(runs).map(keyOf), width, height, shrinks])
  const size = known.get(key) ?? (yield* searchNewSize(runs, box))
  known.set(key, size)
  return size
}

export const keptSize = (runs: readonly PictureRun[], box: PictureBox): PictureSize =>
  atOnce(searchSize(runs, box))
