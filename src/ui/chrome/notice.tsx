import type { ReactElement } from 'react'
import { Button } from '../controls/button.tsx'
import { UpdateNotice } from '../loading/update-offer.tsx'
import type { AppState } from '../store/app-state.ts'
import { useApp, useAppStore } from '../store/context.ts'
import { needsUpdate } from '../store/links/needs-update.ts'

/** A notice is meant for the lecturer, so it is projected only if there is no presenter's window. */
export const notifiesPresenter = ({ presenting, presenterWindow }: AppState): boolean =>
  presenting && presenterWindow !== null

/** One sentence to the reader, with a way on. */
export function NoticeBar(): ReactElement {
  const store = useAppStore()
  const notice = useApp((s) => s.notice)
  const isOutdated = useApp(needsUpdate)
  return (
    <div className="notice-place" role="status">
      {notice ? (
        <div className="notice">
          {isOutdated ? (
            <UpdateNotice key={notice.sentence} sentence={notice.sentence} />
          ) : (
            <p>{notice.sentence}</p>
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
