language: fr
made_by: model
texts:
  - en: The store merges both replicas
    fr: Le stockage fusionne les deux réplicas
  - en: Label a pair for Thanos, and for VictoriaMetrics
    fr: Étiqueter une paire pour Thanos, et pour VictoriaMetrics
  - en: both servers can scrape the app, and the store receives samples
    fr: les deux serveurs peuvent collecter l'app, et le stockage reçoit des échantillons
  - en: Predict
    fr: Prédire
  - en: |-
      This **store** keeps the samples of both servers, with the labels `replica="a"` and `replica="b"`. Like Thanos, it merges the two series into one when you query.

      Soon both servers are upgraded, one after the other. At each moment at least one of them scrapes the app every 2 seconds.
    fr: |-
      Ce **store** garde les échantillons des deux serveurs, avec les labels `replica="a"` et `replica="b"`. Comme Thanos, il fusionne les deux séries en une seule à la requête.

      Les deux serveurs vont être mis à jour, l'un après l'autre. À chaque instant, au moins l'un d'eux collecte l'app toutes les 2 secondes.
  - en: The merged series
    fr: La série fusionnée
  - en: Always 1 second, because two servers scrape
    fr: Toujours 1 seconde, car deux serveurs collectent
  - en: Never more than 2 seconds
    fr: Jamais plus de 2 secondes
  - en: Sometimes more than 2 seconds
    fr: Parfois plus de 2 secondes
  - en: Saved. Now try it.
    fr: Enregistré. Essayez maintenant.
  - en: Upgrade the pair
    fr: Mettre la paire à jour
  - en: |-
      {{do play upgrade}}, and wait for the result.

      Then {{do chart}}. The chart shows how old the newest sample was at each moment. A peak above 2 seconds means a gap.
    fr: |-
      {{do play upgrade}} et attendez le résultat.

      Ensuite, {{do chart}}. Le graphique montre l'âge du dernier échantillon à chaque instant. Un pic au-dessus de 2 secondes signale un trou.
  - en: Age in the merged series
    fr: Âge dans la série fusionnée
  - en: Play the upgrade
    fr: Jouer la mise à jour
  - en: The longest distance between two samples
    fr: Le plus grand écart entre deux échantillons
  - en: The merged series has a gap of about {{result}} seconds. The chart is drawn in steps, so it can miss the peak.
    fr: La série fusionnée a un trou d'environ {{result}} secondes. Le graphique est tracé par pas et peut manquer le pic.
  - en: The store has not received the samples of an upgrade. {{do again}}.
    fr: Le stockage n'a pas reçu les échantillons d'une mise à jour. {{do again}}.
  - en: Explain the gap
    fr: Expliquer le trou
  - en: Did the missing samples ever reach the store? A query for one replica shows its samples without any merging. {{do chart}}, and compare all three charts.
    fr: Les échantillons manquants ont-ils atteint le stockage ? Une requête sur un seul réplica montre ses échantillons sans fusion. {{do chart}}, et comparez les trois graphiques.
  - en: Age in replica a alone
    fr: Âge dans le seul réplica a
  - en: Age in replica b alone
    fr: Âge dans le seul réplica b
  - en: The missing samples
    fr: Les échantillons manquants
  - en: Why does the merged series have a gap when one server restarts?
    fr: Pourquoi la série fusionnée a-t-elle un trou quand un serveur redémarre ?
  - en: The query has skipped the other server's samples
    fr: La requête a sauté les échantillons de l'autre serveur
  - en: The store has dropped the other server's samples
    fr: Le stockage a jeté les échantillons de l'autre serveur
  - en: The other server has taken over the scrapes too late
    fr: L'autre serveur a repris la collecte trop tard
  - en: A store that elects does that. Here, read the chart of each replica at the time of the other one's restart.
    fr: C'est ce que fait un stockage qui élit. Ici, lisez le graphique de chaque réplica au moment où l'autre redémarre.
  - en: The other server was scraping all that time. Its own chart has no peak there.
    fr: L'autre serveur collectait pendant tout ce temps. Son propre graphique n'a pas de pic à ce moment.
  - en: Right. The merge follows one replica. It takes the other one only after two scrape intervals without a sample, so that no series gets twice the samples.
    fr: Exact. La fusion suit un réplica. Elle ne prend l'autre qu'après deux intervalles de collecte sans échantillon, pour qu'aucune série n'ait le double d'échantillons.
  - en: Note the time of a peak in the merged series. Do both replicas have a peak at that time?
    fr: Notez l'heure d'un pic dans la série fusionnée. Les deux réplicas ont-ils un pic à ce moment ?
  - en: Another upgrade
    fr: Une autre mise à jour
  - en: |-
      The app answers 10 requests a second, day and night. It counts them in `app_requests_total`.

      A week later the pair is upgraded again. This time something is wrong with one machine. {{do play spike}}, and wait for the result. Then {{do chart}}.
    fr: |-
      L'app répond à 10 requêtes par seconde, jour et nuit. Elle les compte dans `app_requests_total`.

      Une semaine plus tard, la paire est de nouveau mise à jour. Cette fois, une machine a un problème. {{do play spike}} et attendez le résultat. Ensuite, {{do chart}}.
  - en: Requests a second
    fr: Requêtes par seconde
  - en: Find the cause
    fr: Trouver la cause
  - en: The merged counter
    fr: Le compteur fusionné
  - en: Replica a minus replica b
    fr: Réplica a moins réplica b
  - en: The cause
    fr: La cause
  - en: Why does replica b have lower values than replica a?
    fr: Pourquoi le réplica b a-t-il des valeurs plus basses que le réplica a ?
  - en: The clock of its server is ahead
    fr: L'horloge de son serveur avance
  - en: The clock of its server is behind
    fr: L'horloge de son serveur retarde
  - en: Its server missed some requests
    fr: Son serveur a manqué des requêtes
  - en: Its server saw the app restart
    fr: Son serveur a vu l'application redémarrer
  - en: Then b would store each value under an earlier time, and it would be higher than a.
    fr: Alors b rangerait chaque valeur sous une heure antérieure, et serait plus haut que a.
  - en: The app counts the requests, and Prometheus only reads the total. After the first upgrade, both replicas agreed again.
    fr: L'app compte les requêtes, et Prometheus ne lit que le total. Après la première mise à jour, les deux réplicas concordaient de nouveau.
  - en: Then both replicas would fall to 0, and agree afterwards.
    fr: Alors les deux réplicas tomberaient à 0, puis concorderaient.
  - en: Right. prometheus-2 stores each value under a time that is 10 seconds too late. So replica b seems to be 100 requests behind.
    fr: Exact. prometheus-2 range chaque valeur sous une heure trop tardive de 10 secondes. Le réplica b semble donc en retard de 100 requêtes.
  - en: The difference stays near 100 requests. How long does the app need for so many? Who gives a sample its time?
    fr: L'écart reste proche de 100 requêtes. Combien de temps faut-il à l'app pour cela ? Qui donne son heure à un échantillon ?
  - en: The store no longer merges. Set --replicas to merge, and restart it.
    fr: Le stockage ne fusionne plus. Mettez --replicas à merge et redémarrez-le.
  - en: Move to VictoriaMetrics
    fr: Passer à VictoriaMetrics
  - en: |-
      VictoriaMetrics keeps one sample per series and interval, here 2 seconds. The store imitates it with a flag.

      1. Set `--replicas` to `dedup`: {{do flag store replicas=dedup}}.
      2. {{do restart store}}.
      3. {{do query store up}}. How many series are there, and why?
      4. Set the wrong clock back to an offset of 0: {{do skew prometheus-2 0s}}.

      Your goal: both servers keep sending, and new samples form a single series. To change a server, {{do edit NODE}}. Afterwards, {{do reload NODE}}.
    fr: |-
      VictoriaMetrics garde un échantillon par série et par intervalle, ici 2 secondes. Le stockage l'imite avec une option.

      1. Mettez `--replicas` à `dedup` : {{do flag store replicas=dedup}}.
      2. {{do restart store}}.
      3. {{do query store up}}. Combien y a-t-il de séries, et pourquoi ?
      4. Remettez à 0 l'écart de l'horloge déréglée : {{do skew prometheus-2 0s}}.

      Votre but : les deux serveurs continuent d'envoyer, et les nouveaux échantillons forment une seule série. Pour modifier un serveur, {{do edit NODE}}. Ensuite, {{do reload NODE}}.
  - en: Series with new samples
    fr: Séries avec de nouveaux échantillons
  - en: One series from both servers
    fr: Une seule série pour les deux serveurs
  - en: Both servers write the same series, and the store shows one sample every 2 seconds. VictoriaMetrics needs equal labels, and Thanos needs different ones.
    fr: Les deux serveurs écrivent la même série, et le stockage montre un échantillon toutes les 2 secondes. VictoriaMetrics veut des labels égaux, et Thanos des labels différents.
  - en: The store does not imitate VictoriaMetrics yet. Change its flag --replicas to dedup.
    fr: Le stockage n'imite pas encore VictoriaMetrics. Mettez son option --replicas à dedup.
  - en: The interval of the store has to be the scrape interval. Set --dedup.minScrapeInterval to 2s.
    fr: L'intervalle du stockage doit être l'intervalle de collecte. Mettez --dedup.minScrapeInterval à 2s.
  - en: The store makes a series of its own for each server. {{do query store up}} to see what tells them apart.
    fr: Le stockage fait une série à part pour chaque serveur. {{do query store up}} pour voir ce qui les distingue.
  - en: An old series leaves the chart about 20 seconds after a reload. If two series remain, their labels still differ.
    fr: Une ancienne série quitte le graphique environ 20 secondes après un rechargement. S'il reste deux séries, leurs labels diffèrent encore.
  - en: The store does not show a single series yet. {{do again}}.
    fr: Le stockage ne montre pas encore une seule série. {{do again}}.
  - en: The store removes samples only within a series. What makes two series of the two servers' samples?
    fr: Le stockage ne retire des échantillons qu'au sein d'une série. Qu'est-ce qui fait deux séries des échantillons des deux serveurs ?
  - en: "{{do edit prometheus-2}}. Give `replica` the value that **prometheus-1** has. Then {{do reload prometheus-2}}."
    fr: "{{do edit prometheus-2}}. Donnez à `replica` la valeur de **prometheus-1**. Ensuite, {{do reload prometheus-2}}."
  - en: Explain a gap and a dip that only the merged series has
    fr: Expliquer un trou et un creux qui n'existent que dans la série fusionnée
  - en: How far apart will the samples of the merged series be during the upgrade?
    fr: Quel sera l'écart entre les échantillons de la série fusionnée pendant la mise à jour ?
  - en: The lowest rate in the store
    fr: Le taux le plus bas dans le stockage
  - en: This time the rate in the store is too low for many seconds after the restart. The app always had 10 requests a second.
    fr: Cette fois, le taux dans le stockage reste trop bas pendant de longues secondes après le redémarrage. L'app a toujours eu 10 requêtes par seconde.
  - en: The store shows no dip. {{do again}}.
    fr: Le stockage ne montre aucun creux. {{do again}}.
  - en: |-
      The merged counter fell when the store changed from replica a to replica b. Like Thanos, the store does not take that for a reset. But the drop makes `rate` too low.

      1. {{do chart}}, and compare the replicas.
      2. {{do query store time() - timestamp(up{replica="a"} offset -1m)}}. This is the age of the last sample of replica a. With `offset -1m`, the query also finds samples that are dated up to a minute in the future.
      3. Repeat the query for replica b.
    fr: |-
      Le compteur fusionné a baissé quand le stockage est passé du réplica a au réplica b. Comme Thanos, le stockage n'y voit pas une remise à zéro. Mais la baisse rend `rate` trop faible.

      1. {{do chart}}, et comparez les réplicas.
      2. {{do query store time() - timestamp(up{replica="a"} offset -1m)}}. C'est l'âge du dernier échantillon du réplica a. Avec `offset -1m`, la requête trouve aussi les échantillons datés jusqu'à une minute dans le futur.
      3. Refaites la requête pour le réplica b.
  - en: Predict a wrong label
    fr: Prédire l'effet d'un mauvais label
  - en: |-
      Thanos merges series that differ only in the label that its flag `--query.replica-label` names. This store calls the flag `--replica-label`.

      A colleague copies `prometheus_replica` into that flag, from another cluster. Your servers still use the label `replica`.
    fr: |-
      Thanos fusionne les séries qui ne diffèrent que par le label nommé dans son option `--query.replica-label`. Ce stockage l'appelle `--replica-label`.

      Un collègue y copie `prometheus_replica`, depuis un autre cluster. Vos serveurs utilisent toujours le label `replica`.
  - en: The total of the past
    fr: Le total du passé
  - en: What will a dashboard with the total request rate show for the past?
    fr: Que montrera un tableau de bord du taux total de requêtes pour le passé ?
  - en: The same as before, because the merged series is stored
    fr: La même chose qu'avant, car la série fusionnée est stockée
  - en: Twice as much, because nothing is merged any more
    fr: Le double, car plus rien n'est fusionné
  - en: Name the wrong label
    fr: Indiquer le mauvais label
  - en: |-
      Repeat your colleague's mistake.

      1. Set the flag `--replica-label` to `prometheus_replica`: {{do flag store replica-label=prometheus_replica}}.
      2. {{do restart store}}.
      3. {{do chart}}.
    fr: |-
      Reproduisez l'erreur de votre collègue.

      1. Mettez l'option `--replica-label` à `prometheus_replica` : {{do flag store replica-label=prometheus_replica}}.
      2. {{do restart store}}.
      3. {{do chart}}.
  - en: The total rate in the store
    fr: Le taux total dans le stockage
  - en: The total now reaches {{result}}, in the past too. The store merges at each query, so the right label repairs the past as well. Thanos accepts the flag several times.
    fr: Le total atteint maintenant {{result}}, même dans le passé. Le stockage fusionne à chaque requête, donc le bon label répare aussi le passé. Thanos accepte l'option plusieurs fois.
  - en: The flag --replica-label still names replica. Change it, and restart the store.
    fr: L'option --replica-label vaut encore replica. Changez-la et redémarrez le stockage.
  - en: The store still merges the two series. {{do again}}.
    fr: Le stockage fusionne encore les deux séries. {{do again}}.
  - en: Total requests a second
    fr: Total des requêtes par seconde
  - en: |-
      A merge follows one replica, and each switch to the other one leaves a short gap. Keep the clocks in step, and give `rate` a range of several scrape intervals.

      - Thanos needs a label that differs between the replicas, named in `--query.replica-label`.
      - VictoriaMetrics needs equal labels, and the scrape interval in `-dedup.minScrapeInterval`.

      This store imitates Thanos, and was not compared with it.
    fr: |-
      Une fusion suit un réplica, et chaque passage à l'autre laisse un petit trou. Gardez les horloges à l'heure, et donnez à `rate` une plage de plusieurs intervalles de collecte.

      - Thanos a besoin d'un label qui diffère entre les réplicas, nommé dans `--query.replica-label`.
      - VictoriaMetrics a besoin de labels égaux, et de l'intervalle de collecte dans `-dedup.minScrapeInterval`.

      Ce stockage imite Thanos, sans lui avoir été comparé.
  - en: A copy of your cluster survives failures
    fr: Une copie de votre cluster résiste aux pannes
  - en: prometheus-1 is killed (only up is read)
    fr: prometheus-1 est tué (seul up est lu)
  - en: Then app failed, and the store did not learn of it. Each server has to send its samples.
    fr: Puis app est tombée en panne, et le stockage ne l'a pas appris. Chaque serveur doit envoyer ses échantillons.
  - en: prometheus-2 is killed (only up is read)
    fr: prometheus-2 est tué (seul up est lu)
  - en: The store kept receiving `up`, whichever server was killed. The drill reads no rates, so it cannot show a wrong clock.
    fr: Le stockage a continué à recevoir `up`, quel que soit le serveur tué. Le test de pannes ne lit aucun taux et ne peut donc pas montrer une horloge déréglée.
  - en: Even a merged series can have a gap during a rolling restart.
    fr: Même une série fusionnée peut avoir un trou lors de redémarrages successifs.
  - en: The merge can skip stored samples when it switches to the other replica.
    fr: La fusion peut sauter des échantillons stockés quand elle passe à l'autre réplica.
  - en: The rate of a merged counter can dip although the traffic is steady.
    fr: Le taux d'un compteur fusionné peut chuter alors que le trafic est stable.
  - en: Replicas need synchronized clocks, or a merged counter can go backwards.
    fr: Les réplicas ont besoin d'horloges synchronisées, sinon un compteur fusionné peut reculer.
  - en: Merging happens at query time, so a wrong replica label also doubles past totals.
    fr: "La fusion se fait à la requête : un mauvais label de réplica double aussi les totaux passés."
  - en: VictoriaMetrics deduplicates a pair only if both replicas send identical labels.
    fr: VictoriaMetrics ne déduplique une paire que si les deux réplicas envoient des labels identiques.
  - en: Merging replicas hides most outages, but it needs equal clocks and the right replica label.
    fr: La fusion des réplicas masque la plupart des pannes, mais exige des horloges égales et le bon label de réplica.
  - en: Both servers will restart, one after the other. One of them always scrapes every 2 seconds.
    fr: Les deux serveurs vont redémarrer l'un après l'autre. L'un d'eux collecte toujours toutes les 2 secondes.
  - en: The store will be told that the replica label is “prometheus_replica”. The servers use “replica”.
    fr: On va indiquer au stockage le label de réplica « prometheus_replica ». Les serveurs utilisent « replica ».
  - en: We made the store deduplicate like VictoriaMetrics, and gave both servers the same labels.
    fr: Nous avons fait dédupliquer le stockage comme VictoriaMetrics et donné les mêmes labels aux deux serveurs.
  - en: Each server adds its own timestamp to a sample. What does a negative age say about that timestamp?
    fr: Chaque serveur donne son propre horodatage à un échantillon. Que dit un âge négatif de cet horodatage ?
  - en: With the wrong label, the store lists `replica="a"` and `replica="b"` as two series, and a sum counts both. Before, it listed one.
    fr: Avec le mauvais label, le stockage liste `replica="a"` et `replica="b"` comme deux séries, et une somme compte les deux. Avant, il en listait une.
  - en: The line is under `external_labels`, at the top of `prometheus.yml` of **prometheus-2**.
    fr: La ligne est sous `external_labels`, en haut du `prometheus.yml` de **prometheus-2**.
  - en: "The clocks agree"
    fr: "Les horloges concordent"
  - en: "Both servers now store a value under the same time."
    fr: "Les deux serveurs stockent maintenant une valeur à la même heure."
  - en: "A clock is still wrong. In a single series, the counter can then fall, and its rate jumps."
    fr: "Une horloge est encore déréglée. Dans une série unique, le compteur peut alors baisser, et son taux fait un bond."
  - en: Like Thanos, this store accepts the samples of both servers. How well can a query merge them?
    fr: Comme Thanos, ce stockage accepte les échantillons des deux serveurs. Une requête sait-elle bien les fusionner ?
  - en: We restarted one server after the other. An age above 2 seconds means a gap.
    fr: Nous avons redémarré les serveurs l’un après l’autre. Un âge de plus de 2 secondes signale un trou.
  - en: During the gap, one replica alone has newer samples than the merged series.
    fr: Pendant le trou, un réplica seul a des échantillons plus récents que la série fusionnée.
  - en: Age of the newest sample, in seconds
    fr: Âge du dernier échantillon, en secondes
  - en: We will restart both servers again, this time with a hidden fault on one machine.
    fr: Nous allons encore redémarrer les deux serveurs, cette fois avec un défaut caché sur une machine.
  - en: The traffic of the app never changes. Most people expect only another short gap.
    fr: Le trafic de l’application ne change jamais. La plupart n’attendent qu’un autre petit trou.
  - en: We restarted both servers. The app still answers 10 requests a second.
    fr: Nous avons redémarré les deux serveurs. L’application traite toujours 10 requêtes par seconde.
  - en: On a dashboard, this looks like a problem of the app. It comes from the switch to the other replica.
    fr: Sur un tableau de bord, on croirait à un problème de l’application. Cela vient du passage à l’autre réplica.
  - en: The merged counter fell when the store changed from replica a to replica b.
    fr: Le compteur fusionné a baissé quand le stockage est passé du réplica a au réplica b.
  - en: The request counter
    fr: Le compteur de requêtes
  - en: We restarted the store with the wrong replica label. The true rate was always 10.
    fr: Nous avons redémarré le stockage avec le mauvais label de réplica. Le vrai débit a toujours été de 10.
  - en: We will make the store deduplicate like VictoriaMetrics, and correct the clock and the label of prometheus-2.
    fr: Nous allons faire dédupliquer le stockage comme VictoriaMetrics, et corriger l’horloge et le label de prometheus-2.
  - en: VictoriaMetrics keeps one sample per series and interval. Many expect it to ignore a replica label, as Thanos does.
    fr: VictoriaMetrics garde un échantillon par série et par intervalle. Beaucoup pensent qu’il ignore un label de réplica, comme Thanos.
  - en: The store deduplicates, and prometheus-2 now sends replica="a", too.
    fr: Le stockage déduplique, et prometheus-2 envoie maintenant replica="a" lui aussi.
  - en: The real flag is `-dedup.minScrapeInterval`. The flag alone is not enough, because different labels make different series.
    fr: La vraie option est `-dedup.minScrapeInterval`. Elle ne suffit pas, car des labels différents font des séries différentes.
  - en: With identical labels, the two series become one.
    fr: Avec des labels identiques, les deux séries n’en font plus qu’une.
  - en: No server has stopped sending. The old series ends a little late, because its last samples were dated in the future.
    fr: Aucun serveur n’a cessé d’envoyer. L’ancienne série finit un peu tard, car ses derniers échantillons étaient datés dans le futur.
