import type { ReactElement } from 'react'
import { NumberField } from '../../drawing/controls/fields.tsx'
import { useApp } from '../../store/context.ts'
import { challengeHere } from '../../store/scenario.ts'

/** A challenge that fixes its seed has no such field, unless a link has brought another seed. */
export function SeedField(): ReactElement | null {
  const challenge = useApp(challengeHere)
  const seed = useApp((s) => s.inputs?.seed ?? 1)
  const change = useApp((s) => s.change)
  if (!challenge || seed === challenge.seed) return null
  return <NumberField label="Seed" value={seed} onChange={(value) => change({ seed: value })} />
}
