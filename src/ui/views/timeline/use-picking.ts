/** Tells the inspector which bar the selection is, also when the selection comes from a link. */
import { type RefObject, useCallback, useLayoutEffect, useRef } from 'react'
import type { PictureProps } from '../../drawing/picture/lesson-svg.tsx'
import type { Picked } from '../../drawing/picture/targets.tsx'
import { useAppStore } from '../../store/context.ts'
import type { TimelineScene } from './scene.ts'

// These two hooks keep their closures for good, so they must not share the variables of the first scene.

/** “Why?” depends on the bar and changes the picture, so the bar must not vanish between two pictures. */
function useBarClearedOnLeaving(): void {
  const store = useAppStore()
  useLayoutEffect(() => () => store.setState({ selectedBar: null }), [store])
}

function useLatestPick(
  latest: RefObject<PictureProps['onPick']>,
  row: RefObject<string | undefined>,
): (picked: Picked) => void {
  return useCallback(
    (picked) => {
      row.current = picked.bar?.owner
      latest.current?.(picked)
    },
    [latest, row],
  )
}

/** Returns an `onPick` that keeps its identity. */
export function usePicking(
  { panels }: TimelineScene,
  { selection, onPick }: Pick<PictureProps, 'selection' | 'onPick'>,
): (picked: Picked) => void {
  const store = useAppStore()
  const latest = useRef(onPick)
  // Bars of several rows can begin with one record.
  const row = useRef<string>(undefined)
  const { targets = [] } = (selection && panels[(selection.comparedRun ?? 1) - 1]?.sketch) ?? {}
  const found = targets.filter(
    ({ entity, record }) => entity === selection?.entity && record === selection.record,
  )
  const {
    label,
    record: at,
    bar,
  } = found.find((each) => each.bar?.owner === row.current) ?? found[0] ?? {}
  const { owner, end, name } = bar ?? {}
  useLayoutEffect(() => {
    latest.current = onPick
  })
  useLayoutEffect(() => {
    if (at === undefined || end === undefined) return store.setState({ selectedBar: null })
    // The label of a transaction or a group begins with its name, which is usually that of its row too.
    const isNamed = label?.includes(' · ') && owner?.endsWith(label.split(' · ')[0] ?? '')
    store.setState({
      selectedBar: { title: `${isNamed ? '' : `${owner}: `}${label}`, at, end, name },
    })
  }, [store, owner, label, at, end, name])
  useBarClearedOnLeaving()
  return useLatestPick(latest, row)
}
