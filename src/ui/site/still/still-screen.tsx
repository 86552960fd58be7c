/** A lesson's page without its controls. It has the live screen's classes, so that the same style sheets put everything in the same place. */
import type { ReactElement } from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import { useIsNarrow } from '../../drawing/controls/use-narrow.ts'
import { keptSize } from '../../drawing/picture/kept-size.ts'
import { LessonSvg } from '../../drawing/picture/lesson-svg.tsx'
import type { Size } from '../../drawing/picture/scene.ts'
import { Glyph } from '../../drawing/theme/glyphs.tsx'
import { PlaceSwitch } from '../../lesson/story/place-switch.tsx'
import { Progress } from '../../lesson/story/progress.tsx'
import { introducesRules } from '../../lesson/story/skip-rules.tsx'
import { Step } from '../../lesson/story/step.tsx'
import { useSideTerminals, useTerminalTab } from '../../lesson/story/system-panels.tsx'
import { useApp } from '../../store/context.ts'
import { RELOAD } from '../../store/load-failure.ts'
import { answerHere, isAtTakeaway } from '../../store/modes/mode.ts'
import { phonePartHere } from '../../store/pictures/phone-part.ts'
import { pictureRuns } from '../../store/pictures/step-focus.ts'
import { questionHere } from '../../store/story/questions.ts'
import { withCharts } from '../../views/timeline/page-charts.ts'
import { useStageShare, withStageShare } from '../../views/viewer/stage-share.ts'

/** The live picture's box and largest label (px), in windows of 390×664 and 1366×768. A still is scaled to any other window. */
const PHONE = {
  box: { width: 390, height: 332 },
  shellBox: { width: 390, height: 320 },
  label: 19.5,
}
const WIDE = {
  box: { width: 1006, height: 638 },
  shellBox: { width: 950, height: 668 },
  label: 20.8,
}

/** With a handler, the picture has the live one's signs in place of the notes for paper. */
const ignorePick = (): void => undefined

function StillPicture({
  box,
  label,
}: {
  readonly box: Size
  readonly label: number
}): ReactElement {
  const [state, isPhone, share] = [useApp((s) => s), useIsNarrow(), useStageShare()]
  const runs = withCharts(state, pictureRuns(state)).map((run) => withStageShare(run, share))
  return (
    <LessonSvg
      runs={runs}
      size={keptSize(runs, { ...box, shrinks: isPhone })}
      part={isPhone ? phonePartHere(state) : undefined}
      largestLabel={label}
      onPick={ignorePick}
    />
  )
}

/** `media` is the query of the windows for which it is drawn. */
export function StillScreen({ media }: { readonly media: string }): ReactElement {
  const state = useApp((s) => s)
  const [isPhone, hasSideTerminals, isShellPhone] = [
    useIsNarrow(),
    useSideTerminals(),
    useTerminalTab(),
  ]
  const { box, shellBox, label } = isPhone ? PHONE : WIDE
  const asks = questionHere(state) && !answerHere(state) && !isAtTakeaway(state)
  const next = asks ? 'Reveal' : 'Next'
  return (
    <main
      className="lesson-screen still-screen"
      data-window={media}
      data-mode="page"
      data-controls="false"
      data-introduces-rules={introducesRules(state)}
      data-side-terminals={hasSideTerminals}
      data-shell-phone={isShellPhone}
    >
      <header className="top scenario-top">
        <span className="mark">
          <Glyph name="i-mark" size={24} />
          <span>One Machine</span>
        </span>
        <h1>{state.document?.title}</h1>
      </header>
      <div className="picture-place">
        {hasSideTerminals ? null : <div className="tabs" />}
        <StillPicture box={hasSideTerminals || isShellPhone ? shellBox : box} label={label} />
      </div>
      <section
        className="story story-panel"
        data-inspecting="false"
        data-last={isAtTakeaway(state)}
      >
        {isPhone ? null : <PlaceSwitch />}
        <div className="step-text">
          <Progress />
          <Step />
        </div>
        <div className="foot step-buttons">
          <p className="still-status">
            <span className="if-loading">Loading the simulator…</span>
            <span className="if-pressed">{next} will follow once it has loaded…</span>
            <span className="if-failed">The simulator could not be loaded.</span>
          </p>
          <Button look="solid" className="next">
            <span className="unless-failed">{next}</span>
            <span className="if-failed">{RELOAD.label}</span>
          </Button>
        </div>
        {isPhone ? null : <div className="pane-buttons" />}
      </section>
    </main>
  )
}
