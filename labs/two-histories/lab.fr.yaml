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
  - en: prometheus-1 has seen the app down, which this exercise does not ask for. You can go on, but its answers will differ from those that the exercise explains.
    fr: prometheus-1 a vu l'app en panne, ce que cet exercice ne demande pas. Vous pouvez continuer, mais ses réponses différeront de celles que l'exercice explique.
  - en: prometheus-2 records that the app is down.
    fr: prometheus-2 enregistre que l'app est arrêtée.
  - en: prometheus-1 loads the samples that it had stored.
    fr: prometheus-1 charge les échantillons qu'il avait enregistrés.
  - en: Count the scrapes
    fr: Compter les collectes
  - en: "Both Prometheus servers have the same configuration: scrape the app every {{scrape}}. Watch the picture for a while. Do they share the work?"
    fr: "Les deux serveurs Prometheus ont la même configuration : collecter l'app toutes les {{scrape}}. Observez l'image un moment. Se partagent-ils le travail ?"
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
  - en: Each server scrapes on its own schedule. Count the arrows that reach the app.
    fr: Chaque serveur collecte à son propre rythme. Comptez les flèches qui arrivent à l'app.
  - en: The servers do not take turns. Neither knows about the other.
    fr: Les serveurs n'alternent pas. Aucun ne connaît l'autre.
  - en: Right. Each server scrapes every target itself. This is the price of a second history.
    fr: Exact. Chaque serveur collecte lui-même chaque cible. C'est le prix d'un second historique.
  - en: Stop one server
    fr: Arrêter un serveur
  - en: Stop **prometheus-1**. The other server keeps scraping.
    fr: Arrêtez **prometheus-1**. L'autre serveur continue de collecter.
  - en: prometheus-1 is stopped
    fr: prometheus-1 est arrêté
  - en: Leave it stopped for now.
    fr: Laissez-le arrêté pour l'instant.
  - en: You stopped prometheus-2. Start it again, and stop prometheus-1.
    fr: Vous avez arrêté prometheus-2. Relancez-le et arrêtez prometheus-1.
  - en: Let the app fail
    fr: Faire tomber l'app
  - en: Stop **app**. Wait until **prometheus-2** has noticed it, then start **app** again. Leave **prometheus-1** stopped for now.
    fr: Arrêtez **app**. Attendez que **prometheus-2** l'ait remarqué, puis relancez **app**. Laissez **prometheus-1** arrêté pour l'instant.
  - en: prometheus-2 sees the app down
    fr: prometheus-2 voit l'app « down »
  - en: Its next scrape failed {{elapsed}} after the app stopped.
    fr: Sa collecte suivante a échoué {{elapsed}} après l'arrêt de l'app.
  - en: prometheus-2 is stopped too, so no server records the failure. Start prometheus-2 and app, then stop app again.
    fr: prometheus-2 est arrêté aussi, aucun serveur n'enregistre donc la panne. Démarrez prometheus-2 et l'app, puis arrêtez l'app de nouveau.
  - en: The app was back before the next scrape. Stop it again, and wait until prometheus-2 has noticed.
    fr: L'app était revenue avant la collecte suivante. Arrêtez-la de nouveau et attendez que prometheus-2 l'ait remarqué.
  - en: No scrape of prometheus-2 has failed in time. Press “Try this step again”.
    fr: Aucune collecte de prometheus-2 n'a échoué à temps. Cliquez sur « Recommencer cette étape ».
  - en: prometheus-2 sees it up again
    fr: prometheus-2 la revoit « up »
  - en: The failure is over.
    fr: La panne est finie.
  - en: prometheus-1 was started too early and may have seen the failure. Try this step again, and leave prometheus-1 stopped.
    fr: prometheus-1 a été démarré trop tôt et a peut-être vu la panne. Recommencez cette étape et laissez prometheus-1 arrêté.
  - en: Start the server again
    fr: Relancer le serveur
  - en: Start **prometheus-1** and wait for its first scrape.
    fr: Démarrez **prometheus-1** et attendez sa première collecte.
  - en: prometheus-1 scrapes again
    fr: prometheus-1 collecte de nouveau
  - en: The first scrape came {{elapsed}} after the start.
    fr: La première collecte est arrivée {{elapsed}} après le démarrage.
  - en: The app is stopped. Start it.
    fr: L'app est arrêtée. Démarrez-la.
  - en: prometheus-1 has not scraped the app yet.
    fr: prometheus-1 n'a pas encore collecté l'app.
  - en: Predict
    fr: Prédire
  - en: |-
      Next, you ask each server for the lowest value of `up` that it has recorded: `min_over_time(up{job="app"}[{{range}}])`.

      1 means that the app was always up. 0 means that at least one scrape failed.
    fr: |-
      Ensuite, vous demandez à chaque serveur la plus petite valeur de `up` qu'il a enregistrée : `min_over_time(up{job="app"}[{{range}}])`.

      1 signifie que l'app a toujours répondu. 0 signifie qu'au moins une collecte a échoué.
  - en: Who knows about the failure?
    fr: Qui connaît la panne ?
  - en: Which server has recorded the failure that you have just caused?
    fr: Quel serveur a enregistré la panne que vous venez de provoquer ?
  - en: Both servers
    fr: Les deux serveurs
  - en: Only prometheus-2
    fr: Seulement prometheus-2
  - en: Neither of them
    fr: Aucun des deux
  - en: Saved. Now ask them.
    fr: Enregistré. Interrogez-les maintenant.
  - en: Ask both servers
    fr: Interroger les deux serveurs
  - en: Select **prometheus-1**, open its page *Expression*, and enter `min_over_time(up{job="app"}[{{range}}])`. Do the same on **prometheus-2**.
    fr: Sélectionnez **prometheus-1**, ouvrez sa page *Expression* et saisissez `min_over_time(up{job="app"}[{{range}}])`. Faites de même sur **prometheus-2**.
  - en: Answer of prometheus-1
    fr: Réponse de prometheus-1
  - en: What does prometheus-1 answer?
    fr: Que répond prometheus-1 ?
  - en: prometheus-1 gives another answer. Select it, and enter the expression again.
    fr: prometheus-1 donne une autre réponse. Sélectionnez-le et saisissez de nouveau l'expression.
  - en: Right. The answer covers only the scrapes that prometheus-1 made itself. It made none while it was stopped.
    fr: Exact. La réponse ne couvre que les collectes que prometheus-1 a faites lui-même. Il n'en a fait aucune pendant son arrêt.
  - en: Answer of prometheus-2
    fr: Réponse de prometheus-2
  - en: What does prometheus-2 answer?
    fr: Que répond prometheus-2 ?
  - en: prometheus-2 gives another answer. Select it, and enter the expression again.
    fr: prometheus-2 donne une autre réponse. Sélectionnez-le et saisissez de nouveau l'expression.
  - en: prometheus-2 was running during that failure, and prometheus-1 was not. The two servers never exchange samples.
    fr: prometheus-2 tournait pendant cette panne, mais pas prometheus-1. Les deux serveurs n'échangent jamais d'échantillons.
  - en: Click a Prometheus in the picture. *Expression* is one of its pages.
    fr: Cliquez sur un Prometheus dans l'image. *Expression* est une de ses pages.
  - en: Ask about the past
    fr: Interroger le passé
  - en: |-
      Ask **prometheus-1** about a moment at which it was stopped.

      1. Find the time of the stop on its page *Log*. It is the time of the line “See you next time!”.
      2. On its page *Expression*, enter `up{job="app"}`. In the field *at*, write a time 5 seconds after the stop.
    fr: |-
      Interrogez **prometheus-1** sur un moment où il était arrêté.

      1. Trouvez l'heure de l'arrêt sur sa page *Journal*. C'est celle de la ligne « See you next time! ».
      2. Sur sa page *Expression*, entrez `up{job="app"}`. Dans le champ *à*, écrivez une heure 5 secondes après l'arrêt.
  - en: Answer for that moment
    fr: Réponse pour ce moment
  - en: What does prometheus-1 answer for a moment shortly after you stopped it?
    fr: Que répond prometheus-1 pour un moment peu après son arrêt ?
  - en: No value
    fr: Aucune valeur
  - en: You get no value for moments before its first sample, or more than 5 minutes after its last one. Choose a moment shortly after the stop.
    fr: Il n'y a pas de valeur avant le premier échantillon, ni plus de 5 minutes après le dernier. Choisissez un moment peu après l'arrêt.
  - en: prometheus-1 gives another answer for that moment. Check the server and the time, and ask again.
    fr: prometheus-1 donne une autre réponse pour ce moment. Vérifiez le serveur et l'heure, et redemandez.
  - en: Right. That is its answer, although it scraped nothing at that moment.
    fr: Exact. C'est sa réponse, alors qu'il n'a rien collecté à ce moment-là.
  - en: The log and the field *at* use the same clock. If the log says `00:52.6`, write `00:57`.
    fr: Le journal et le champ *à* utilisent la même horloge. Si le journal indique `00:52.6`, écrivez `00:57`.
  - en: Explain the answer
    fr: Expliquer la réponse
  - en: prometheus-1 has no sample for that moment. It answers anyway, and a graph shows a line without a gap.
    fr: prometheus-1 n'a aucun échantillon pour ce moment. Il répond quand même, et un graphique montre une ligne sans trou.
  - en: Source of the value
    fr: Source de la valeur
  - en: Where does this value come from?
    fr: D'où vient cette valeur ?
  - en: From the last sample before the gap
    fr: Du dernier échantillon avant le trou
  - en: From prometheus-2
    fr: De prometheus-2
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
  - en: Both histories, merged into one
    fr: Les deux historiques, fusionnés en un seul
  - en: Graphs that change from one refresh to the next
    fr: Des graphiques qui changent à chaque actualisation
  - en: An error message
    fr: Un message d'erreur
  - en: A load balancer does not merge answers. It passes each query to one of the servers.
    fr: Un répartiteur ne fusionne pas les réponses. Il transmet chaque requête à l'un des serveurs.
  - en: Both servers answer without an error, but their answers differ.
    fr: Les deux serveurs répondent sans erreur, mais leurs réponses diffèrent.
  - en: Right. Query one server, or use a tool that merges the data of replicas.
    fr: Exact. Interrogez un seul serveur, ou utilisez un outil qui fusionne les données des réplicas.
  - en: |-
      Two Prometheus servers have two separate histories, and each history has its own gaps. Graphs draw a line across gaps of less than 5 minutes. `count_over_time(up[5m])` reveals them.

      If you need one complete history, send the samples of both servers to a store that can merge them.
    fr: |-
      Deux serveurs Prometheus ont deux historiques séparés, et chacun a ses propres trous. Les graphiques tracent une ligne par-dessus les trous de moins de 5 minutes. `count_over_time(up[5m])` les révèle.

      S'il vous faut un historique complet, envoyez les échantillons des deux serveurs à un stockage qui sait les fusionner.
  - en: prometheus-2 was not running when the app failed. Start app, then stop it again.
    fr: prometheus-2 ne fonctionnait pas quand l'app est tombée. Démarrez app, puis arrêtez-la de nouveau.
