language: fr
made_by: model
texts:
  - en: A silence on the wrong side
    fr: Un silence du mauvais côté
  - en: Predict what a silence does while the cluster is split, and after that
    fr: Prédire ce que fait un silence pendant la coupure du cluster, puis après
  - en: Know what a silence does when its alert is resolved
    fr: Savoir ce que fait un silence quand son alerte est résolue
  - en: two minutes
    fr: deux minutes
  - en: both Alertmanagers see each other and are ready
    fr: les deux Alertmanagers se voient et sont prêts
  - en: prometheus-1 can scrape the app
    fr: prometheus-1 peut collecter l'app
  - en: alertmanager-1 has received the silence from its peer.
    fr: alertmanager-1 a reçu le silence de son pair.
  - en: Both Alertmanagers have noticed the split after {{elapsed}}.
    fr: Les deux Alertmanagers ont remarqué la coupure après {{elapsed}}.
  - en: The Alertmanagers still see each other. Cut the link between them in both directions.
    fr: Les Alertmanagers se voient encore. Coupez la liaison entre eux dans les deux sens.
  - en: Predict
    fr: Prédire
  - en: Which one notifies?
    fr: Lequel notifie ?
  - en: Which Alertmanager will notify the webhook?
    fr: Quel Alertmanager notifiera le webhook ?
  - en: Neither of them
    fr: Aucun des deux
  - en: Only alertmanager-1
    fr: Seulement alertmanager-1
  - en: Only alertmanager-2
    fr: Seulement alertmanager-2
  - en: Both of them
    fr: Les deux
  - en: Saved. Now try it.
    fr: Enregistré. Essayez maintenant.
  - en: What alertmanager-1 does
    fr: Ce que fait alertmanager-1
  - en: alertmanager-1 notified the webhook {{elapsed}} after the app stopped. It does not know about the silence.
    fr: alertmanager-1 a notifié le webhook {{elapsed}} après l'arrêt de l'app. Il ne connaît pas le silence.
  - en: alertmanager-1 has a silence for AppDown. {{do again}}, and create the silence on alertmanager-2 only.
    fr: alertmanager-1 a un silence pour AppDown. {{do again}} et créez le silence sur alertmanager-2 seulement.
  - en: alertmanager-1 sent no notification about the app.
    fr: alertmanager-1 n'a envoyé aucune notification sur l'app.
  - en: Only alertmanager-2 should have the silence.
    fr: Seul alertmanager-2 doit avoir le silence.
  - en: '{{do silence alertmanager-2 alertname=AppDown 2h}}. The matcher is `alertname="AppDown"`.'
    fr: '{{do silence alertmanager-2 alertname=AppDown 2h}}. Le critère est `alertname="AppDown"`.'
  - en: Restore the link
    fr: Rétablir la liaison
  - en: The silence is on one side, and the other side has already notified. {{do heal alertmanager-1 alertmanager-2}}. Watch the silences of both Alertmanagers, and the webhook.
    fr: Le silence est d'un côté, et l'autre a déjà notifié. {{do heal alertmanager-1 alertmanager-2}}. Observez les silences des deux Alertmanagers, et le webhook.
  - en: Once the link is back, the silence reaches the other side by itself.
    fr: Une fois le lien rétabli, le silence atteint l'autre côté de lui-même.
  - en: What alertmanager-1 learns
    fr: Ce qu'apprend alertmanager-1
  - en: alertmanager-1 received the silence {{elapsed}} after you restored the link. It has the same ID on both sides. On a real network it can arrive seconds later, because TCP waits before it tries again.
    fr: alertmanager-1 a reçu le silence {{elapsed}} après le rétablissement de la liaison. Il a le même ID des deux côtés. Sur un vrai réseau, il peut arriver quelques secondes plus tard, car TCP attend avant de réessayer.
  - en: alertmanager-1 has not received the silence. Restore the link in both directions.
    fr: alertmanager-1 n'a pas reçu le silence. Rétablissez la liaison dans les deux sens.
  - en: Whether “resolved” arrives now
    fr: Si « resolved » arrive maintenant
  - en: Whether “resolved” arrives
    fr: Si « resolved » arrive
  - en: Whether the webhook is notified again
    fr: Si le webhook est de nouveau notifié
  - en: The notification that was sent is neither repeated nor taken back.
    fr: La notification envoyée n'est ni répétée ni retirée.
  - en: The webhook received another notification.
    fr: Le webhook a reçu une autre notification.
  - en: Start the app again
    fr: Relancer l'app
  - en: "{{do start app}}. Watch the webhook for {{two_ticks}}. Does it learn that the app is back?"
    fr: "{{do start app}}. Observez le webhook pendant {{two_ticks}}. Apprend-il que l'app est revenue ?"
  - en: While the silence lasts, the webhook does not learn that the app is back.
    fr: Tant que dure le silence, le webhook n'apprend pas que l'app est revenue.
  - en: Nothing came. A silence also holds back the “resolved” notification.
    fr: Rien n'est arrivé. Un silence retient aussi la notification « resolved ».
  - en: The webhook received “resolved”, because the silence had already ended. {{do again}}, and leave the silence as it is.
    fr: Le webhook a reçu « resolved », car le silence était déjà terminé. {{do again}} et ne touchez pas au silence.
  - en: The webhook received “resolved”. {{do again}}, and only start app.
    fr: Le webhook a reçu « resolved ». {{do again}} et démarrez seulement app.
  - en: Expire the silence
    fr: Terminer le silence
  - en: |-
      Prometheus resends a resolved alert for 15 minutes, even when it has no firing alerts.

      1. End the silence on either Alertmanager: {{do expire NODE}}.
      2. Watch the webhook.
    fr: |-
      Prometheus renvoie une alerte résolue pendant 15 minutes, même s'il n'a aucune alerte active.

      1. Terminez le silence sur l'un des deux Alertmanagers : {{do expire NODE}}.
      2. Observez le webhook.
  - en: If the silence ends soon enough, “resolved” still arrives.
    fr: Si le silence finit assez tôt, « resolved » arrive quand même.
  - en: “Resolved” came {{elapsed}} after the silence ended. Prometheus resends a resolved alert for 15 minutes, so it was still in time.
    fr: « Resolved » est arrivé {{elapsed}} après la fin du silence. Prometheus renvoie une alerte résolue pendant 15 minutes, c'était donc encore à temps.
  - en: The app is stopped, so its alert is still firing. Start it.
    fr: L'app est arrêtée, son alerte est donc toujours active. Démarrez-la.
  - en: The open incident
    fr: L'incident ouvert
  - en: Imagine the next incident. The on-call engineer is notified. Then somebody silences the alert for two hours. The app is back after ten minutes. Prometheus resends a resolved alert for 15 minutes only.
    fr: Imaginez le prochain incident. L'astreinte est notifiée. Puis quelqu'un met l'alerte sous silence pour deux heures. L'app est de retour après dix minutes. Prometheus ne renvoie une alerte résolue que pendant 15 minutes.
  - en: If a silence lasts much longer than its alert, “resolved” never arrives.
    fr: Si un silence dure bien plus longtemps que son alerte, « resolved » n'arrive jamais.
  - en: Who closes it?
    fr: Qui le ferme ?
  - en: The incident is still shown as open. Who closes it?
    fr: L'incident est toujours affiché comme ouvert. Qui le ferme ?
  - en: The engineer, because no “resolved” ever arrives
    fr: La personne d'astreinte, car aucun « resolved » n'arrive
  - en: The “resolved” notification, once the silence ends
    fr: La notification « resolved », à la fin du silence
  - en: The Alertmanagers, when they compare their logs
    fr: Les Alertmanagers, en comparant leurs journaux
  - en: Prometheus resends a resolved alert for 15 minutes only. The silence lasts much longer.
    fr: Prometheus renvoie une alerte résolue pendant 15 minutes seulement. Le silence dure bien plus longtemps.
  - en: Their notification logs agree already. They do not send “resolved” because of that.
    fr: Leurs journaux des notifications concordent déjà. Ils n'envoient pas « resolved » pour autant.
  - en: Right. If you silence an alert after its notification was sent, close the incident yourself.
    fr: Exact. Si vous mettez sous silence une alerte déjà notifiée, fermez l'incident vous-même.
  - en: |-
      A silence that is created during a split exists on one side only, so the other side still notifies. When the link is restored, both sides have the silence.

      A silence also holds back “resolved”. If it ends more than 15 minutes after the alert has ended, “resolved” never arrives. Close such an incident yourself.
    fr: |-
      Un silence créé pendant une coupure n'existe que d'un côté, l'autre côté notifie donc toujours. Quand le lien est rétabli, les deux côtés ont le silence.

      Un silence retient aussi « resolved ». S'il finit plus de 15 minutes après la fin de l'alerte, « resolved » n'arrive jamais. Fermez vous-même un tel incident.
  - en: No Alertmanager is running, so nobody can notify. {{do again}}.
    fr: Aucun Alertmanager ne tourne, donc personne ne peut notifier. {{do again}}.
  - en: alertmanager-2 is not running, so its silence makes no difference. {{do again}}.
    fr: alertmanager-2 ne tourne pas, donc son silence ne change rien. {{do again}}.
  - en: alertmanager-2 has the alert, too
    fr: alertmanager-2 a aussi l'alerte
  - en: prometheus-1 sends its alerts to both Alertmanagers.
    fr: prometheus-1 envoie ses alertes aux deux Alertmanagers.
  - en: alertmanager-2 has not received the alert. {{do again}}, and check that its link to prometheus-1 is not cut.
    fr: alertmanager-2 n'a pas reçu l'alerte. {{do again}} et vérifiez que sa liaison avec prometheus-1 n'est pas coupée.
  - en: What alertmanager-2 does
    fr: Ce que fait alertmanager-2
  - en: alertmanager-2 sent nothing, because it has the silence. The silence could not cross the cut link, so it does not hold back alertmanager-1.
    fr: alertmanager-2 n'a rien envoyé, car il a le silence. Le silence n'a pas pu franchir le lien coupé, il ne retient donc pas alertmanager-1.
  - en: “Resolved” came too late, because the app was stopped. {{do again}} and leave the app running.
    fr: « Resolved » est arrivé trop tard, car l'application était arrêtée. {{do again}} et laissez tourner l'application.
  - en: No “resolved” notification came. It comes only if all silences for AppDown end within 15 minutes after the alert. {{do again}}.
    fr: Aucune notification « resolved » n'est arrivée. Elle n'arrive que si tous les silences pour AppDown finissent dans les 15 minutes après l'alerte. {{do again}}.
  - en: alertmanager-1 has not received the alert. {{do again}}. If its link to prometheus-1 is cut, restore it before you stop app.
    fr: alertmanager-1 n'a pas reçu l'alerte. {{do again}}. Si sa liaison avec prometheus-1 est coupée, rétablissez-la avant d'arrêter app.
  - en: The app is running again, but the next step needs it stopped. {{do again}}, and only restore the link.
    fr: L'app fonctionne de nouveau, mais l'étape suivante exige qu'elle soit arrêtée. {{do again}} et rétablissez seulement la liaison.
  - en: The app is not running, so its alert is not resolved. Start it, and leave it running.
    fr: L'app ne tourne pas, son alerte n'est donc pas résolue. Démarrez-la et laissez-la tourner.
  - en: Gossip uses the link between the two Alertmanagers. {{do faults}} to see how to cut it.
    fr: Le gossip passe par la liaison entre les deux Alertmanagers. {{do faults}} pour voir comment la couper.
  - en: Stop the app
    fr: Arrêter l'application
  - en: Create a silence during a split
    fr: Créer un silence pendant une coupure
  - en: |-
      The network between the Alertmanagers fails, just as you begin to work on the app.

      1. {{do partition alertmanager-1 alertmanager-2}}. The lab pauses.
      2. Silence `alertname="AppDown"` on one side: {{do silence alertmanager-2 alertname=AppDown 2h}}.
      3. {{do continue}}, and watch the link.
    fr: |-
      Le réseau entre les Alertmanagers tombe, juste quand vous commencez à travailler sur l'application.

      1. {{do partition alertmanager-1 alertmanager-2}}. Le lab se met en pause.
      2. Mettez `alertname="AppDown"` sous silence d'un côté : {{do silence alertmanager-2 alertname=AppDown 2h}}.
      3. {{do continue}}, et observez le lien.
  - en: The cut drops only packets. alertmanager-2 keeps the silence, but cannot share it.
    fr: Seuls des paquets sont perdus. alertmanager-2 garde le silence créé, mais ne peut pas le partager.
  - en: The link is cut, and neither Alertmanager has noticed yet. Create the silence on alertmanager-2 now, then {{do continue}}.
    fr: Le lien est coupé, et aucun Alertmanager ne l'a encore remarqué. Créez maintenant le silence sur alertmanager-2, puis {{do continue}}.
  - en: Where the silence arrives
    fr: Où le silence arrive
  - en: Only alertmanager-2 has the silence. The cut drops the gossip packets that would copy it.
    fr: Seul alertmanager-2 a le silence. La coupure rejette les paquets de gossip qui le copieraient.
  - en: Both Alertmanagers have a silence for AppDown. {{do again}}, and cut the link before you create it.
    fr: Les deux Alertmanagers ont un silence pour AppDown. {{do again}} et coupez le lien avant de le créer.
  - en: alertmanager-2 has a silence, but it does not match the alert about app. Create one for alertname="AppDown".
    fr: alertmanager-2 a un silence, mais il ne correspond pas à l'alerte sur app. Créez-en un pour alertname="AppDown".
  - en: The Alertmanagers notice the split
    fr: Les Alertmanagers remarquent la coupure
  - en: The link is still cut, and only **alertmanager-2** has the silence. Next, the app goes down. Both Alertmanagers receive the alert from **prometheus-1**.
    fr: Le lien est toujours coupé, et seul **alertmanager-2** a le silence. Ensuite, l'application tombe en panne. Les deux Alertmanagers reçoivent l'alerte de **prometheus-1**.
  - en: "{{do stop app}}. Watch both Alertmanagers and **webhook**."
    fr: "{{do stop app}}. Observez les deux Alertmanagers et **webhook**."
  - en: A silence works only on the Alertmanagers that have it.
    fr: Un silence n'agit que sur les Alertmanagers qui l'ont.
  - en: alertmanager-1 has a silence for AppDown, too. {{do again}}, and only stop the app.
    fr: alertmanager-1 a lui aussi un silence pour AppDown. {{do again}} et n'arrêtez que l'application.
  - en: alertmanager-2 has no active silence for AppDown. {{do again}}, and leave the silence as it is.
    fr: alertmanager-2 n'a pas de silence actif pour AppDown. {{do again}} et laissez le silence tel quel.
  - en: alertmanager-2 notified, or did not have the silence all the time. {{do again}}, and only stop the app.
    fr: alertmanager-2 a notifié, ou n'a pas eu le silence tout le temps. {{do again}} et n'arrêtez que l'application.
  - en: "Compare two times: when Prometheus stops sending “resolved”, and when the silence ends."
    fr: "Comparez deux moments : quand Prometheus cesse d'envoyer « resolved », et quand le silence se termine."
  - en: A silence for AppDown is still active. Expire it.
    fr: Un silence pour AppDown est encore actif. Faites-le expirer.
  - en: A silence works only where it has arrived, and it holds back “resolved”, too.
    fr: Un silence n'agit que là où il est arrivé, et il retient aussi « resolved ».
  - en: The app is about to fail, and both Alertmanagers will receive its alert.
    fr: L'application va tomber, et les deux Alertmanagers recevront son alerte.
  - en: Suppose that an alert is silenced for two hours, and the app is back after ten minutes.
    fr: Supposons qu'une alerte soit mise en silence pour deux heures, et que l'application revienne après dix minutes.
  - en: The same alert is `active` on alertmanager-1 and `suppressed` on alertmanager-2. Only that one has the silence.
    fr: La même alerte est `active` sur alertmanager-1 et `suppressed` sur alertmanager-2. Seul ce dernier a le silence.
  - en: "You silenced the alert.\nThe phone rings anyway."
    fr: "Vous avez créé un silence.\nLe téléphone sonne quand même."
  - en: Why did the silence not work?
    fr: Pourquoi le silence n’a-t-il pas agi ?
  - en: Ask who has been paged during planned work. People suspect a typo in the matcher, but here it is correct.
    fr: Demandez qui a déjà été alerté pendant une maintenance. On soupçonne une faute dans le matcher, mais ici il est correct.
  - en: Two Alertmanagers name each other as peers, on port 9094.
    fr: Deux Alertmanagers se désignent comme pairs, sur le port 9094.
  - en: Silences travel between these ports by gossip. Many imagine a shared database, but each Alertmanager has its own copy.
    fr: Les silences passent par gossip entre ces ports. Beaucoup imaginent une base commune, mais chaque Alertmanager a sa propre copie.
  - en: Before planned work, check the silence on every Alertmanager. Letting it run out seems harmless, but can leave an incident open.
    fr: Avant une maintenance, vérifiez le silence sur chaque Alertmanager. Le laisser expirer paraît anodin, mais peut laisser un incident ouvert.
  - en: We will cut their link, and then silence AppDown on alertmanager-2.
    fr: Nous allons couper leur lien, puis créer un silence pour AppDown sur alertmanager-2.
  - en: Ask whether the request will fail. People expect an error, but Alertmanager does not wait for its peers.
    fr: Demandez si la requête échouera. On attend une erreur, mais Alertmanager n’attend pas ses pairs.
  - en: Only alertmanager-2 has the silence. It could not cross the cut link.
    fr: Seul alertmanager-2 a le silence. Il n’a pas pu franchir le lien coupé.
  - en: Its web page shows the silence as active. People take that for the state of the whole cluster.
    fr: Sa page web affiche le silence comme actif. On prend cela pour l’état de tout le cluster.
  - en: "Only alertmanager-2 has the silence.\nIs that enough?"
    fr: "Seul alertmanager-2 a le silence.\nEst-ce suffisant ?"
  - en: Let the room vote. Some say neither, because they take a silence for a veto.
    fr: Faites voter la salle. Certains disent aucun, car ils prennent un silence pour un veto.
  - en: We will stop the app for our planned work.
    fr: Nous allons arrêter l’app pour notre maintenance.
  - en: Many think that a silence keeps the rule from firing. Prometheus knows nothing about silences.
    fr: Beaucoup croient qu’un silence empêche la règle de se déclencher. Prometheus ignore tout des silences.
  - en: The alert fires, and both Alertmanagers have it.
    fr: L’alerte se déclenche, et les deux Alertmanagers l’ont.
  - en: A silence does not refuse an alert. Each Alertmanager checks its own silences before it notifies.
    fr: Un silence ne refuse pas une alerte. Chaque Alertmanager consulte ses propres silences avant de notifier.
  - en: The alert is silenced on alertmanager-2, but alertmanager-1 has notified.
    fr: L’alerte est sous silence sur alertmanager-2, mais alertmanager-1 a notifié.
  - en: Somebody will say that we chose the wrong Alertmanager. With the silence on alertmanager-1, the other one would have notified.
    fr: Quelqu’un dira que nous avons choisi le mauvais Alertmanager. Avec le silence sur alertmanager-1, l’autre aurait notifié.
  - en: We will restore the link.
    fr: Nous allons rétablir le lien.
  - en: Ask which side wins. Some fear that the side without the silence deletes it.
    fr: Demandez quel côté l’emporte. Certains craignent que le côté sans silence le supprime.
  - en: The peers merge their silences. That does not take back the notification, so the incident stays open.
    fr: Les pairs fusionnent leurs silences. Cela ne retire pas la notification, donc l’incident reste ouvert.
  - en: Both now silence the alert. We will start the app again.
    fr: L’alerte est sous silence des deux côtés. Nous allons relancer l’app.
  - en: Ask whether “resolved” will arrive. Most people say yes, because “firing” did.
    fr: Demandez si « resolved » arrivera. La plupart disent oui, puisque « firing » est arrivé.
  - en: A silence holds back “resolved”, too. People blame the split, but a healthy cluster does the same.
    fr: Un silence retient aussi « resolved ». On accuse la coupure, mais un cluster sain fait de même.
  - en: We will end the silence on alertmanager-1.
    fr: Nous allons mettre fin au silence sur alertmanager-1.
  - en: We created it on the other one. A silence does not belong to one Alertmanager, so any peer can end it.
    fr: Nous l’avons créé sur l’autre. Un silence n’appartient à aucun Alertmanager, donc tout pair peut y mettre fin.
  - en: "“Resolved” was silenced at first. It arrives only now, long after the app started."
    fr: "« Resolved » était d’abord sous silence. Il n’arrive que maintenant, bien après le démarrage de l’app."
  - en: It looks as if Alertmanager had queued the notification. In fact, Prometheus resends a resolved alert for 15 minutes.
    fr: On dirait qu’Alertmanager a gardé la notification en attente. En fait, Prometheus renvoie une alerte résolue pendant 15 minutes.
  - en: What if the silence lasts longer?
    fr: Et si le silence dure plus longtemps ?
  - en: Let the room vote. After the last timeline, most people expect “resolved” when the silence ends.
    fr: Faites voter la salle. Après la dernière frise, la plupart attendent « resolved » à la fin du silence.
  - en: Prometheus resends “resolved” for only 15 minutes.
    fr: Prometheus ne renvoie « resolved » que pendant 15 minutes.
  - en: After two hours, nothing is left to send. People check `send_resolved`, but that setting cannot help.
    fr: Après deux heures, il ne reste rien à envoyer. On vérifie `send_resolved`, mais ce réglage n’y peut rien.
  - en: A silence hides other alerts than AppDown, too. Expire it, and silence only alertname="AppDown".
    fr: Un silence cache aussi d'autres alertes que AppDown. Terminez-le et ne mettez sous silence que alertname="AppDown".
