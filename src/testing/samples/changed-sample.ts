import { sample } from './sample.ts'

/** The sample with one place changed: `hosts.1.metre`; undefined takes the key away. */
export function changeSample(path: string, value: unknown): unknown {
  const copy: unknown = structuredClone(sample)
  const keys = path.split('.')
  const last = keys.pop() as string
  let at = copy as Record<string, unknown>
  for (const key of keys) at = at[key] as Record<string, unknown>
  if (value === undefined) delete at[last]
  else at[last] = value
  return copy
}
