import type { Strategy } from '../../../lower-bound/chain/strategy.js';
import type { ChainPictureOptions } from '../../../present/pictures/chain-picture.js';
import type { PictureFormat } from '../../../present/pictures/render.js';
import type { ModelOptions } from '../../options/model.js';
import type { PictureSize } from '../../options/picture.js';
import type { SelectionOptions } from './selection.js';

export interface DrawOptions
  extends Omit<Partial<ModelOptions>, 'values'>,
    SelectionOptions,
    ChainPictureOptions,
    PictureSize {
  readonly ends?: true | undefined;
  readonly first?: number | undefined;
  readonly strategy?: Strategy | undefined;
  readonly format?: PictureFormat | undefined;
  readonly output: string;
}
