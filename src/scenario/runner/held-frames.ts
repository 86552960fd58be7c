/** Work that is unfinished at the end of a run may only be waiting for a frame that the user holds. */
import { type Checker, MESSAGE_HELD } from '../../simulation/trace/fold.ts'

/** Starts a check. While a frame is held, a liveness check that would fail at the end is not judged. */
export function startCheck(
  checker: Checker,
  ...[context, verdict]: Parameters<Checker['start']>
): ReturnType<Checker['start']> {
  if (checker.kind !== 'liveness') return checker.start(context, verdict)
  let hasHeldFrame = false
  let isExcused = false
  context.on('frameHeld', () => {
    hasHeldFrame = true
  })
  const end = checker.start(context, {
    ...verdict,
    broken: (...finding) =>
      isExcused ? verdict.notJudged(MESSAGE_HELD) : verdict.broken(...finding),
  })
  return (...ending) => {
    isExcused = hasHeldFrame
    end?.(...ending)
    // A shell's run can be continued after its end.
    isExcused = false
  }
}
