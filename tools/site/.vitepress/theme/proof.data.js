import { proofFrames } from '../../proof-frames.ts';

/** VitePress runs this while it builds, so the page gets the frames without the drawing code. */
export default { load: proofFrames };
