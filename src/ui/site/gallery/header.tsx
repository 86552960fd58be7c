/** The gallery's header: the search, and the menus of lectures and tools. */

import { lectures } from 'virtual:library'
import { type ReactElement, type RefObject, useRef } from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import { useApp } from '../../store/context.ts'
import {
  EDITOR_LINK,
  labLink,
  markLink,
  PROTOCOL_LINK,
  SYLLABUS_LINK,
} from '../../store/links/plain-links.ts'
import { Home } from '../chrome/home.tsx'
import { IS_FULL_SITE } from '../loading/offline.ts'
import { part } from '../loading/part.tsx'
import { Menu } from '../more/menu.tsx'
import { showLecture } from './lecture.tsx'
import { FileField } from './open-file.tsx'
import { shortCourse } from './path.ts'
import { SearchBox } from './search-box.tsx'
import { useGallery } from './state.ts'

const OwnLectures = part(() =>
  import('../../teaching/lecture/own-lectures.tsx').then((its) => its.OwnLectures),
)

export function Header(): ReactElement {
  const show = useApp((s) => s.show)
  const fileField = useRef<HTMLInputElement>(null)
  const query = useGallery((state) => state.query)
  const search = (typed: string): void => {
    useGallery.setState({ query: typed, opensFirst: false })
    scrollTo({ top: 0 })
  }
  return (
    <header className="top gallery-top">
      <Home />
      <div className="grow" />
      <SearchBox
        query={query}
        onChange={search}
        onEnter={() => useGallery.setState({ opensFirst: true })}
      />
      <Lectures fileField={fileField} />
      {IS_FULL_SITE ? (
        <a className="btn" href="manual/docs/teachers.html" target="_blank" rel="noopener">
          Teachers
        </a>
      ) : (
        // Without the manual, the marking page is their starting point.
        <a className="btn" href={markLink()}>
          Teachers
        </a>
      )}
      <Tools fileField={fileField} />
      <Button look="icon" aria-label="Keys and help" onClick={() => show('keys')}>
        <b>?</b>
      </Button>
    </header>
  )
}

interface MenuProps {
  /** The hidden field that opens a scenario's or a lecture's file. */
  readonly fileField: RefObject<HTMLInputElement | null>
}

function Lectures({ fileField }: MenuProps): ReactElement {
  const show = useApp((s) => s.show)
  const entries = (close: () => void): ReactElement => {
    const choose = (act: () => void) => (): void => {
      close()
      act()
    }
    return (
      <>
        <div>
          <Button onClick={choose(() => showLecture(shortCourse.id))}>{shortCourse.title}</Button>
        </div>
        <div>
          {lectures.map(({ id, title }, i) => (
            <Button key={id} onClick={choose(() => showLecture(id))}>
              <span className="num">{i + 1}</span> {title}
            </Button>
          ))}
        </div>
        <div>
          <OwnLectures onChoose={close} />
          <Button onClick={choose(() => show('lecture'))}>New lecture…</Button>
          <Button onClick={choose(() => fileField.current?.click())}>Open a lecture file</Button>
          <a className="btn" href={SYLLABUS_LINK}>
            Syllabus topics
          </a>
        </div>
      </>
    )
  }
  return (
    <Menu label="Lectures" look="quiet">
      {entries}
    </Menu>
  )
}

function Tools({ fileField }: MenuProps): ReactElement {
  return (
    <>
      <Menu label="Tools" look="quiet">
        {(close) => (
          <div>
            <a className="btn" href={labLink()}>
              Lab
            </a>
            <a className="btn" href={EDITOR_LINK}>
              Editor
            </a>
            <a className="btn" href={PROTOCOL_LINK}>
              New protocol
            </a>
            <Button
              onClick={() => {
                close()
                fileField.current?.click()
              }}
            >
              Open a scenario file
            </Button>
          </div>
        )}
      </Menu>
      <FileField ref={fileField} />
    </>
  )
}
