language: fr
made_by: model
texts:
  - en: "Challenge: page twice"
    fr: "Défi : notifier deux fois"
  - en: Find the one thing that keeps two Alertmanagers from both notifying
    fr: Trouver la seule chose qui empêche deux Alertmanager de notifier tous les deux
  - en: both Alertmanagers see each other and are ready
    fr: les deux Alertmanager se voient et sont prêts
  - en: both Prometheus servers scrape the app
    fr: les deux serveurs Prometheus scrapent l'app
  - en: Cause a duplicate with one action
    fr: Un doublon en une action
  - en: Play an outage
    fr: Jouer une panne
  - en: Both Alertmanagers send “firing”
    fr: Les deux Alertmanagers envoient « firing »
  - en: Each Alertmanager sent its own notification about the same outage.
    fr: Chaque Alertmanager a envoyé sa propre notification pour la même panne.
  - en: One Alertmanager is not running, so at most one can notify. You need both.
    fr: Un Alertmanager ne tourne pas, donc un seul au plus peut notifier. Il vous faut les deux.
  - en: One Prometheus is not running. That changes nothing, because the other one sends the same alert to both Alertmanagers.
    fr: Un Prometheus ne tourne pas. Cela ne change rien, car l'autre envoie la même alerte aux deux Alertmanager.
  - en: The webhook is not running, so it receives nothing.
    fr: Le webhook ne tourne pas, donc il ne reçoit rien.
  - en: "The webhook did not receive a notification from each Alertmanager. Look for the reason of the one that sent none: {{do decisions NODE}}."
    fr: "Le webhook n'a pas reçu de notification de chaque Alertmanager. Cherchez la raison de celui qui n'a rien envoyé : {{do decisions NODE}}."
  - en: "{{do play goal}}, and watch the Alertmanager that sends nothing. It has the alert. What does it look at before it decides? {{do decisions NODE}}."
    fr: "{{do play goal}} et observez l'Alertmanager qui n'envoie rien. Il a l'alerte. Que consulte-t-il avant de décider ? {{do decisions NODE}}."
  - en: It finds the other one's entry in its notification log. How did that entry get there?
    fr: Il trouve l'entrée de l'autre dans son journal des notifications. Comment cette entrée y est-elle arrivée ?
  - en: The entry travels by gossip. {{do partition alertmanager-1 alertmanager-2}}.
    fr: L'entrée voyage par gossip. {{do partition alertmanager-1 alertmanager-2}}.
  - en: "**You disturbed the gossip.** The entry of the notification log did not reach the second Alertmanager in time."
    fr: "**Vous avez perturbé le gossip.** L'entrée du journal des notifications n'a pas atteint le second Alertmanager à temps."
  - en: "**You held back the answer of the webhook.** The first Alertmanager writes its log entry only after that answer. By then, the second one had stopped waiting."
    fr: "**Vous avez retenu la réponse du webhook.** Le premier Alertmanager n'écrit son entrée qu'après cette réponse. Le second avait alors cessé d'attendre."
  - en: An Alertmanager stays quiet only if it learns in time that its peer has notified. Otherwise it notifies, too, because a duplicate does less harm than a lost notification.
    fr: Un Alertmanager ne se tait que s'il apprend à temps que son pair a notifié. Sinon, il notifie lui aussi, car un doublon nuit moins qu'une notification perdue.
  - en: You acted during the outage, and only “firing” notifications count. {{do play goal}} once more when the outage is over.
    fr: Vous avez agi pendant la panne, et seul « firing » compte. Une fois la panne terminée, {{do play goal}}.
  - en: |-
      This pair is healthy: one outage gives one “firing” notification. Make **both** Alertmanagers send “firing” for the same outage.

      You have **one action**, on any node or link except **app** and its links. {{do faults}} to see what you can do.

      {{do play goal}} to test your idea. Testing and looking around cost no action.
    fr: |-
      Cette paire est saine : une panne donne une notification « firing ». Faites en sorte que **les deux** Alertmanagers envoient « firing » pour la même panne.

      Vous avez **une action**, sur n'importe quel nœud ou liaison, sauf **app** et ses liaisons. {{do faults}} pour voir ce que vous pouvez faire.

      {{do play goal}} pour tester votre idée. Les tests et l'observation ne coûtent aucune action.
  - en: "An Alertmanager stays quiet only if it learns in time that its peer has notified."
    fr: "Un Alertmanager ne se tait que s'il apprend à temps que son pair a notifié."
  - en: "After your action"
    fr: "Après votre action"
