import { useData, useRoute } from 'vitepress';
import { VPNavBarSearch } from 'vitepress/theme-without-fonts';
import { h, onMounted, watch } from 'vue';

/** Replaces the navigation bar of VitePress with the site's header, and keeps its search. */
export default {
  setup() {
    const [{ theme }, route] = [useData(), useRoute()];
    const announce = () => window.dispatchEvent(new Event('site-page'));
    onMounted(() => watch(() => route.path, announce, { immediate: true }));
    return () =>
      h('header', { class: 'site-header' }, [
        h('div', { class: 'links', innerHTML: theme.value.headerLinks }),
        h(VPNavBarSearch),
      ]);
  },
};
