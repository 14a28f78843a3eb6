// A page that `halab pack` has written declares `pack` in its head. The program looks for `packing` in the global
// object (app/gui/kit/platform/packing.h). In a SCORM package, progress is the platform's, and none stays in the browser.
'use strict';

var packing = (() => {
  const notices = {
    en: {
      alone: 'No learning platform was found, so your progress is not saved. Open this course from the platform.',
      unread: 'The learning platform did not open your record, so your progress is not saved. Close this course, and open it again from the platform.',
      unsaved: 'The learning platform has not saved your progress. HA Lab tries again after your next step.',
      review: 'The learning platform has opened this course only for viewing. What you do now is not saved.',
    },
    de: {
      alone: 'Es wurde keine Lernplattform gefunden, dein Fortschritt wird also nicht gespeichert. Öffne diesen Kurs auf der Plattform.',
      unread: 'Die Lernplattform hat deinen Lernstand nicht geöffnet, dein Fortschritt wird also nicht gespeichert. Schließe diesen Kurs und öffne ihn auf der Plattform noch einmal.',
      unsaved: 'Die Lernplattform hat deinen Fortschritt nicht gespeichert. HA Lab versucht es nach deinem nächsten Schritt noch einmal.',
      review: 'Die Lernplattform hat diesen Kurs nur zum Ansehen geöffnet. Was du jetzt tust, wird nicht gespeichert.',
    },
    fr: {
      alone: 'Aucune plateforme de formation n’a été trouvée : votre progression n’est pas enregistrée. Ouvrez ce cours depuis la plateforme.',
      unread: 'La plateforme de formation n’a pas ouvert votre dossier : votre progression n’est pas enregistrée. Fermez ce cours, puis rouvrez-le depuis la plateforme.',
      unsaved: 'La plateforme de formation n’a pas enregistré votre progression. HA Lab réessaiera après votre prochaine étape.',
      review: 'La plateforme de formation a ouvert ce cours en consultation. Ce que vous faites maintenant n’est pas enregistré.',
    },
  };

  /** A line below the program: Qt wants to begin at the top. @returns {(what: string, why?: string) => void} */
  function makeNotice() {
    const line = Object.assign(document.createElement('div'), {id: 'platform'});
    line.setAttribute('role', 'alert');
    line.style.cssText = 'position: relative; z-index: 1; background: #fde68a; color: #1f2937; font-size: 14px';
    document.body.style.cssText += 'display: flex; flex-direction: column';
    document.getElementById('screen').style.minHeight = '0';
    document.getElementById('screen').after(line);
    new ResizeObserver(() => dispatchEvent(new Event('resize'))).observe(line); // Qt measures only then
    return (what, why) => {
      line.textContent = what && notices[language][what] + (why ? ` (${why.slice(0, 200)})` : '');
      line.style.padding = what && '6px 16px';
    };
  }

  /** Language, colours and the size of the text are no progress: these stay with the browser. */
  function keepLooks() {
    const isLook = (/** @type {string} */ key) => /^qt-[^/]*-(language|theme|textSize)$/.test(key);
    const real = localStorage;
    hooks.beforeStart.push(() => { // storage.js has put its own in that place by then
      Object.keys(real).filter(isLook).forEach((key) => localStorage.setItem(key, real.getItem(key)));
      for (const name of ['setItem', 'removeItem']) {
        const inMemory = localStorage[name];
        localStorage[name] = (key, value) => {
          inMemory(key, value);
          try {
            isLook(key) && real[name](key, value);
          } catch {} // it is full
        };
      }
    });
  }

  const isPacked = typeof pack === 'object';
  const self = {course: () => isPacked ? JSON.stringify(pack) : '', earlier: {location: '', data: ''}, report() {}};
  if (isPacked && pack.scorm && !embedding.isOn) {
    keepsNothing = true;
    try {
      keepLooks();
    } catch {} // storage is denied
    document.addEventListener('DOMContentLoaded', () => { // long before the program: a platform does not wait for it
      const visit = beginScormVisit(findScormApi(window), makeNotice(), () => performance.now());
      Object.assign(self, visit);
      addEventListener('pagehide', visit.finish);
      addEventListener('pageshow', (event) => event.persisted && location.reload()); // that visit is over
    });
  }
  return self;
})();
