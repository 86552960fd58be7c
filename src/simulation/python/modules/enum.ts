/** `Enum` and `auto`. */
import { int } from '../arithmetic.ts'
import { functions } from '../calls.ts'
import { builtinClass, define, isSpecialName, OBJECT } from '../classes.ts'
import { same } from '../comparison.ts'
import { fail, raise } from '../errors.ts'
import { charge, FROZEN } from '../limits.ts'
import { brief, reprOf } from '../text.ts'
import { Descriptor, Member, type PyClass, PyFunction, Token, type Value } from '../values.ts'

const AUTO = new Token('auto', 'auto()')

const held = (member: Member): Value => member.fields.get('value')!

function withValue(members: readonly Member[], value: Value): Member | undefined {
  charge(members.length)
  return members.find((member) => member === value || same(held(member), value))
}

function complete(cls: PyClass): void {
  if (cls.traits.members?.length) raise('TypeError', 'An enum with members cannot be extended.')
  if (cls.attributes.has('__init__'))
    fail('An enum cannot have an __init__. Use its members’ values.')
  const members: Member[] = []
  for (const [name, given] of cls.attributes) {
    if (given instanceof PyFunction || given instanceof Descriptor || isSpecialName(name)) {
      if (/^_[^_].*[^_]_$/.test(name)) fail(`The method ${name} is not supported.`)
      continue
    }
    const earlier = members.map(held)
    if (given === AUTO && earlier.some((each) => typeof each !== 'number'))
      fail('auto() can follow only ints.')
    const next = (): number =>
      earlier.length > 0 ? int(Math.max(...(earlier as number[])) + 1) : 1
    const value = given === AUTO ? next() : given
    const alias = withValue(members, value)
    const member = alias ?? new Member(cls)
    if (!alias) {
      member.fields.set('name', name).set('value', value)
      member.epoch = FROZEN
      members.push(member)
    }
    define(cls, name, member)
  }
  cls.traits = { ...cls.traits, members }
}

const nameOf = (self: Value | undefined): string =>
  self instanceof Member
    ? `${self.cls.name}.${self.fields.get('name')}`
    : raise('TypeError', 'A member of an enum is needed here.')

export const ENUM: Record<string, Value> = {
  Enum: builtinClass(
    'Enum',
    OBJECT,
    {
      derive: complete,
      construct: ({ name, traits: { members } }, args, keywords) => {
        if (!members || args.length !== 1 || keywords)
          fail(
            'Write "class Name(Enum):" with a line for each member, and Name(value) to find one.',
          )
        return (
          withValue(members, args[0]!) ??
          raise('ValueError', `${brief(args[0]!)} is not a valid ${name}`)
        )
      },
    },
    {
      __str__: ([self]) => nameOf(self),
      __repr__: ([self]) => `<${nameOf(self)}: ${reprOf(held(self as Member))}>`,
    },
  ),
  ...functions({ auto: [0, 0, () => AUTO] }),
}
