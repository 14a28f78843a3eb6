language: fr
made_by: model
texts:
  - en: Lose one Prometheus
    fr: Un Prometheus tombe en panne
  - en: See how two independent Prometheus servers watch each other
    fr: Voir comment deux serveurs Prometheus indépendants se surveillent l'un l'autre
  - en: Explain how two Alertmanagers decide which of them notifies
    fr: Expliquer comment deux Alertmanagers décident lequel notifie
  - en: prometheus-1 has scraped all four targets
    fr: prometheus-1 ait collecté ses quatre cibles
  - en: prometheus-2 has scraped all four targets
    fr: prometheus-2 ait collecté ses quatre cibles
  - en: no alert is firing
    fr: aucune alerte ne soit firing
  - en: both Alertmanagers are ready
    fr: les deux Alertmanagers soient prêts
  - en: This exercise needs both Alertmanagers and the link between them. Start any that is stopped, and restore the link if it is cut.
    fr: Cet exercice a besoin des deux Alertmanagers et de la liaison entre eux. Démarrez ceux qui sont arrêtés, et rétablissez la liaison si elle est coupée.
  - en: A scrape has failed, so Prometheus sets “up” to 0. It has not sent an alert yet.
    fr: Une collecte a échoué, Prometheus met donc « up » à 0. Il n'a pas encore envoyé d'alerte.
  - en: The alert is pending. It fires if the target stays down for {{hold}}.
    fr: L'alerte est pending. Elle devient firing si la cible reste absente pendant {{hold}}.
  - en: The alert is firing. Prometheus sends it to every running Alertmanager.
    fr: L'alerte est firing. Prometheus l'envoie à chaque Alertmanager qui tourne.
  - en: "{{from}} has notified the webhook. Watch the other Alertmanager."
    fr: "{{from}} a notifié le webhook. Observez l'autre Alertmanager."
  - en: "{{not-sender}} sends nothing."
    fr: "{{not-sender}} ne notifie pas."
  - en: Predict
    fr: Prédire
  - en: Number of notifications
    fr: Nombre de notifications
  - en: How many notifications about the stopped server will arrive?
    fr: Combien de notifications sur le serveur arrêté arriveront ?
  - en: Noted. You will see.
    fr: Noté. Vous verrez.
  - en: Time until the first one
    fr: Délai jusqu'à la première
  - en: How many seconds after the stop will the first one arrive?
    fr: Combien de secondes après l'arrêt la première arrivera-t-elle ?
  - en: Stop one Prometheus
    fr: Arrêter un Prometheus
  - en: |-
      Stop one Prometheus. For example, {{do stop $victim}}.

      The other Prometheus notices it and alerts both Alertmanagers. Watch how many notifications the webhook receives.
    fr: |-
      Arrêtez un Prometheus. Par exemple, {{do stop $victim}}.

      L'autre Prometheus le remarque et alerte les deux Alertmanagers. Observez combien de notifications le webhook reçoit.
  - en: The other Prometheus notices
    fr: L'autre Prometheus le remarque
  - en: '{{survivor}} could not scrape {{stopped}}, {{elapsed}} after the stop.'
    fr: '{{survivor}} n''a pas pu collecter {{stopped}}, {{elapsed}} après l''arrêt.'
  - en: No scrape of the stopped server has failed. {{do again}}.
    fr: Aucune collecte du serveur arrêté n'a échoué. {{do again}}.
  - en: The alert is pending
    fr: L'alerte est pending
  - en: "The alert became pending {{elapsed}} after the stop."
    fr: "L'alerte est devenue pending {{elapsed}} après l'arrêt."
  - en: The alert did not become pending. Stop one Prometheus, and leave it stopped.
    fr: L'alerte n'est pas devenue pending. Arrêtez un Prometheus et laissez-le arrêté.
  - en: The alert is firing
    fr: L'alerte est firing
  - en: It fired {{elapsed}} after the stop.
    fr: Elle est devenue firing {{elapsed}} après l'arrêt.
  - en: Both Prometheus servers are stopped, so no rule is evaluated. {{do again}} and stop only one.
    fr: Les deux serveurs Prometheus sont arrêtés, aucune règle n'est donc évaluée. {{do again}} et n'en arrêtez qu'un.
  - en: The alert did not fire in time. Stop one Prometheus, and leave it stopped.
    fr: L'alerte n'est pas devenue firing à temps. Arrêtez un Prometheus et laissez-le arrêté.
  - en: Both Alertmanagers have the alert
    fr: Les deux Alertmanagers ont l'alerte
  - en: Both received it {{elapsed}} after the stop.
    fr: Les deux l'ont reçue {{elapsed}} après l'arrêt.
  - en: Both Prometheus servers are stopped, so nobody sends alerts.
    fr: Les deux serveurs Prometheus sont arrêtés, personne n'envoie donc d'alertes.
  - en: An Alertmanager has not received the alert. {{do again}}.
    fr: Un Alertmanager n'a pas reçu l'alerte. {{do again}}.
  - en: What the webhook receives
    fr: Ce que reçoit le webhook
  - en: One notification arrived, {{elapsed}} after the stop. {{from}} sent it, and no duplicate followed.
    fr: Une notification est arrivée, {{elapsed}} après l'arrêt. {{from}} l'a envoyée, et aucun doublon n'a suivi.
  - en: Both Prometheus servers are stopped, so nobody reports the failure. {{do again}} and stop only one.
    fr: Les deux serveurs Prometheus sont arrêtés, personne ne signale donc la panne. {{do again}} et n'en arrêtez qu'un.
  - en: The second notification is a reminder, because repeat_interval has passed. {{do again}}.
    fr: La seconde notification est un rappel, car repeat_interval est écoulé. {{do again}}.
  - en: The webhook received {{count}} notifications about {{stopped}}. There should be exactly one.
    fr: Le webhook a reçu {{count}} notifications sur {{stopped}}. Il en faudrait exactement une.
  - en: '{{from}} is notifying the webhook. Will the other Alertmanager send a notification, too?'
    fr: '{{from}} est en train de notifier le webhook. L''autre Alertmanager enverra-t-il aussi une notification ?'
  - en: Either Prometheus will do. {{do stop $victim}}.
    fr: Peu importe quel Prometheus. {{do stop $victim}}.
  - en: 'Add up the times: up to {{scrape}} until a scrape fails, up to {{evaluation}} until the rules are evaluated, {{hold}} pending, and {{group_wait}} in Alertmanager.'
    fr: 'Additionnez les délais : jusqu''à {{scrape}} avant qu''une collecte échoue, jusqu''à {{evaluation}} avant l''évaluation des règles, {{hold}} en pending et {{group_wait}} dans Alertmanager.'
  - en: The other Alertmanager
    fr: L'autre Alertmanager
  - en: The other Alertmanager decides not to send
    fr: L'autre Alertmanager décide de ne rien envoyer
  - en: '{{not-sender}} decided {{elapsed}} after the notification.'
    fr: '{{not-sender}} l''a décidé {{elapsed}} après la notification.'
  - en: "{{not-sender}} has not made this decision in time. {{do again}}."
    fr: "{{not-sender}} n'a pas pris cette décision à temps. {{do again}}."
  - en: It has sent nothing
    fr: Il n'a rien envoyé
  - en: The webhook has received nothing from it about this alert.
    fr: Le webhook n'a rien reçu de lui au sujet de cette alerte.
  - en: It has sent a notification about this alert, too.
    fr: Lui aussi a envoyé une notification au sujet de cette alerte.
  - en: Yes. The sender writes each notification into its notification log, and gossip copies the entry to the other Alertmanager.
    fr: Oui. L'expéditeur inscrit chaque notification dans son journal des notifications, et le gossip copie l'entrée chez l'autre Alertmanager.
  - en: No second notification follows
    fr: Aucune seconde notification ne suit
  - en: Both Alertmanagers have had their turn, and there is still only one notification.
    fr: Les deux Alertmanagers ont eu leur tour, et il n'y a toujours qu'une notification.
  - en: The webhook received a second notification about the same alert.
    fr: Le webhook a reçu une seconde notification sur la même alerte.
  - en: '**{{not-sender}}** is the one that did not send. The reason is in its last decision.'
    fr: C'est **{{not-sender}}** qui n'a rien envoyé. La raison est dans sa dernière décision.
  - en: Start it again
    fr: Le redémarrer
  - en: |-
      {{do start $stopped}}.

      The next scrape succeeds, and the alert is resolved. Alertmanager reports such changes every {{group_interval}}, so the webhook learns of it a little later.
    fr: |-
      {{do start $stopped}}.

      La collecte suivante réussit, et l'alerte est resolved. Alertmanager signale ces changements toutes les {{group_interval}}, le webhook l'apprend donc un peu plus tard.
  - en: A “resolved” notification arrives
    fr: Une notification « resolved » arrive
  - en: The webhook received “resolved” {{elapsed}} after the start.
    fr: Le webhook a reçu « resolved » {{elapsed}} après le démarrage.
  - en: The webhook received no “resolved” notification about {{stopped}}. {{do again}}, start {{stopped}}, and stop nothing else.
    fr: Le webhook n'a pas reçu de notification « resolved » sur {{stopped}}. {{do again}}, démarrez {{stopped}} et n'arrêtez rien d'autre.
  - en: |-
      Prometheus and Alertmanager stay available in two different ways.

      - The **Prometheus servers** share nothing. Each watches everything on its own, so one is enough to raise the alert.
      - The **Alertmanagers** share a log of sent notifications. Each could have notified the webhook, and the log kept the second one from doing it again.
    fr: |-
      Prometheus et Alertmanager restent disponibles de deux façons différentes.

      - Les **serveurs Prometheus** ne partagent rien. Chacun surveille tout de son côté, un seul suffit donc pour donner l'alerte.
      - Les **Alertmanagers** partagent un journal des notifications envoyées. Chacun aurait pu notifier le webhook, et le journal a évité que le second le fasse à nouveau.
  - en: The link between the Alertmanagers is cut
    fr: La liaison entre les Alertmanagers est coupée
  - en: How many notifications does the webhook receive this time?
    fr: Combien de notifications le webhook reçoit-il cette fois ?
  - en: The first Alertmanager crashes before it sends
    fr: Le premier Alertmanager plante avant d'envoyer
  - en: The second Alertmanager waits {{position_wait}} for the first. Is the webhook still notified, and when?
    fr: Le second Alertmanager attend le premier pendant {{position_wait}}. Le webhook est-il quand même notifié, et quand ?
  - en: "{{not-sender}} is not running, so it cannot notify. {{do again}}."
    fr: "{{not-sender}} ne tourne pas, il ne peut donc pas notifier. {{do again}}."
  - en: |-
      Both Alertmanagers had the alert, but one of them did not send a notification.

      The Alertmanager at position 0 acts first. The one at position 1 waits another {{position_wait}} and then decides. It looks into its *notification log*, a list of notifications that were sent. Here it found an entry, although it had sent nothing itself.

      Read the last decision of the Alertmanager that stayed quiet: {{do decisions $not-sender}}.
    fr: |-
      Les deux Alertmanagers avaient l'alerte, mais l'un d'eux n'a pas envoyé de notification.

      L'Alertmanager en position 0 agit le premier. Celui en position 1 attend encore {{position_wait}}, puis décide. Il consulte son *journal des notifications*, la liste des notifications envoyées. Ici, il y a trouvé une entrée, bien qu'il n'ait rien envoyé lui-même.

      Lisez la dernière décision de l'Alertmanager resté muet : {{do decisions $not-sender}}.
  - en: The entry in its log
    fr: L'entrée dans son journal
  - en: How did the entry get into its notification log?
    fr: Comment l'entrée est-elle arrivée dans son journal des notifications ?
  - en: The sender copied it there by gossip
    fr: L'expéditeur l'y a copiée par gossip
  - en: Prometheus sent it along with the alert
    fr: Prometheus l'a envoyée avec l'alerte
  - en: Both Alertmanagers read the same file
    fr: Les deux Alertmanagers lisent le même fichier
  - en: The webhook reported it
    fr: Le webhook l'a signalée
  - en: Prometheus sends only alerts. It never learns about notifications. {{do nflog $not-sender}} to see the entry.
    fr: Prometheus n'envoie que des alertes. Il ne sait rien des notifications. {{do nflog $not-sender}} pour voir l'entrée.
  - en: Each Alertmanager has its own disk. {{do nflog $not-sender}} to see the entry.
    fr: Chaque Alertmanager a son propre disque. {{do nflog $not-sender}} pour voir l'entrée.
  - en: The webhook answers only the Alertmanager that has called it. {{do nflog $not-sender}} to see the entry.
    fr: Le webhook ne répond qu'à l'Alertmanager qui l'a appelé. {{do nflog $not-sender}} pour voir l'entrée.
  - en: "Both Alertmanagers had the alert. Only one sent it."
    fr: "Les deux Alertmanagers avaient l'alerte. Un seul l'a envoyée."
  - en: "A gossiped log entry keeps the second Alertmanager quiet."
    fr: "Une entrée de journal reçue par gossip fait taire le second Alertmanager."
  - en: "The alert resolves by itself once a scrape succeeds again."
    fr: "L'alerte se résout d'elle-même dès qu'une collecte réussit de nouveau."
  - en: Once the alert fires, each Alertmanager lists `InstanceDown`. Prometheus sends it to both.
    fr: Dès que l'alerte est active, chaque Alertmanager liste `InstanceDown`. Prometheus l'envoie aux deux.
  - en: Each line counts the notifications of one Alertmanager. The sender has `"webhook"} 1`, and the quiet one has `"webhook"} 0`.
    fr: Chaque ligne compte les notifications d'un Alertmanager. L'expéditeur a `"webhook"} 1`, et celui resté muet `"webhook"} 0`.
  - en: |-
      Two Prometheus servers watch the same targets and each other, so each target is scraped twice. Both send their alerts to both Alertmanagers. In a moment you will stop one Prometheus. What will the webhook receive?

      - Prometheus scrapes every {{scrape}} and evaluates its rules every {{evaluation}}.
      - The alert fires when the server has been down for {{hold}}.
      - Alertmanager waits {{group_wait}} before it notifies.
    fr: |-
      Deux serveurs Prometheus surveillent les mêmes cibles, dont eux-mêmes. Chaque cible est donc collectée deux fois. Les deux envoient leurs alertes aux deux Alertmanagers. Vous allez bientôt arrêter un Prometheus. Que recevra le webhook ?

      - Prometheus collecte toutes les {{scrape}} et évalue ses règles toutes les {{evaluation}}.
      - L'alerte devient firing quand le serveur est absent depuis {{hold}}.
      - Alertmanager attend {{group_wait}} avant de notifier.
  - en: "Prometheus watches everything.\nThen it fails."
    fr: "Prometheus surveille tout.\nPuis il tombe en panne."
  - en: Who tells you that your monitoring is down?
    fr: Qui vous prévient que votre supervision est en panne ?
  - en: A stopped Prometheus cannot report its own failure. People take a quiet phone for good news.
    fr: Un Prometheus arrêté ne peut pas signaler sa propre panne. On prend souvent un téléphone muet pour une bonne nouvelle.
  - en: With two Prometheus servers, each target is scraped twice.
    fr: Avec deux serveurs Prometheus, chaque cible est collectée deux fois.
  - en: Both do the same work, and they also scrape each other. Many take the second for a standby, but they share nothing.
    fr: Les deux font le même travail et se collectent aussi l’un l’autre. Beaucoup prennent le second pour un secours, mais ils ne partagent rien.
  - en: One Prometheus is enough to alert. One Alertmanager notifies.
    fr: Un Prometheus suffit pour alerter. Un seul Alertmanager notifie.
  - en: Prometheus servers share nothing. Each one can raise the alert.
    fr: Les serveurs Prometheus ne partagent rien. Chacun peut déclencher l’alerte.
  - en: Let somebody explain why only one notification arrived. Do not promise exactly one. If the log entry is lost, both Alertmanagers notify.
    fr: Faites expliquer pourquoi une seule notification est arrivée. N’en promettez pas exactement une. Si l’entrée de journal se perd, les deux Alertmanagers notifient.
  - en: One server will stop. Both have this rule.
    fr: Un serveur va s’arrêter. Les deux ont cette règle.
  - en: Ask for a show of hands for each number, and write the counts down. Most people say two, because there are two Alertmanagers.
    fr: Faites voter à main levée pour chaque nombre, et notez les voix. La plupart disent deux, car il y a deux Alertmanagers.
  - en: We will stop {{victim}}.
    fr: Nous allons arrêter {{victim}}.
  - en: Let the room guess how long the notification will take. Most count only `for`, and forget the scrape, the evaluation and `group_wait`.
    fr: Faites estimer le délai de la notification. La plupart ne comptent que `for`, et oublient la collecte, l’évaluation et `group_wait`.
  - en: A scrape has failed. There is no alert yet.
    fr: Une collecte a échoué. Il n’y a pas encore d’alerte.
  - en: Point at the server that is still running. People expect a failover signal, but nobody told it. It scraped, got no answer, and set `up` to 0.
    fr: Montrez le serveur qui tourne encore. On s’attend à un signal de bascule, mais personne ne l’a prévenu. Sa collecte est restée sans réponse, et il a mis `up` à 0.
  - en: The alert is pending. No Alertmanager has it yet.
    fr: L’alerte est pending. Aucun Alertmanager ne l’a encore.
  - en: It fires if the target stays down for {{hold}}. People look for pending alerts in Alertmanager, but Prometheus does not send them.
    fr: Elle se déclenche si la cible reste absente pendant {{hold}}. On cherche souvent ces alertes dans Alertmanager, mais Prometheus ne les envoie pas.
  - en: The alert is firing. Prometheus sends it to both Alertmanagers.
    fr: L’alerte est firing. Prometheus l’envoie aux deux Alertmanagers.
  - en: Ask whether one or both will notify. Somebody will suggest a load balancer. But Alertmanagers do not pass alerts on, so each needs its own copy to take over.
    fr: Demandez si un seul ou les deux vont notifier. Quelqu’un proposera un répartiteur de charge. Mais les Alertmanagers ne se transmettent pas les alertes, donc chacun a besoin de sa copie.
  - en: "{{sender}} has notified the webhook. Will its peer notify, too?"
    fr: "{{sender}} a notifié le webhook. Son pair va-t-il le faire aussi ?"
  - en: The peer waits {{position_wait}} for its turn. Count the seconds aloud. Many take the sender for a leader, but it only has the shorter wait.
    fr: Le pair attend son tour pendant {{position_wait}}. Comptez les secondes à voix haute. Beaucoup prennent l’expéditeur pour un leader, mais il attend seulement moins longtemps.
  - en: Compare the result with the votes. People credit the webhook with dropping a duplicate, but none was sent.
    fr: Comparez le résultat aux votes. On croit souvent que le webhook a écarté un doublon, mais aucun n’a été envoyé.
  - en: The entry arrives while the second one waits. Many think that it asks its peer, but it only reads its own notification log.
    fr: L’entrée arrive pendant que le second attend. Beaucoup pensent qu’il interroge son pair, mais il ne lit que son propre journal des notifications.
  - en: We will start {{stopped}} again.
    fr: Nous allons redémarrer {{stopped}}.
  - en: Ask who has to close the alert. Many expect a manual step, but a successful scrape and the next evaluation are enough.
    fr: Demandez qui doit fermer l’alerte. Beaucoup attendent une action manuelle, mais une collecte réussie et l’évaluation suivante suffisent.
  - en: The alert has resolved, and the webhook is notified of that.
    fr: L’alerte est résolue, et le webhook en est notifié.
  - en: This notification waits up to {{group_interval}} for the next flush. People expect the server to catch up from the other one, but the gap in its samples stays.
    fr: Cette notification attend le prochain flush jusqu’à {{group_interval}}. On s’attend à ce que le serveur récupère les données de l’autre, mais son trou demeure.
  - en: "You can watch in a browser, as in the workshop. Each page links to the other nodes."
    fr: "Vous pouvez observer dans un navigateur, comme dans l'atelier. Chaque page mène aux autres nœuds."
  - en: "In a browser, the webhook lists what it has received."
    fr: "Dans un navigateur, le webhook liste ce qu'il a reçu."
  - en: "Let a failure go unnoticed"
    fr: "Laisser une panne passer inaperçue"
  - en: "In the test, **prometheus-2** fails. Make sure that nobody is notified about that.\n\nYou may take away **one server**. {{do play goal}} to test your choice."
    fr: "Pendant le test, **prometheus-2** tombe en panne. Faites en sorte que personne n'en soit notifié.\n\nVous pouvez retirer **un serveur**. {{do play goal}} pour tester votre choix."
  - en: "Play the test"
    fr: "Jouer le test"
  - en: "Nobody reported the failure. The last Prometheus has no peer that watches it."
    fr: "Personne n'a signalé la panne. Le dernier Prometheus n'a aucun pair qui le surveille."
  - en: "The webhook was notified. Which server noticed the failure?"
    fr: "Le webhook a été notifié. Quel serveur a remarqué la panne ?"
  - en: "Either Alertmanager can notify alone. But only one server can raise this alert."
    fr: "Chaque Alertmanager peut notifier seul. Mais un seul serveur peut déclencher cette alerte."
  - en: "You stopped one Prometheus"
    fr: "Vous avez arrêté un Prometheus"
  - en: "You started it again"
    fr: "Vous l'avez redémarré"
