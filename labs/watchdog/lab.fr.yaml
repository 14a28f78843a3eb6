language: fr
made_by: model
texts:
  - en: A heartbeat for your monitoring
    fr: Un signal de vie pour votre supervision
  - en: Build a dead man's switch from one rule and one route
    fr: Construire un dispositif d'homme mort avec une règle et une route
  - en: Know how long it takes to notice that the monitoring has failed
    fr: Savoir combien de temps il faut pour remarquer que la supervision est en panne
  - en: both Alertmanagers are ready
    fr: les deux Alertmanagers soient prêts
  - en: both Alertmanagers have the alert Watchdog
    fr: les deux Alertmanagers aient l'alerte Watchdog
  - en: A heartbeat has arrived. So a Prometheus evaluates its rules, and an Alertmanager can notify.
    fr: Un signal de vie est arrivé. Un Prometheus évalue donc ses règles, et un Alertmanager peut notifier.
  - en: The webhook has received “resolved” instead of a heartbeat.
    fr: Le webhook a reçu « resolved » au lieu d'un signal de vie.
  - en: Count the heartbeats
    fr: Compter les signaux de vie
  - en: |-
      The rule `vector(1)` is always true, so its alert *Watchdog* fires all the time. The webhook receives a notification about it every {{beat}}. That is the heartbeat of your monitoring.

      Change nothing, and wait for three heartbeats.
    fr: |-
      La règle `vector(1)` est toujours vraie, son alerte *Watchdog* est donc firing en permanence. Le webhook reçoit une notification à son sujet toutes les {{beat}}. C'est le signal de vie de votre supervision.

      Ne changez rien et attendez trois signaux.
  - en: One heartbeat every {{beat}}
    fr: Un signal de vie toutes les {{beat}}
  - en: Three heartbeats have arrived, each {{elapsed}} after the one before.
    fr: Trois signaux sont arrivés, chacun {{elapsed}} après le précédent.
  - en: The interval is set in `config.yml`. Click an Alertmanager and open *Configuration*.
    fr: L'intervalle est réglé dans `config.yml`. Cliquez sur un Alertmanager et ouvrez *Configuration*.
  - en: Predict
    fr: Prédire
  - en: |-
      In a moment you will stop both Prometheus servers. When does the heartbeat end?

      - Prometheus sends a firing alert again every {{resend}}. This is the *resend delay*.
      - Alertmanager keeps the alert firing for {{life}} after it last arrived. That is four resend delays.
      - Then it sends “resolved” in place of the next heartbeat. One is due every {{beat}}.
    fr: |-
      Vous allez bientôt arrêter les deux serveurs Prometheus. Quand le signal de vie s'arrête-t-il ?

      - Prometheus renvoie une alerte firing toutes les {{resend}}. C'est le *délai de renvoi*.
      - Alertmanager garde l'alerte firing pendant {{life}} après sa dernière arrivée. Cela fait quatre délais de renvoi.
      - Il envoie ensuite « resolved » à la place du prochain signal de vie. Un signal est dû toutes les {{beat}}.
  - en: The end of the heartbeat
    fr: La fin du signal de vie
  - en: Seconds from the second stop to the “resolved” notification
    fr: Secondes entre le second arrêt et la notification « resolved »
  - en: Noted.
    fr: Noté.
  - en: Stop one Prometheus
    fr: Arrêter un Prometheus
  - en: Click **prometheus-1**, then **Stop**. Does the heartbeat change?
    fr: Cliquez sur **prometheus-1**, puis sur **Arrêter**. Le signal de vie change-t-il ?
  - en: What the webhook receives
    fr: Ce que reçoit le webhook
  - en: The heartbeat continues. The other Prometheus has the same rule, so one is enough.
    fr: Le signal de vie continue. L'autre Prometheus a la même règle, un seul suffit donc.
  - en: You stopped both Prometheus servers. Press “Try this step again” and stop only one.
    fr: Vous avez arrêté les deux serveurs Prometheus. Cliquez sur « Recommencer cette étape » et n'en arrêtez qu'un.
  - en: Stop the other Prometheus
    fr: Arrêter l'autre Prometheus
  - en: Click the other Prometheus, then **Stop**. Watch what the webhook receives, and when.
    fr: Cliquez sur l'autre Prometheus, puis sur **Arrêter**. Observez ce que reçoit le webhook, et quand.
  - en: The webhook receives “resolved”
    fr: Le webhook reçoit « resolved »
  - en: “Resolved” came {{elapsed}} after the stop. The Alertmanagers kept the alert firing for up to {{life}}, and then waited for the next flush.
    fr: « Resolved » est arrivé {{elapsed}} après l'arrêt. Les Alertmanagers ont gardé l'alerte firing jusqu'à {{life}}, puis ont attendu le flush suivant.
  - en: A Prometheus is still running and sends the alert. Stop it, too.
    fr: Un Prometheus tourne encore et envoie l'alerte. Arrêtez-le aussi.
  - en: The webhook received no “resolved” notification. Press “Try this step again”.
    fr: Le webhook n'a pas reçu de notification « resolved ». Cliquez sur « Recommencer cette étape ».
  - en: What “resolved” means here
    fr: Ce que « resolved » veut dire ici
  - en: The last notification says that the alert *Watchdog* is resolved.
    fr: La dernière notification dit que l'alerte *Watchdog* est resolved.
  - en: The meaning
    fr: La signification
  - en: What does that mean?
    fr: Qu'est-ce que cela veut dire ?
  - en: A problem has been repaired
    fr: Un problème a été réparé
  - en: Nobody sends the alert any more
    fr: Plus personne n'envoie l'alerte
  - en: An Alertmanager has lost its data
    fr: Un Alertmanager a perdu ses données
  - en: Nobody has repaired anything. For this alert, “resolved” is bad news.
    fr: Personne n'a rien réparé. Pour cette alerte, « resolved » est une mauvaise nouvelle.
  - en: Both Alertmanagers still have their data. Which programs did you stop?
    fr: Les deux Alertmanagers ont encore leurs données. Quels programmes avez-vous arrêtés ?
  - en: Yes. An alert counts as resolved when Prometheus has not sent it for four resend delays, here four times {{resend}}.
    fr: Oui. Une alerte est resolved quand Prometheus ne l'a pas envoyée pendant quatre délais de renvoi, ici quatre fois {{resend}}.
  - en: Start both Prometheus servers
    fr: Démarrer les deux serveurs Prometheus
  - en: Click each Prometheus, then **Start**. Wait for the next heartbeat.
    fr: Cliquez sur chaque Prometheus, puis sur **Démarrer**. Attendez le prochain signal de vie.
  - en: The heartbeat is back
    fr: Le signal de vie est revenu
  - en: The heartbeat came back after {{elapsed}}. A Prometheus that has just started knows no Alertmanager yet, so it has to send its first alert again.
    fr: Le signal de vie est revenu après {{elapsed}}. Un Prometheus qui vient de démarrer ne connaît encore aucun Alertmanager, il doit donc renvoyer sa première alerte.
  - en: No heartbeat has arrived. Press “Try this step again”.
    fr: Aucun signal de vie n'est arrivé. Cliquez sur « Recommencer cette étape ».
  - en: Stop one Alertmanager
    fr: Arrêter un Alertmanager
  - en: Now try the same with the Alertmanagers. Click one of them, then **Stop**. Does the heartbeat change?
    fr: Essayez maintenant la même chose avec les Alertmanagers. Cliquez sur l'un d'eux, puis sur **Arrêter**. Le signal de vie change-t-il ?
  - en: One Alertmanager is enough for the heartbeat, too.
    fr: Un seul Alertmanager suffit aussi pour le signal de vie.
  - en: You stopped both Alertmanagers. Press “Try this step again” and stop only one.
    fr: Vous avez arrêté les deux Alertmanagers. Cliquez sur « Recommencer cette étape » et n'en arrêtez qu'un.
  - en: The heartbeat has stopped. Press “Try this step again”.
    fr: Le signal de vie s'est arrêté. Cliquez sur « Recommencer cette étape ».
  - en: Stop the other Alertmanager
    fr: Arrêter l'autre Alertmanager
  - en: Click the other Alertmanager, then **Stop**. Does “resolved” arrive this time, too?
    fr: Cliquez sur l'autre Alertmanager, puis sur **Arrêter**. « Resolved » arrive-t-il aussi cette fois ?
  - en: No notification has arrived. Only somebody outside can notice that.
    fr: Aucune notification n'est arrivée. Seul quelqu'un de l'extérieur peut le remarquer.
  - en: An Alertmanager is still running. Stop both.
    fr: Un Alertmanager tourne encore. Arrêtez les deux.
  - en: The webhook has received a notification. Press “Try this step again”.
    fr: Le webhook a reçu une notification. Cliquez sur « Recommencer cette étape ».
  - en: Choose the limit
    fr: Choisir la limite
  - en: A service outside your own systems raises an alarm when no heartbeat has arrived for some time. You choose that time. Here a heartbeat is due every {{beat}}.
    fr: Un service hors de vos propres systèmes donne l'alarme quand aucun signal de vie n'est arrivé depuis un certain temps. Vous choisissez ce temps. Ici, un signal est dû toutes les {{beat}}.
  - en: A good limit
    fr: Une bonne limite
  - en: After how long without a heartbeat should it raise an alarm?
    fr: Après combien de temps sans signal de vie doit-il donner l'alarme ?
  - en: One heartbeat interval
    fr: Un intervalle entre deux signaux
  - en: About four heartbeat intervals
    fr: Environ quatre intervalles du signal
  - en: One day
    fr: Un jour
  - en: Then it raises an alarm whenever a heartbeat arrives a moment late.
    fr: Il donnerait l'alarme dès qu'un signal arrive un instant trop tard.
  - en: Then a whole day can pass without any alerts before somebody notices.
    fr: Une journée entière peut alors passer sans alertes avant que quelqu'un le remarque.
  - en: Yes. One interval is the normal gap. A crashed Alertmanager or a restarted Prometheus can make it longer by one or two. The rest is a margin.
    fr: Oui. Un intervalle est l'écart normal. Un Alertmanager qui plante ou un Prometheus qui redémarre peut l'allonger d'un ou deux. Le reste est une marge.
  - en: |-
      No notification can mean two things: everything works, or nobody is left to notify you. One rule, one route and one service outside tell you which one it is.

      Expect a delay. By default the resend delay is one minute, so the heartbeat continues for up to four minutes after all Prometheus servers have failed.
    fr: |-
      L'absence de notification peut vouloir dire deux choses : tout fonctionne, ou plus personne ne peut vous notifier. Une règle, une route et un service extérieur vous disent laquelle est vraie.

      Attendez-vous à un délai. Par défaut, le délai de renvoi est d'une minute. Le signal de vie continue donc jusqu'à quatre minutes après la panne de tous les serveurs Prometheus.
  - en: You stopped an Alertmanager. Start it again, then stop prometheus-1.
    fr: Vous avez arrêté un Alertmanager. Redémarrez-le, puis arrêtez prometheus-1.
  - en: The link between the Alertmanagers was cut, so both sent heartbeats. Press “Try this step again”, and change nothing.
    fr: La liaison entre les Alertmanagers était coupée, les deux ont donc envoyé des heartbeats. Cliquez sur « Recommencer cette étape » et ne changez rien.
  - en: The webhook received {{count}} heartbeats instead of three. Press “Try this step again”.
    fr: Le webhook a reçu {{count}} signaux au lieu de trois. Cliquez sur « Recommencer cette étape ».
  - en: Both Prometheus servers are running
    fr: Les deux serveurs Prometheus tournent
  - en: Either of them can keep the heartbeat going again.
    fr: Chacun des deux peut de nouveau maintenir le heartbeat.
  - en: One Prometheus is still stopped. Start it, too.
    fr: Un Prometheus est encore arrêté. Démarrez-le aussi.
