language: fr
made_by: model
texts:
  - en: Alertmanagers behind a NetworkPolicy
    fr: Des Alertmanagers derrière une NetworkPolicy
  - en: Find out why a cluster that looks healthy sends some notifications twice
    fr: Découvrir pourquoi un cluster en apparence sain envoie certaines notifications deux fois
  - en: Write a NetworkPolicy that lets all gossip through, and nothing else
    fr: Écrire une NetworkPolicy qui laisse passer tout le gossip, et rien d'autre
  - en: 15 seconds
    fr: 15 secondes
  - en: 60 seconds
    fr: 60 secondes
  - en: 3 seconds
    fr: 3 secondes
  - en: 13 seconds
    fr: 13 secondes
  - en: both Alertmanagers see each other and are ready
    fr: les deux Alertmanagers se voient et sont prêts
  - en: Predict
    fr: Prédire
  - en: |-
      **kubernetes** is the control plane, here a small model of the real one. Yesterday a colleague added a NetworkPolicy, so the Alertmanagers accept only the traffic that it lists.

      {{do peers alertmanager-0}}. Does the pair look healthy? You will send five different alerts, each to both Alertmanagers.
    fr: |-
      **kubernetes** est le plan de contrôle, ici un petit modèle du vrai. Hier, un collègue a ajouté une NetworkPolicy : les Alertmanagers n'acceptent que le trafic qu'elle énumère.

      {{do peers alertmanager-0}}. La paire semble-t-elle saine ? Vous allez envoyer cinq alertes différentes, chacune aux deux Alertmanagers.
  - en: Number of notifications
    fr: Nombre de notifications
  - en: How many notifications will the webhook receive?
    fr: Combien de notifications le webhook recevra-t-il ?
  - en: Fewer than 5
    fr: Moins de 5
  - en: Exactly 5
    fr: Exactement 5
  - en: Between 6 and 9
    fr: Entre 6 et 9
  - en: Exactly 10
    fr: Exactement 10
  - en: Saved. Now try it.
    fr: Enregistré. Essayez maintenant.
  - en: Send five alerts
    fr: Envoyer cinq alertes
  - en: "{{do play play}}, and watch the webhook. The alerts follow each other after {{turn}}."
    fr: "{{do play play}} et observez le webhook. Les alertes se suivent toutes les {{turn}}."
  - en: The webhook is notified of the five alerts
    fr: Le webhook est notifié des cinq alertes
  - en: '{{count}} notifications came for 5 alerts. For some alerts alertmanager-1 did not learn in time that its peer had notified, for others it did.'
    fr: '{{count}} notifications sont arrivées pour 5 alertes. Pour certaines alertes, alertmanager-1 n''a pas appris à temps que son pair avait notifié. Pour d''autres, si.'
  - en: The Alertmanagers are not a cluster of two right now. {{do again}}.
    fr: Les Alertmanagers ne forment pas un cluster de deux en ce moment. {{do again}}.
  - en: This step needs the original policy. {{do again}}.
    fr: Cette étape a besoin de la politique d'origine. {{do again}}.
  - en: The webhook received {{count}} notifications. One series is not enough to see the pattern, so send the alerts again.
    fr: 'Le webhook a reçu {{count}} notifications. Une série ne suffit pas pour voir le schéma : renvoyez les alertes.'
  - en: Find the cause
    fr: Trouver la cause
  - en: |-
      Both Alertmanagers are ready and see each other, but entries of the notification log arrive late. Find out from their metrics what gets lost.

      1. {{do query prometheus-0 alertmanager_cluster_messages_sent_total}}.
      2. Run it again with `received` in place of `sent`, and compare.

      Gossip uses port 9094. An `update` normally travels by UDP, and a `full_state` by TCP.
    fr: |-
      Les deux Alertmanagers sont prêts et se voient, mais les entrées du journal des notifications arrivent en retard. Trouvez dans leurs métriques ce qui se perd.

      1. {{do query prometheus-0 alertmanager_cluster_messages_sent_total}}.
      2. Relancez la requête avec `received` à la place de `sent`, et comparez.

      Le gossip utilise le port 9094. Un `update` passe normalement par UDP, et un `full_state` par TCP.
  - en: The missing traffic
    fr: Le trafic manquant
  - en: Which traffic does the Alertmanager pair need, but the policy does not allow?
    fr: De quel trafic la paire d'Alertmanagers a-t-elle besoin, sans que la politique l'autorise ?
  - en: UDP to port 9094
    fr: UDP vers le port 9094
  - en: TCP to port 9094
    fr: TCP vers le port 9094
  - en: TCP to port 9093
    fr: TCP vers le port 9093
  - en: UDP to port 9093
    fr: UDP vers le port 9093
  - en: The Alertmanagers join each other by TCP, and they have found each other.
    fr: Les Alertmanagers se rejoignent par TCP, et ils se sont trouvés.
  - en: Alerts come in on that port, and gossip does not use it. The first rule opens it for Prometheus.
    fr: Les alertes entrent par ce port, et le gossip ne l'utilise pas. La première règle l'ouvre à Prometheus.
  - en: Nothing listens for UDP on that port. Which port does gossip use?
    fr: Rien n'écoute en UDP sur ce port. Quel port le gossip utilise-t-il ?
  - en: Right. A port without a protocol means TCP only. Alertmanager gossips small entries by UDP, so they were dropped.
    fr: Exact. Un port sans protocole signifie TCP seulement. Alertmanager diffuse les petites entrées par UDP, elles ont donc été rejetées.
  - en: "{{do show kubernetes statefulsets.yaml}}. Port 9094 stands twice in the StatefulSet, but only once in the policy."
    fr: "{{do show kubernetes statefulsets.yaml}}. Le port 9094 figure deux fois dans le StatefulSet, mais une seule fois dans la politique."
  - en: Repair the policy
    fr: Réparer la politique
  - en: The policy allows what is needed, and no more
    fr: La politique autorise le nécessaire, et pas plus
  - en: The Alertmanagers reach each other by TCP and UDP, and no pod had to restart.
    fr: Les Alertmanagers s'atteignent par TCP et UDP, et aucun pod n'a dû redémarrer.
  - en: Kubernetes has not applied your changes. Correct any errors, and {{do apply}}.
    fr: Kubernetes n'a pas appliqué vos modifications. Corrigez les erreurs éventuelles et {{do apply}}.
  - en: Now app can reach an Alertmanager, too. The policy has to select both Alertmanagers, and each rule needs its “from”.
    fr: Maintenant, app peut aussi atteindre un Alertmanager. La politique doit sélectionner les deux Alertmanagers, et chaque règle a besoin de son « from ».
  - en: Prometheus has to reach TCP port 9093 of both Alertmanagers, and no other port. Check the rule for Prometheus.
    fr: Prometheus doit atteindre le port TCP 9093 des deux Alertmanagers, et aucun autre port. Vérifiez la règle pour Prometheus.
  - en: Now UDP passes, but TCP does not. The Alertmanagers need TCP to join each other, so list the port twice.
    fr: 'Maintenant UDP passe, mais pas TCP. Les Alertmanagers ont besoin de TCP pour se rejoindre : indiquez donc le port deux fois.'
  - en: Port 9094 is not open between the Alertmanagers for both TCP and UDP yet.
    fr: Le port 9094 n'est pas encore ouvert entre les Alertmanagers à la fois pour TCP et UDP.
  - en: An entry of `ports` can have a `protocol`, as in the StatefulSet. One entry has one protocol.
    fr: Une entrée de `ports` peut avoir un `protocol`, comme dans le StatefulSet. Une entrée a un seul protocole.
  - en: |-
      Add this entry to the `ports` of the second rule:

      ```
      - {port: 9094, protocol: UDP}
      ```
    fr: |-
      Ajoutez cette entrée aux `ports` de la deuxième règle :

      ```
      - {port: 9094, protocol: UDP}
      ```
  - en: Test your policy
    fr: Tester votre politique
  - en: One good notification would prove little, because some were fine before. {{do play proof}} to repeat the test.
    fr: Une seule bonne notification prouverait peu, car certaines étaient déjà correctes. {{do play proof}} pour refaire le test.
  - en: One notification for each alert
    fr: Une notification pour chaque alerte
  - en: Each entry of the notification log arrived in time.
    fr: Chaque entrée du journal des notifications est arrivée à temps.
  - en: The policy blocks gossip again. Repair it, and send the alerts again.
    fr: La politique bloque de nouveau le gossip. Réparez-la et renvoyez les alertes.
  - en: The webhook received {{count}} notifications instead of 5. Check that both Alertmanagers and the webhook are running, and send the alerts once more.
    fr: Le webhook a reçu {{count}} notifications au lieu de 5. Vérifiez que les deux Alertmanagers et le webhook tournent, et renvoyez les alertes.
  - en: Why was it so hard to see?
    fr: Pourquoi était-ce si difficile à voir ?
  - en: For a whole day, no UDP packet passed between the Alertmanagers. Think about what still worked.
    fr: Pendant toute une journée, aucun paquet UDP n'est passé entre les Alertmanagers. Réfléchissez à ce qui fonctionnait quand même.
  - en: The healthy cluster
    fr: Le cluster sain
  - en: Why did each Alertmanager still list its peer?
    fr: Pourquoi chaque Alertmanager listait-il encore son pair ?
  - en: When a ping by UDP fails, it tries TCP
    fr: Quand un ping par UDP échoue, il essaie TCP
  - en: After a join by TCP, it never checks again
    fr: Après l'avoir rejoint par TCP, il ne vérifie plus jamais
  - en: It asks Kubernetes for ready pods by TCP
    fr: Il demande par TCP à Kubernetes les pods prêts
  - en: It pings a peer every second, and drops one that does not answer.
    fr: Il envoie un ping à un pair chaque seconde, et retire celui qui ne répond pas.
  - en: Kubernetes only asks each pod for /-/ready. The Alertmanagers check each other themselves.
    fr: Kubernetes ne fait qu'interroger /-/ready sur chaque pod. Les Alertmanagers se vérifient eux-mêmes entre eux.
  - en: Right. The ping by TCP was answered, so the peer counted as alive. Gossip has no such second try.
    fr: Exact. Le ping par TCP a eu une réponse, le pair passait donc pour vivant. Le gossip n'a pas ce deuxième essai.
  - en: The single notifications
    fr: Les notifications uniques
  - en: Why were some alerts notified only once?
    fr: Pourquoi certaines alertes n'ont-elles été notifiées qu'une fois ?
  - en: The peers sometimes exchange all entries by TCP
    fr: Les pairs échangent parfois toutes les entrées par TCP
  - en: The peers resend an unconfirmed entry by TCP
    fr: Les pairs renvoient par TCP une entrée non confirmée
  - en: The webhook drops a duplicate that comes too soon
    fr: Le webhook écarte un doublon qui arrive trop tôt
  - en: Nobody confirms an update, so its sender never learns that it was lost. Which kind of message did arrive?
    fr: Personne ne confirme une mise à jour, donc son expéditeur ignore sa perte. Quel type de message est bien arrivé ?
  - en: The webhook shows everything that it receives. For those alerts, alertmanager-1 sent nothing.
    fr: Le webhook montre tout ce qu'il reçoit. Pour ces alertes, alertmanager-1 n'a rien envoyé.
  - en: Right. Each peer starts this push/pull exchange every {{exchange}}. If one falls into the {{turn}} that alertmanager-1 waits, it sends no duplicate.
    fr: Exact. Chaque pair lance cet échange push/pull toutes les {{exchange}}. Si l'un tombe dans les {{turn}} d'attente d'alertmanager-1, celui-ci n'envoie pas de doublon.
  - en: |-
      {{do edit kubernetes policy.yaml}}. Change `policy.yaml` so that all gossip gets through. Then {{do apply}}.

      The policy has to stay strict. Prometheus may reach only port 9093, and **app** no port at all. Open no port that Alertmanager does not use.
    fr: |-
      {{do edit kubernetes policy.yaml}}. Modifiez `policy.yaml` pour que tout le gossip passe. Puis {{do apply}}.

      La politique doit rester stricte. Prometheus ne peut atteindre que le port 9093, et **app** aucun port. N'ouvrez aucun port qu'Alertmanager n'utilise pas.
  - en: The Alertmanagers may now reach ports that they do not need. Open only port 9094 between them.
    fr: Les Alertmanagers peuvent maintenant atteindre des ports inutiles. N'ouvrez que le port 9094 entre eux.
  - en: |-
      - Alertmanager needs port 9094 for both TCP and UDP. In a NetworkPolicy, a port without a protocol means TCP only.
      - Without UDP the cluster looks healthy, because its pings fall back to TCP.
      - Notification log entries then travel only with the push/pull exchange, by default every 60 seconds. So duplicates come often, but not always.

      Without UDP, `alertmanager_cluster_pings_seconds_count` stops growing or is missing. `halab check` finds such a policy in your manifests.
    fr: |-
      - Alertmanager a besoin du port 9094 en TCP et en UDP. Dans une NetworkPolicy, un port sans protocole signifie TCP seulement.
      - Sans UDP, le cluster semble sain, car ses pings se rabattent sur TCP.
      - Les entrées du journal des notifications ne voyagent alors qu'avec l'échange push/pull, par défaut toutes les 60 secondes. Les doublons sont donc fréquents, mais pas systématiques.

      Sans UDP, `alertmanager_cluster_pings_seconds_count` cesse de croître ou manque. `halab check` trouve une telle politique dans vos manifestes.
  - en: A copy of your cluster survives failures
    fr: Une copie de votre cluster résiste aux pannes
  - en: The pod alertmanager-0 is replaced
    fr: Le pod alertmanager-0 est remplacé
  - en: The webhook received {{count}} notifications instead of one.
    fr: Le webhook a reçu {{count}} notifications au lieu d'une.
  - en: worker-a loses power
    fr: Panne de courant de worker-a
  - en: Each drill ended with one notification. Its alert was posted to the Alertmanagers, so the only Prometheus was not tried.
    fr: Chaque test de pannes a donné une seule notification. Son alerte a été envoyée directement aux Alertmanagers, donc l'unique Prometheus n'a pas été essayé.
  - en: A cluster that looks healthy can still send duplicate notifications.
    fr: Un cluster en apparence sain peut quand même envoyer des notifications en double.
  - en: Gossip uses UDP, but a port in a NetworkPolicy defaults to TCP.
    fr: Le gossip utilise UDP, mais un port d'une NetworkPolicy est en TCP par défaut.
  - en: Alertmanager peers need port 9094 open for both TCP and UDP.
    fr: Les pairs Alertmanager ont besoin du port 9094 en TCP et en UDP.
  - en: When gossip arrives in time, only one Alertmanager sends each notification.
    fr: Quand le gossip arrive à temps, un seul Alertmanager envoie chaque notification.
  - en: Pings and state exchanges over TCP can hide that UDP is blocked.
    fr: Les pings et les échanges d'état par TCP peuvent cacher qu'UDP est bloqué.
  - en: A new NetworkPolicy limits the traffic to the Alertmanagers. Both still see each other as peers.
    fr: Une nouvelle NetworkPolicy limite le trafic vers les Alertmanagers. Ils se voient toujours comme pairs.
  - en: Gossip needs UDP as well as TCP. With TCP alone, the cluster looks healthy and sends duplicates.
    fr: Le gossip a besoin d'UDP autant que de TCP. Avec TCP seul, le cluster semble sain et envoie des doublons.
  - en: We will send five different alerts, each to both Alertmanagers.
    fr: Nous allons envoyer cinq alertes différentes, chacune aux deux Alertmanagers.
  - en: We sent five different alerts, each to both Alertmanagers.
    fr: Nous avons envoyé cinq alertes différentes, chacune aux deux Alertmanagers.
  - en: We allowed UDP to port 9094 in the policy.
    fr: Nous avons autorisé UDP vers le port 9094 dans la politique.
  - en: We sent five new alerts.
    fr: Nous avons envoyé cinq nouvelles alertes.
  - en: Compare the counters for each `msg_type`. Which type is sent, but never received?
    fr: Comparez les compteurs pour chaque `msg_type`. Quel type est envoyé, mais jamais reçu ?
  - en: Each line names a `msg_type` of gossip that alertmanager-1 has never received. A healthy pair that has notified prints no line.
    fr: Chaque ligne nomme un `msg_type` du gossip qu'alertmanager-1 n'a jamais reçu. Une paire saine qui a déjà notifié n'affiche aucune ligne.
  - en: The place is the last line of `policy.yaml`, in the `ports` of the second rule.
    fr: L'endroit est la dernière ligne de `policy.yaml`, dans les `ports` de la deuxième règle.
  - en: UDP to port 9094 is still blocked. An entry without “protocol” means TCP, even if it names a UDP port.
    fr: UDP vers le port 9094 est toujours bloqué. Une entrée sans « protocol » signifie TCP, même si elle nomme un port UDP.
  - en: Both Alertmanagers see each other, but log entries arrive late.
    fr: Les deux Alertmanagers se voient, mais les entrées du journal arrivent en retard.
  - en: Port 9093 is for alerts, and 9094 for gossip. Both are listed, so most people think that the policy is complete.
    fr: Le port 9093 sert aux alertes, et 9094 au gossip. Les deux y figurent, donc la plupart croient que rien ne manque.
  - en: The entry has no `protocol`. Many take that to allow every protocol.
    fr: L’entrée n’a pas de `protocol`. Beaucoup croient que cela autorise tous les protocoles.
  - en: Before the repair, no UDP packet passed between the Alertmanagers.
    fr: Avant la réparation, aucun paquet UDP ne passait entre les Alertmanagers.
