/** The functions of `math` whose results are exact, and so the same in every browser. */
import { asInt, binary, int } from '../arithmetic.ts'
import { functions, MANY, options } from '../calls.ts'
import { raise } from '../errors.ts'
import { floatPower, isNegative } from '../floats.ts'
import { itemsOf } from '../iteration.ts'
import { charge } from '../limits.ts'
import { numberIn, whole } from '../numbers.ts'
import { Float, type Keywords, type Value } from '../values.ts'

const real = (value: Value | undefined): number => numberIn('A function of math', value!)
const ints = (args: Value[]): number[] => args.map((each) => asInt(each, 'The argument'))
const natural = (x: number): number =>
  x < 0 ? raise('ValueError', 'The argument cannot be negative.') : x

function gcd(a: number, b: number): number {
  charge(1)
  return b === 0 ? Math.abs(a) : gcd(b, a % b)
}

const lcm = (a: number, b: number): number => (a && b ? int(Math.abs((a / gcd(a, b)) * b)) : 0)

function isqrt(n: number): number {
  const root = Math.floor(Math.sqrt(natural(n)))
  return root * root > n ? root - 1 : root
}

function perm(n: number, k = n): number {
  if (natural(k) > natural(n)) return 0
  let product = 1
  for (let i = 0; i < k; i++) product = int(product * (n - i))
  return product
}

function comb(n: number, k: number): number {
  if (natural(k) > natural(n)) return 0
  let result = 1
  for (let i = 0; i < Math.min(k, n - k); i++)
    result = int(Number((BigInt(result) * BigInt(n - i)) / BigInt(i + 1)))
  return result
}

function isclose([first, second]: Value[], keywords: Keywords | null): boolean {
  const [a, b] = [real(first), real(second)]
  const [relative = new Float(1e-9), absolute = 0] = options(
    'isclose',
    keywords,
    'rel_tol',
    'abs_tol',
  )
  const most = Math.max(
    natural(real(relative)) * Math.max(Math.abs(a), Math.abs(b)),
    natural(real(absolute)),
  )
  return a === b || (Number.isFinite(a) && Number.isFinite(b) && Math.abs(a - b) <= most)
}

function prod([items]: Value[], keywords: Keywords | null): Value {
  const [start = 1] = options('prod', keywords, 'start')
  return itemsOf(items!).reduce<Value>((product, item) => binary('*', product, item), start)
}

export const MATH: Record<string, Value> = {
  ...functions({
    ceil: [1, 1, ([x]) => whole(Math.ceil(real(x)))],
    floor: [1, 1, ([x]) => whole(Math.floor(real(x)))],
    trunc: [1, 1, ([x]) => whole(Math.trunc(real(x)))],
    fabs: [1, 1, ([x]) => new Float(Math.abs(real(x)))],
    copysign: [2, 2, ([x, y]) => new Float(Math.abs(real(x)) * (isNegative(real(y)) ? -1 : 1))],
    sqrt: [1, 1, ([x]) => new Float(Math.sqrt(natural(real(x))))],
    pow: [2, 2, ([x, y]) => new Float(floatPower(real(x), real(y)))],
    isqrt: [1, 1, (args) => isqrt(ints(args)[0]!)],
    gcd: [0, MANY, (args) => ints(args).reduce(gcd, 0)],
    lcm: [0, MANY, (args) => ints(args).reduce(lcm, 1)],
    factorial: [1, 1, (args) => perm(ints(args)[0]!)],
    perm: [1, 2, (args) => perm(...(ints(args) as [number, number]))],
    comb: [2, 2, (args) => comb(...(ints(args) as [number, number]))],
    prod: [1, 1, prod],
    isfinite: [1, 1, ([x]) => Number.isFinite(real(x))],
    isinf: [1, 1, ([x]) => Math.abs(real(x)) === Number.POSITIVE_INFINITY],
    isnan: [1, 1, ([x]) => Number.isNaN(real(x))],
    isclose: [2, 2, isclose],
  }),
  inf: new Float(Number.POSITIVE_INFINITY),
  nan: new Float(Number.NaN),
  e: new Float(Math.E),
  pi: new Float(Math.PI),
  tau: new Float(2 * Math.PI),
}
