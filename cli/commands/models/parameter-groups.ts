export { inGroups, parameterGroups } from '../../../models/framework/parameters/parameter-groups.ts'
