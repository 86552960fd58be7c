import { expect, test } from 'vitest'
import { lectures, searchable } from '../../../scenario/registry/catalogue.ts'
import { relatedLessons } from './related.ts'

test('the lecture on replication refers to the lessons on replication in other lectures', () => {
  const { title, inClass, afterClass } = lectures.find(({ id }) => id === 'replication')
  const related = relatedLessons(title, [...inClass, ...afterClass], searchable)
  expect(related).toEqual(
    expect.arrayContaining(['primary-backup', 'raft-log', 'eventual-consistency']),
  )
  expect(related).not.toContain('price-of-consistency')
})
