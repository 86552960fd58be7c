/**
 * The types of what students get. Only the students' copy makes them, and each public output requires one, so the compiler
 * refuses a teacher's link in a QR code, a slide or a handout.
 */
import type { LecturePart } from './lecture.ts'
import { encodeWith } from './link-text.ts'
import type { Carrier } from './payloads.ts'
import type { LinkState } from './state.ts'

/** Spreading drops a private member, so `{ ...link, annotation }` is no longer a link for students. */
export declare class ForStudents {
  private readonly isForStudents: true
}

export type StudentsLink = LinkState & ForStudents
export type StudentsPart = LecturePart & ForStudents
/** An encoded link, with or without the site's address before it. */
export type StudentsAddress = string & ForStudents

export interface StudentsLecture {
  /** Without an id, it opens for reading, and never replaces the lecture that its author's browser has stored. */
  readonly id?: never
  readonly title: string
  readonly lessons: StudentsPart[]
}

/** Empty if there is no link. */
export const encodeForStudents = (carrier: Carrier, link: StudentsLink | null): StudentsAddress =>
  (link ? encodeWith(carrier, link) : '') as StudentsAddress

export const addressAt = (site: string, link: StudentsAddress): StudentsAddress =>
  (site + link) as StudentsAddress

export const addressOfPart = (site: string, part: StudentsPart): StudentsAddress =>
  (site + part.link.join('')) as StudentsAddress
