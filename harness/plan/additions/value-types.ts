// The values of `--faultline` and `--without`.

import { UsageError } from '../../core/errors.ts';
import { findNewerPin, findVersion, type PinAlias } from '../../core/pinned-versions.ts';
import { unknownName } from '../../core/unknown-name.ts';
import type { TestVersion } from '../../facts/additions.ts';
import { keywords, oneOf, type ValueType } from '../settings/value-types.ts';
import { additionNames, additions, testVersions } from './table.ts';

type Release = TestVersion | PinAlias;

export const testVersion: ValueType<Release | `${Release}.${number}`, 'text'> = {
  ...oneOf(testVersions),
  placeholder: 'VERSION',
  findChoice: (text) => findVersion(testVersions, text),
  validate(version, flag) {
    if (findVersion(testVersions, version) !== undefined) return;
    const problem =
      findNewerPin(version) ?? `has the unknown version '${version}'; allowed: ${testVersions.join(', ')}`;
    throw new UsageError(`--${flag}: the test ${problem}`);
  },
};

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
