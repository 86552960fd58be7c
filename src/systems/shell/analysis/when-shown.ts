import type { FigureSource } from '../../../analysis/api.ts'

/** A session is described again at each action, and few of its figures are ever shown. */
export function whenShown(prepare: () => FigureSource): FigureSource {
  let source: FigureSource | undefined
  return (now) => {
    source ??= prepare()
    return source(now)
  }
}
