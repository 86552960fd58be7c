/** The usual names of `typing`. Annotations are ignored, so they need no meaning. */
import { functions } from '../calls.ts'
import { Token, type Value } from '../values.ts'
import { NAMED_TUPLE } from './named-tuples.ts'

const NAMES = `AbstractSet Any Callable ClassVar Collection DefaultDict Deque Dict Final FrozenSet Hashable Iterable Iterator
  List Literal Mapping MutableMapping NoReturn Optional Self Sequence Set Tuple Type TypeAlias Union`

const hint = (name: string): Token => new Token('type hint', `typing.${name}`)

export const TYPING: Record<string, Value> = {
  ...Object.fromEntries(NAMES.split(/\s+/).map((name) => [name, hint(name)])),
  ...functions({
    cast: [2, 2, ([, value]) => value!],
    TypeVar: [1, 20, (_args, _keywords) => hint('TypeVar')],
  }),
  NamedTuple: NAMED_TUPLE,
  TYPE_CHECKING: false,
}
