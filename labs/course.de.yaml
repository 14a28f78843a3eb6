language: de
made_by: model
texts:
  - en: Foundations
    de: Grundlagen
  - en: From an alert to a notification
    de: Vom Alarm zur Benachrichtigung
  - en: Foundations, or some experience with Prometheus alerts
    de: Grundlagen, oder etwas Erfahrung mit Alarmen von Prometheus
  - en: When Alertmanagers lose contact
    de: Wenn Alertmanager den Kontakt verlieren
  - en: Pairs of Prometheus servers
    de: Zwei Prometheus-Server
  - en: Operations
    de: Betrieb
  - en: “From an alert to a notification” and “When Alertmanagers lose contact”
    de: „Vom Alarm zur Benachrichtigung“ und „Wenn Alertmanager den Kontakt verlieren“
  - en: Diagnosis and design
    de: Diagnose und Entwurf
  - en: all earlier chapters
    de: alle vorigen Kapitel
  - en: In Kubernetes
    de: In Kubernetes
  - en: One store behind the pair
    de: Ein Speicher hinter dem Paar
  - en: One hour
    de: Eine Stunde
  - en: Half a day
    de: Ein halber Tag
  - en: Two days
    de: Zwei Tage
  - en: From your first silence to a pair that you build yourself.
    de: Von der ersten Silence bis zum selbst gebauten Paar.
  - en: How pairs work on the first day. Operations, Kubernetes and long-term stores on the second.
    de: Am ersten Tag, wie Paare funktionieren. Am zweiten Betrieb, Kubernetes und Langzeitspeicher.
  - en: How a pair scrapes twice and notifies once, and two reasons why it does not.
    de: Wie ein Paar doppelt scrapt und einmal benachrichtigt, und zwei Gründe, warum das misslingt.
  - en: Both servers scrape everything and send to every Alertmanager. Gossip removes the duplicates. Now try `halab check` on your own files.
    de: Beide Server scrapen alles und senden an jeden Alertmanager. Gossip entfernt die Duplikate. Probiere jetzt `halab check` mit deinen eigenen Dateien.
  - en: You can build a pair and prove that it survives a failure. Now run `halab drill` on your own files.
    de: Du kannst ein Paar bauen und beweisen, dass es einen Ausfall übersteht. Starte jetzt `halab drill` mit deinen eigenen Dateien.
  - en: You can build, upgrade and diagnose a pair, also on Kubernetes and with a store. Add `halab drill` to the CI of your own files.
    de: Du kannst ein Paar bauen, aktualisieren und untersuchen, auch in Kubernetes und mit Speicher. Nimm `halab drill` in die CI deiner Dateien auf.
