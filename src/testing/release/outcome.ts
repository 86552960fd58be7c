import { command } from '../runs/command.ts'

/** What a script reads from `sim run --explain` or `sim check`. */
export interface Outcome {
  readonly status: number
  /** The ids of the violated checks. */
  readonly violated: readonly string[]
  readonly operations?: readonly Readonly<Record<string, string | number | null>>[]
}

export async function outcomeOf(argv: readonly string[]): Promise<Outcome> {
  const { status, out } = await command(...argv)
  const { violation, violations, operations } = JSON.parse(out || '{}')
  const violated = [violations ?? violation ?? []].flat().map(({ check }) => check)
  return { status, violated, operations }
}
