/** The buttons that unfold the Timeline's rows. */
import type { ReactElement } from 'react'
import { useAppStore } from '../../store/context.ts'
import type { TimelineScene } from './scene.ts'

/** The least height of a target, in px (WCAG 2.5.8). */
const LEAST_TARGET = 24

interface Props {
  readonly scene: TimelineScene
  readonly scale: number
}

/** Where the rows are too close for buttons of that height, a list does the same. */
export function FoldButtons({ scene, scale }: Props): ReactElement {
  const store = useAppStore()
  const toggle = (id: string): void =>
    store.setState(({ unfolded }) => ({
      unfolded: unfolded.includes(id) ? unfolded.filter((each) => each !== id) : [...unfolded, id],
    }))
  const folds = scene.panels.flatMap(({ rows, y: top, comparedRun }) =>
    rows.flatMap(({ fold, name, type, y, height }) => {
      const label = scene.panels.length > 1 ? `${name}, run ${comparedRun}` : name
      const place = { y: (top + y) * scale, height: Math.min(40, height) * scale }
      return fold
        ? {
            ...fold,
            ...place,
            key: `${comparedRun} ${type === 'rest' ? fold.id : name}`,
            label,
            type,
          }
        : []
    }),
  )
  const isClose = folds.some(({ y }, i) => y - (folds[i - 1]?.y ?? -Infinity) < LEAST_TARGET)
  return (
    <>
      {isClose ? (
        <select
          aria-label="Rows to unfold or fold"
          className="link-text"
          data-side={(scene.isListOnRight ?? scene.axis.isElastic) ? 'right' : 'left'}
          style={{ top: (scene.panels[0]?.top ?? 0) * scale }}
          value=""
          onChange={({ target }) => toggle(target.value)}
        >
          <option value="">Rows</option>
          {folds.map(({ key, id, isOpen, label, type }) => (
            <option key={key} value={id}>
              {type === 'rest' ? label : `${isOpen ? 'Fold' : 'Unfold'} ${label}`}
            </option>
          ))}
        </select>
      ) : null}
      {folds.map(({ key, id, isOpen, label, type, y, height }) => (
        <button
          key={key}
          type="button"
          aria-label={label}
          title={type === 'rest' ? label : undefined}
          aria-expanded={isOpen}
          tabIndex={isClose ? -1 : undefined}
          style={{
            top: y,
            height: isClose ? height : Math.max(LEAST_TARGET, height),
            width: (scene.left - 8) * scale,
          }}
          onClick={() => toggle(id)}
        />
      ))}
    </>
  )
}
