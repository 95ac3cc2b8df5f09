import { h, onMounted, onUnmounted, ref } from 'vue';
import { data as frames } from './proof.data.js';

const LAST = frames.length - 1;

/** The page's first readers do not know the notation yet, so they get more time for each link. */
const MILLISECONDS = 1400;

const VIEW = 'A process’s view is all that it knows: its input, and the messages that reach it.';

/** The proof for one crash, link by link. Its first frame is in the HTML, and needs no script. */
export const ProofPlayer = {
  setup() {
    const [index, isPlaying] = [ref(0), ref(true)];
    let timer;
    const go = (to, playsOn) => {
      clearTimeout(timer);
      index.value = (to + frames.length) % frames.length;
      isPlaying.value = playsOn;
      if (playsOn)
        timer = setTimeout(
          () => go(index.value + 1, true),
          MILLISECONDS * frames[index.value].seconds,
        );
    };
    onMounted(() => go(0, !matchMedia('(prefers-reduced-motion: reduce)').matches));
    onUnmounted(() => clearTimeout(timer));
    const control = (name, icon, by, playsOn) =>
      h(
        'button',
        { type: 'button', 'aria-label': name, onClick: () => go(index.value + by, playsOn) },
        h('svg', { viewBox: '0 0 16 16', 'aria-hidden': 'true' }, h('path', { d: icon })),
      );
    return () => {
      const frame = frames[index.value];
      const [first, second] = frame.executions.map(execution);
      return h('figure', { class: 'proof', 'aria-label': 'The proof for one crash' }, [
        h('div', { class: 'pair' }, [first, relation(frame), second]),
        h(
          'p',
          { class: 'caption', 'aria-live': isPlaying.value ? 'off' : 'polite' },
          frame.caption,
        ),
        h('p', { class: 'definition' }, VIEW),
        h('div', { class: 'timeline' }, [
          h('span', { class: 'label' }, 'Decisions'),
          track(frame),
          h('div', { class: 'controls' }, [
            control('Previous link', 'M10 3 5 8l5 5', -1, false),
            isPlaying.value
              ? control('Pause', 'M5.5 3v10M10.5 3v10', 0, false)
              : control('Play', 'M5 3v10l8-5z', 1, true),
            control('Next link', 'm6 3 5 5-5 5', 1, false),
          ]),
        ]),
      ]);
    };
  },
};

function execution({ viewBox, markup, verdict, isWrong }) {
  return h('div', [
    h('svg', { viewBox, 'aria-hidden': 'true', innerHTML: markup }),
    h('p', { class: ['verdict', { wrong: isWrong }] }, verdict),
  ]);
}

function relation({ relation: { sign = '?', witness } = {} }) {
  return h('p', { class: 'relation' }, [sign, witness ? h('small', witness) : undefined]);
}

/** One disc per execution, which shows the decision once the argument has reached it. */
function track({ shown, reached, executions }) {
  const end = frames[LAST].reached;
  const discs = Array.from({ length: end + 1 }, (_, i) => {
    const isGoal = i === end && reached < end;
    const isWrong = i === end && executions[1].isWrong;
    const kinds = { known: i <= reached, goal: isGoal, wrong: isWrong, shown: shown.includes(i) };
    return h('span', { class: kinds }, isGoal ? '1' : i <= reached ? '0' : '');
  });
  const words = `${reached + 1} of ${end + 1} executions are known to decide 0`;
  return h('div', { class: 'track', role: 'img', 'aria-label': words }, discs);
}
