language: fr
made_by: model
texts:
  - en: The store elects one replica
    fr: Le stockage élit un réplica
  - en: Measure what a store like Mimir loses at a failover
    fr: Mesurer ce qu'un stockage comme Mimir perd lors d'une bascule
  - en: Find a failure that causes no failover
    fr: Trouver une panne qui ne déclenche aucune bascule
  - en: both servers can scrape the app, and the store receives samples
    fr: les deux serveurs peuvent collecter l'app, et le stockage reçoit des échantillons
  - en: Find the elected server
    fr: Trouver le serveur élu
  - en: The elected server
    fr: Le serveur élu
  - en: Whose samples does the store keep now?
    fr: De quel serveur le stockage garde-t-il les échantillons ?
  - en: That server sends, but it is not elected. Only the store knows. Read the newest election in its log.
    fr: Ce serveur envoie, mais il n'est pas élu. Seul le stockage le sait. Lisez la dernière élection dans son journal.
  - en: Right. The store elects the first server that sends. Neither server knows about the election.
    fr: Exact. Le stockage élit le premier serveur qui envoie. Aucun des serveurs n'est au courant de l'élection.
  - en: The servers do not know, and the series have no replica label. {{do log store}}.
    fr: Les serveurs ne le savent pas, et les séries n'ont pas de label de réplica. {{do log store}}.
  - en: Predict
    fr: Prédire
  - en: Soon the elected server will crash. The other server keeps scraping the app, and keeps sending its samples.
    fr: Le serveur élu va bientôt planter. L'autre serveur continue de collecter l'app et d'envoyer ses échantillons.
  - en: After the crash
    fr: Après le plantage
  - en: What will the store have for the 10 seconds after the crash?
    fr: Qu'aura le stockage pour les 10 secondes qui suivent le plantage ?
  - en: The samples of the other server, at once
    fr: Les échantillons de l'autre serveur, tout de suite
  - en: The samples of the other server, but late
    fr: Les échantillons de l'autre serveur, mais en retard
  - en: "Nothing: a permanent gap"
    fr: "Rien : un trou définitif"
  - en: Saved. Now try it.
    fr: Enregistré. Essayez maintenant.
  - en: Cause a failover
    fr: Déclencher une bascule
  - en: |-
      Crash the elected server, and measure what the store loses.

      1. Kill the elected server: {{do kill NODE}}.
      2. Wait until the store elects the other server.
      3. {{do chart}}. The chart shows how old the newest sample was at each moment. A peak above 2 seconds means a gap.
    fr: |-
      Faites planter le serveur élu, et mesurez ce que perd le stockage.

      1. Tuez le serveur élu : {{do kill NODE}}.
      2. Attendez que le stockage élise l'autre serveur.
      3. {{do chart}}. Le graphique montre l'âge du dernier échantillon à chaque instant. Un pic au-dessus de 2 secondes signale un trou.
  - en: Age of the newest sample
    fr: Âge du dernier échantillon
  - en: The store changes to the other server
    fr: Le stockage passe à l'autre serveur
  - en: The store has no samples for about {{result}} seconds. It waited for its failover timeout of 15 seconds, and dropped what the other server sent meanwhile.
    fr: Le stockage n'a aucun échantillon pendant environ {{result}} secondes. Il a attendu son délai de bascule de 15 secondes, et jeté ce que l'autre serveur envoyait entre-temps.
  - en: Both servers are down, so the store has nobody to elect. Start the one that was not elected.
    fr: "Les deux serveurs sont à l'arrêt : le stockage n'a personne à élire. Démarrez celui qui n'était pas élu."
  - en: That server was not elected, so the store misses nothing. Start it again, then kill {{elected}}.
    fr: "Ce serveur n'était pas élu : rien ne manque au stockage. Redémarrez-le, puis tuez {{elected}}."
  - en: The store has not changed to the other server in time. {{do again}}.
    fr: Le stockage n'est pas passé à l'autre serveur à temps. {{do again}}.
  - en: The elected server is **{{elected}}**. {{do kill $elected}}.
    fr: Le serveur élu est **{{elected}}**. {{do kill $elected}}.
  - en: Explain the gap
    fr: Expliquer le trou
  - en: |-
      The store has a gap, although the other server has samples from that time. Find out why the store lacks them.

      1. {{do samples}}, and compare the rows of **{{survivor}}** and **store**.
      2. {{do log $survivor}}.
      3. Check whether it logged any remote-write error during the gap.
    fr: |-
      Le stockage a un trou, alors que l'autre serveur a des échantillons de cette période. Trouvez pourquoi ils y manquent.

      1. {{do samples}}, et comparez les lignes de **{{survivor}}** et de **store**.
      2. {{do log $survivor}}.
      3. Vérifiez s'il a noté une erreur de remote write pendant le trou.
  - en: The missing samples
    fr: Les échantillons manquants
  - en: Why does the surviving server not fill the gap now?
    fr: Pourquoi le serveur restant ne comble-t-il pas le trou maintenant ?
  - en: It sent those samples, and the store reported success
    fr: Il a envoyé ces échantillons, et le stockage a signalé un succès
  - en: It sent those samples, got an error, and gave up
    fr: Il a envoyé ces échantillons, a reçu une erreur et a abandonné
  - en: It sends only the samples that it scrapes while it is elected
    fr: Il n'envoie que les échantillons collectés pendant qu'il est élu
  - en: Prometheus logs each refusal. Do you find one in its log?
    fr: Prometheus note chaque refus. En trouvez-vous un dans son journal ?
  - en: Prometheus knows nothing of the election. Both servers send all the time.
    fr: Prometheus ne sait rien de l'élection. Les deux serveurs envoient tout le temps.
  - en: Right. The store answers “202 Accepted” and drops the samples. For Prometheus they are delivered.
    fr: Exact. Le stockage répond « 202 Accepted » et jette les échantillons. Pour Prometheus, ils sont livrés.
  - en: Prometheus repeats a request only if it has failed. What does a log without errors tell you?
    fr: Prometheus ne répète une requête que si elle a échoué. Que vous apprend un journal sans erreurs ?
  - en: Bring the server back
    fr: Ramener le serveur
  - en: "{{do start $stopped}}. Does the store go back to it?"
    fr: "{{do start $stopped}}. Le stockage revient-il à lui ?"
  - en: The restarted server sends samples again
    fr: Le serveur redémarré envoie de nouveau des échantillons
  - en: The store drops the samples of the server that came back. The other one stays elected as long as it sends.
    fr: Le stockage jette les échantillons du serveur revenu. L'autre reste élu tant qu'il envoie.
  - en: "{{survivor}} is down, too. Both servers have to run."
    fr: "{{survivor}} est à l'arrêt lui aussi. Les deux serveurs doivent être en marche."
  - en: The store has elected {{stopped}}, because the other server was silent. {{do again}}.
    fr: Le stockage a élu {{stopped}}, car l'autre serveur était muet. {{do again}}.
  - en: The store has not dropped any samples of this server. {{do again}}.
    fr: Le stockage n'a jeté aucun échantillon de ce serveur. {{do again}}.
  - en: Fool the election
    fr: Tromper l'élection
  - en: |-
      Make the store report the healthy app as down. Cut just one link, and leave all nodes running.

      1. {{do log store}} to see which server is elected now.
      2. Decide which link to cut. One server must still be able to scrape the app.
      3. {{do partition NODE NODE}}.

      The step passes when the series `up` in the store has been 0 for 25 seconds. That is longer than the failover timeout.
    fr: |-
      Amenez le stockage à déclarer en panne l'app, qui est saine. Ne coupez qu'une liaison, et laissez tous les nœuds en marche.

      1. {{do log store}} pour voir quel serveur est élu maintenant.
      2. Décidez quelle liaison couper. Un serveur doit encore pouvoir collecter l'app.
      3. {{do partition NODE NODE}}.

      L'étape est réussie quand la série `up` vaut 0 dans le stockage depuis 25 secondes. C'est plus long que le délai de bascule.
  - en: The app as the store sees it
    fr: L'app vue par le stockage
  - en: The store says “down” for 25 seconds
    fr: Le stockage dit « en panne » pendant 25 secondes
  - en: No failover came. {{elected}} keeps sending “up is 0”, and the store only checks that something arrives. It drops the good samples of the other server.
    fr: Aucune bascule n'a eu lieu. {{elected}} envoie toujours « up vaut 0 », et le stockage vérifie seulement que quelque chose arrive. Il jette les bons échantillons de l'autre serveur.
  - en: The app is really down now. Start it.
    fr: L'app est vraiment en panne. Démarrez-la.
  - en: Neither server can scrape the app. One of them has to, so restore a link.
    fr: "Aucun serveur ne peut collecter l'app. L'un d'eux doit le pouvoir : rétablissez une liaison."
  - en: The elected server cannot scrape the app. Wait, and see whether a failover comes.
    fr: Le serveur élu ne peut pas collecter l'app. Attendez de voir si une bascule a lieu.
  - en: The store drops the samples of that server anyway. Restore the link, and cut another one.
    fr: Le stockage jette de toute façon les échantillons de ce serveur. Rétablissez la liaison et coupez-en une autre.
  - en: A server that cannot reach the store reports nothing, so it cannot stay elected. Restore that link, and cut another one.
    fr: Un serveur qui n'atteint pas le stockage ne signale rien, et ne peut donc pas rester élu. Rétablissez cette liaison, et coupez-en une autre.
  - en: The store has not said “down” for 25 seconds. {{do again}}.
    fr: Le stockage n'a pas dit « en panne » pendant 25 secondes. {{do again}}.
  - en: The store holds a new election only when the elected server is silent. How can a server send, and still be wrong?
    fr: Le stockage ne refait une élection que si le serveur élu est muet. Comment un serveur peut-il envoyer tout en se trompant ?
  - en: Get the true values back
    fr: Retrouver les vraies valeurs
  - en: You are on call, and the link cannot be repaired tonight. The dashboards show a healthy app as down.
    fr: Vous êtes d'astreinte, et la liaison ne peut pas être réparée cette nuit. Les tableaux de bord montrent une app saine comme en panne.
  - en: Ways out
    fr: Les issues
  - en: Which actions make the store accept the other server?
    fr: Quelles actions font accepter l'autre serveur au stockage ?
  - en: Stop the server that is elected
    fr: Arrêter le serveur qui est élu
  - en: Cut the elected server off from the store
    fr: Couper le serveur élu du stockage
  - en: Halve the timeout for the elected server
    fr: Réduire de moitié le délai pour le serveur élu
  - en: Restart the store to force a new election
    fr: Redémarrer le stockage pour forcer une nouvelle élection
  - en: The store remembers the election, and the elected server still sends.
    fr: Le stockage se souvient de l'élection, et le serveur élu envoie toujours.
  - en: What was different in the step in which a failover came?
    fr: Qu'y avait-il de différent à l'étape où une bascule a eu lieu ?
  - en: |-
      Both servers send all their samples to **store**. Like Grafana Mimir, this store elects one of them and keeps only its samples. It tells them apart by the label `__replica__`, which it then removes.

      Find out which server is elected. The store writes each election into its log. {{do log store}}.
    fr: |-
      Les deux serveurs envoient tous leurs échantillons à **store**. Comme Grafana Mimir, ce stockage élit l'un d'eux et ne garde que ses échantillons. Il les distingue par le label `__replica__`, qu'il retire ensuite.

      Trouvez quel serveur est élu. Le stockage écrit chaque élection dans son journal. {{do log store}}.
  - en: The timeout counts the time without samples, and the elected server sends every 2 seconds.
    fr: Le délai mesure le temps sans échantillons, et le serveur élu envoie toutes les 2 secondes.
  - en: Right. A failover comes only when the elected server stops sending.
    fr: Exact. La bascule n'a lieu que si le serveur élu cesse d'envoyer.
  - en: "A store that elects loses samples at each failover. Mimir waits 30 seconds by default. And it never asks whether the elected server sees its targets, so alert on `up` in each Prometheus.\n\nMimir needs both labels, `cluster` and `__replica__`. If one is missing, it accepts both servers.\n\nMimir shows the elected replica at `/distributor/ha_tracker`. This store imitates Mimir, and was not compared with it."
    fr: "Un stockage qui élit perd des échantillons à chaque bascule. Mimir attend 30 secondes par défaut. Et il ne demande jamais si le serveur élu voit ses cibles : alertez donc sur `up` dans chaque Prometheus.\n\nMimir a besoin des deux labels, `cluster` et `__replica__`. S'il en manque un, il accepte les deux serveurs.\n\nMimir montre le réplica élu sur `/distributor/ha_tracker`. Ce stockage imite Mimir, sans lui avoir été comparé."
  - en: The store keeps the samples of only one replica at a time.
    fr: Le stockage ne garde les échantillons que d'un réplica à la fois.
  - en: A failover takes time, and leaves a gap in the store.
    fr: Une bascule prend du temps et laisse un trou dans le stockage.
  - en: Prometheus does not resend samples that the store has acknowledged.
    fr: Prometheus ne renvoie pas les échantillons dont le stockage a accusé réception.
  - en: The store does not switch back just because the old replica returns.
    fr: Le retour de l'ancien réplica ne suffit pas pour que le stockage revienne à lui.
  - en: A replica can stay elected even while its scrapes fail.
    fr: Un réplica peut rester élu même si ses collectes échouent.
  - en: The store fails over only when the elected replica's samples stop arriving.
    fr: Le stockage ne bascule que lorsque les échantillons du réplica élu n'arrivent plus.
  - en: Two servers send the same samples to one store. Like Grafana Mimir, it elects one of them.
    fr: Deux serveurs envoient les mêmes échantillons à un stockage. Comme Grafana Mimir, il en élit un.
  - en: A store that elects a replica has a gap at each failover, and trusts that replica even when it is blind.
    fr: Un stockage qui élit un réplica a un trou à chaque bascule, et s'y fie même quand il est aveugle.
  - en: The elected server will crash. The other one keeps scraping and sending.
    fr: Le serveur élu va planter. L'autre continue de collecter et d'envoyer.
  - en: The link cannot be repaired tonight, and the dashboards show a healthy app as down.
    fr: La liaison ne peut pas être réparée ce soir, et les tableaux de bord montrent une application saine comme en panne.
  - en: Each line is what one server says about the app. With `"down"` on one and `"up"` on the other, the app is healthy, whatever the store says.
    fr: Chaque ligne est l'avis d'un serveur sur l'app. Avec `"down"` sur l'un et `"up"` sur l'autre, l'app est saine, quoi qu'en dise le stockage.
  - en: The store has a gap, although the other server has samples from that time.
    fr: Le stockage a un trou, alors que l’autre serveur a des échantillons de cette période.
