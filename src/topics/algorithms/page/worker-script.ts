import { serveQuestion } from './serve-question.js';

/* The worker in which the page runs the algorithm. It handles a single request. */

self.onmessage = ({ data }) => serveQuestion(data);
