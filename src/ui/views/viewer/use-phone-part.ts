import { useSyncExternalStore } from 'react'
import type { PicturePart } from '../../../scenario/document/story/pictures.ts'
import { useIsOneColumn, watchWindow } from '../../drawing/controls/use-narrow.ts'
import { usePrinting } from '../../drawing/controls/use-printing.ts'
import { PHONE_WIDTH } from '../../drawing/picture/machines-room.ts'
import { useApp } from '../../store/context.ts'
import { phonePartHere } from '../../store/pictures/phone-part.ts'
import { shownState } from '../../store/runs/held.ts'

const hasPhoneWidth = (): boolean => globalThis.innerWidth < PHONE_WIDTH

/** The only part of the picture that is drawn, on an upright phone whose user has not asked for the whole. */
export function usePhonePart(wantsWhole: boolean): PicturePart | undefined {
  const isPhone = useSyncExternalStore(watchWindow, hasPhoneWidth, hasPhoneWidth)
  const [isOneColumn, isPrinting] = [useIsOneColumn(), usePrinting()]
  const mayCut = isPhone && isOneColumn && !isPrinting && !wantsWhole
  return useApp((s) => (mayCut ? phonePartHere({ ...shownState(s), tab: s.tab }) : undefined))
}
