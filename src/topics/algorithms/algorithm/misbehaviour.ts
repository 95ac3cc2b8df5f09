/**
 * The algorithm broke a rule of the model during a call. A search catches this class and nothing
 * wider, so that a bug in sameview is never reported as the user's fault.
 */
export class Misbehaviour extends Error {}

/** `receive` modified its inbox. */
export class InboxChanged extends Misbehaviour {
  constructor() {
    super('it changes its inbox');
  }
}

/** `decide` returned something that is not a decision. The message describes that value. */
export class InvalidDecisionError extends Misbehaviour {}

/** A getter or trap in a message threw `thrown`. */
export class ThrownWhileReading extends Misbehaviour {
  constructor(readonly thrown: unknown) {
    super('a message cannot be read');
  }
}

/** Makes a call, and returns how the algorithm misbehaved in it. Other exceptions pass. */
export function catchMisbehaviour(call: () => void): Misbehaviour | undefined {
  try {
    call();
    return undefined;
  } catch (error) {
    if (error instanceof Misbehaviour) return error;
    throw error;
  }
}
