language: fr
made_by: model
texts:
  - en: Three ways to lose an Alertmanager
    fr: Trois façons de perdre un Alertmanager
  - en: Tell from its notifications whether an Alertmanager was stopped, killed or paused
    fr: Reconnaître à ses notifications si un Alertmanager a été arrêté, tué ou suspendu
  - en: Know what each of the three does to a notification that is due
    fr: Savoir ce que chacun des trois cas fait d'une notification à envoyer
  - en: both Alertmanagers are ready
    fr: les deux Alertmanagers soient prêts
  - en: prometheus-1 has scraped all three apps
    fr: prometheus-1 ait collecté les trois applications
  - en: "You are too late: alertmanager-1 has already notified the webhook. {{do again}}, and act while the lab is paused."
    fr: "Il est trop tard : alertmanager-1 a déjà notifié le webhook. {{do again}}, et agissez pendant que le lab est en pause."
  - en: alertmanager-1 has left the cluster properly. alertmanager-2 moves to position 0 at once.
    fr: alertmanager-1 a quitté le cluster proprement. alertmanager-2 passe aussitôt en position 0.
  - en: alertmanager-1 has crashed. Watch alertmanager-2.
    fr: alertmanager-1 a planté. Observez alertmanager-2.
  - en: alertmanager-1 is frozen. Watch alertmanager-2.
    fr: alertmanager-1 est gelé. Observez alertmanager-2.
  - en: alertmanager-2 has noticed that alertmanager-1 does not answer. It moves to position 0.
    fr: alertmanager-2 a remarqué qu'alertmanager-1 ne répond pas. Il passe en position 0.
  - en: alertmanager-1 continues where it stopped. It does not know yet that the webhook has been notified.
    fr: alertmanager-1 reprend là où il s'était arrêté. Il ne sait pas encore que le webhook a été notifié.
  - en: Both Alertmanagers have notified the webhook about app-3.
    fr: Les deux Alertmanagers ont notifié le webhook au sujet de app-3.
  - en: alertmanager-1 is ready again.
    fr: alertmanager-1 est de nouveau prêt.
  - en: Predict
    fr: Prédire
  - en: |-
      Imagine that both Alertmanagers have received an alert. **alertmanager-1** is at position 0, so it will notify the webhook first. But then you take it away in one of three ways:

      - **Stop** shuts it down properly.
      - **Kill** makes it crash.
      - **Pause** freezes it, and later it continues.

      How many notifications will the webhook receive each time?
    fr: |-
      Imaginez que les deux Alertmanagers ont reçu une alerte. **alertmanager-1** est en position 0, il notifiera donc le webhook en premier. Mais vous l'enlevez alors d'une de ces trois façons :

      - **Arrêter** l'éteint proprement.
      - **Tuer** le fait planter.
      - **Suspendre** le fige, et il reprend plus tard.

      Combien de notifications le webhook recevra-t-il à chaque fois ?
  - en: After a proper stop
    fr: Après un arrêt propre
  - en: Notifications after a proper stop
    fr: Notifications après un arrêt propre
  - en: Noted.
    fr: Noté.
  - en: After a crash
    fr: Après un plantage
  - en: Notifications after a crash
    fr: Notifications après un plantage
  - en: After a pause
    fr: Après une suspension
  - en: Notifications when it freezes, and continues later
    fr: Notifications quand il se fige et reprend plus tard
  - en: Stop the first app
    fr: Arrêter la première application
  - en: |-
      {{do stop app-1}}.

      Wait until both Alertmanagers have received the alert about it. They do not notify at once: each waits {{group_wait}} for further alerts.
    fr: |-
      {{do stop app-1}}.

      Attendez que les deux Alertmanagers aient reçu l'alerte. Ils ne notifient pas tout de suite : chacun attend {{group_wait}} d'éventuelles autres alertes.
  - en: Each Alertmanager gets its own copy of the alert from Prometheus.
    fr: Chaque Alertmanager reçoit de Prometheus sa propre copie de l'alerte.
  - en: Both Alertmanagers have the alert
    fr: Les deux Alertmanagers ont l'alerte
  - en: Both Alertmanagers had the alert {{elapsed}} after the stop.
    fr: Les deux Alertmanagers avaient l'alerte {{elapsed}} après l'arrêt.
  - en: You stopped another app, and a later step needs it. {{do again}} and stop app-1.
    fr: Vous avez arrêté une autre application, dont une étape suivante a besoin. {{do again}} et arrêtez app-1.
  - en: An Alertmanager has not received the alert. {{do again}}.
    fr: Un Alertmanager n'a pas reçu l'alerte. {{do again}}.
  - en: Stop alertmanager-1
    fr: Arrêter alertmanager-1
  - en: |-
      Stop alertmanager-1 before it notifies the webhook. During a proper stop, it tells its peer that it leaves.

      1. {{do stop alertmanager-1}}.
      2. If time is paused, {{do continue}}.
      3. Watch who sends the notification, and when.
    fr: |-
      Arrêtez alertmanager-1 avant qu'il notifie le webhook. Lors d'un arrêt propre, il prévient son pair qu'il s'en va.

      1. {{do stop alertmanager-1}}.
      2. Si le temps est en pause, {{do continue}}.
      3. Observez qui envoie la notification, et quand.
  - en: After a proper stop, the peer takes over without delay.
    fr: Après un arrêt propre, le pair prend le relais sans retard.
  - en: How many notifications about app-2 arrive
    fr: Combien de notifications sur app-2 arrivent
  - en: How many notifications about app-1 arrive
    fr: Combien de notifications sur app-1 arrivent
  - en: One notification arrived, {{elapsed}} after the stop. alertmanager-2 had the alert, too, and sent it as soon as its {{group_wait}} were over.
    fr: Une notification est arrivée, {{elapsed}} après l'arrêt. alertmanager-2 avait aussi l'alerte, et l'a envoyée dès la fin de ses {{group_wait}}.
  - en: You killed alertmanager-1, and this step needs a proper stop. {{do again}}. Then {{do stop alertmanager-1}}.
    fr: Vous avez tué alertmanager-1, et cette étape demande un arrêt propre. {{do again}}. Ensuite, {{do stop alertmanager-1}}.
  - en: You stopped alertmanager-2. It is at position 1, so nothing depended on it. {{do again}}.
    fr: Vous avez arrêté alertmanager-2. Il est en position 1, rien ne dépendait donc de lui. {{do again}}.
  - en: alertmanager-1 had already notified the webhook. {{do again}} and stop it before it does.
    fr: alertmanager-1 avait déjà notifié le webhook. {{do again}} et arrêtez-le avant.
  - en: The webhook received no notification in time. {{do again}}.
    fr: Le webhook n'a pas reçu de notification à temps. {{do again}}.
  - en: Both Alertmanagers have the alert, and neither has sent it yet. Stop alertmanager-1 now, then {{do continue}}.
    fr: Les deux Alertmanagers ont l'alerte, et aucun ne l'a encore signalée. Arrêtez alertmanager-1 maintenant, puis {{do continue}}.
  - en: This step needs a proper stop, not a kill or a pause. {{do stop alertmanager-1}}.
    fr: Cette étape demande un arrêt propre, pas un plantage ni une suspension. {{do stop alertmanager-1}}.
  - en: Both Alertmanagers have the second alert
    fr: Les deux Alertmanagers ont la deuxième alerte
  - en: alertmanager-1 is still stopped. {{do start alertmanager-1}}.
    fr: alertmanager-1 est encore arrêté. {{do start alertmanager-1}}.
  - en: alertmanager-1 was not ready when you stopped app-2. {{do again}} and start it first.
    fr: alertmanager-1 n'était pas prêt quand vous avez arrêté app-2. {{do again}} et démarrez-le d'abord.
  - en: An Alertmanager has not received the alert about app-2. {{do again}}.
    fr: Un Alertmanager n'a pas reçu l'alerte sur app-2. {{do again}}.
  - en: You stopped app-3, and a later step needs it. {{do again}} and stop app-2.
    fr: Vous avez arrêté app-3, dont une étape suivante a besoin. {{do again}} et arrêtez app-2.
  - en: Kill alertmanager-1
    fr: Tuer alertmanager-1
  - en: |-
      Kill alertmanager-1 before it notifies the webhook. This time it cannot tell its peer.

      1. {{do kill alertmanager-1}}.
      2. If time is paused, {{do continue}}.
      3. Watch when the notification arrives.
    fr: |-
      Tuez alertmanager-1 avant qu'il notifie le webhook. Cette fois, il ne peut pas prévenir son pair.

      1. {{do kill alertmanager-1}}.
      2. Si le temps est en pause, {{do continue}}.
      3. Observez quand la notification arrive.
  - en: A crash can delay the notification, but the peer still sends it.
    fr: Un plantage peut retarder la notification, mais le pair l'envoie quand même.
  - en: One notification arrived, {{elapsed}} after the crash. alertmanager-2 sent it, because alertmanager-1 had not.
    fr: Une notification est arrivée, {{elapsed}} après le plantage. alertmanager-2 l'a envoyée, car alertmanager-1 ne l'avait pas fait.
  - en: You killed alertmanager-2. It is at position 1, so nothing depended on it. {{do again}}.
    fr: Vous avez tué alertmanager-2. Il est en position 1, rien ne dépendait donc de lui. {{do again}}.
  - en: You stopped alertmanager-1, so it told its peer that it leaves. {{do again}}. Then {{do kill alertmanager-1}}.
    fr: Vous avez arrêté alertmanager-1, il a donc prévenu son pair. {{do again}}. Ensuite, {{do kill alertmanager-1}}.
  - en: alertmanager-1 had already notified the webhook. {{do again}} and kill it before it does.
    fr: alertmanager-1 avait déjà notifié le webhook. {{do again}} et tuez-le avant.
  - en: Both Alertmanagers have the alert about app-2. Kill alertmanager-1 now, then {{do continue}}.
    fr: Les deux Alertmanagers ont l'alerte sur app-2. Tuez alertmanager-1 maintenant, puis {{do continue}}.
  - en: Both Alertmanagers have the third alert
    fr: Les deux Alertmanagers ont la troisième alerte
  - en: alertmanager-1 is still down. {{do start alertmanager-1}}.
    fr: alertmanager-1 ne tourne toujours pas. {{do start alertmanager-1}}.
  - en: alertmanager-1 was not ready when you stopped app-3. {{do again}} and start it first.
    fr: alertmanager-1 n'était pas prêt quand vous avez arrêté app-3. {{do again}} et démarrez-le d'abord.
  - en: An Alertmanager has not received the alert about app-3. {{do again}}.
    fr: Un Alertmanager n'a pas reçu l'alerte sur app-3. {{do again}}.
  - en: Pause alertmanager-1
    fr: Suspendre alertmanager-1
  - en: |-
      Freeze alertmanager-1 before it notifies the webhook. In production, this happens when a host suspends a virtual machine.

      1. {{do pause alertmanager-1}}. Pause the node, not the lab's time.
      2. If time is paused, {{do continue}}.
      3. Leave alertmanager-1 frozen, and wait until **alertmanager-2** notifies the webhook.
    fr: |-
      Figez alertmanager-1 avant qu'il notifie le webhook. En production, cela arrive quand un hôte suspend une machine virtuelle.

      1. {{do pause alertmanager-1}}. Suspendez le nœud, pas le temps.
      2. Si le temps est en pause, {{do continue}}.
      3. Laissez alertmanager-1 figé, et attendez qu'**alertmanager-2** notifie le webhook.
  - en: To its peer, a frozen Alertmanager looks like a crashed one.
    fr: Pour son pair, un Alertmanager figé ressemble à un Alertmanager planté.
  - en: alertmanager-2 notifies
    fr: alertmanager-2 notifie
  - en: alertmanager-2 notified the webhook {{elapsed}} after the pause, about as late as after a crash.
    fr: alertmanager-2 a notifié le webhook {{elapsed}} après la suspension, à peu près aussi tard qu'après un plantage.
  - en: alertmanager-1 notified the webhook itself. {{do again}}, and leave it paused until alertmanager-2 has notified.
    fr: alertmanager-1 a notifié le webhook lui-même. {{do again}} et laissez-le suspendu jusqu'à la notification d'alertmanager-2.
  - en: You paused alertmanager-2. {{do again}} and pause alertmanager-1.
    fr: Vous avez suspendu alertmanager-2. {{do again}} et suspendez alertmanager-1.
  - en: This step needs a paused alertmanager-1, not a stopped one. {{do again}}. Then {{do pause alertmanager-1}}.
    fr: Cette étape demande un alertmanager-1 suspendu, pas arrêté. {{do again}}. Ensuite, {{do pause alertmanager-1}}.
  - en: Both Alertmanagers have the alert about app-3. Pause alertmanager-1 now, then {{do continue}}.
    fr: Les deux Alertmanagers ont l'alerte sur app-3. Suspendez alertmanager-1 maintenant, puis {{do continue}}.
  - en: Resume alertmanager-1
    fr: Reprendre alertmanager-1
  - en: |-
      1. {{do resume alertmanager-1}}.
      2. If time is paused, {{do continue}}.
      3. Watch the webhook.
    fr: |-
      1. {{do resume alertmanager-1}}.
      2. Si le temps est en pause, {{do continue}}.
      3. Observez le webhook.
  - en: A frozen Alertmanager can send a duplicate when it continues.
    fr: Un Alertmanager figé peut envoyer un doublon quand il reprend.
  - en: alertmanager-2 has notified the webhook. Resume alertmanager-1 now, then {{do continue}}.
    fr: alertmanager-2 a notifié le webhook. Reprenez alertmanager-1 maintenant, puis {{do continue}}.
  - en: Where the time went
    fr: Où est passé le temps
  - en: What did alertmanager-2 wait for after the crash?
    fr: Qu'attendait alertmanager-2 après le plantage ?
  - en: For alertmanager-1 to notify first, as always
    fr: Qu'alertmanager-1 notifie en premier, comme toujours
  - en: For a sign that alertmanager-1 had crashed
    fr: Un signe qu'alertmanager-1 avait planté
  - en: For the cluster to be ready again
    fr: Que le cluster soit de nouveau prêt
  - en: Nobody had noticed the crash by then. Look at the position of alertmanager-2 at that moment.
    fr: Personne n'avait encore remarqué le plantage. Quelle était la position d'alertmanager-2 à ce moment-là ?
  - en: Only an Alertmanager that has just started waits for that. alertmanager-2 had been running all the time.
    fr: Seul un Alertmanager qui vient de démarrer attend cela. alertmanager-2 tournait depuis le début.
  - en: Yes. alertmanager-2 did not know of the crash yet. So it waited {{turn}} for alertmanager-1 to notify, and only then sent the notification itself.
    fr: Oui. alertmanager-2 ignorait encore le plantage. Il a donc attendu {{turn}} qu'alertmanager-1 notifie, et n'a envoyé la notification lui-même qu'ensuite.
  - en: Which position did alertmanager-2 have after the stop, and which right after the crash?
    fr: Quelle position avait alertmanager-2 après l'arrêt, et laquelle juste après le plantage ?
  - en: Compare the stop and the crash
    fr: Comparer l'arrêt et le plantage
  - en: |-
      Both times, alertmanager-2 first waited {{group_wait}} for further alerts.

      - After the stop, it then notified at once.
      - After the crash, it waited another {{turn}}.
    fr: |-
      Les deux fois, alertmanager-2 a d'abord attendu d'autres alertes pendant {{group_wait}}.

      - Après l'arrêt, il a ensuite notifié aussitôt.
      - Après le plantage, il a encore attendu {{turn}}.
  - en: Until the peer notices a crash, it still lets position 0 go first.
    fr: Tant que le pair ignore le plantage, il laisse la priorité à la position 0.
  - en: Prepare the crash
    fr: Préparer le plantage
  - en: "The next test is a crash. {{do play break-2}}: the lab starts **alertmanager-1**, gives it time to get ready, and stops **app-2**."
    fr: "L'essai suivant est un plantage. {{do play break-2}} : le lab démarre **alertmanager-1**, lui laisse le temps d'être prêt et arrête **app-2**."
  - en: Once an Alertmanager is back, Prometheus sends it alerts again.
    fr: Dès qu'un Alertmanager est de retour, Prometheus lui renvoie des alertes.
  - en: Prepare the pause
    fr: Préparer la pause
  - en: "The last test is a frozen Alertmanager. {{do play break-3}}: the lab starts **alertmanager-1**, gives it time to get ready, and stops **app-3**."
    fr: "Le dernier essai est un Alertmanager figé. {{do play break-3}} : le lab démarre **alertmanager-1**, lui laisse le temps d'être prêt et arrête **app-3**."
  - en: A start is enough to bring a crashed Alertmanager back.
    fr: Un démarrage suffit à faire revenir un Alertmanager planté.
  - en: "Duplicates from alertmanager-1: {{count}}. {{do again}}."
    fr: "Doublons d'alertmanager-1 : {{count}}. {{do again}}."
  - en: alertmanager-1 decides about the alert
    fr: alertmanager-1 décide du sort de l'alerte
  - en: It has caught up with what was due during the pause.
    fr: Il a rattrapé ce qui était dû pendant la pause.
  - en: alertmanager-1 neither notified nor found the entry in time. {{do again}} and resume it sooner.
    fr: alertmanager-1 n'a ni notifié ni trouvé l'entrée à temps. {{do again}} et reprenez-le plus tôt.
  - en: alertmanager-1 sent a false “resolved”, because an alert had run out during the long pause. {{do again}} and resume it sooner.
    fr: alertmanager-1 a envoyé un faux « resolved », car une alerte avait expiré pendant la longue pause. {{do again}} et reprenez-le plus tôt.
  - en: "Duplicates from alertmanager-1: {{count}}. Its wait ran out while it was frozen, so it usually sends before it reads its peer's log entry. If it reads the entry first, it sends nothing."
    fr: "Doublons d'alertmanager-1 : {{count}}. Son attente a expiré pendant qu'il était figé. Il envoie donc en général avant de lire l'entrée de journal de son pair. S'il lit d'abord l'entrée, il n'envoie rien."
  - en: |-
      The peer takes over in all three cases, but a notification can come late or twice:

      - **Stopped**, for example by an upgrade: one notification, on time.
      - **Crashed**, for example when memory runs out: one notification, {{turn}} late.
      - **Frozen**, for example with its virtual machine: one late notification, and mostly a duplicate when it continues.

      This lab slows down failure detection. By default, the peer notices a crash after about 6 seconds. Only a notification that is due in that time comes late.
    fr: |-
      Le pair prend le relais dans les trois cas, mais une notification peut arriver en retard ou en double :

      - **Arrêté**, par exemple pour une mise à jour : une notification, à l'heure.
      - **Planté**, par exemple faute de mémoire : une notification, {{turn}} en retard.
      - **Figé**, par exemple avec sa machine virtuelle : une notification en retard, et le plus souvent un doublon quand il reprend.

      Ce lab ralentit la détection des pannes. Par défaut, le pair remarque un plantage après environ 6 secondes. Seule une notification due pendant ce temps arrive en retard.
  - en: What alertmanager-1 sends
    fr: Ce qu'envoie alertmanager-1
  - en: A lost Alertmanager can delay or duplicate a notification, but its peer still sends it.
    fr: Un Alertmanager perdu peut retarder ou doubler une notification, mais son pair l'envoie quand même.
  - en: Right after the stop, alertmanager-2 reports `cluster_members 1` and `peer_position 0`. Run it after the crash, too, and compare.
    fr: Juste après l'arrêt, alertmanager-2 indique `cluster_members 1` et `peer_position 0`. Relancez-la après le plantage, et comparez.
  - en: "A notification is due.\nIts Alertmanager disappears."
    fr: "Une notification doit partir.\nSon Alertmanager disparaît."
  - en: Are you still paged after a stop, a crash or a freeze?
    fr: Êtes-vous encore alerté après un arrêt, un plantage ou un gel ?
  - en: Examples are an upgrade, a lack of memory and a suspended virtual machine. Most teams test only the stop, and assume that the others are the same.
    fr: Pensez à une mise à jour, à un manque de mémoire et à une machine virtuelle suspendue. La plupart des équipes ne testent que l’arrêt, et supposent que le reste est pareil.
  - en: Prometheus watches three apps and sends to both Alertmanagers. alertmanager-1 has position 0.
    fr: Prometheus surveille trois applications et envoie aux deux Alertmanagers. alertmanager-1 a la position 0.
  - en: Position 0 notifies first, and position 1 waits another {{turn}}. People expect an election, but the order comes from the sorted peer names.
    fr: La position 0 notifie en premier, et la position 1 attend encore {{turn}}. On s’attend à une élection, mais l’ordre vient du tri des noms des pairs.
  - en: Not every notification after a crash is late. This lab slows down failure detection. By default, the peer notices after about 6 seconds, and then has position 0.
    fr: Un plantage ne retarde pas toutes les notifications. Ce lab ralentit la détection des pannes. Par défaut, le pair le remarque après environ 6 secondes, et prend la position 0.
  - en: Just before it notifies, alertmanager-1 will stop, crash, or freeze for a while.
    fr: Juste avant de notifier, alertmanager-1 va s’arrêter, planter ou se figer un moment.
  - en: How many notifications will arrive in each case?
    fr: Combien de notifications arriveront dans chaque cas ?
  - en: Take three votes and write them down. Many expect that the crash loses the notification, and that the freeze is harmless.
    fr: Faites voter trois fois et notez les résultats. Beaucoup pensent que le plantage perd la notification, et que le gel est sans effet.
  - en: We will stop app-1 to raise the first alert.
    fr: Nous allons arrêter app-1 pour déclencher la première alerte.
  - en: Each test uses its own app and its own group. People expect an instant notification, but a new group waits {{group_wait}}.
    fr: Chaque test a son application et son groupe. On attend une notification immédiate, mais un nouveau groupe patiente {{group_wait}}.
  - en: Both have the alert, and neither has sent it. We will stop alertmanager-1 properly.
    fr: Les deux ont l’alerte, et aucun ne l’a envoyée. Nous allons arrêter proprement alertmanager-1.
  - en: This is SIGTERM, as in an upgrade. Many think that it hands over its alerts, but the peer has its own copy from Prometheus.
    fr: C’est un SIGTERM, comme lors d’une mise à jour. Beaucoup pensent qu’il transmet ses alertes, mais le pair a sa propre copie, reçue de Prometheus.
  - en: alertmanager-2 already knows that it is alone.
    fr: alertmanager-2 sait déjà qu’il est seul.
  - en: Its peer announced that it leaves, so it has position 0 now. People expect a timeout here, but none is needed.
    fr: Son pair a annoncé son départ, il a donc maintenant la position 0. On s’attend ici à un délai, mais il n’en faut aucun.
  - en: After the stop, alertmanager-2 notifies as soon as the group's wait ends.
    fr: Après l’arrêt, alertmanager-2 notifie dès la fin de l’attente du groupe.
  - en: One notification arrives on time. The bar is easily mistaken for a failover delay, but it is the normal `group_wait`.
    fr: Une notification arrive à l’heure. La barre ressemble à un délai de bascule, mais c’est le `group_wait` normal.
  - en: To test a crash, we will start alertmanager-1 again and stop app-2.
    fr: Pour tester un plantage, nous allons redémarrer alertmanager-1 et arrêter app-2.
  - en: Its fixed peer name gives it position 0 again. That is not the default. Without `--cluster.peer-name`, each start generates a new name.
    fr: Son nom de pair fixe lui redonne la position 0. Ce n’est pas le cas par défaut. Sans `--cluster.peer-name`, chaque démarrage génère un nouveau nom.
  - en: Both have the alert about app-2. We will kill alertmanager-1.
    fr: Les deux ont l’alerte sur app-2. Nous allons tuer alertmanager-1.
  - en: This is SIGKILL, so it cannot tell its peer. Many expect that the peer notices at once anyway.
    fr: C’est un SIGKILL, il ne peut donc pas prévenir son pair. Beaucoup pensent que le pair le remarque quand même aussitôt.
  - en: alertmanager-1 is down, but alertmanager-2 still waits its turn.
    fr: alertmanager-1 est tombé, mais alertmanager-2 attend quand même son tour.
  - en: Ask what it waits for. Most say for proof of the crash. But it still has position 1, and lets position 0 go first, as always.
    fr: Demandez ce qu’il attend. La plupart répondent une preuve du plantage. Mais il a encore la position 1, et laisse comme toujours la priorité à la position 0.
  - en: After the crash, alertmanager-2 waits another {{turn}} before it notifies.
    fr: Après le plantage, alertmanager-2 attend encore {{turn}} avant de notifier.
  - en: The second bar is new. People take it for failure detection, but a missing log entry is all that the peer needs to send.
    fr: La seconde barre est nouvelle. On la prend pour la détection de la panne, mais une entrée de journal absente suffit au pair pour envoyer.
  - en: To test a freeze, we will start alertmanager-1 again and stop app-3.
    fr: Pour tester un gel, nous allons redémarrer alertmanager-1 et arrêter app-3.
  - en: A start is enough after a crash. People fear repeated notifications, but it gets the notification log from its peer.
    fr: Après un plantage, un démarrage suffit. On craint des notifications répétées, mais il reçoit le journal des notifications de son pair.
  - en: Both have the alert about app-3. We will freeze alertmanager-1.
    fr: Les deux ont l’alerte sur app-3. Nous allons figer alertmanager-1.
  - en: This is SIGSTOP. It looks like a crash, but the process keeps its alert and its timers.
    fr: C’est un SIGSTOP. Cela ressemble à un plantage, mais le processus garde son alerte et ses minuteries.
  - en: alertmanager-2 has notified. We will now resume alertmanager-1.
    fr: alertmanager-2 a notifié. Nous allons maintenant faire reprendre alertmanager-1.
  - en: Ask what alertmanager-1 does first. Most expect it to catch up on gossip, but its own flush is overdue, too.
    fr: Demandez ce que alertmanager-1 fait d’abord. La plupart pensent qu’il rattrape le gossip, mais son propre flush est lui aussi en retard.
  - en: alertmanager-1 has sent the same notification. That is a duplicate.
    fr: alertmanager-1 a envoyé la même notification. C’est un doublon.
  - en: It flushed before it read its peer's log entry. This is a race, not a rule. If it reads the entry first, it sends nothing.
    fr: Son flush a précédé la lecture de l’entrée de son pair. C’est une course, pas une règle. S’il lit l’entrée d’abord, il n’envoie rien.
  - en: Compare the three results with the votes. People call the duplicate a bug, but Alertmanager prefers it to a lost notification.
    fr: Comparez les trois résultats aux votes. On prend le doublon pour un bug, mais Alertmanager le préfère à une notification perdue.
  - en: The probe interval sets how often each Alertmanager checks on its peer.
    fr: L’intervalle des sondes fixe la fréquence à laquelle chaque Alertmanager vérifie son pair.
  - en: Probes detect the crash. Until then, position 1 waits for `--cluster.peer-timeout`, 15 seconds by default. Shorter is not always better, because a late log entry then causes a duplicate.
    fr: Les sondes détectent le plantage. D’ici là, la position 1 attend `--cluster.peer-timeout`, 15 secondes par défaut. Plus court n’est pas toujours mieux, car une entrée tardive cause alors un doublon.
  - en: "Make a crash cost less time"
    fr: "Réduire le retard après un plantage"
  - en: "After a crash, alertmanager-2 waited {{turn}} for its peer before it notified. Your team finds that too long. Cut that wait at least in half, and cause no duplicates.\n\nYou may change flags: {{do flag NODE NAME=VALUE}}. Then {{do restart NODE}}.\n\n{{do play goal}} to send an alert and crash alertmanager-1."
    fr: "Après un plantage, alertmanager-2 a attendu son pair pendant {{turn}} avant de notifier. Votre équipe trouve cela trop long. Réduisez cette attente au moins de moitié, sans provoquer de doublons.\n\nVous pouvez modifier des options : {{do flag NODE NAME=VALUE}}. Puis {{do restart NODE}}.\n\n{{do play goal}} pour envoyer une alerte et faire planter alertmanager-1."
  - en: "The peer timeout is the price of a crash that nobody has noticed yet."
    fr: "Le délai entre pairs est le prix d'un plantage que personne n'a encore remarqué."
  - en: "Play the test"
    fr: "Jouer le test"
  - en: "What the webhook receives"
    fr: "Ce que reçoit le webhook"
  - en: "alertmanager-2 notified {{elapsed}} after the crash."
    fr: "alertmanager-2 a notifié {{elapsed}} après le plantage."
  - en: "alertmanager-2 still waits too long for its peer. Remember that a changed flag needs a restart."
    fr: "alertmanager-2 attend encore trop longtemps son pair. N'oubliez pas qu'une option modifiée demande un redémarrage."
  - en: "A copy of your cluster survives failures"
    fr: "Une copie de votre cluster survit aux pannes"
  - en: "While both Alertmanagers run, each alert still arrives once."
    fr: "Tant que les deux Alertmanagers fonctionnent, chaque alerte arrive toujours une seule fois."
  - en: "The Alertmanager that waits is the one to change. Look for a flag whose value is {{turn}}."
    fr: "C'est l'Alertmanager qui attend qu'il faut modifier. Cherchez une option dont la valeur est {{turn}}."
  - en: "Lower `--cluster.peer-timeout` on alertmanager-2. Leave enough time for gossip, such as one second."
    fr: "Réduisez `--cluster.peer-timeout` sur alertmanager-2. Laissez assez de temps au gossip, par exemple une seconde."
  - en: "The peer always takes over, but a crash makes it wait its turn first."
    fr: "Le pair prend toujours le relais, mais après un plantage il attend d'abord son tour."
  - en: "After your repair"
    fr: "Après votre réparation"
