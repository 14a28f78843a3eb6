language: fr
made_by: model
texts:
  - en: One store for two servers
    fr: Un stockage pour deux serveurs
  - en: See what happens when two servers send their samples to one store
    fr: Voir ce qui arrive quand deux serveurs envoient leurs échantillons à un même stockage
  - en: Label a pair so that no samples are lost, and query it as one
    fr: Étiqueter une paire pour ne rien perdre, et l'interroger comme un seul serveur
  - en: both servers can scrape the app, and the store receives samples
    fr: les deux serveurs peuvent collecter l'app, et le stockage reçoit des échantillons
  - en: Ask the store
    fr: Interroger le stockage
  - en: |-
      Both Prometheus servers scrape the same app and send their samples to **store** by `remote_write`.

      {{do query store EXPR}}. Use the expression `count(up{job="app"})`.
    fr: |-
      Les deux serveurs Prometheus collectent la même app et envoient leurs échantillons à **store** par `remote_write`.

      {{do query store EXPR}}. Utilisez l'expression `count(up{job="app"})`.
  - en: Number of series
    fr: Nombre de séries
  - en: How many series does the store have for this app?
    fr: Combien de séries le stockage a-t-il pour cette app ?
  - en: The store gives another answer. Run the query on store again.
    fr: Le stockage donne une autre réponse. Relancez la requête sur store.
  - en: Right. The store makes one series of all samples that have the same labels, whichever server sends them.
    fr: Exact. Le stockage fait une seule série de tous les échantillons qui ont les mêmes labels, quel que soit le serveur qui les envoie.
  - en: Find the error
    fr: Trouver l'erreur
  - en: |-
      One of the two servers keeps getting an error from the store.

      1. {{do log prometheus-1}}.
      2. Do the same on **prometheus-2**.
    fr: |-
      L'un des deux serveurs reçoit sans cesse une erreur du stockage.

      1. {{do log prometheus-1}}.
      2. Faites de même sur **prometheus-2**.
  - en: Answer of the store
    fr: Réponse du stockage
  - en: Which error does the store return?
    fr: Quelle erreur le stockage renvoie-t-il ?
  - en: out of order sample
    fr: out of order sample
  - en: too many requests
    fr: too many requests
  - en: label name is not unique
    fr: label name is not unique
  - en: The store is not overloaded. Read the error of a rejected request.
    fr: Le stockage n'est pas surchargé. Lisez l'erreur d'une requête refusée.
  - en: No series has the same label twice. Read the logs of both servers.
    fr: Aucune série n'a deux fois le même label. Lisez les journaux des deux serveurs.
  - en: Right. This store accepts a sample only if it is newer than the last one of its series. So it rejects the server that sends later, and Prometheus does not try again.
    fr: Exact. Ce stockage n'accepte un échantillon que s'il est plus récent que le dernier de sa série. Il rejette donc le serveur qui envoie plus tard, et Prometheus ne réessaie pas.
  - en: Look for a line with “non-recoverable error”, and read its end.
    fr: Cherchez une ligne avec « non-recoverable error », et lisez-en la fin.
  - en: Label each server
    fr: Étiqueter chaque serveur
  - en: |-
      Your goal: the store keeps a separate series for each server, and rejects no samples.

      Use a label named `replica` in `global.external_labels`.

      1. {{do edit prometheus-1}}. Add the label.
      2. {{do reload prometheus-1}}.
      3. Do the same on **prometheus-2**.
    fr: |-
      Votre objectif : le stockage garde une série distincte pour chaque serveur et ne rejette aucun échantillon.

      Utilisez un label nommé `replica` dans `global.external_labels`.

      1. {{do edit prometheus-1}}. Ajoutez le label.
      2. {{do reload prometheus-1}}.
      3. Faites de même sur **prometheus-2**.
  - en: Two complete series
    fr: Deux séries complètes
  - en: The store has one series for each server, and no longer refuses samples.
    fr: Le stockage a une série pour chaque serveur et ne refuse plus d'échantillons.
  - en: The server rejected its new file and still uses the old one. Its log names the line with the mistake.
    fr: Le serveur a refusé son nouveau fichier et utilise toujours l'ancien. Son journal indique la ligne de l'erreur.
  - en: Both servers now have their own label. The store needs a few seconds of samples from each.
    fr: Les deux serveurs ont maintenant chacun leur label. Le stockage a besoin de quelques secondes d'échantillons de chacun.
  - en: Both files have the same external labels, so the samples still end up in one series. Give them different values.
    fr: Les deux fichiers ont les mêmes labels externes, les échantillons finissent donc toujours dans une seule série. Donnez-leur des valeurs différentes.
  - en: Both files have a label, but a server has not read its file yet. {{do reload prometheus-1 prometheus-2}}.
    fr: Les deux fichiers ont un label, mais un serveur n'a pas encore lu son fichier. {{do reload prometheus-1 prometheus-2}}.
  - en: Only one file has external_labels below global. The other one needs them, too.
    fr: Un seul fichier a external_labels sous global. L'autre en a besoin aussi.
  - en: The store has not received two complete series. {{do again}}.
    fr: Le stockage n'a pas reçu deux séries complètes. {{do again}}.
  - en: A line for the dashboard
    fr: Une ligne pour le tableau de bord
  - en: The expression
    fr: L'expression
  - en: Which expression returns that line?
    fr: Quelle expression donne cette ligne ?
  - en: max without (replica) (up{job="app"})
    fr: max without (replica) (up{job="app"})
  - en: sum without (replica) (up{job="app"})
    fr: sum without (replica) (up{job="app"})
  - en: up{job="app", replica="a"}
    fr: up{job="app", replica="a"}
  - en: Both servers see the same app, so the sum counts it more than once.
    fr: Les deux serveurs voient la même app, la somme la compte donc plusieurs fois.
  - en: This line ends when the server with this label is down.
    fr: Cette ligne s'arrête quand le serveur qui a ce label tombe.
  - en: Right. It returns a value as long as one of the two servers sends samples. But the last 1 of a stopped server can hide an outage for five minutes.
    fr: Exact. Elle donne une valeur tant qu'un des deux serveurs envoie des échantillons. Mais le dernier 1 d'un serveur arrêté peut masquer une panne pendant cinq minutes.
  - en: Why both should send
    fr: Pourquoi les deux doivent envoyer
  - en: A colleague suggests that only one of the two servers should send samples to the store. That would avoid the errors, too.
    fr: Une collègue propose qu'un seul des deux serveurs envoie des échantillons au stockage. Cela éviterait aussi les erreurs.
  - en: A single sender
    fr: Un seul expéditeur
  - en: What is the disadvantage?
    fr: Quel est l'inconvénient ?
  - en: The store would have the same gaps as this server
    fr: Le stockage aurait les mêmes trous que ce serveur
  - en: The store would get only every second scrape interval
    fr: Le stockage ne recevrait qu'un intervalle de collecte sur deux
  - en: The store could no longer merge their alerts
    fr: Le stockage ne pourrait plus fusionner leurs alertes
  - en: The servers do not take turns. Each one scrapes in every interval.
    fr: Les serveurs n'alternent pas. Chacun collecte à chaque intervalle.
  - en: Alerts do not go through this store. Prometheus sends them to Alertmanager.
    fr: Les alertes ne passent pas par ce stockage. Prometheus les envoie à Alertmanager.
  - en: Right. A sample that was never scraped cannot be sent later.
    fr: Exact. Un échantillon jamais collecté ne peut pas être envoyé plus tard.
  - en: |-
      A shared store can only tell its senders apart by their labels.

      - Thanos keeps all series and merges them when you query (`--query.replica-label`).
      - Mimir and Cortex accept the samples of one server of each pair. They use the labels `cluster` and `__replica__` for this.

      Use the labels that your store expects. Remove only the replica label from alerts, or Alertmanager treats each alert as two. Keep `cluster`: it is the same on both servers.
    fr: |-
      Un stockage commun ne distingue ses expéditeurs que par leurs labels.

      - Thanos garde toutes les séries et les fusionne à la requête (`--query.replica-label`).
      - Mimir et Cortex n'acceptent que les échantillons d'un serveur de chaque paire. Ils utilisent pour cela les labels `cluster` et `__replica__`.

      Utilisez les labels que votre stockage attend. Ne retirez des alertes que le label de réplica, sinon Alertmanager voit deux alertes différentes. Gardez `cluster` : il est le même sur les deux serveurs.
  - en: Name the label “replica” on both servers, so that one query can remove it.
    fr: Nommez le label « replica » sur les deux serveurs, pour qu'une seule requête puisse le retirer.
  - en: |-
      The store now receives one series from each server. The label `replica` tells them apart. The old series without it gets no more samples, but queries find it for five more minutes.

      A dashboard should show a single line (1 while the app is up), even while one of the servers is down.
    fr: |-
      Le stockage reçoit maintenant une série de chaque serveur. Le label `replica` les distingue. L'ancienne série sans ce label ne reçoit plus d'échantillons, mais les requêtes la trouvent encore pendant cinq minutes.

      Un tableau de bord doit montrer une seule ligne (1 tant que l'app tourne), même quand l'un des serveurs est en panne.
  - en: A copy of your cluster survives failures
    fr: Une copie de votre cluster résiste aux pannes
  - en: prometheus-1 is killed
    fr: prometheus-1 est tué
  - en: Then app failed, and the store did not learn of it. Each server has to send its samples.
    fr: Puis app est tombée en panne, et le stockage ne l'a pas appris. Chaque serveur doit envoyer ses échantillons.
  - en: prometheus-2 is killed
    fr: prometheus-2 est tué
  - en: The store kept receiving samples, whichever server was killed.
    fr: Le stockage a continué à recevoir des échantillons, quel que soit le serveur tué.
  - en: A store identifies a series by its labels, not by its sender.
    fr: Un stockage identifie une série par ses labels, pas par son expéditeur.
  - en: When two servers write the same series, this store rejects samples.
    fr: Quand deux serveurs écrivent la même série, ce stockage rejette des échantillons.
  - en: A different replica label on each server keeps their series apart.
    fr: Un label de réplica différent sur chaque serveur sépare leurs séries.
  - en: For “up”, the maximum across the replicas gives one line.
    fr: Pour « up », le maximum des réplicas donne une seule ligne.
  - en: When both servers send their samples, each covers the gaps of the other.
    fr: Quand les deux serveurs envoient leurs échantillons, chacun couvre les trous de l'autre.
  - en: Prometheus adds the labels in `global.external_labels` to every sample that it sends.
    fr: Prometheus ajoute les labels de `global.external_labels` à chaque échantillon qu'il envoie.
  - en: "On **prometheus-1**, add the indented line `external_labels: {replica: a}` below `global`. Use `b` on **prometheus-2**. Reload both."
    fr: "Sur **prometheus-1**, ajoutez sous `global` la ligne indentée `external_labels: {replica: a}`. Mettez `b` sur **prometheus-2**. Rechargez les deux."
  - en: Two Prometheus servers scrape the same app, and send their samples to one store by remote write.
    fr: Deux serveurs Prometheus collectent la même application et envoient leurs échantillons à un stockage par remote write.
  - en: Two servers that write to one store need a label that tells them apart.
    fr: Deux serveurs qui écrivent dans un même stockage ont besoin d'un label qui les distingue.
  - en: Both servers send the same labels.
    fr: Les deux serveurs envoient les mêmes labels.
  - en: One of the two servers keeps getting an error from the store.
    fr: L'un des deux serveurs reçoit sans cesse une erreur du stockage.
  - en: We gave the servers the external labels replica="a" and replica="b".
    fr: Nous avons donné aux serveurs les labels externes replica="a" et replica="b".
  - en: The store now has one series from each server, but a dashboard should show one line.
    fr: Le stockage a maintenant une série par serveur, mais un tableau de bord doit montrer une seule ligne.
  - en: A colleague suggests that only one server should send its samples.
    fr: Un collègue propose qu'un seul serveur envoie ses échantillons.
  - en: A `samples_failed_total` above 0 counts samples that the store did not get from a server. Run it again to see whether it grows.
    fr: Un `samples_failed_total` supérieur à 0 compte les échantillons que le stockage n'a pas obtenus d'un serveur. Relancez pour voir s'il augmente.
  - en: Each line is one series of the store. The servers share a single one until each sends its own `replica=` label.
    fr: Chaque ligne est une série du stockage. Les serveurs en partagent une seule tant que chacun n'envoie pas son propre label `replica=`.
  - en: The line for the dashboard
    fr: La courbe du tableau de bord
