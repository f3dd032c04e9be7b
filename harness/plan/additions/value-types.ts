// The value of `--without`.

import { UsageError } from '../../core/errors.ts';
import { unknownName } from '../../core/unknown-name.ts';
import { keywords, type ValueType } from '../settings/value-types.ts';
import { additionNames, additions } from './table.ts';

const optionalNames = additionNames.filter((name) => additions[name].limitedBy === undefined);

export const additionList: ValueType<readonly string[], 'text'> = {
  ...keywords,
  validate(names, flag) {
    for (const given of names) {
      const name = additionNames.find((each) => each === given);
      if (name === undefined) throw unknownName(`--${flag}`, given, optionalNames);
      const { limitedBy } = additions[name];
      if (limitedBy !== undefined)
        throw new UsageError(`--${flag}: ${name} cannot be turned off; limit it with ${limitedBy}`);
    }
  },
};
