/**
 * Puts the times of one export in order. They are only compared, so their time zone does not matter.
 * An export does not name its language. A general parser of dates then guesses, and puts “4:20 nachm.” before “9:10 vorm.”,
 * so that the wrong attempt would be marked. Here a doubtful order is reported instead.
 */

const HOUR_MS = 3_600_000
const NUMERIC_DATE = /^(\d{1,4})[-/.] ?(\d\d?)[-/.] ?(\d{1,4})/
const DAY_THEN_MONTH = /(?<!\d)(?<day>\d\d?)[-. ]+(de )?(?<month>\p{L}{3,})[-., ]+(de )?\d{4}/u
const MONTH_THEN_DAY = /(?<month>\p{L}{3,})\.? (?<day>\d\d?)(?!\d)/u
const MONTHS = 'jan feb mar apr may jun jul aug sep oct nov dec'.split(' ')
const CLOCK = /(?<!\d)(\d\d?)(?:[-:.]| ?h ?)(\d\d)(?:[-:.](\d\d))?/
/** Without their dots. Most are the Unicode CLDR's; the German and Korean words are recalled. */
const MORNING = /^(am|vorm|午前|上午|오전|ص|πμ|öö|fm|ap|dop|de)$/i
const AFTERNOON = /^(pm|nachm|午後|下午|오후|م|μμ|ös|em|ip|odp|du)$/i
/** Time zones, and other words that do not tell the half of the day. */
const NEUTRAL = /^([A-Z]{0,4}[TZ]|UTC|Uhr|at|oclock)$/

interface Time {
  /** Midnight, if the day comes first and if the month does. NaN if there is no such date. */
  readonly days: readonly number[]
  readonly hour: number
  /** Since the full hour. */
  readonly ms: number
  /** Those beside the clock. */
  readonly words: readonly string[]
}

const dayOf = (year: number, month: number, day: number): number =>
  month >= 1 && month <= 12 ? Date.UTC(year, month - 1, day) : Number.NaN

function numericDays(date: RegExpExecArray): number[] {
  const [a = 0, b = 0, c = 0] = date.slice(1).map(Number)
  return a > 31 ? [dayOf(a, b, c), dayOf(a, b, c)] : [dayOf(c, b, a), dayOf(c, a, b)]
}

function namedDays(text: string): number[] {
  const { month = '', day } = (DAY_THEN_MONTH.exec(text) ?? MONTH_THEN_DAY.exec(text))?.groups ?? {}
  const number = MONTHS.indexOf(month.slice(0, 3).toLowerCase()) + 1
  const midnight = dayOf(Number(/\d{4}/.exec(text)?.[0]), number, Number(day))
  return [midnight, midnight]
}

function timeOf(written: string): Time {
  const text = written
    .slice(0, 200)
    .normalize('NFKC')
    .replace(/\p{Cf}/gu, '')
  if (/^\d+(\.\d+)?$/.test(text))
    return { days: [Number(text), Number(text)], hour: 0, ms: 0, words: [] }
  const date = NUMERIC_DATE.exec(text)
  const rest = text.slice(date?.[0].length ?? 0)
  const clock = CLOCK.exec(rest)
  const [hour = 0, minute = 0, second = 0] = clock?.slice(1).map((part) => Number(part ?? 0)) ?? []
  const before = rest.slice(0, clock?.index)
  const after = rest.slice(before.length + (clock?.[0].length ?? 0))
  // “a. m.” and “o'clock” are one word each.
  const beside = `${date ? before : ''} ${after}`.replace(
    /(^|\P{L})(\p{L})[.'’] ?(?=\p{L})/gu,
    '$1$2',
  )
  return {
    days: date ? numericDays(date) : namedDays(`${before} ${after}`),
    hour,
    ms: (minute * 60 + second) * 1000,
    words: beside.match(/\p{L}+/gu) ?? [],
  }
}

/** The earliest and the latest hour that a time may mean. An unknown word may name either half of the day. */
function hoursOf({ hour, words }: Time, has24Hours: boolean): [number, number] {
  if (hour === 0 || hour > 12) return [hour, hour]
  const [early, late] = [hour % 12, (hour % 12) + 12]
  if (words.some((word) => AFTERNOON.test(word))) return [late, late]
  if (words.some((word) => MORNING.test(word))) return [early, early]
  return has24Hours || words.every((word) => NEUTRAL.test(word)) ? [hour, hour] : [early, late]
}

type Timed = { readonly time?: string }

/**
 * `all` is the whole export, which shows how it writes dates and hours. The result sorts some of its entries, or gives
 * null if their order is uncertain, as when it depends on whether 3/4 is in March or April.
 */
export function timeSorter<T extends Timed>(all: readonly T[]): (some: readonly T[]) => T[] | null {
  const times = new Map(all.map(({ time = '' }) => [time, timeOf(time)]))
  const readable = [0, 1].map(
    (reading) => [...times.values()].filter(({ days }) => !Number.isNaN(days[reading])).length,
  )
  const readings = [0, 1].filter((reading) => readable[reading] === Math.max(...readable))
  const with24Hours = new Set(
    [...times.values()].flatMap(({ hour, words }) => (hour > 12 ? words.join() : [])),
  )
  const sorted = (some: readonly T[], reading: number): T[] | null => {
    const spans = some.map((entry) => {
      const time = times.get(entry.time ?? '') as Time
      const start = (time.days[reading] as number) + time.ms
      const [early, late] = hoursOf(time, with24Hours.has(time.words.join()))
      return { entry, from: start + early * HOUR_MS, to: start + late * HOUR_MS }
    })
    spans.sort((a, b) => a.from - b.from)
    const isCertain = spans.every(({ from }, i) => from > (spans[i - 1]?.to ?? -Infinity))
    return isCertain ? spans.map(({ entry }) => entry) : null
  }
  return (some) => {
    const [order = null, other] = readings.map((each) => sorted(some, each)).filter(Boolean)
    return !other || other.every((entry, i) => entry === order?.[i]) ? order : null
  }
}
