/** Where a reference value comes from and what agreement with it shows. Documents store a code; users see words. */
export type Certainty = 'read' | 'consistent' | 'recalled' | 'simulated' | 'ours'

export const CODES: Readonly<Record<Certainty, readonly string[]>> = {
  read: ['F', 'V', 'SEED', 'SRC', 'ABS', 'TXT'],
  consistent: ['M+', 'MEM✓'],
  recalled: ['M', 'MEM', 'MEM?', 'R+', 'R', 'R−'],
  simulated: ['S'],
  ours: ['D', 'DER', 'X'],
}

const LABELS: Readonly<Record<Certainty, string>> = {
  read: 'published',
  consistent: 'recalled',
  recalled: 'recalled',
  simulated: 'from another simulation',
  ours: 'derived',
}

/** The first word of a tag, without brackets; the rest only qualifies it. */
export function codeOf(tag: string): string {
  return (tag.split(/[ ,;:†]+/)[0] as string).replace(/^\[|\]$/g, '')
}

/** An unknown code counts as recalled. */
export function certaintyOf(tag: string): Certainty {
  const code = codeOf(tag)
  return (Object.keys(CODES) as Certainty[]).find((key) => CODES[key].includes(code)) ?? 'recalled'
}

export function provenanceLabel(tag: string): string {
  return codeOf(tag) === 'X' ? 'our choice' : LABELS[certaintyOf(tag)]
}

/** Quoted from memory and not checked against the source. */
export function isRecalled(tag: string): boolean {
  return ['consistent', 'recalled'].includes(certaintyOf(tag))
}

export const CATEGORIES = {
  prediction: {
    label: 'predicted measurement',
    title: 'Measurements predicted',
    about: 'Measured on real systems and not used to fit the model. Only these validate it.',
  },
  calibration: {
    label: 'used for calibration',
    title: 'Measurements used for calibration',
    about: 'The model was fitted to these, so agreement is expected.',
  },
  analytic: {
    label: 'analytic result or protocol count',
    title: 'Analytic results and protocol counts',
    about:
      'These follow from a formula, from the rules of a protocol, or by arithmetic from inputs and fitted costs. They do not validate the model.',
  },
  illustration: {
    label: 'invented workload, not validation',
    title: 'Comparisons on an invented workload',
    about:
      'We invented the workload, and another one would give other results. Agreement does not validate the model.',
  },
  test: {
    label: 'test, not validation',
    title: 'Tests of the simulator',
    about:
      'Parameters read back from a run, our own trial runs and the output of other simulators. These are tests, not validation.',
  },
} as const
export type Category = keyof typeof CATEGORIES
export const CATEGORY_IDS = Object.keys(CATEGORIES) as readonly Category[]

/** The fields of a figure that decide its category. */
export interface Provenance {
  readonly tag: string
  readonly category?: Category
  readonly calibrated?: boolean
  readonly to?: number
  readonly tolerancePercent?: number
}

export function isCalibrated({ calibrated, category, tag }: Provenance): boolean {
  return calibrated ?? (category === 'calibration' || tag.includes('†'))
}

export function categoryOf(figure: Provenance): Category {
  if (figure.category) return figure.category
  const certainty = certaintyOf(figure.tag)
  const code = codeOf(figure.tag)
  if (certainty === 'simulated' || code === 'X') return 'test'
  // A derivation, a constant in source code and an exact count are not measurements.
  const exact = figure.tolerancePercent === 0 && figure.to === undefined
  if (certainty === 'ours' || code === 'SRC' || exact)
    return isCalibrated(figure) ? 'test' : 'analytic'
  return isCalibrated(figure) ? 'calibration' : 'prediction'
}
