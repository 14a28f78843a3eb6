language: fr
made_by: model
texts:
  - en: A receiver that is down or slow
    fr: Un destinataire en panne ou lent
  - en: Explain what a receiver gets when it fails or answers late
    fr: Expliquer ce que reçoit un destinataire quand il tombe en panne ou répond tard
  - en: Choose a peer timeout, and know what it costs
    fr: Choisir un « peer timeout » et savoir ce qu'il coûte
  - en: both Alertmanagers are ready
    fr: les deux Alertmanagers soient prêts
  - en: prometheus-1 has scraped all three apps
    fr: prometheus-1 ait collecté les trois applications
  - en: webhook does not answer. alertmanager-1 will try again.
    fr: Le webhook ne répond pas. alertmanager-1 va réessayer.
  - en: alertmanager-2 has found no entry in the notification log, so it tries, too.
    fr: alertmanager-2 n'a trouvé aucune entrée dans le journal des notifications, il essaie donc aussi.
  - en: The flag is saved. A program reads its flags only when it starts.
    fr: L'option est enregistrée. Un programme ne lit ses options qu'au démarrage.
  - en: Predict
    fr: Prédire
  - en: |-
      **webhook** receives all notifications. Soon it will be down when an alert is due, and start again a few seconds later. Both Alertmanagers are running and connected.

      How many notifications about this alert will it receive?
    fr: |-
      **webhook** reçoit toutes les notifications. Bientôt, il sera en panne au moment où une alerte doit être signalée, et redémarrera quelques secondes plus tard. Les deux Alertmanagers tournent et sont reliés.

      Combien de notifications sur cette alerte recevra-t-il ?
  - en: Number of notifications
    fr: Nombre de notifications
  - en: Notifications about the alert
    fr: Notifications sur l'alerte
  - en: Noted.
    fr: Noté.
  - en: A receiver that is down
    fr: Un destinataire en panne
  - en: |-
      Let the webhook miss a notification.

      1. {{do stop webhook}}.
      2. {{do stop app-1}}.

      Wait until both Alertmanagers have tried to send a notification.
    fr: |-
      Faites manquer une notification au webhook.

      1. {{do stop webhook}}.
      2. {{do stop app-1}}.

      Attendez que les deux Alertmanagers aient essayé d'envoyer une notification.
  - en: If the first Alertmanager cannot deliver a notification, its peer tries, too.
    fr: Si le premier Alertmanager ne peut pas livrer une notification, son pair essaie aussi.
  - en: Both Alertmanagers have tried
    fr: Les deux Alertmanagers ont essayé
  - en: Neither Alertmanager could deliver, and both will try again.
    fr: Aucun Alertmanager n'a pu livrer, et les deux vont réessayer.
  - en: webhook is running, so the notification can arrive. Stop webhook now.
    fr: Le webhook tourne, la notification peut donc arriver. Arrêtez le webhook maintenant.
  - en: You stopped another app, and a later step needs it. {{do again}} and stop app-1.
    fr: Vous avez arrêté une autre application, dont une étape suivante a besoin. {{do again}} et arrêtez app-1.
  - en: An Alertmanager has not tried to send a notification. {{do again}}.
    fr: Un Alertmanager n'a pas essayé d'envoyer de notification. {{do again}}.
  - en: The notification must not arrive. Stop webhook, then {{do continue}}.
    fr: La notification ne doit pas arriver. Arrêtez le webhook, puis {{do continue}}.
  - en: Start the receiver again
    fr: Redémarrer le destinataire
  - en: |-
      1. {{do start webhook}}.
      2. If time is paused, {{do continue}}.
      3. Count the notifications that arrive.
    fr: |-
      1. {{do start webhook}}.
      2. Si le temps est en pause, {{do continue}}.
      3. Comptez les notifications qui arrivent.
  - en: A receiver that was down can get the same notification from both Alertmanagers.
    fr: Après une panne, un destinataire peut recevoir la même notification des deux Alertmanagers.
  - en: What alertmanager-1 does
    fr: Ce que fait alertmanager-1
  - en: alertmanager-1 notified the webhook {{elapsed}} after the start.
    fr: alertmanager-1 a notifié le webhook {{elapsed}} après le démarrage.
  - en: alertmanager-1 has sent no notification. {{do again}} and start webhook at once.
    fr: alertmanager-1 n'a pas envoyé de notification. {{do again}} et démarrez le webhook tout de suite.
  - en: What alertmanager-2 does
    fr: Ce que fait alertmanager-2
  - en: alertmanager-2 has sent no notification. That can happen when webhook is down for long. {{do again}} and start it at once.
    fr: alertmanager-2 n'a pas envoyé de notification. Cela peut arriver quand le webhook reste longtemps absent. {{do again}} et démarrez-le tout de suite.
  - en: Both Alertmanagers have tried, and both will try again. Start webhook now, then {{do continue}}.
    fr: Les deux Alertmanagers ont essayé, et les deux vont réessayer. Démarrez le webhook maintenant, puis {{do continue}}.
  - en: The notification log
    fr: Le journal des notifications
  - en: A receiver that is slow
    fr: Un destinataire lent
  - en: |-
      Now make webhook slow: it will work, but take {{slow_time}} to answer. An Alertmanager at position 1 waits only {{turn_time}} for position 0.

      1. Set `--answer.delay` to `{{slow}}`: {{do flag webhook answer.delay=$slow}}.
      2. {{do restart webhook}}.
      3. {{do stop app-2}}.
    fr: |-
      Rendez maintenant le webhook lent : il fonctionnera, mais mettra {{slow_time}} à répondre. Un Alertmanager en position 1 n'attend la position 0 que {{turn_time}}.

      1. Mettez `--answer.delay` à `{{slow}}` : {{do flag webhook answer.delay=$slow}}.
      2. {{do restart webhook}}.
      3. {{do stop app-2}}.
  - en: A receiver that takes longer than the peer timeout gets a duplicate.
    fr: Un destinataire plus lent que le « peer timeout » reçoit un doublon.
  - en: What the webhook receives
    fr: Ce que reçoit le webhook
  - en: Two notifications arrived, {{apart}} apart. webhook had not answered the first one when alertmanager-2 sent the second.
    fr: Deux notifications sont arrivées, à {{apart}} d'intervalle. Le webhook n'avait pas répondu à la première quand alertmanager-2 a envoyé la seconde.
  - en: webhook does not take {{slow_time}} to answer yet. {{do again}}, set answer.delay to {{slow}}, and restart webhook before you stop app-2.
    fr: Le webhook ne met pas encore {{slow_time}} à répondre. {{do again}}, mettez answer.delay à {{slow}} et redémarrez le webhook avant d'arrêter app-2.
  - en: The webhook should receive two notifications about app-2, not {{count}}. {{do again}}.
    fr: Le webhook devrait recevoir deux notifications sur app-2, et non {{count}}. {{do again}}.
  - en: A receiver has no files, only flags. It reads them when it starts.
    fr: Un destinataire n'a pas de fichiers, seulement des options. Il les lit à son démarrage.
  - en: Let the Alertmanagers wait longer
    fr: Faire attendre les Alertmanagers plus longtemps
  - en: Both Alertmanagers wait long enough
    fr: Les deux Alertmanagers attendent assez longtemps
  - en: Position 1 now waits longer than the webhook takes to answer.
    fr: La position 1 attend maintenant plus longtemps que le webhook ne met à répondre.
  - en: In production you often cannot make a receiver faster. Set answer.delay of webhook to {{slow}}, and change the Alertmanagers instead.
    fr: En production, il est souvent impossible d'accélérer un destinataire. Mettez answer.delay du webhook à {{slow}}, et modifiez plutôt les Alertmanagers.
  - en: A reload reads files, but no flags. A changed flag needs a restart.
    fr: Recharger lit les fichiers, mais pas les options. Une option modifiée demande un redémarrage.
  - en: If position 0 crashes, a peer timeout this long can delay a notification by a minute or more. Try {{enough}} on both, and restart them.
    fr: Un « peer timeout » aussi long peut retarder une notification d'une minute ou plus si la position 0 plante. Essayez {{enough}} sur les deux, et redémarrez-les.
  - en: alertmanager-2 still waits only {{turn_time}}. It is the one that sent the duplicate, so change it, too.
    fr: alertmanager-2 n'attend toujours que {{turn_time}}. C'est lui qui a envoyé le doublon, modifiez-le donc aussi.
  - en: alertmanager-1 still has {{turn_time}}. Positions can change, so give both the same value.
    fr: alertmanager-1 a encore {{turn_time}}. Les positions peuvent changer, donnez donc la même valeur aux deux.
  - en: You changed the flag, but the program still runs with the old value. {{do restart NODE}}.
    fr: Vous avez modifié l'option, mais le programme tourne encore avec l'ancienne valeur. {{do restart NODE}}.
  - en: The Alertmanagers are not connected yet.
    fr: Les Alertmanagers ne sont pas encore reliés.
  - en: Restart the Alertmanagers instead of reloading them. A reload reads files, but no flags.
    fr: Redémarrez les Alertmanagers au lieu de les recharger. Recharger lit les fichiers, mais pas les options.
  - en: Try it
    fr: L'essayer
  - en: "{{do stop app-3}}. Count the notifications."
    fr: "{{do stop app-3}}. Comptez les notifications."
  - en: If the log entry arrives within the peer timeout, the peer stays quiet.
    fr: Si l'entrée du journal arrive avant la fin du « peer timeout », le pair se tait.
  - en: Exactly one notification arrived, {{elapsed}} after the stop.
    fr: Exactement une notification est arrivée, {{elapsed}} après l'arrêt.
  - en: webhook is stopped. {{do again}} and leave it running.
    fr: Le webhook est arrêté. {{do again}} et laissez-le tourner.
  - en: The webhook received {{count}} notifications, {{apart}} apart. The peer timeout has to be longer than webhook needs to answer. Compare the two, then {{do again}}.
    fr: Le webhook a reçu {{count}} notifications, à {{apart}} d'intervalle. Le « peer timeout » doit dépasser le temps de réponse du webhook. Comparez les deux, puis {{do again}}.
  - en: "Notifications about app-3: {{count}}, instead of 1. {{do again}}, and stop only app-3."
    fr: "Notifications sur app-3 : {{count}} au lieu de 1. {{do again}} et arrêtez seulement app-3."
  - en: Both Alertmanagers are running
    fr: Les deux Alertmanagers tournent
  - en: Both were running, so either of them could have notified.
    fr: Les deux tournaient, chacun aurait donc pu notifier.
  - en: A single Alertmanager never sends duplicates, so this proves nothing. {{do again}} and leave both running.
    fr: Un Alertmanager seul n'envoie jamais de doublons, cela ne prouve donc rien. {{do again}} et laissez tourner les deux.
  - en: What it costs
    fr: Ce que cela coûte
  - en: A colleague suggests a peer timeout of a whole minute, to be safe.
    fr: Une collègue propose un « peer timeout » d'une minute entière, par sécurité.
  - en: A longer peer timeout means fewer duplicates, but more delay after a crash.
    fr: Un « peer timeout » plus long réduit les doublons, mais accroît le retard après un plantage.
  - en: The disadvantage
    fr: L'inconvénient
  - en: What is the disadvantage?
    fr: Quel est l'inconvénient ?
  - en: A notification is late if position 0 crashes
    fr: Une notification tarde si la position 0 plante
  - en: A notification is late if position 1 crashes
    fr: Une notification tarde si la position 1 plante
  - en: A silence is late if it is created on position 1
    fr: Un silence tarde s'il est créé sur la position 1
  - en: Position 0 does not wait at all. Which position does, and when do you notice it?
    fr: La position 0 n'attend pas du tout. Quelle position attend, et quand le remarquez-vous ?
  - en: Gossip does not depend on the peer timeout. Which position waits for it, and when do you notice it?
    fr: Le gossip ne dépend pas du « peer timeout ». Quelle position l'attend, et quand le remarquez-vous ?
  - en: Yes. So choose no more than your receiver needs. The default is 15 seconds.
    fr: Oui. Ne choisissez donc pas plus que ce dont votre destinataire a besoin. La valeur par défaut est de 15 secondes.
  - en: webhook was running and received the notification. {{do again}} and stop webhook first.
    fr: Le webhook tournait et a reçu la notification. {{do again}} et arrêtez d'abord le webhook.
  - en: The peer timeout is how long position 1 waits for position 0. When does that wait matter?
    fr: Le peer timeout est le temps pendant lequel la position 1 attend la position 0. Quand cette attente compte-t-elle ?
  - en: Which peer timeout is long enough for the slow webhook?
    fr: Quel délai des pairs est assez long pour le webhook lent ?
  - en: alertmanager-2 notified the webhook {{elapsed}} after the start. An Alertmanager reads the notification log only before its first attempt, so both kept trying.
    fr: alertmanager-2 a notifié le webhook {{elapsed}} après le démarrage. Un Alertmanager ne lit le journal des notifications qu'avant sa première tentative, les deux ont donc continué d'essayer.
  - en: |-
      Before an Alertmanager sends a notification, it looks into the notification log. This time both found nothing there, because an entry is written only when the receiver has accepted the notification.

      A colleague suggests writing the entry before sending. That would have prevented the duplicate.
    fr: |-
      Avant d'envoyer une notification, un Alertmanager consulte le journal des notifications. Cette fois, aucun n'y a rien trouvé, car une entrée n'est écrite que lorsque le destinataire a accepté la notification.

      Un collègue propose d'écrire l'entrée avant l'envoi. Cela aurait évité le doublon.
  - en: Alertmanager logs a notification only after delivery, so its peer can take over.
    fr: Alertmanager n'écrit au journal qu'après la livraison. Son pair peut donc prendre le relais.
  - en: An earlier entry
    fr: Une entrée plus tôt
  - en: What could go wrong then?
    fr: Qu'est-ce qui pourrait alors mal tourner ?
  - en: A failed notification could be lost
    fr: Une notification en échec pourrait être perdue
  - en: The peer could miss the early entry
    fr: Le pair pourrait manquer l'entrée anticipée
  - en: Each notification could arrive later
    fr: Chaque notification pourrait arriver plus tard
  - en: Gossip copies an entry whenever it is written. What does the peer do when it finds one?
    fr: Le gossip copie une entrée dès qu'elle est écrite. Que fait le pair quand il en trouve une ?
  - en: Writing an entry takes almost no time. What does the peer do when it finds one?
    fr: Écrire une entrée ne prend presque pas de temps. Que fait le pair quand il en trouve une ?
  - en: Yes. The peer would find the entry and stay quiet. Alertmanager prefers a duplicate to a lost notification.
    fr: Oui. Le pair trouverait l'entrée et se tairait. Alertmanager préfère un doublon à une notification perdue.
  - en: Imagine that alertmanager-1 writes the entry, and crashes before it has sent anything.
    fr: Imaginez qu'alertmanager-1 écrive l'entrée, et plante avant d'avoir rien envoyé.
  - en: webhook has the first notification, but has not answered yet. The log has no entry about app-2 yet, so alertmanager-2 sends a second one.
    fr: Le webhook a la première notification, mais n'a pas encore répondu. Le journal n'a pas encore d'entrée sur app-2, alertmanager-2 envoie donc une seconde notification.
  - en: The peer timeout must be longer than the receiver takes to answer.
    fr: Le « peer timeout » doit dépasser le temps de réponse du destinataire.
  - en: alertmanager-1 needs a peer timeout of more than {{slow_time}}. Leave time for gossip, too. Try {{enough}}, and {{do restart alertmanager-1}}.
    fr: alertmanager-1 a besoin d'un « peer timeout » de plus de {{slow_time}}. Laissez aussi du temps au gossip. Essayez {{enough}}, et {{do restart alertmanager-1}}.
  - en: alertmanager-2 needs a peer timeout of more than {{slow_time}}. Leave time for gossip, too. Try {{enough}}, and {{do restart alertmanager-2}}.
    fr: alertmanager-2 a besoin d'un « peer timeout » de plus de {{slow_time}}. Laissez aussi du temps au gossip. Essayez {{enough}}, et {{do restart alertmanager-2}}.
  - en: A copy of your cluster survives failures
    fr: Une copie de votre cluster résiste aux pannes
  - en: Each alert arrived once, whichever Alertmanager was killed.
    fr: Chaque alerte est arrivée une fois, quel que soit l'Alertmanager tué.
  - en: "Alertmanager promises at least one notification, not exactly one.\n\nA longer peer timeout avoids duplicates when a receiver is slow, or down for much less than that time. But it delays the notification after a crash, and a receiver can always be down for longer. So a receiver should expect duplicates: they have the same `groupKey`."
    fr: "Alertmanager promet au moins une notification, et non exactement une.\n\nUn « peer timeout » plus long évite les doublons quand un destinataire est lent, ou en panne bien moins longtemps que ce délai. Mais il retarde la notification après un plantage, et une panne peut toujours durer plus longtemps. Un destinataire doit donc s'attendre à des doublons : ils ont le même `groupKey`."
  - en: A receiver that is down, or slower than the peer timeout, can get each notification twice.
    fr: Un destinataire en panne, ou plus lent que le délai entre pairs, peut recevoir chaque notification deux fois.
  - en: Suppose that an Alertmanager wrote its log entry before the delivery.
    fr: Supposons qu'un Alertmanager écrive son entrée de journal avant la livraison.
  - en: We made the webhook take {{slow_time}} to answer, and stopped app-2. The peer timeout is {{turn_time}}.
    fr: Nous avons fait répondre le webhook en {{slow_time}} et arrêté app-2. Le délai entre pairs est de {{turn_time}}.
  - en: The webhook has not answered the first notification yet, so alertmanager-2 sends a second one.
    fr: Le webhook n'a pas encore répondu à la première notification, donc alertmanager-2 en envoie une seconde.
  - en: We restarted both Alertmanagers with --cluster.peer-timeout={{enough}}.
    fr: Nous avons redémarré les deux Alertmanagers avec --cluster.peer-timeout={{enough}}.
  - en: A colleague suggests a peer timeout of a whole minute.
    fr: Un collègue propose un délai entre pairs d'une minute entière.
  - en: An Alertmanager gets a line with `requests_failed_total` if it could not deliver. Two lines mean that both have tried.
    fr: Un Alertmanager a une ligne avec `requests_failed_total` s'il n'a pas pu livrer. Deux lignes signifient que les deux ont essayé.
  - en: |-
      You cannot make the receiver faster. But the Alertmanager at position 1 can wait longer. In production, a restart can swap the positions, so both need the new value. To test values first, {{do slider VALUE}}.

      1. Set `--cluster.peer-timeout` to clearly more than {{slow}}, so that gossip has time, too: {{do flag alertmanager-1 cluster.peer-timeout=VALUE}}.
      2. {{do restart alertmanager-1}}.
      3. When it is ready again, do the same on **alertmanager-2**.
    fr: |-
      Vous ne pouvez pas accélérer le destinataire. Mais l'Alertmanager en position 1 peut attendre plus longtemps. En production, un redémarrage peut échanger les positions, les deux ont donc besoin de la nouvelle valeur. Pour tester d'abord des valeurs, {{do slider VALUE}}.

      1. Mettez `--cluster.peer-timeout` à nettement plus de {{slow}}, pour laisser aussi du temps au gossip : {{do flag alertmanager-1 cluster.peer-timeout=VALUE}}.
      2. {{do restart alertmanager-1}}.
      3. Quand il est de nouveau prêt, faites de même sur **alertmanager-2**.
  - en: Two healthy Alertmanagers notify one webhook. What if the webhook is down, or slow?
    fr: Deux Alertmanagers sains notifient un webhook. Et s’il est en panne, ou lent ?
  - en: The webhook will be down when an alert is due, and start again soon after.
    fr: Le webhook sera en panne au moment d’une alerte, et redémarrera peu après.
  - en: How many notifications about this alert will it receive?
    fr: Combien de notifications recevra-t-il pour cette alerte ?
  - en: Take a show of hands for 0, 1 and 2. Many say 0, because they do not expect Alertmanager to retry.
    fr: Faites voter pour 0, 1 et 2. Beaucoup disent 0, car ils ne s’attendent pas à une nouvelle tentative.
  - en: We will restart both Alertmanagers with a longer peer timeout.
    fr: Nous allons redémarrer les deux Alertmanagers avec un délai de pair plus long.
  - en: Many would change only the one that waits. But a restart can swap the positions.
    fr: Beaucoup ne changeraient que celui qui attend. Mais un redémarrage peut échanger les positions.
  - en: Equal values are not enough. After the answer, the log entry still has to reach the peer.
    fr: Des valeurs égales ne suffisent pas. Après la réponse, l’entrée du journal doit encore atteindre le pair.
  - en: Point at the failed attempts. An early entry looks like a free cure for the duplicate, so ask what the peer would have done.
    fr: Montrez les tentatives échouées. Une entrée précoce semble éviter le doublon sans risque. Demandez donc ce que le pair aurait fait.
  - en: The failed attempt left no log entry, so the peer tried, too.
    fr: La tentative échouée n’a laissé aucune entrée de journal, donc le pair a essayé aussi.
  - en: The entry is a receipt, and not the lock that many take it for. After an early entry and a crash, the peer would stay quiet.
    fr: L’entrée est un reçu, et non un verrou comme on le croit souvent. Après une entrée précoce et un plantage, le pair se tairait.
  - en: Many fear that every notification gets slower. But position 0 never waits for a peer.
    fr: Beaucoup craignent que chaque notification soit retardée. Mais la position 0 n’attend jamais de pair.
  - en: alertmanager-2 waits the whole peer timeout before it decides.
    fr: alertmanager-2 attend tout le délai de pair avant de décider.
  - en: Had alertmanager-1 crashed, the notification would have left at the end of this wait. People expect a crash to shorten a running wait, but it does not.
    fr: Si alertmanager-1 avait planté, la notification serait partie à la fin de cette attente. Contrairement à ce qu’on croit, un plantage n’abrège pas une attente en cours.
