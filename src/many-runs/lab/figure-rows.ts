/** Turns the figures of scenario documents into lab rows. */
import { categoryOf, isCalibrated } from '../../analysis/wording/provenance.ts'
import { bindDocument } from '../../scenario/document/binding/bind.ts'
import type { Figure, ScenarioDocument } from '../../scenario/document/document.ts'
import type { Values } from '../../scenario/document/parameters.ts'
import type { Expected } from './expected.ts'
import { paperOf } from './papers.ts'
import { settingWords } from './parameter-curve.ts'
import { type LabRow, NO_TOLERANCE } from './row.ts'
import { plainRun, seedsUpTo } from './run-request.ts'

const KNOWN_MISSES: Readonly<Record<string, string>> = {
  'hundred-workstations requestsPerSecond 28':
    'The estimate assumes a server that never waits or retransmits.',
}

/** Why the model is outside this figure's tolerance, if it is known to be. */
export function knownMiss({ id }: ScenarioDocument, { metric, value }: Figure): string | undefined {
  return KNOWN_MISSES[`${id} ${metric} ${value}`]
}

/** Scenarios whose figures need a mean over several seeds. */
const SEEDS: Readonly<Record<string, number>> = { 'ethernet-under-load': 3 }

export function figureRows(documents: readonly ScenarioDocument[]): readonly LabRow[] {
  return documents.flatMap((document) =>
    (document.figures ?? []).map((figure) => figureRow(document, figure)),
  )
}

function figureRow(document: ScenarioDocument, figure: Figure): LabRow {
  const run = plainRun(document, figure.when ?? {})
  const notEnforcedReason = knownMiss(document, figure)
  return {
    id: [document.id, figure.metric, ...Object.entries(run.parameters).flat()].join('/'),
    paper: paperOf(figure.source),
    figure: figureLabel(document, figure),
    expected: expectedOf(figure),
    unit: figure.unit,
    source: figure.source,
    tag: figure.tag,
    category: categoryOf(figure),
    calibrated: isCalibrated(figure),
    measure: { of: 'run', run, metric: figure.metric },
    seeds: seedsUpTo(SEEDS[document.id] ?? 1),
    scenarioTitle: document.title,
    ...hardwareOf(document, run.parameters),
    note: figure.note ?? '',
    ...(figure.tolerancePercent === undefined
      ? { notEnforcedReason: NO_TOLERANCE }
      : notEnforcedReason === undefined
        ? {}
        : { notEnforcedReason }),
  }
}

function expectedOf({ value, to, tolerancePercent = 0 }: Figure): Expected {
  if (to !== undefined)
    return { is: 'between', from: value, to, by: (value * tolerancePercent) / 100 }
  return tolerancePercent === 0
    ? { is: 'exactly', value }
    : { is: 'near', value, percent: tolerancePercent }
}

/** The metric's label, followed by any non-default parameters. */
function figureLabel(document: ScenarioDocument, { metric, when }: Figure): string {
  const label = document.metrics.find(({ name }) => name === metric)?.label ?? metric
  const overrides = formatOverrides(document, when ?? {})
  return overrides === '' ? label : `${label} (${overrides})`
}

export function formatOverrides(document: ScenarioDocument, parameters: Values): string {
  return document.switches
    .filter(
      ({ key, default: defaultValue }) =>
        Object.hasOwn(parameters, key) && parameters[key] !== defaultValue,
    )
    .map((each) => {
      const value = parameters[each.key]
      const word =
        each.kind === 'choice'
          ? (each.values.find((choice) => choice.value === value)?.label ?? value)
          : `${value}${each.unit === '' ? '' : ` ${each.unit}`}`
      return `${each.label}: ${word}`
    })
    .join('; ')
}

const NETWORKS: Readonly<Record<string, string>> = {
  eth3: 'Ethernet, 2.94 Mb/s',
  'paper-1976': 'Ideal Ethernet, 3 Mb/s',
  eth10: 'Ethernet, 10 Mb/s',
  fddi10k: 'FDDI with 10 KB frames (hypothetical)',
  wan: 'Leased line, 56 kb/s',
}
const CLOCKS: Readonly<Record<string, string>> = {
  sun8: 'SUN, 8 MHz',
  sun10: 'SUN, 10 MHz',
  sun85: 'SUN, copy costs of 1985',
  camelot: 'Camelot, IBM RT',
  survey: 'the survey’s budget',
  amoeba: 'Amoeba, 68020',
  'amoeba-rpc': 'Amoeba RPC, 68020',
  rpc84: 'Cedar RPC, Dorado',
}

/**
 * Labels of a run's network and processors. A scenario that lets the user choose its hardware sets the processors' speeds
 * itself: the Andrew benchmark runs on “Sun-2”, although its kernels have Amoeba's costs.
 */
export function hardwareOf(
  document: ScenarioDocument,
  parameters: Values,
): Pick<LabRow, 'network' | 'clock'> {
  const bind = bindDocument(document, parameters)
  if (!bind.ok) return { network: '', clock: '' }
  const { network, hosts } = bind.bound
  const processors = [...new Set(hosts.map(({ processor }) => CLOCKS[processor] ?? processor))]
  const hardware = document.switches.find(
    ({ kind, label }) => kind === 'choice' && label === 'Hardware',
  )
  return {
    network:
      hosts.length === 1 ? 'none: one machine' : (NETWORKS[network.preset] ?? network.preset),
    clock: hardware
      ? settingWords(hardware, parameters[hardware.key] ?? hardware.default)
      : processors.join(' and '),
  }
}
