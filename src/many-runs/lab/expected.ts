/** A reference value and its tolerance. */
export type Expected =
  /** Relative tolerance. */
  | { readonly is: 'near'; readonly value: number; readonly percent: number }
  /** Absolute tolerance. */
  | { readonly is: 'close'; readonly value: number; readonly by: number }
  /** A range, widened by `by` on each side. */
  | { readonly is: 'between'; readonly from: number; readonly to: number; readonly by: number }
  | { readonly is: 'exactly'; readonly value: number }
  | { readonly is: 'more-than'; readonly value: number }

export interface Judgement {
  readonly inside: boolean
  /** Relative error; null if the reference is 0 or a bound. */
  readonly percent: number | null
  /** Signed error as a fraction of the tolerance; null for a bound. */
  readonly ofTolerance: number | null
}

const size = (value: number) => (value < 0 ? -value : value)
/** Allowance for floating-point error at the edge of a tolerance. */
const ROUNDING = 1e-9

export function judge(expected: Expected, value: number): Judgement {
  switch (expected.is) {
    case 'near':
      return within(value, expected.value, (size(expected.value) * expected.percent) / 100)
    case 'close':
      return within(value, expected.value, expected.by)
    case 'exactly':
      return within(value, expected.value, 0)
    case 'between': {
      const { from, to, by } = expected
      const middle = (from + to) / 2
      return within(value, middle, (to - from) / 2 + by)
    }
    case 'more-than':
      return { inside: value > expected.value, percent: null, ofTolerance: null }
  }
}

function within(value: number, centre: number, by: number): Judgement {
  const off = value - centre
  return {
    inside: size(off) <= by * (1 + ROUNDING),
    percent: centre === 0 ? null : (off / size(centre)) * 100,
    ofTolerance: by > 0 ? off / by : off === 0 ? 0 : null,
  }
}
