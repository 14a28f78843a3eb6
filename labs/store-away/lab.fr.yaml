language: fr
made_by: model
texts:
  - en: The store is away
    fr: Le stockage est absent
  - en: See where samples wait while the store is down
    fr: Voir où les échantillons attendent pendant une panne du stockage
  - en: Find the action that loses them
    fr: Trouver l'action qui les fait perdre
  - en: both servers can scrape the app, and the store receives samples
    fr: les deux serveurs peuvent collecter l'app, et le stockage reçoit des échantillons
  - en: Before it ends, Prometheus tries for up to a minute to send what is waiting. If you kill it, it ends at once.
    fr: Avant de s'arrêter, Prometheus tente pendant une minute au plus d'envoyer ce qui attend. Si vous le tuez, il s'arrête aussitôt.
  - en: Predict
    fr: Prédire
  - en: |-
      Both servers send their samples to **store**, which keeps a series for each: `replica="a"` and `replica="b"`.

      Soon the store will be down for a while. Then it starts again.
    fr: |-
      Les deux serveurs envoient leurs échantillons à **store**, qui garde une série pour chacun : `replica="a"` et `replica="b"`.

      Le stockage va bientôt tomber en panne un moment. Puis il redémarre.
  - en: After the outage
    fr: Après la panne
  - en: What will the store have for the time in which it was down?
    fr: Qu'aura le stockage pour la durée de sa panne ?
  - en: No samples
    fr: Aucun échantillon
  - en: Only the last sample of each series
    fr: Seulement le dernier échantillon de chaque série
  - en: All samples
    fr: Tous les échantillons
  - en: Saved. Now try it.
    fr: Enregistré. Essayez maintenant.
  - en: Stop the store
    fr: Arrêter le stockage
  - en: "{{do stop store}}, and leave it stopped. {{do samples}}. Do the servers keep scraping?"
    fr: "{{do stop store}}, et laissez-le arrêté. {{do samples}}. Les serveurs continuent-ils de collecter ?"
  - en: The servers without their store
    fr: Les serveurs sans leur stockage
  - en: Both keep scraping, and both keep trying to send.
    fr: Tous deux continuent de collecter, et d'essayer d'envoyer.
  - en: The servers have not missed the store yet. {{do again}}.
    fr: Le stockage n'a pas encore manqué aux serveurs. {{do again}}.
  - en: Choose an alert
    fr: Choisir une alerte
  - en: Failed samples
    fr: Échantillons en échec
  - en: Queued samples
    fr: Échantillons en attente
  - en: The metric
    fr: La métrique
  - en: Read its chart. A sample counts as failed only when Prometheus gives up, and it is still trying.
    fr: Lisez son graphique. Un échantillon n'est en échec que si Prometheus abandonne, et il essaie encore.
  - en: Start the store
    fr: Démarrer le stockage
  - en: "{{do start store}}, and wait until both servers reach it again."
    fr: "{{do start store}} et attendez que les deux serveurs l'atteignent de nouveau."
  - en: New samples of both servers arrive
    fr: De nouveaux échantillons des deux serveurs arrivent
  - en: They arrived {{elapsed}} after the start.
    fr: Ils sont arrivés {{elapsed}} après le démarrage.
  - en: A server is down, so it sends nothing. Start it.
    fr: Un serveur est à l'arrêt et n'envoie donc rien. Démarrez-le.
  - en: The store does not receive samples of both servers. {{do again}}.
    fr: Le stockage ne reçoit pas d'échantillons des deux serveurs. {{do again}}.
  - en: Count what is missing
    fr: Compter ce qui manque
  - en: A recording rule on each server counts its own samples of the app. {{do chart}}. The chart subtracts the number that the store has.
    fr: Sur chaque serveur, une règle d'enregistrement compte ses propres échantillons de l'app. {{do chart}}. Le graphique en soustrait le nombre que le stockage possède.
  - en: Samples that the store lacks
    fr: Échantillons absents du stockage
  - en: Missing samples
    fr: Échantillons manquants
  - en: How many samples does the store lack now?
    fr: Combien d'échantillons manquent maintenant au stockage ?
  - en: None
    fr: Aucun
  - en: One or more
    fr: Un ou plus
  - en: The chart shows something else. {{do chart}}, and read the right end of its lines.
    fr: Le graphique montre autre chose. {{do chart}} et lisez l'extrémité droite de ses lignes.
  - en: A server that keeps running repeats its request until the store answers. Then it sends what has waited, with the original times.
    fr: Un serveur qui reste en marche répète sa requête jusqu'à ce que le stockage réponde. Il envoie alors ce qui attendait, avec les heures d'origine.
  - en: Lose samples
    fr: Perdre des échantillons
  - en: |-
      Your goal: the store permanently lacks at least 5 samples, although **prometheus-1** has them on its disk.

      You may only stop, kill and start nodes. To kill one, {{do kill NODE}}. In the end, all nodes have to run again.
    fr: |-
      Votre but : il manque définitivement au moins 5 échantillons au stockage, alors que **prometheus-1** les a sur son disque.

      Vous pouvez seulement arrêter, tuer et démarrer des nœuds. Pour en tuer un, {{do kill NODE}}. À la fin, tous les nœuds doivent être de nouveau en marche.
  - en: Samples that only prometheus-1 has
    fr: Échantillons que seul prometheus-1 possède
  - en: Wiping a disk does not count. {{do again}}.
    fr: Effacer un disque ne compte pas. {{do again}}.
  - en: prometheus-1 kept running, so it sends all that has waited. Something more has to happen while the store is down.
    fr: prometheus-1 est resté en marche, et envoie donc tout ce qui attendait. Il doit se passer autre chose pendant la panne du stockage.
  - en: The store has all samples of prometheus-1. {{do again}}.
    fr: Le stockage a tous les échantillons de prometheus-1. {{do again}}.
  - en: Samples wait only while the store is down. What could make the server forget that they are waiting?
    fr: Les échantillons n'attendent que pendant la panne du stockage. Qu'est-ce qui pourrait faire oublier au serveur qu'ils attendent ?
  - en: Stop **store** and wait 15 seconds. Then kill **prometheus-1**, and start both again.
    fr: Arrêtez **store** et attendez 15 secondes. Tuez ensuite **prometheus-1**, puis démarrez les deux.
  - en: Explain the loss
    fr: Expliquer la perte
  - en: "{{do chart}}. Compare what **prometheus-1** and the store have for the time before the server ended. Then {{do log store}} to look for errors."
    fr: "{{do chart}}. Comparez ce que **prometheus-1** et le stockage ont pour la période qui précède l'arrêt du serveur. Ensuite, {{do log store}} pour chercher des erreurs."
  - en: Age on prometheus-1
    fr: Âge sur prometheus-1
  - en: Age in the store
    fr: Âge dans le stockage
  - en: The lost samples
    fr: Les échantillons perdus
  - en: Why does the store not get these samples?
    fr: Pourquoi le stockage ne reçoit-il pas ces échantillons ?
  - en: Prometheus sends only samples that are newer than its start
    fr: Prometheus n'envoie que les échantillons postérieurs à son démarrage
  - en: They were only in memory, so Prometheus has lost them
    fr: Ils n'étaient qu'en mémoire, et Prometheus les a perdus
  - en: The store refuses samples that are older than a few seconds
    fr: Le stockage refuse les échantillons vieux de plus de quelques secondes
  - en: prometheus-1 still has them. Its own gap is shorter than the gap in the store.
    fr: prometheus-1 les a encore. Son propre trou est plus court que celui du stockage.
  - en: The store accepted old samples after the first outage, and its log has no refusal.
    fr: Le stockage a accepté d'anciens échantillons après la première panne, et son journal ne contient aucun refus.
  - en: Right. The samples are in its write-ahead log (WAL). But Prometheus does not save how far it has sent.
    fr: Exact. Les échantillons sont dans son journal d'écriture (WAL). Mais Prometheus n'enregistre pas jusqu'où il a envoyé.
  - en: Which of the two charts has the higher peak? So who still has the samples?
    fr: Lequel des deux graphiques a le pic le plus haut ? Qui a donc encore les échantillons ?
  - en: Plan an upgrade
    fr: Planifier une mise à jour
  - en: The store has been down for ten minutes, and needs another hour. Today you wanted to upgrade both servers.
    fr: Le stockage est en panne depuis dix minutes, et il lui faut encore une heure. Aujourd'hui, vous vouliez mettre à jour les deux serveurs.
  - en: The plan
    fr: Le plan
  - en: With which plan do these ten minutes reach the store?
    fr: Avec quel plan ces dix minutes arrivent-elles au stockage ?
  - en: Restart one server, and the other one five minutes later
    fr: Redémarrer un serveur, et l'autre cinq minutes plus tard
  - en: Restart both now, with a normal stop instead of a kill
    fr: Redémarrer les deux maintenant, par un arrêt normal, sans les tuer
  - en: Each server forgets all that has waited since the outage began. So both lose the same ten minutes.
    fr: Chaque serveur oublie tout ce qui attendait depuis le début de la panne. Tous deux perdent donc les mêmes dix minutes.
  - en: At a normal stop, Prometheus tries to send for one more minute. The store needs an hour.
    fr: Lors d'un arrêt normal, Prometheus essaie d'envoyer pendant encore une minute. Il faut une heure au stockage.
  - en: Right. A pair does not help if both servers restart during the same outage.
    fr: Exact. Une paire n'aide pas si les deux serveurs redémarrent pendant la même panne.
  - en: For each plan, ask which server still has these ten minutes waiting when the store comes back.
    fr: Pour chaque plan, demandez-vous sur quel serveur ces dix minutes attendent encore au retour du stockage.
  - en: |-
      Nobody has noticed the outage, so you want an alert. Each server also scrapes its own metrics. {{do chart}}, and compare all three charts of **prometheus-1**.

      - Failed samples are those that it could not send and will not retry.
      - Queued samples are those in its send queue.
      - The lag is the time of its newest sample minus that of the newest sample it has sent.
    fr: |-
      Personne n'a remarqué la panne : vous voulez donc une alerte. Chaque serveur collecte aussi ses propres métriques. {{do chart}}, et comparez les trois graphiques de **prometheus-1**.

      - Les échantillons en échec sont ceux qu'il a renoncé à envoyer.
      - Les échantillons en attente sont dans sa file d'envoi.
      - Le retard est l'heure de son dernier échantillon moins celle du dernier envoyé.
  - en: Which one keeps growing during an outage of an hour?
    fr: Laquelle ne cesse de croître pendant une panne d'une heure ?
  - en: Lag in seconds
    fr: Retard en secondes
  - en: It grows only until the queue is full. And on a busy server it is high even while the store works.
    fr: Il n'augmente que jusqu'à ce que la file soit pleine. Et sur un serveur chargé, il est élevé même quand le stockage fonctionne.
  - en: Right. The lag grows for as long as the outage lasts, so alert when it stays above 120 seconds for 5 minutes. An alert on failed samples would miss this outage.
    fr: 'Exact. Le retard croît tant que dure la panne : alertez donc quand il dépasse 120 secondes pendant 5 minutes. Une alerte sur les échantillons en échec manquerait cette panne.'
  - en: The store lacks samples that prometheus-1 has. They were waiting when the server ended.
    fr: Il manque au stockage des échantillons que prometheus-1 possède. Ils attendaient quand le serveur s'est arrêté.
  - en: The store lacks fewer than 5 samples of prometheus-1 (replica a). Only unsent samples can be lost, and a stopping server still tries to send them. Five scrapes take 10 seconds.
    fr: Il manque au stockage moins de 5 échantillons de prometheus-1 (réplica a). Seuls les échantillons non envoyés peuvent se perdre, et un serveur qui s'arrête tente encore de les envoyer. Cinq collectes prennent 10 secondes.
  - en: Restart them in turn, after the store has caught up
    fr: Les redémarrer tour à tour, une fois le stockage à jour
  - en: |-
      While the store is down, samples wait in the WAL of each Prometheus. If the server restarts, they are never sent. So alert on the remote-write lag, and do not restart a server that is behind.

      The documentation of Prometheus names another limit: after about two hours, samples that were not sent are lost. The lab does not show that.
    fr: |-
      Pendant la panne du stockage, les échantillons attendent dans le WAL de chaque Prometheus. Si le serveur redémarre, ils ne sont jamais envoyés. Alertez donc sur le retard de remote write, et ne redémarrez pas un serveur en retard.

      La documentation de Prometheus cite une autre limite : après environ deux heures, les échantillons non envoyés sont perdus. Le labo ne le montre pas.
  - en: An outage of the store does not stop Prometheus from scraping.
    fr: Une panne du stockage n'empêche pas Prometheus de collecter.
  - en: The remote-write lag reveals an outage that the count of failed samples misses.
    fr: Le retard de remote write révèle une panne que le nombre d'échantillons en échec ne montre pas.
  - en: Remote write resumes by itself when the store is back.
    fr: Le remote write reprend tout seul quand le stockage revient.
  - en: A server that keeps running catches up after a short outage of the store.
    fr: Un serveur qui reste en marche rattrape son retard après une courte panne du stockage.
  - en: Restarting a server that is behind can leave a permanent gap in the store.
    fr: Redémarrer un serveur en retard peut laisser un trou définitif dans le stockage.
  - en: After a restart, remote write skips the older samples in the WAL.
    fr: Après un redémarrage, le remote write saute les anciens échantillons du WAL.
  - en: A restart is safe for the store only after remote write has caught up.
    fr: Un redémarrage n'est sûr pour le stockage qu'une fois le remote write à jour.
  - en: Two Prometheus servers send their samples to a store by remote write. The store is about to fail.
    fr: Deux serveurs Prometheus envoient leurs échantillons à un stockage par remote write. Le stockage va tomber.
  - en: Remote write catches up after an outage of the store, unless Prometheus restarts in between.
    fr: Le remote write rattrape une panne du stockage, sauf si Prometheus redémarre entre-temps.
  - en: Nobody has noticed the outage. An alert needs one of these three metrics.
    fr: Personne n'a remarqué la panne. Une alerte a besoin de l'une de ces trois métriques.
  - en: The store lacks the samples from before the restart of prometheus-1.
    fr: Il manque au stockage les échantillons d'avant le redémarrage de prometheus-1.
  - en: Suppose that the store has been down for ten minutes, and needs another hour. Both servers are due for an upgrade.
    fr: Supposons que le stockage soit en panne depuis dix minutes, et pour une heure encore. Les deux serveurs doivent être mis à niveau.
  - en: "The line with `samples_retried_total` appears once a request has failed. Run it twice: the number grows, because Prometheus keeps trying."
    fr: "La ligne `samples_retried_total` apparaît dès qu'une requête a échoué. Lancez la commande deux fois : le nombre grandit, car Prometheus réessaie."
  - en: The result is empty until the store lacks 5 samples of a server. Then it has `"replica":"a"`, and the last number says how many are missing.
    fr: Le résultat est vide tant qu'il ne manque pas 5 échantillons d'un serveur. Il contient alors `"replica":"a"`, et le dernier nombre dit combien il en manque.
  - en: Which line is still rising at its right end?
    fr: Quelle ligne monte encore à son extrémité droite ?
