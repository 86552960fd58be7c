/** Orders the lanes: the machines that a document lists come first, and the others keep their order. */
import type { HostTrack } from './tracks.ts'

/** `first` holds machine names or their stems: `P` matches `P1`, `P2` and so on. */
export function inLaneOrder(
  hosts: readonly HostTrack[],
  first: readonly string[],
): readonly HostTrack[] {
  if (first.length === 0) return hosts
  const placeOf = ({ name }: HostTrack): number => {
    const own = first.indexOf(name)
    const place = own < 0 ? first.indexOf(name.replace(/\d+$/, '')) : own
    return place < 0 ? first.length : place
  }
  return [...hosts].sort((one, other) => placeOf(one) - placeOf(other))
}
