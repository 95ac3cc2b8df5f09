/** Whether a table is only read, or is filled in by hand. Lengths are in pixels before zooming. */
export interface Medium {
  /** Large cells have lines so far apart that this many distances make up the width of the text. */
  readonly rowsPerWidth: number;
  /** The least distance between the lines of large cells. */
  readonly minRow: number;
  /** The maximum width of a ∼ together with a box for its witness that is between two titles. */
  readonly blankWidth: number;
  /** The height of that box and the font size of its ∼. By default, they follow the titles. */
  readonly blankSize?: { readonly height: number; readonly relation: number };
  /** Whether the legend shows inputs as digits, because an empty circle would look like a blank. */
  readonly listsDigits: boolean;
}

export const FOR_READING: Medium = {
  rowsPerWidth: 21,
  minRow: 0,
  blankWidth: 42,
  listsDigits: false,
};

/** Lines are 6 mm apart, and a witness gets a box of 16 by 7 mm. */
export const FOR_PEN: Medium = {
  rowsPerWidth: 22.5,
  minRow: 20.5,
  blankWidth: 69,
  blankSize: { height: 30, relation: 17 },
  listsDigits: true,
};
