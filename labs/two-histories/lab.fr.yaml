language: fr
made_by: model
texts:
  - en: Two servers, two histories
    fr: Deux serveurs, deux historiques
  - en: Find out what a graph shows after a server was stopped
    fr: Découvrir ce que montre un graphique après l'arrêt d'un serveur
  - en: Know what a second Prometheus gives you, and what it does not
    fr: Savoir ce qu'un second Prometheus vous apporte, et ce qu'il n'apporte pas
  - en: 15 seconds
    fr: 15 secondes
  - en: second
    fr: secondes
  - en: both Prometheus servers can scrape the app
    fr: les deux serveurs Prometheus peuvent collecter l'app
  - en: prometheus-2 records that the app is down.
    fr: prometheus-2 enregistre que l'app est arrêtée.
  - en: prometheus-1 loads the samples that it had stored.
    fr: prometheus-1 charge les échantillons qu'il avait enregistrés.
  - en: Count the scrapes
    fr: Compter les collectes
  - en: Load on the app
    fr: Charge sur l'app
  - en: How often is the app scraped, compared with a single Prometheus?
    fr: À quelle fréquence l'app est-elle collectée, comparé à un seul Prometheus ?
  - en: Just as often
    fr: Aussi souvent
  - en: Twice as often
    fr: Deux fois plus souvent
  - en: Half as often
    fr: Deux fois moins souvent
  - en: The servers do not take turns. Neither knows about the other.
    fr: Les serveurs n'alternent pas. Aucun ne connaît l'autre.
  - en: Right. Each server scrapes every target itself. This is the price of a second history.
    fr: Exact. Chaque serveur collecte lui-même chaque cible. C'est le prix d'un second historique.
  - en: Its next scrape failed {{elapsed}} after the app stopped.
    fr: Sa collecte suivante a échoué {{elapsed}} après l'arrêt de l'app.
  - en: The app was back before the next scrape. Stop it again, and wait until prometheus-2 has noticed.
    fr: L'app était revenue avant la collecte suivante. Arrêtez-la de nouveau et attendez que prometheus-2 l'ait remarqué.
  - en: No scrape of prometheus-2 has failed in time. {{do again}}.
    fr: Aucune collecte de prometheus-2 n'a échoué à temps. {{do again}}.
  - en: prometheus-1 was started too early and may have seen the failure. {{do again}}, and leave prometheus-1 stopped.
    fr: prometheus-1 a été démarré trop tôt et a peut-être vu la panne. {{do again}} et laissez prometheus-1 arrêté.
  - en: Start the server again
    fr: Relancer le serveur
  - en: The app is stopped. Start it.
    fr: L'app est arrêtée. Démarrez-la.
  - en: prometheus-1 has not scraped the app yet.
    fr: prometheus-1 n'a pas encore collecté l'app.
  - en: Predict
    fr: Prédire
  - en: You need one chart from each server. For the second one, {{do plot prometheus-2 up}}.
    fr: Il vous faut un graphique de chaque serveur. Pour le second, {{do plot prometheus-2 up}}.
  - en: Source of the value
    fr: Source de la valeur
  - en: From the last sample before the gap
    fr: Du dernier échantillon avant le trou
  - en: From the samples that prometheus-2 took
    fr: Des échantillons relevés par prometheus-2
  - en: From the average of the samples around the gap
    fr: De la moyenne des échantillons autour du trou
  - en: The two servers do not exchange any data. Each has only what it scraped itself.
    fr: Les deux serveurs n'échangent aucune donnée. Chacun n'a que ce qu'il a collecté lui-même.
  - en: Prometheus does not calculate values between samples. It returns one that it has stored.
    fr: Prometheus ne calcule pas de valeurs entre les échantillons. Il en renvoie une qu'il a enregistrée.
  - en: Right. Prometheus returns the newest sample of the last 5 minutes. So graphs hide gaps that are shorter than that.
    fr: Exact. Prometheus renvoie l'échantillon le plus récent des 5 dernières minutes. Les graphiques cachent donc les trous plus courts.
  - en: One dashboard for both
    fr: Un tableau de bord pour les deux
  - en: A colleague puts a load balancer in front of both servers. It sends each query to the next server in turn. A dashboard uses its address.
    fr: Un collègue place un répartiteur de charge devant les deux serveurs. Il envoie chaque requête à l'un des serveurs, à tour de rôle. Un tableau de bord utilise son adresse.
  - en: What the dashboard shows
    fr: Ce que montre le tableau de bord
  - en: What does the dashboard show?
    fr: Que montre le tableau de bord ?
  - en: Both histories, merged into one graph
    fr: Les deux historiques, fusionnés en un graphique
  - en: One history or the other, as it happens
    fr: Tantôt un historique, tantôt l'autre
  - en: The history that has the most samples
    fr: L'historique qui a le plus d'échantillons
  - en: A load balancer does not merge answers. It passes each query to one of the servers.
    fr: Un répartiteur ne fusionne pas les réponses. Il transmet chaque requête à l'un des serveurs.
  - en: A load balancer does not compare answers. It asks only one server for each query.
    fr: Un répartiteur de charge ne compare pas les réponses. Il n'interroge qu'un serveur par requête.
  - en: Right. Query one server, or use a tool that merges the data of replicas.
    fr: Exact. Interrogez un seul serveur, ou utilisez un outil qui fusionne les données des réplicas.
  - en: prometheus-2 was not running when the app failed. Start app, then stop it again.
    fr: prometheus-2 ne fonctionnait pas quand l'app est tombée. Démarrez app, puis arrêtez-la de nouveau.
  - en: Saved. Now try it.
    fr: Enregistré. Essayez maintenant.
  - en: "Both Prometheus servers have the same configuration: scrape the app every {{scrape}}. Do they share the work? {{do samples}}, and compare the two servers."
    fr: "Les deux serveurs Prometheus ont la même configuration : collecter l'app toutes les {{scrape}}. Se partagent-ils le travail ? {{do samples}} et comparez les deux serveurs."
  - en: Each server scrapes on its own schedule. Compare the samples of the two servers.
    fr: Chaque serveur collecte à son propre rythme. Comparez les échantillons des deux serveurs.
  - en: |-
      A server stores a sample at each scrape.

      Soon **prometheus-1** will be stopped for a while, and **prometheus-2** will keep scraping. Then prometheus-1 starts again.
    fr: |-
      Un serveur enregistre un échantillon à chaque collecte.

      Bientôt, **prometheus-1** sera arrêté un moment, et **prometheus-2** continuera de collecter. Puis prometheus-1 redémarre.
  - en: The samples of prometheus-1
    fr: Les échantillons de prometheus-1
  - en: What will prometheus-1 have for the time in which it was stopped?
    fr: Qu'aura prometheus-1 pour la période où il était arrêté ?
  - en: The samples of prometheus-2
    fr: Les échantillons de prometheus-2
  - en: No samples
    fr: Aucun échantillon
  - en: Samples that say “the app is down”
    fr: Des échantillons qui disent « l'app est en panne »
  - en: Hide a failure from one server
    fr: Cacher une panne à un serveur
  - en: |-
      Your goal: the app fails for a few seconds and comes back. **prometheus-2** records the failure, and **prometheus-1** misses all of it.

      You only need to stop and start nodes, but in which order?

      - To stop a node, {{do stop NODE}}.
      - To start it, {{do start NODE}}.
    fr: |-
      Votre but : l'app tombe en panne quelques secondes, puis revient. **prometheus-2** enregistre la panne, et **prometheus-1** la manque entièrement.

      Il suffit d'arrêter et de démarrer des nœuds, mais dans quel ordre ?

      - Pour arrêter un nœud, {{do stop NODE}}.
      - Pour le démarrer, {{do start NODE}}.
  - en: prometheus-2 records the failure
    fr: prometheus-2 enregistre la panne
  - en: prometheus-2 is stopped, so it cannot record the failure. {{do again}}.
    fr: prometheus-2 est arrêté, il ne peut donc pas enregistrer la panne. {{do again}}.
  - en: prometheus-1 was running and has recorded a failed scrape. {{do again}}, and choose another order.
    fr: prometheus-1 était en marche et a enregistré une collecte échouée. {{do again}} et choisissez un autre ordre.
  - en: A server that is stopped scrapes nothing. Stop **prometheus-1**, then stop **app**, and start **app** again a few seconds later.
    fr: Un serveur arrêté ne collecte rien. Arrêtez **prometheus-1**, puis **app**, et redémarrez **app** quelques secondes plus tard.
  - en: "{{do start prometheus-1}}. Does it catch up with prometheus-2? {{do samples}} to compare them."
    fr: "{{do start prometheus-1}}. Rattrape-t-il prometheus-2 ? {{do samples}} pour les comparer."
  - en: What prometheus-1 has
    fr: Ce qu'a prometheus-1
  - en: prometheus-1 scraped again {{elapsed}} after the start, and the hole in its samples stays. Prometheus servers do not exchange samples.
    fr: prometheus-1 a collecté de nouveau {{elapsed}} après le démarrage, et le trou dans ses échantillons reste. Les serveurs Prometheus n'échangent pas d'échantillons.
  - en: Predict the chart
    fr: Prédire le graphique
  - en: The chart of prometheus-1
    fr: Le graphique de prometheus-1
  - en: What will the chart show right after prometheus-1 stopped?
    fr: Que montrera le graphique juste après l'arrêt de prometheus-1 ?
  - en: A gap
    fr: Un trou
  - en: A line at 0
    fr: Une ligne à 0
  - en: A line at 1
    fr: Une ligne à 1
  - en: Draw both histories
    fr: Tracer les deux historiques
  - en: What does the chart of prometheus-1 show right after it stopped?
    fr: Que montre le graphique de prometheus-1 juste après son arrêt ?
  - en: A gap opens only 5 minutes after the last sample. Look at the time right after the stop.
    fr: Un trou ne s'ouvre que 5 minutes après le dernier échantillon. Regardez le moment juste après l'arrêt.
  - en: The chart of prometheus-1 shows something else there. Check the server and the range, and draw it again.
    fr: Le graphique de prometheus-1 montre autre chose à cet endroit. Vérifiez le serveur et la période, et tracez-le de nouveau.
  - en: The chart of prometheus-2
    fr: Le graphique de prometheus-2
  - en: What is the lowest value of “up” on prometheus-2?
    fr: Quelle est la plus petite valeur de « up » sur prometheus-2 ?
  - en: prometheus-2 has another lowest value. A chart can miss a short failure. {{do query prometheus-2 min_over_time(up[$range])}}.
    fr: prometheus-2 a une autre plus petite valeur. Un graphique peut manquer une panne courte. {{do query prometheus-2 min_over_time(up[$range])}}.
  - en: Right. Each server answers from its own samples only.
    fr: Exact. Chaque serveur ne répond qu'à partir de ses propres échantillons.
  - en: Make the hole visible
    fr: Rendre le trou visible
  - en: |-
      The samples of **prometheus-1** have a hole. Find a chart that shows where it is. {{do plot prometheus-1 EXPR}}. Try these expressions:

      - `up == 0`
      - `min_over_time(up[5m])`
      - `count_over_time(up[{{short}}])`
    fr: |-
      Les échantillons de **prometheus-1** ont un trou. Trouvez un graphique qui montre où il est. {{do plot prometheus-1 EXPR}}. Essayez ces expressions :

      - `up == 0`
      - `min_over_time(up[5m])`
      - `count_over_time(up[{{short}}])`
  - en: The expression
    fr: L'expression
  - en: Which one shows when samples are missing?
    fr: Laquelle montre quand des échantillons manquent ?
  - en: up == 0
    fr: up == 0
  - en: min_over_time
    fr: min_over_time
  - en: count_over_time
    fr: count_over_time
  - en: That finds failed scrapes. A server that is stopped makes no scrapes, so none of them fails.
    fr: Cela trouve les collectes échouées. Un serveur arrêté ne fait aucune collecte, aucune n'échoue donc.
  - en: That gives the lowest of the samples that are there. It does not say whether some are missing.
    fr: Cela donne le plus petit des échantillons présents. Cela ne dit pas s'il en manque.
  - en: Right. It counts the samples in a short window, so its line breaks where there are none.
    fr: Exact. Elle compte les échantillons d'une courte fenêtre, sa ligne s'interrompt donc là où il n'y en a pas.
  - en: Draw a chart of each expression. Look for a line that is interrupted.
    fr: Tracez un graphique pour chaque expression. Cherchez une ligne interrompue.
  - en: Explain the line
    fr: Expliquer la ligne
  - en: prometheus-1 has no samples for the time in which it was stopped. Still, the chart of `up` goes on there.
    fr: prometheus-1 n'a aucun échantillon pour la période où il était arrêté. Pourtant, le graphique de `up` y continue.
  - en: Where does its value come from?
    fr: D'où vient sa valeur ?
  - en: Compare the line with the samples of both servers. Could its value have come from prometheus-2?
    fr: Comparez la ligne avec les échantillons des deux serveurs. Sa valeur peut-elle venir de prometheus-2 ?
  - en: You have drawn the same chart on both servers. Each query gets one of these two answers.
    fr: Vous avez tracé le même graphique sur les deux serveurs. Chaque requête reçoit l'une de ces deux réponses.
  - en: |-
      Two Prometheus servers have two separate histories, and each history has its own gaps. Graphs draw a line across gaps of less than 5 minutes. `count_over_time` reveals them.

      If you need one complete history, send the samples of both servers to a store that can merge them.

      The second server doubles the scrapes.
    fr: |-
      Deux serveurs Prometheus ont deux historiques séparés, et chacun a ses propres trous. Les graphiques tracent une ligne par-dessus les trous de moins de 5 minutes. `count_over_time` les révèle.

      S'il vous faut un historique complet, envoyez les échantillons des deux serveurs à un stockage capable de les fusionner.

      Le second serveur double les collectes.
  - en: prometheus-1 does not record it
    fr: prometheus-1 ne l'enregistre pas
  - en: The app is back
    fr: L'app est de retour
  - en: prometheus-2 has stored a sample for each failed scrape, too.
    fr: prometheus-2 a aussi enregistré un échantillon pour chaque collecte échouée.
  - en: A chart shows what a query answers for each moment. That need not be a sample of that moment.
    fr: Un graphique montre ce qu'une requête répond pour chaque instant. Ce n'est pas forcément un échantillon de cet instant.
  - en: It did not record this failure.
    fr: Il n'a pas enregistré cette panne.
  - en: |-
      On call you see charts, not single samples. The metric `up` is 1 if a scrape worked, and 0 if it failed.

      Next, you draw the metric `up` from the samples of **prometheus-1**.
    fr: |-
      D'astreinte, vous voyez des graphiques, pas des échantillons isolés. La métrique `up` vaut 1 si une collecte a réussi, et 0 si elle a échoué.

      Ensuite, vous tracez la métrique `up` à partir des échantillons de **prometheus-1**.
  - en: |-
      1. {{do plot prometheus-1 up}}.
      2. Draw the same chart on **prometheus-2**.

      Each chart has to reach back to the stop. A range of `{{range}}` is enough.
    fr: |-
      1. {{do plot prometheus-1 up}}.
      2. Tracez le même graphique sur **prometheus-2**.

      Chaque graphique doit remonter jusqu'à l'arrêt. Une période de `{{range}}` suffit.
  - en: Two Prometheus servers do not share the work. They double the scrapes.
    fr: Deux serveurs Prometheus ne se partagent pas le travail. Ils doublent les collectes.
  - en: A Prometheus records a failure only if it is running at the time.
    fr: Un Prometheus n'enregistre une panne que s'il tourne à ce moment-là.
  - en: A restarted Prometheus does not catch up. Missed samples stay missing.
    fr: Un Prometheus redémarré ne rattrape rien. Les échantillons manqués restent absents.
  - en: A chart can look healthy although its server missed an outage.
    fr: Un graphique peut sembler normal alors que son serveur a manqué une panne.
  - en: The number of samples reveals a gap that their values hide.
    fr: Le nombre d'échantillons révèle un trou que leurs valeurs cachent.
  - en: By default, a query looks back up to 5 minutes for a sample.
    fr: Par défaut, une requête cherche un échantillon jusqu'à 5 minutes en arrière.
  - en: A load balancer switches between the two histories. It does not merge them.
    fr: Un répartiteur alterne entre les deux historiques. Il ne les fusionne pas.
  - en: Each Prometheus has a history of its own, and never fills its gaps from the other.
    fr: Chaque Prometheus a son propre historique et ne comble jamais ses trous grâce à l'autre.
  - en: prometheus-1 will be stopped for a while, and then start again.
    fr: prometheus-1 va être arrêté un moment, puis redémarrer.
  - en: Next, we draw the metric “up” from the samples of prometheus-1.
    fr: Nous allons tracer la métrique « up » à partir des échantillons de prometheus-1.
  - en: “up” of the app on prometheus-2
    fr: « up » de l'application sur prometheus-2
  - en: “up” of the app on prometheus-1
    fr: « up » de l'application sur prometheus-1
  - en: A dashboard uses a load balancer, which sends each query to the next server.
    fr: Un tableau de bord passe par un répartiteur, qui envoie chaque requête au serveur suivant.
  - en: Each line is the lowest value that one server has stored. It is `"1"` on prometheus-1, which missed the failure, and `"0"` on prometheus-2.
    fr: Chaque ligne est la plus petite valeur qu'un serveur a enregistrée. C'est `"1"` sur prometheus-1, qui a manqué la panne, et `"0"` sur prometheus-2.
  - en: "Your chart shows an outage.\nYour colleague's does not."
    fr: "Votre graphique montre une panne.\nPas celui de votre collègue."
  - en: How can two identical servers disagree?
    fr: Comment deux serveurs identiques peuvent-ils se contredire ?
  - en: Ask who has seen a dashboard change on reload. People usually blame a cache.
    fr: Demandez qui a déjà vu un tableau de bord changer au rechargement. On accuse souvent un cache.
  - en: Two Prometheus servers scrape one app. There is no link between them.
    fr: Deux serveurs Prometheus collectent une app. Aucun lien ne les relie.
  - en: This is a complete Prometheus pair. Many expect replication, as in a database.
    fr: C’est une paire Prometheus complète. Beaucoup attendent une réplication, comme dans une base de données.
  - en: Both have the same target and the same interval.
    fr: Les deux ont la même cible et le même intervalle.
  - en: No line names the other server. People look for a cluster setting, but Prometheus has none.
    fr: Aucune ligne ne nomme l’autre serveur. On cherche un réglage de cluster, mais Prometheus n’en a pas.
  - en: A second server keeps alerts working, but it is no backup. For one complete history, you need a tool that merges replicas, such as Thanos.
    fr: Un second serveur maintient les alertes, mais ce n’est pas une sauvegarde. Un historique complet exige un outil qui fusionne les réplicas, comme Thanos.
  - en: Each mark is one scrape. The servers may seem to take turns, but each follows its own schedule.
    fr: Chaque marque est une collecte. Les serveurs semblent alterner, mais chacun suit son propre rythme.
  - en: Let the room vote. Many expect it to copy the missing samples from its partner.
    fr: Faites voter la salle. Beaucoup pensent qu’il copiera les échantillons manquants de son partenaire.
  - en: We will stop prometheus-1, and then the app.
    fr: Nous allons arrêter prometheus-1, puis l’app.
  - en: Think of a night of updates. Two failures at once seem unlikely, but they often share a cause.
    fr: Pensez à une nuit de mises à jour. Deux pannes simultanées semblent improbables, mais ont souvent la même cause.
  - en: Only prometheus-2 sees the scrape fail. We will start the app again.
    fr: Seul prometheus-2 voit la collecte échouer. Nous allons relancer l’app.
  - en: prometheus-2 stores 0 for the metric `up`. Many think that the app reports this metric, but Prometheus writes it.
    fr: prometheus-2 enregistre 0 pour la métrique `up`. Beaucoup croient que l’app la fournit, mais c’est Prometheus qui l’écrit.
  - en: Point at the crosses, and at the gap above them. The two are often confused, but only a failed scrape leaves a sample.
    fr: Montrez les croix, puis le trou au-dessus. On les confond souvent, mais seule une collecte échouée laisse un échantillon.
  - en: We will start prometheus-1 again.
    fr: Nous allons relancer prometheus-1.
  - en: It replays its write-ahead log. That sounds like catching up, but restores only its own samples.
    fr: Il relit son WAL. Cela ressemble à un rattrapage, mais ne restaure que ses propres échantillons.
  - en: Return to the vote. The app cannot fill the gap either, because it exposes only current values.
    fr: Revenez au vote. L’app ne peut pas non plus combler le trou, car elle n’expose que ses valeurs actuelles.
  - en: On prometheus-2, the chart of “up” drops to 0 during the outage.
    fr: Sur prometheus-2, le graphique de « up » tombe à 0 pendant la panne.
  - en: On call, you see charts. People take their points for samples, but each is the result of a query.
    fr: En astreinte, vous voyez des graphiques. On prend leurs points pour des échantillons, mais chacun résulte d’une requête.
  - en: Let the room vote. Most people expect the gap that they see here.
    fr: Faites voter la salle. La plupart attendent le trou qu’ils voient ici.
  - en: On prometheus-1, the line stays at 1. It shows neither the outage nor the gap.
    fr: Sur prometheus-1, la ligne reste à 1. Elle ne montre ni la panne ni le trou.
  - en: A query takes the newest sample of the last 5 minutes. This is no interpolation, and nothing came from prometheus-2.
    fr: Une requête prend le dernier échantillon des 5 dernières minutes. Ce n’est pas une interpolation, et rien ne vient de prometheus-2.
  - en: Age of the newest sample on prometheus-1, in seconds
    fr: Âge du dernier échantillon sur prometheus-1, en secondes
  - en: The query is time() - timestamp(up).
    fr: La requête est time() - timestamp(up).
  - en: "This chart reveals the gap: the newest sample gets older and older."
    fr: "Ce graphique révèle le trou : le dernier échantillon ne cesse de vieillir."
  - en: This query reveals the gap, and so does `count_over_time(up[{{short}}])`. People try `up == 0`, but a stopped server has no failed scrapes.
    fr: Cette requête révèle le trou, tout comme `count_over_time(up[{{short}}])`. On essaie `up == 0`, mais un serveur arrêté n’a pas de collectes échouées.
  - en: Would a load balancer help?
    fr: Un répartiteur de charge aiderait-il ?
  - en: Let the room vote. One address makes many people expect one set of data.
    fr: Faites voter la salle. Avec une seule adresse, beaucoup attendent un seul jeu de données.
  - en: "There are still two histories: one with a gap, and one with the outage."
    fr: "Il reste deux historiques : l’un avec un trou, l’autre avec la panne."
  - en: Each query gets one of these rows, which explains the opening. Sticky sessions stop the switching, but fill no gap.
    fr: Chaque requête obtient l’une de ces lignes, ce qui explique le début. Les sessions persistantes évitent l’alternance, mais ne comblent aucun trou.
  - en: "prometheus-1 has already recorded a failure of the app, and keeps it. {{do again}}, and choose another order."
    fr: "prometheus-1 a déjà enregistré une panne de l'app, et la conserve. {{do again}} et choisissez un autre ordre."
  - en: "Restart both without a blind spot"
    fr: "Redémarrer les deux sans angle mort"
  - en: "Both servers need a restart for an update. Restart them so that at every moment at least one of them scrapes the app.\n\nFor each, {{do restart NODE}}. {{do samples}} to see who is scraping."
    fr: "Les deux serveurs doivent redémarrer pour une mise à jour. Redémarrez-les de sorte qu'à tout moment au moins l'un d'eux collecte l'app.\n\nPour chacun, {{do restart NODE}}. {{do samples}} pour voir qui collecte."
  - en: "The second server may restart only when the first one scrapes again."
    fr: "Le second serveur ne peut redémarrer que lorsque le premier collecte de nouveau."
  - en: "For a moment, neither server scraped the app. A server that has just started needs a few seconds before its first scrape."
    fr: "Pendant un moment, aucun serveur n'a collecté l'app. Un serveur qui vient de démarrer a besoin de quelques secondes avant sa première collecte."
  - en: "Both have restarted and scrape again"
    fr: "Les deux ont redémarré et collectent de nouveau"
  - en: "Each history has a hole, but not at the same time. Together, they have missed nothing."
    fr: "Chaque historique a un trou, mais pas au même moment. Ensemble, ils n'ont rien manqué."
  - en: "Restart one server, and wait until its row has new samples. Then restart the other one."
    fr: "Redémarrez un serveur, et attendez que sa ligne ait de nouveaux échantillons. Redémarrez ensuite l'autre."
  - en: "Each Prometheus has its own history, and never fills its holes from the other."
    fr: "Chaque Prometheus a son propre historique, et ne comble jamais ses trous avec l'autre."
  - en: "One server misses a failure"
    fr: "Un serveur manque une panne"
  - en: "Your two restarts"
    fr: "Vos deux redémarrages"
