// @slow
import { testExercises } from '../../../testing/library/exercise-tests.ts'
import { RETIRED_EXERCISES } from './index.ts'

testExercises(undefined, { exercises: RETIRED_EXERCISES })
