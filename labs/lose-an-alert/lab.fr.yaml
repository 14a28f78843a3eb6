language: fr
made_by: model
texts:
  - en: "Challenge: lose an alert"
    fr: "Défi : perdre une alerte"
  - en: Follow an alert through the files, and find the way that has no spare
    fr: Suivre une alerte dans les fichiers et trouver le chemin qui n'a pas de secours
  - en: both Alertmanagers see each other and are ready
    fr: les deux Alertmanager se voient et sont prêts
  - en: both Prometheus servers scrape the app
    fr: les deux serveurs Prometheus scrapent l'app
  - en: Make this pair lose an alert
    fr: Faire perdre une alerte à cette paire
  - en: Play an outage
    fr: Jouer une panne
  - en: The webhook is not notified about the outage
    fr: Le webhook n'est pas notifié de la panne
  - en: The app was down and came back, and no notification arrived.
    fr: L'app est tombée puis revenue, et aucune notification n'est arrivée.
  - en: "{{from}} notified the webhook. Which ways could this alert have taken, and which of them work?"
    fr: "{{from}} a notifié le webhook. Quels chemins cette alerte pouvait-elle prendre, et lesquels fonctionnent ?"
  - en: "{{from}} notified the webhook all the same. The alert took a way that still works."
    fr: "{{from}} a quand même notifié le webhook. L'alerte a pris un chemin qui fonctionne encore."
  - en: "There are four ways from a Prometheus through an Alertmanager to the webhook. Check every way in the files of each server: {{do show NODE FILE}}."
    fr: "Il y a quatre chemins d'un Prometheus au webhook par un Alertmanager. Vérifiez chaque chemin dans les fichiers de chaque serveur : {{do show NODE FILE}}."
  - en: Look at the label `replica` and at the routes. Then compare the receivers of the two Alertmanagers, digit by digit.
    fr: Regardez le label `replica` et les routes. Comparez ensuite les destinataires des deux Alertmanager, chiffre par chiffre.
  - en: |-
      An outage of the app gives exactly one “firing” notification here. But somebody has edited the servers' files. Make an outage pass without any notification.

      You have **one action**: set the clock of one server, or block one port between two servers (Prometheus or Alertmanager). {{do faults}} to find these faults. Programs and files stay as they are.

      To read a server's files, {{do show NODE}}. {{do play goal}} to test your idea. Neither costs an action.
    fr: |-
      Ici, une panne de l'application donne exactement une notification « firing ». Mais quelqu'un a modifié les fichiers des serveurs. Faites passer une panne sans aucune notification.

      Vous avez **une action** : réglez l'horloge d'un serveur, ou bloquez un port entre deux serveurs (Prometheus ou Alertmanager). {{do faults}} pour trouver ces pannes. Programmes et fichiers restent tels quels.

      Pour lire les fichiers d'un serveur, {{do show NODE}}. {{do play goal}} pour tester votre idée. Cela ne coûte aucune action.
  - en: "**The clock of alertmanager-1 is ahead.** Each alert carries an end time, so it seemed to be over when it arrived."
    fr: "**L'horloge d'alertmanager-1 avance.** Chaque alerte porte une heure de fin, elle semblait donc terminée dès son arrivée."
  - en: "**The clock of prometheus-2 is behind.** A Prometheus with such a clock cannot deliver an alert that is still valid."
    fr: "**L'horloge de prometheus-2 retarde.** Avec une telle horloge, un Prometheus ne peut pas livrer d'alerte encore valide."
  - en: The webhook was notified. An alert carries an end time, a few minutes ahead. Which clock writes that time, and which one reads it?
    fr: Le webhook a été notifié. Une alerte porte une heure de fin, quelques minutes plus tard. Quelle horloge écrit cette heure, et laquelle la lit ?
  - en: The webhook was notified, so the alert took a way that still works. What happens to the alerts of prometheus-1?
    fr: Le webhook a été notifié, l'alerte a donc pris un chemin qui fonctionne encore. Que deviennent les alertes de prometheus-1 ?
  - en: The alerts of prometheus-1 go to nobody, and alertmanager-2 cannot reach the webhook. On the last path, block port 9093.
    fr: Les alertes de prometheus-1 ne vont à personne, et alertmanager-2 n'atteint pas le webhook. Sur le dernier chemin, bloquez le port 9093.
  - en: |-
      A pair can look healthy and have no redundancy. Here only one of the four paths worked. A route discards the alerts of prometheus-1, and alertmanager-2 has a wrong port for the webhook.

      Never hide duplicates with a route. Drop the label `replica` with `alert_relabel_configs`, and test each Alertmanager alone.
    fr: |-
      Une paire peut sembler saine et être sans redondance. Ici, un seul des quatre chemins fonctionnait. Une route écarte les alertes de prometheus-1, et alertmanager-2 a un mauvais port pour le webhook.

      Ne masquez jamais les doublons par une route. Retirez le label `replica` avec `alert_relabel_configs`, et testez chaque Alertmanager seul.
  - en: '**Your firewall closed the only path.** prometheus-2 could still reach alertmanager-2, but that one cannot notify.'
    fr: '**Votre pare-feu a fermé le seul chemin.** prometheus-2 atteignait encore alertmanager-2, mais celui-ci ne peut pas notifier.'
  - en: The webhook was notified. Which link does the only working path use, and which port do alerts go to?
    fr: Le webhook a été notifié. Par quelle liaison passe le seul chemin qui fonctionne, et vers quel port vont les alertes ?
  - en: "Two of everything is no protection if each alert has only one way to the phone."
    fr: "Tout doubler ne protège pas si chaque alerte n'a qu'un chemin vers le téléphone."
  - en: "After your action"
    fr: "Après votre action"
