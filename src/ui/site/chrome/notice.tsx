import { type ReactElement, useEffect } from 'react'
import { cached } from '../../../base/cached.ts'
import { Button } from '../../drawing/controls/button.tsx'
import type { AppState, Notice } from '../../store/app-state.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { needsUpdate } from '../../store/links/needs-update.ts'
import { UpdateNotice } from '../loading/update-offer.tsx'

/** A notice is meant for the lecturer, so it is projected only if there is no presenter's window. */
export const notifiesPresenter = ({ presenting, presenterWindow }: AppState): boolean =>
  presenting && presenterWindow !== null

const BRIEF_MS = 7000

let noticeCount = 0

/** A live region announces only what enters it, so a notice that repeats a sentence gets a paragraph of its own. */
const numberOf = cached((_: Notice): number => ++noticeCount)

/** One sentence to the reader, with a way on. */
export function NoticeBar(): ReactElement {
  const store = useAppStore()
  const notice = useApp((s) => s.notice)
  const isOutdated = useApp(needsUpdate)
  useEffect(() => {
    if (!notice?.isBrief) return undefined
    const timer = setTimeout(() => store.getState().notify(null), BRIEF_MS)
    return () => clearTimeout(timer)
  }, [notice, store])
  return (
    <div className="notice-place" role="status">
      {notice ? (
        <div className="notice">
          {isOutdated ? (
            <UpdateNotice key={notice.sentence} sentence={notice.sentence} />
          ) : (
            <p key={numberOf(notice)}>{notice.sentence}</p>
          )}
          {notice.action ? (
            <Button look="line" onClick={notice.action.run}>
              {notice.action.label}
            </Button>
          ) : null}
          <Button look="quiet" onClick={() => store.getState().notify(null)}>
            Dismiss
          </Button>
        </div>
      ) : null}
    </div>
  )
}
