/** The page renders on every change of the store, and most changes leave the picture as it is. */
import { type PictureRun, withBeside } from './moment.ts'

type Arguments = [runs: readonly PictureRun[], ...rest: unknown[]]

/** Models and plots are compared by identity, and the rest by value. */
function keyOf([shown, ...rest]: Arguments): unknown[] {
  const runs = withBeside(shown)
  const values = runs.map((run) => ({ ...run, model: null, plots: null, beside: !!run.beside }))
  const objectsOf = ({ model, plots }: PictureRun): unknown[] => [
    model,
    ...[...(plots ?? [])].flat(),
  ]
  return [JSON.stringify([values, rest]), ...runs.flatMap(objectsOf)]
}

/** Returns a `layOut` that runs again only when its arguments differ from the last ones. */
export function keepLast<Args extends Arguments, Result>(
  layOut: (...args: Args) => Result,
): (...args: Args) => Result {
  let last: { key: unknown[]; result: Result } | undefined
  return (...args) => {
    const key = keyOf(args)
    if (last?.key.length !== key.length || last.key.some((part, i) => part !== key[i]))
      last = { key, result: layOut(...args) }
    return last.result
  }
}
