language: fr
made_by: model
texts:
  - en: Foundations
    fr: Les bases
  - en: From an alert to a notification
    fr: De l'alerte à la notification
  - en: Foundations, or some experience with Prometheus alerts
    fr: Les bases, ou un peu d'expérience des alertes de Prometheus
  - en: When Alertmanagers lose contact
    fr: Quand des Alertmanagers perdent le contact
  - en: Pairs of Prometheus servers
    fr: Des paires de serveurs Prometheus
  - en: Operations
    fr: Exploitation
  - en: “From an alert to a notification” and “When Alertmanagers lose contact”
    fr: « De l'alerte à la notification » et « Quand des Alertmanagers perdent le contact »
  - en: Diagnosis and design
    fr: Diagnostic et conception
  - en: all earlier chapters
    fr: tous les chapitres précédents
  - en: In Kubernetes
    fr: Dans Kubernetes
  - en: One store behind the pair
    fr: Un seul stockage derrière la paire
  - en: One hour
    fr: Une heure
  - en: Half a day
    fr: Une demi-journée
  - en: Two days
    fr: Deux jours
  - en: From your first silence to a pair that you build yourself.
    fr: De votre premier silence à une paire que vous construisez vous-même.
  - en: How pairs work on the first day. Operations, Kubernetes and long-term stores on the second.
    fr: Le premier jour, le fonctionnement des paires. Le second, l'exploitation, Kubernetes et le stockage à long terme.
  - en: How a pair scrapes twice and notifies once, and two reasons why it does not.
    fr: Comment une paire collecte deux fois et notifie une fois, et deux raisons qui l'en empêchent.
  - en: Both servers scrape everything and send to every Alertmanager. Gossip removes the duplicates. Now try `halab check` on your own files.
    fr: Les deux serveurs collectent tout et envoient à chaque Alertmanager. Le gossip élimine les doublons. Essayez maintenant `halab check` sur vos fichiers.
  - en: You can build a pair and prove that it survives a failure. Now run `halab drill` on your own files.
    fr: Vous savez construire une paire et prouver qu'elle résiste à une panne. Lancez maintenant `halab drill` sur vos fichiers.
  - en: You can build, upgrade and diagnose a pair, also on Kubernetes and with a store. Add `halab drill` to the CI of your own files.
    fr: Vous savez construire, mettre à jour et diagnostiquer une paire, même sur Kubernetes et avec un stockage. Ajoutez `halab drill` à la CI de vos fichiers.
