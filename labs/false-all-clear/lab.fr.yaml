language: fr
made_by: model
texts:
  - en: Restart Prometheus during an outage
    fr: Redémarrer Prometheus pendant une panne
  - en: Explain what a restart of Prometheus does to a firing alert
    fr: Expliquer l'effet d'un redémarrage de Prometheus sur une alerte firing
  - en: See what a second Prometheus changes
    fr: Voir ce que change un second Prometheus
  - en: a minute
    fr: une minute
  - en: both Alertmanagers see each other and are ready
    fr: les deux Alertmanagers se voient et sont prêts
  - en: prometheus-1 can scrape the app
    fr: prometheus-1 peut collecter l'app
  - en: This exercise is about Prometheus. Keep both Alertmanagers running and connected.
    fr: Cet exercice porte sur Prometheus. Laissez les deux Alertmanagers en marche et reliés entre eux.
  - en: prometheus-1 has started again. Watch its alert and the webhook.
    fr: prometheus-1 a redémarré. Observez son alerte et le webhook.
  - en: The webhook receives “resolved”, but the app is still down.
    fr: Le webhook reçoit « resolved », mais l'app est toujours arrêtée.
  - en: Stop the app
    fr: Arrêter l'app
  - en: "**prometheus-2** is switched off for now. {{do stop app}}, and wait for the notification. The alert fires after the app has been down for {{hold}}."
    fr: Pour l'instant, **prometheus-2** est éteint. {{do stop app}} et attendez la notification. L'alerte se déclenche quand l'app est arrêtée depuis {{hold}}.
  - en: The webhook receives “firing”
    fr: Le webhook reçoit « firing »
  - en: The notification came {{elapsed}} after the app stopped.
    fr: La notification est arrivée {{elapsed}} après l'arrêt de l'app.
  - en: The app is running again. Stop it, and leave it stopped.
    fr: L'app fonctionne de nouveau. Arrêtez-la et laissez-la arrêtée.
  - en: No notification came in time. {{do again}}.
    fr: Aucune notification n'est arrivée à temps. {{do again}}.
  - en: Predict
    fr: Prédire
  - en: |-
      The app is still down. Next, you restart **prometheus-1**, for example to update it.

      - The alert fires after the app has been down for {{hold}}.
      - Alertmanager treats an alert as resolved {{life}} after it last received it.
    fr: |-
      L'app est toujours arrêtée. Ensuite, vous redémarrez **prometheus-1**, par exemple pour une mise à jour.

      - L'alerte se déclenche quand l'app est arrêtée depuis {{hold}}.
      - Alertmanager considère une alerte comme résolue {{life}} après sa dernière réception.
  - en: What the webhook receives
    fr: Ce que reçoit le webhook
  - en: What will the webhook receive after the restart?
    fr: Que recevra le webhook après le redémarrage ?
  - en: Nothing
    fr: Rien
  - en: “Firing” once more
    fr: « Firing » une fois de plus
  - en: “Resolved”, and later “firing” again
    fr: « Resolved », puis de nouveau « firing »
  - en: Saved. Now try it.
    fr: Enregistré. Essayez maintenant.
  - en: Restart prometheus-1
    fr: Redémarrer prometheus-1
  - en: "{{do restart prometheus-1}}. Leave the app stopped, and watch the webhook."
    fr: "{{do restart prometheus-1}}. Laissez l'app arrêtée et observez le webhook."
  - en: The webhook, soon after the restart
    fr: Le webhook, peu après le redémarrage
  - en: “Resolved” came {{elapsed}} after the start, although the app is down.
    fr: « Resolved » est arrivé {{elapsed}} après le démarrage, alors que l'app est arrêtée.
  - en: The app is running again, so “resolved” would be true. {{do again}}, and leave the app stopped.
    fr: L'app fonctionne de nouveau, « resolved » serait donc vrai. {{do again}} et laissez l'app arrêtée.
  - en: prometheus-2 is running and keeps sending the alert. {{do again}}, stop prometheus-2, and then restart prometheus-1.
    fr: prometheus-2 fonctionne et continue d'envoyer l'alerte. {{do again}}, arrêtez prometheus-2, puis redémarrez prometheus-1.
  - en: No “resolved” came in time after the start. {{do again}}, then {{do restart prometheus-1}}.
    fr: Aucun « resolved » n'est arrivé à temps après le démarrage. {{do again}}, puis {{do restart prometheus-1}}.
  - en: The webhook, a while later
    fr: Le webhook, un peu plus tard
  - en: “Firing” came again {{elapsed}} after the start. For a while the restarted Prometheus had not sent the alert, so it had counted as resolved.
    fr: « Firing » est revenu {{elapsed}} après le démarrage. Pendant un moment, le Prometheus redémarré n'avait pas envoyé l'alerte, elle passait donc pour résolue.
  - en: After the start, the webhook did not receive “resolved” and then “firing”.
    fr: Après le démarrage, le webhook n'a pas reçu « resolved » puis « firing ».
  - en: Find the cause
    fr: Trouver la cause
  - en: The app was down all the time, and the restart took only a moment. Still, the webhook received “resolved”.
    fr: L'app était arrêtée tout ce temps, et le redémarrage n'a duré qu'un instant. Pourtant, le webhook a reçu « resolved ».
  - en: The cause
    fr: La cause
  - en: Why did Alertmanager treat the alert as resolved?
    fr: Pourquoi Alertmanager a-t-il considéré l'alerte comme résolue ?
  - en: The alert was pending for longer than Alertmanager waits
    fr: L'alerte est restée « pending » plus longtemps qu'Alertmanager n'attend
  - en: The first scrape after the restart came too late
    fr: La première collecte après le redémarrage est venue trop tard
  - en: The Alertmanagers did not tell each other about the alert
    fr: Les Alertmanagers ne se sont pas parlé de l'alerte
  - en: The first scrape came within seconds. What was the state of the alert after it?
    fr: La première collecte est venue en quelques secondes. Dans quel état était l'alerte ensuite ?
  - en: Alertmanagers do not exchange alerts. Each gets them from Prometheus.
    fr: Les Alertmanagers n'échangent pas d'alertes. Chacun les reçoit de Prometheus.
  - en: Right. Prometheus does not send pending alerts. If a firing alert is not sent again in time (4 minutes by default), Alertmanager treats it as resolved.
    fr: Exact. Prometheus n'envoie pas les alertes « pending ». Si une alerte « firing » n'est pas renvoyée à temps (4 minutes par défaut), Alertmanager la considère comme résolue.
  - en: 'Prometheus resends a firing alert every {{resend}}. Alertmanager waits four times as long, which is {{life}}. Compare this with the `for` of the rule: {{hold}}.'
    fr: 'Prometheus renvoie une alerte « firing » toutes les {{resend}}. Alertmanager attend quatre fois plus, soit {{life}}. Comparez avec le `for` de la règle : {{hold}}.'
  - en: Start the second server
    fr: Démarrer le second serveur
  - en: "{{do start prometheus-2}}, and wait until its alert is firing, too."
    fr: "{{do start prometheus-2}} et attendez que son alerte se déclenche aussi."
  - en: Its alert is firing
    fr: Son alerte est « firing »
  - en: The alert of prometheus-2 fired after {{elapsed}}. It has the same labels, so it is the same alert for the Alertmanagers.
    fr: L'alerte de prometheus-2 s'est déclenchée après {{elapsed}}. Elle a les mêmes labels, c'est donc la même alerte pour les Alertmanagers.
  - en: The app is running again. Stop it, wait for the notification, and restart prometheus-2.
    fr: L'app fonctionne de nouveau. Arrêtez-la, attendez la notification et redémarrez prometheus-2.
  - en: The alert of prometheus-2 is not firing yet.
    fr: L'alerte de prometheus-2 n'est pas encore « firing ».
  - en: Restart prometheus-1 again
    fr: Redémarrer encore prometheus-1
  - en: "{{do restart prometheus-1}} once more. **prometheus-2** keeps running this time. Watch the webhook."
    fr: "{{do restart prometheus-1}} encore une fois. Cette fois, **prometheus-2** reste en marche. Observez le webhook."
  - en: Nothing came, because prometheus-2 kept sending the alert.
    fr: Rien n'est arrivé, car prometheus-2 a continué d'envoyer l'alerte.
  - en: prometheus-2 is stopped. Start it, wait until its alert is firing, and restart prometheus-1 again.
    fr: prometheus-2 est arrêté. Démarrez-le, attendez que son alerte se déclenche et redémarrez encore prometheus-1.
  - en: The app is running, so there is no alert. Stop it, wait until both servers have noticed, and restart prometheus-1 again.
    fr: L'app fonctionne, il n'y a donc pas d'alerte. Arrêtez-la, attendez que les deux serveurs l'aient remarqué et redémarrez encore prometheus-1.
  - en: No Alertmanager is running, so nobody can notify. {{do again}}.
    fr: Aucun Alertmanager ne tourne, donc personne ne peut notifier. {{do again}}.
  - en: prometheus-1 is not running. Start it, and leave it running.
    fr: prometheus-1 ne tourne pas. Démarrez-le et laissez-le tourner.
  - en: A notification arrived. Restart prometheus-1 again while the alert of prometheus-2 is firing.
    fr: Une notification est arrivée. Redémarrez prometheus-1 pendant que l'alerte de prometheus-2 est firing.
  - en: The alert of prometheus-2 was not firing all the time. Restart prometheus-1 again while it is firing.
    fr: L'alerte de prometheus-2 n'était pas firing tout le temps. Redémarrez prometheus-1 pendant qu'elle l'est.
  - en: |-
      Restarting a single Prometheus can cause a false “resolved”. A second Prometheus prevents it. Restart one server after the other. In between, wait until the alerts of the first one fire again.

      With the default settings, this affects alerts with a `for` from about 3 to 9 minutes. From 10 minutes on, Prometheus restores the state of the alert. Before Prometheus 3.11, that fails for a rule with a template in its labels.
    fr: |-
      Redémarrer un Prometheus seul peut provoquer un faux « resolved ». Un second Prometheus l'évite. Redémarrez les serveurs l'un après l'autre. Entre les deux, attendez que les alertes du premier se redéclenchent.

      Avec les valeurs par défaut, cela touche les alertes avec un `for` d'environ 3 à 9 minutes. À partir de 10 minutes, Prometheus rétablit l'état de l'alerte. Avant Prometheus 3.11, cela échoue pour une règle qui a un modèle dans ses labels.
  - en: An alert fires only after the “for” of its rule has passed.
    fr: Une alerte ne se déclenche qu'une fois le « for » de sa règle écoulé.
  - en: Restarting your only Prometheus can cause a false “resolved”.
    fr: Redémarrer votre seul Prometheus peut provoquer un faux « resolved ».
  - en: The restart made the alert pending again, so it expired in Alertmanager.
    fr: Le redémarrage a remis l'alerte en « pending », elle a donc expiré dans Alertmanager.
  - en: Two servers can send the same alert. Alertmanager counts it once.
    fr: Deux serveurs peuvent envoyer la même alerte. Alertmanager la compte une fois.
  - en: With two servers, one keeps the alert firing while the other restarts.
    fr: Avec deux serveurs, l'un garde l'alerte active pendant que l'autre redémarre.
  - en: A restart of the only Prometheus can end an alert falsely. A second server prevents that.
    fr: Le redémarrage du seul Prometheus peut clore une alerte à tort. Un second serveur l'empêche.
  - en: prometheus-1 will restart. Its rule waits {{hold}}, and Alertmanager keeps an alert for {{life}}.
    fr: prometheus-1 va redémarrer. Sa règle attend {{hold}}, et Alertmanager garde une alerte {{life}}.
  - en: This counts how often prometheus-1 began the alert's waiting time again. It is `"1"` after one restart, although the app was down all the time.
    fr: Cela compte combien de fois prometheus-1 a recommencé l'attente de l'alerte. C'est `"1"` après un redémarrage, alors que l'app est restée arrêtée.
  - en: "Your phone says “resolved”.\nThe shop is still down."
    fr: "Votre téléphone dit « resolved ».\nLa boutique est toujours en panne."
  - en: What ended the alert?
    fr: Qu’est-ce qui a mis fin à l’alerte ?
  - en: Ask who would go back to sleep. Most people take “resolved” as proof of a recovery.
    fr: Demandez qui se rendormirait. La plupart voient dans « resolved » la preuve d’un rétablissement.
  - en: This rule fires after the app has been down for {{hold}}.
    fr: Cette règle se déclenche après {{hold}} de panne de l’app.
  - en: Until then, the alert is pending. Many think that `for` looks at stored samples, but it is a timer in memory.
    fr: D’ici là, l’alerte est pending. Beaucoup croient que `for` lit les échantillons enregistrés, mais c’est un minuteur en mémoire.
  - en: An alert that Prometheus stops sending counts as resolved.
    fr: Une alerte que Prometheus n’envoie plus compte comme résolue.
  - en: This is not caused by the lab's short times. With the defaults, it affects a `for` of about 3 to 9 minutes.
    fr: Les durées courtes du lab n’y sont pour rien. Par défaut, cela touche un `for` d’environ 3 à 9 minutes.
  - en: Only one Prometheus is running. We will stop the app.
    fr: Un seul Prometheus tourne. Nous allons arrêter l’app.
  - en: The app stays down until the end. Two Alertmanagers look safe, but both depend on this one Prometheus.
    fr: L’app reste arrêtée jusqu’à la fin. Deux Alertmanagers rassurent, mais tous deux dépendent de ce seul Prometheus.
  - en: The alert fires, and the webhook is notified.
    fr: L’alerte se déclenche, et le webhook est notifié.
  - en: Many think that Prometheus sends an alert once. It keeps resending it, and each copy is valid for {{life}}.
    fr: Beaucoup croient que Prometheus n’envoie une alerte qu’une fois. Il la renvoie sans cesse, et chaque copie vaut {{life}}.
  - en: What if Prometheus restarts now?
    fr: Et si Prometheus redémarrait maintenant ?
  - en: Let the room vote. Most people expect nothing, because the restart is so short.
    fr: Faites voter la salle. La plupart n’attendent rien, car le redémarrage est très bref.
  - en: We will restart prometheus-1. The app stays down.
    fr: Nous allons redémarrer prometheus-1. L’app reste arrêtée.
  - en: An update or a moved pod does this. A reload is different, because it keeps the state of alerts.
    fr: Une mise à jour ou un pod déplacé suffit. Un rechargement est différent, car il garde l’état des alertes.
  - en: prometheus-1 is back, but its alert is only pending.
    fr: prometheus-1 est de retour, mais son alerte n’est que pending.
  - en: Prometheus does not send pending alerts. Many expect it to restore the state, but by default that needs a `for` of at least 10 minutes.
    fr: Prometheus n’envoie pas les alertes pending. Beaucoup pensent qu’il restaure l’état, mais il faut par défaut un `for` d’au moins 10 minutes.
  - en: The alert has expired in Alertmanager. People suspect that Prometheus sent “resolved”, but it sent nothing.
    fr: L’alerte a expiré dans Alertmanager. On soupçonne Prometheus d’avoir envoyé « resolved », mais il n’a rien envoyé.
  - en: The alert fires again, and “firing” follows “resolved”.
    fr: L’alerte se redéclenche, et « firing » suit « resolved ».
  - en: Return to the vote. On call, this looks like a flapping app, although the app never came back.
    fr: Revenez au vote. En astreinte, on croit à une app instable, alors qu’elle n’est jamais revenue.
  - en: The restart made the alert pending again. The false “resolved” came during that wait.
    fr: Le redémarrage a remis l’alerte en pending. Le faux « resolved » est arrivé pendant cette attente.
  - en: The rule waits {{hold}}, but the last copy was valid for only {{life}}. A longer `resolve_timeout` does not help, because Prometheus sets the end time.
    fr: La règle attend {{hold}}, mais la dernière copie ne valait que {{life}}. Allonger `resolve_timeout` n’aide pas, car Prometheus fixe l’heure de fin.
  - en: As the repair, we will start prometheus-2.
    fr: Pour réparer, nous allons démarrer prometheus-2.
  - en: It has the same files. It does not protect us at once, because its own alert is pending first.
    fr: Il a les mêmes fichiers. Il ne nous protège pas tout de suite, car son alerte est d’abord pending.
  - en: Now the alert fires on both servers. We will restart prometheus-1 again.
    fr: L’alerte est firing sur les deux serveurs. Nous allons redémarrer prometheus-1 à nouveau.
  - en: People fear a duplicate from the second server. The labels are equal, so Alertmanager sees one alert.
    fr: On craint un doublon du second serveur. Les labels sont identiques, donc Alertmanager voit une seule alerte.
  - en: The alert is pending on prometheus-1, but still firing on prometheus-2.
    fr: L’alerte est pending sur prometheus-1, mais toujours firing sur prometheus-2.
  - en: Each copy from prometheus-2 extends the alert. This is no failover, because prometheus-2 knows nothing of the restart.
    fr: Chaque copie de prometheus-2 prolonge l’alerte. Ce n’est pas un basculement, car prometheus-2 ignore le redémarrage.
  - en: This time, the webhook receives no “resolved”.
    fr: Cette fois, le webhook ne reçoit pas de « resolved ».
  - en: Only now may prometheus-2 restart. Many rollouts wait just for readiness, which comes while the alert is still pending.
    fr: C’est seulement maintenant que prometheus-2 peut redémarrer. Beaucoup de déploiements attendent juste que le serveur soit prêt, alors que l’alerte est encore pending.
  - en: "Between their restarts, wait for the longest “for” below 10 minutes."
    fr: "Entre leurs redémarrages, attendez le plus long « for » inférieur à 10 minutes."
  - en: "Restart without a false “resolved”"
    fr: "Redémarrer sans faux « resolved »"
  - en: "The app is still down, and **prometheus-1** will be restarted again. This time, the Alertmanagers must keep the alert firing, so that the webhook receives nothing.\n\nYou may start servers, and change their files and flags. {{do play goal}} to wait a little and then restart prometheus-1."
    fr: "L'app est toujours en panne, et **prometheus-1** va de nouveau redémarrer. Cette fois, les Alertmanagers doivent garder l'alerte déclenchée, pour que le webhook ne reçoive rien.\n\nVous pouvez démarrer des serveurs, et modifier leurs fichiers et leurs options. {{do play goal}} pour attendre un peu, puis redémarrer prometheus-1."
  - en: "An alert survives a restart if it arrives again before it expires."
    fr: "Une alerte survit à un redémarrage si elle arrive de nouveau avant d'expirer."
  - en: "Play the test"
    fr: "Jouer le test"
  - en: "**You started the second server.** It kept sending the same alert while prometheus-1 began again."
    fr: "**Vous avez démarré le second serveur.** Il a continué d'envoyer la même alerte pendant que prometheus-1 repartait de zéro."
  - en: "**You changed the times.** The alert fired again before the Alertmanagers let it expire."
    fr: "**Vous avez modifié les durées.** L'alerte s'est redéclenchée avant que les Alertmanagers ne la laissent expirer."
  - en: "Nothing came. The alert kept firing in both Alertmanagers."
    fr: "Rien n'est arrivé. L'alerte est restée déclenchée dans les deux Alertmanagers."
  - en: "The alert expired in the Alertmanagers, because no server sent it again in time."
    fr: "L'alerte a expiré dans les Alertmanagers, car aucun serveur ne l'a renvoyée à temps."
  - en: "After a restart, prometheus-1 needs {{hold}} until the alert fires again. Who could send it meanwhile?"
    fr: "Après un redémarrage, il faut {{hold}} à prometheus-1 pour que l'alerte se redéclenche. Qui pourrait l'envoyer entre-temps ?"
  - en: "In both runs, the app is down, and prometheus-1 restarts."
    fr: "Dans les deux cas, l'app est en panne, et prometheus-1 redémarre."
  - en: "Before"
    fr: "Avant"
  - en: "After your repair"
    fr: "Après votre réparation"
