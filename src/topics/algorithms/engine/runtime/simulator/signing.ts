import type { Execution } from '../../../../../kernel/model/execution.js';
import type { Path } from '../../../../../kernel/model/model.js';
import { forgeriesIn } from '../../../../../model/failures/adversary.js';
import { faultyIn } from '../../../../../model/failures/omissions.js';
import type { Algorithm } from '../../../algorithm/algorithm.js';
import type { ImpossibleForgeryFault } from '../../../algorithm/fault.js';
import { checkRelayed, unforgeableIn } from '../../../algorithm/messages/signatures.js';
import type { MessageTerm } from '../../../algorithm/messages/term.js';
import { signedText } from '../../../algorithm/messages/texts.js';
import { Misbehaviour } from '../../../algorithm/misbehaviour.js';
import { termOf } from '../message-text.js';
import type { Recorder } from '../recorder.js';

/** An execution lists a forged message with a signature that the adversary cannot have. */
export class ImpossibleForgery extends Misbehaviour {
  constructor(readonly forgery: Pick<ImpossibleForgeryFault, 'path' | 'signature'>) {
    super('a signature cannot be forged');
  }
}

/**
 * The algorithm as it behaves in one execution with signatures. Its steps throw
 * `FabricatedSignature` or `ImpossibleForgery` if a message breaks the rules.
 * @param algorithm already sends the forged messages
 * @param onSigned is called for each message that has a signature
 */
export function withSignatureChecks(
  algorithm: Algorithm,
  execution: Execution,
  recorder: Recorder,
  onSigned: () => void,
): Algorithm {
  const n = execution.inputs.length;
  const power = { byzantine: [...faultyIn(execution)], known: new Map<string, MessageTerm>() };
  const received = execution.inputs.map(() => new Set<string>());
  const delivered = new Map<unknown, MessageTerm>();
  const forgeries = forgeriesIn(execution);
  const forged: { readonly term: MessageTerm; readonly path: Path }[] = [];
  let last:
    | { readonly message: unknown; readonly sender: number; readonly term: MessageTerm }
    | undefined;
  return {
    ...algorithm,
    send(state, round, to) {
      const message = algorithm.send(state, round, to);
      if (message === undefined) return message;
      const sender = recorder.process;
      // Most processes send one object to all receivers, and the mailbox notices if it changes.
      if (last?.message !== message || last.sender !== sender)
        last = { message, sender, term: termOf(algorithm, message) };
      const { term } = last;
      if (term.signatures.length > 0) onSigned();
      const isByzantine = power.byzantine.includes(sender);
      const index = isByzantine
        ? forgeries.findIndex((it) => it.process === sender && it.round === round)
        : -1;
      if (forgeries[index]?.peers.includes(to))
        forged.push({ term, path: ['omissions', index, 'forged', to] });
      else checkRelayed(term, { sender, n }, (it) => received[sender]!.has(it.key));
      if (!isByzantine) for (const it of term.signatures) power.known.set(it.key, it);
      return message;
    },
    receive(state, round, inbox) {
      last = undefined;
      // The adversary sees all messages of the round before it sends its own.
      for (const { term, path } of forged.splice(0)) {
        const signature = unforgeableIn(term, power);
        if (signature) throw new ImpossibleForgery({ path, signature: signedText(signature)! });
      }
      for (const { message } of inbox) {
        if (!delivered.has(message)) delivered.set(message, termOf(algorithm, message));
        for (const { key } of delivered.get(message)!.signatures)
          received[recorder.process]!.add(key);
      }
      return algorithm.receive(state, round, inbox);
    },
  };
}
