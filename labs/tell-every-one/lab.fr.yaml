language: fr
made_by: model
texts:
  - en: Send alerts to every Alertmanager
    fr: Envoyer les alertes à chaque Alertmanager
  - en: Find a load balancer between Prometheus and the Alertmanagers, and remove it
    fr: Trouver un répartiteur de charge entre Prometheus et les Alertmanagers, et le retirer
  - en: Know what Alertmanagers share with each other, and what they do not
    fr: Savoir ce que les Alertmanagers partagent entre eux, et ce qu'ils ne partagent pas
  - en: both Alertmanagers are ready
    fr: les deux Alertmanagers soient prêts
  - en: prometheus-1 has scraped all three apps
    fr: prometheus-1 ait collecté les trois applications
  - en: The load balancer has passed the alert to one Alertmanager. The other one has not received it.
    fr: Le répartiteur de charge a transmis l'alerte à un Alertmanager. L'autre ne l'a pas reçue.
  - en: prometheus-1 has read its configuration. It now sends each alert to every address in its list.
    fr: prometheus-1 a lu sa configuration. Il envoie maintenant chaque alerte à toutes les adresses de sa liste.
  - en: Predict
    fr: Prédire
  - en: |-
      Somebody has put a load balancer in front of the two Alertmanagers, so that one of them always answers.

      prometheus-1 sends its alerts to **balancer**. The balancer passes each request to one Alertmanager, and takes turns. Now an app fails. How many Alertmanagers receive the alert right away?
    fr: |-
      Quelqu'un a placé un répartiteur de charge devant les deux Alertmanagers, pour qu'il y en ait toujours un qui réponde.

      prometheus-1 envoie ses alertes à **balancer**. Celui-ci transmet chaque requête à un Alertmanager, à tour de rôle. Une application tombe en panne. Combien d'Alertmanagers reçoivent l'alerte tout de suite ?
  - en: Alertmanagers with the alert
    fr: Alertmanagers qui ont l'alerte
  - en: Alertmanagers that receive the alert
    fr: Alertmanagers qui reçoivent l'alerte
  - en: Noted.
    fr: Noté.
  - en: Stop the first app
    fr: Arrêter la première application
  - en: |-
      {{do stop app-1}}.

      Watch where the alert goes. Then wait for the notification.
    fr: |-
      {{do stop app-1}}.

      Observez où va l'alerte. Attendez ensuite la notification.
  - en: A load balancer passes an alert to only one Alertmanager at a time.
    fr: Un répartiteur de charge ne transmet une alerte qu'à un Alertmanager à la fois.
  - en: Where the alert arrives
    fr: Où l'alerte arrive
  - en: One Alertmanager received the alert, {{elapsed}} after the stop. The other one did not, because Alertmanagers do not pass alerts on.
    fr: Un Alertmanager a reçu l'alerte, {{elapsed}} après l'arrêt. L'autre non, car les Alertmanagers ne se transmettent pas les alertes.
  - en: You stopped another app, and a later step needs it. {{do again}} and stop app-1.
    fr: Vous avez arrêté une autre application, dont une étape suivante a besoin. {{do again}} et arrêtez app-1.
  - en: prometheus-1 already sends its alerts directly to an Alertmanager. That comes later. {{do again}}.
    fr: prometheus-1 envoie déjà ses alertes directement à un Alertmanager. Cela vient plus tard. {{do again}}.
  - en: Exactly one Alertmanager should have received the alert. {{do again}}.
    fr: Un seul Alertmanager aurait dû recevoir l'alerte. {{do again}}.
  - en: The webhook receives a notification
    fr: Le webhook reçoit une notification
  - en: alertmanager-2 sent it {{elapsed}} after the stop.
    fr: alertmanager-2 l'a envoyée {{elapsed}} après l'arrêt.
  - en: The balancer passed the alert to alertmanager-1, and this lesson starts with alertmanager-2. {{do again}}.
    fr: Le répartiteur a transmis l'alerte à alertmanager-1, et cet exercice commence par alertmanager-2. {{do again}}.
  - en: The webhook received no notification in time. {{do again}}.
    fr: Le webhook n'a pas reçu de notification à temps. {{do again}}.
  - en: Later than necessary
    fr: Plus tard que nécessaire
  - en: Where the time went
    fr: Où est passé le temps
  - en: Why did it take another {{turn}}?
    fr: Pourquoi a-t-il fallu {{turn}} de plus ?
  - en: The sender waited for its peer to notify first
    fr: L'expéditeur a attendu que son pair notifie d'abord
  - en: The sender waited for the balancer's next turn
    fr: L'expéditeur a attendu le prochain tour du répartiteur
  - en: The sender waited for its peer to confirm the alert
    fr: L'expéditeur a attendu que son pair confirme l'alerte
  - en: The load balancer passed the alert on within a millisecond. Look at the position of the Alertmanager that received it.
    fr: Le répartiteur a transmis l'alerte en moins d'une milliseconde. Regardez la position de l'Alertmanager qui l'a reçue.
  - en: They do not discuss it. Each Alertmanager knows its position. At which one is alertmanager-2?
    fr: Ils n'en discutent pas. Chaque Alertmanager connaît sa position. Quelle est celle d'alertmanager-2 ?
  - en: Yes. But alertmanager-1, at position 0, did not have the alert at that time. So it sent nothing.
    fr: Oui. Mais alertmanager-1, en position 0, n'avait pas l'alerte à ce moment-là. Il n'a donc rien envoyé.
  - en: Stop the second app
    fr: Arrêter la deuxième application
  - en: |-
      First raise an alert. In the next step, you kill the Alertmanager that receives it. {{do stop app-2}}.

      Watch where the new alert goes. The older alert about app-1 does not matter any more.
    fr: |-
      Déclenchez d'abord une alerte. À l'étape suivante, vous tuerez l'Alertmanager qui la reçoit. {{do stop app-2}}.

      Observez où va la nouvelle alerte. L'ancienne alerte sur app-1 ne compte plus.
  - en: Gossip does not copy alerts from one Alertmanager to the other.
    fr: Le gossip ne copie pas les alertes d'un Alertmanager à l'autre.
  - en: Where the new alert arrives
    fr: Où la nouvelle alerte arrive
  - en: Only {{holder}} has the alert about app-2.
    fr: Seul {{holder}} a l'alerte sur app-2.
  - en: You stopped app-3, and a later step needs it. {{do again}} and stop app-2.
    fr: Vous avez arrêté app-3, dont une étape suivante a besoin. {{do again}} et arrêtez app-2.
  - en: Kill an Alertmanager
    fr: Tuer un Alertmanager
  - en: |-
      {{do kill $holder}}, before it notifies the webhook. It has the new alert about app-2. The other Alertmanager has at most the older alert about app-1.

      Does the webhook still learn about app-2?
    fr: |-
      {{do kill $holder}}, avant qu'il ne notifie le webhook. Il a la nouvelle alerte sur app-2. L'autre Alertmanager a tout au plus l'ancienne alerte sur app-1.

      Le webhook apprend-il quand même la panne d'app-2 ?
  - en: If an alert's only copy is lost, the notification waits for a resend.
    fr: Si la seule copie d'une alerte est perdue, la notification attend un renvoi.
  - en: What the webhook receives
    fr: Ce que reçoit le webhook
  - en: You took away the Alertmanager without the alert. {{do again}}, and kill the one that the step then names.
    fr: Vous avez retiré l'Alertmanager qui n'a pas l'alerte. {{do again}} et tuez celui que l'étape nomme alors.
  - en: "{{holder}} had already notified the webhook. {{do again}} and kill it before it does."
    fr: "{{holder}} avait déjà notifié le webhook. {{do again}} et tuez-le avant."
  - en: Only {{holder}} has the new alert about app-2, and it has not notified yet. Kill {{holder}} now, then {{do continue}}.
    fr: Seul {{holder}} a la nouvelle alerte sur app-2, et il n'a pas encore notifié. Tuez {{holder}} maintenant, puis {{do continue}}.
  - en: Give Prometheus both addresses
    fr: Donner les deux adresses à Prometheus
  - en: |-
      Alertmanagers share their silences and their notification logs, but not their alerts. So Prometheus has to send each alert to both.

      1. {{do edit prometheus-1 prometheus.yml}}.
      2. In `prometheus.yml`, look below `alerting`. Replace `balancer` by the two Alertmanagers, one on each line. The port stays the same.
      3. {{do reload prometheus-1}}.
    fr: |-
      Les Alertmanagers partagent leurs silences et leurs journaux des notifications, mais pas leurs alertes. Prometheus doit donc envoyer chaque alerte aux deux.

      1. {{do edit prometheus-1 prometheus.yml}}.
      2. Dans `prometheus.yml`, regardez sous `alerting`. Remplacez `balancer` par les deux Alertmanagers, un par ligne. Le port reste le même.
      3. {{do reload prometheus-1}}.
  - en: Prometheus must send every alert directly to every Alertmanager.
    fr: Prometheus doit envoyer chaque alerte directement à chaque Alertmanager.
  - en: Prometheus knows both Alertmanagers
    fr: Prometheus connaît les deux Alertmanagers
  - en: prometheus-1 now sends its alerts to both, and no longer to the balancer.
    fr: prometheus-1 envoie maintenant ses alertes aux deux, et plus au répartiteur.
  - en: Port 9094 is for gossip. Alerts that are sent there are lost. Use the web port, 9093.
    fr: Le port 9094 sert au gossip. Les alertes qui y sont envoyées sont perdues. Utilisez le port web, 9093.
  - en: The balancer is still in the list. Remove it, because nobody can tell which Alertmanager it passes an alert to.
    fr: Le répartiteur est encore dans la liste. Retirez-le, car personne ne peut dire à quel Alertmanager il transmet une alerte.
  - en: prometheus-1 could not read the file and still uses the old one. {{do log prometheus-1}} to find the line.
    fr: prometheus-1 n'a pas pu lire le fichier et utilise encore l'ancien. {{do log prometheus-1}} pour trouver la ligne.
  - en: prometheus-1 reads only one address in the list. Give each Alertmanager a line of its own.
    fr: prometheus-1 ne lit qu'une adresse dans la liste. Donnez à chaque Alertmanager sa propre ligne.
  - en: The list does not have both alertmanager-1:9093 and alertmanager-2:9093. Compare it letter by letter, then {{do reload prometheus-1}}.
    fr: La liste ne contient pas à la fois alertmanager-1:9093 et alertmanager-2:9093. Comparez-la lettre par lettre, puis {{do reload prometheus-1}}.
  - en: "The list has to contain alertmanager-1:9093 and alertmanager-2:9093, and nothing else. Then {{do reload prometheus-1}}."
    fr: "La liste doit contenir alertmanager-1:9093 et alertmanager-2:9093, et rien d'autre. Ensuite, {{do reload prometheus-1}}."
  - en: 'The list is called `targets`. It has one line for each address. The first one is `- alertmanager-1:9093`.'
    fr: 'La liste s''appelle `targets`. Elle a une ligne par adresse. La première est `- alertmanager-1:9093`.'
  - en: Stop the third app
    fr: Arrêter la troisième application
  - en: |-
      Now test the new list, and compare with the first app.

      1. {{do start $holder}}.
      2. Wait until it is no longer “settling”. {{do status}} to check.
      3. {{do stop app-3}}.
    fr: |-
      Essayez maintenant la nouvelle liste, et comparez avec la première application.

      1. {{do start $holder}}.
      2. Attendez qu'il n'indique plus « pas encore prêt ». {{do status}} pour vérifier.
      3. {{do stop app-3}}.
  - en: When both Alertmanagers have the alert, position 0 notifies without extra delay.
    fr: Quand les deux Alertmanagers ont l'alerte, la position 0 notifie sans délai de plus.
  - en: Both Alertmanagers receive the alert
    fr: Les deux Alertmanagers reçoivent l'alerte
  - en: Both Alertmanagers received the alert at the same time. Now either of them may fail.
    fr: Les deux Alertmanagers ont reçu l'alerte en même temps. Chacun d'eux peut maintenant tomber en panne.
  - en: One Alertmanager was not running when you stopped app-3. {{do again}} and start it first.
    fr: Un Alertmanager ne tournait pas quand vous avez arrêté app-3. {{do again}} et démarrez-le d'abord.
  - en: The two Alertmanagers did not receive the alert at the same time. {{do again}}, and stop app-3 only when both are ready.
    fr: Les deux Alertmanagers n'ont pas reçu l'alerte en même temps. {{do again}} et n'arrêtez app-3 que quand les deux sont prêts.
  - en: The notification arrives on time
    fr: La notification arrive à l'heure
  - en: alertmanager-1 sent it {{elapsed}} after the stop. The extra {{turn}} are gone.
    fr: alertmanager-1 l'a envoyée {{elapsed}} après l'arrêt. Les {{turn}} de trop ont disparu.
  - en: alertmanager-1 is at position 0 and should have sent the notification by now. {{do again}}.
    fr: alertmanager-1 est en position 0 et aurait déjà dû envoyer la notification. {{do again}}.
  - en: A load balancer for people
    fr: Un répartiteur pour les personnes
  - en: People should reach the web pages of the Alertmanagers under one address, even when one of the two is down.
    fr: Les gens doivent atteindre les pages web des Alertmanagers à une seule adresse, même quand l'un des deux est en panne.
  - en: A load balancer is fine for silences, because gossip shares them.
    fr: Un répartiteur de charge convient aux silences, car le gossip les partage.
  - en: A silence through the balancer
    fr: Un silence via le répartiteur
  - en: Somebody creates a silence through a load balancer. Where does it take effect?
    fr: Quelqu'un crée un silence via un répartiteur de charge. Où prend-il effet ?
  - en: On both, whichever of them gets the request
    fr: Sur les deux, quel que soit celui qui reçoit la requête
  - en: Only on the one that gets the request
    fr: Seulement sur celui qui reçoit la requête
  - en: On both, but only if position 0 gets the request
    fr: Sur les deux, mais seulement si la position 0 reçoit la requête
  - en: Gossip copies each silence to the other Alertmanager within a moment. You saw it in the first exercise.
    fr: Le gossip copie aussitôt chaque silence vers l'autre Alertmanager. Vous l'avez vu dans le premier exercice.
  - en: The position only decides who notifies first. Any Alertmanager can create a silence.
    fr: La position décide seulement qui notifie en premier. Tout Alertmanager peut créer un silence.
  - en: Yes. People may use a load balancer. Alerts may not.
    fr: Oui. Les gens peuvent passer par un répartiteur de charge. Les alertes, non.
  - en: |-
      Give Prometheus the address of every Alertmanager. On Kubernetes that means a headless service, because any other service is a load balancer, too.

      To check a running Prometheus, open `/api/v1/alertmanagers`. It lists every Alertmanager that receives the alerts.
    fr: |-
      Donnez à Prometheus l'adresse de chaque Alertmanager. Sur Kubernetes, il faut un service « headless », car tout autre service est aussi un répartiteur de charge.

      Pour vérifier un Prometheus en marche, ouvrez `/api/v1/alertmanagers`. Chaque Alertmanager qui reçoit les alertes y figure.
  - en: alertmanager-1 is not running, and this lesson compares the two. {{do again}} and stop only app-1.
    fr: alertmanager-1 ne tourne pas, et cet exercice compare les deux. {{do again}} et n’arrêtez que app-1.
  - en: You changed the file, but prometheus-1 has not read it yet. {{do reload prometheus-1}}.
    fr: Vous avez changé le fichier, mais prometheus-1 ne l'a pas encore lu. {{do reload prometheus-1}}.
  - en: "{{do status}} to see each Alertmanager's position. Which of the two had the alert?"
    fr: "{{do status}} pour voir la position de chaque Alertmanager. Lequel des deux avait l'alerte ?"
  - en: On these pages people create silences. Does it matter which Alertmanager gets one?
    fr: Sur ces pages, on crée des silences. Importe-t-il quel Alertmanager en reçoit un ?
  - en: In this lab, a new group waits {{group_wait}} for further alerts (`group_wait`). This time the webhook had to wait another {{turn}}.
    fr: Dans ce lab, un nouveau groupe attend d'autres alertes pendant {{group_wait}} (`group_wait`). Cette fois, le webhook a dû attendre {{turn}} de plus.
  - en: Position 1 waits for position 0, even if that one lacks the alert.
    fr: La position 1 attend la position 0, même si celle-ci n'a pas l'alerte.
  - en: "{{from}} notified {{elapsed}} after the crash. It had to wait until prometheus-1 sent the alert again, at least {{repeated}} after the first time. The alert was older than group_wait by then, so that wait was skipped."
    fr: "{{from}} a notifié {{elapsed}} après le plantage. Il a dû attendre que prometheus-1 renvoie l'alerte, au moins {{repeated}} après la première fois. L'âge de l'alerte dépassait alors group_wait, donc cette attente a été sautée."
  - en: A copy of your cluster survives failures
    fr: Une copie de votre cluster résiste aux pannes
  - en: Each alert arrived once, whichever Alertmanager was killed.
    fr: Chaque alerte est arrivée une fois, quel que soit l'Alertmanager tué.
  - en: Alerts must reach every Alertmanager directly, never through a load balancer.
    fr: Les alertes doivent atteindre chaque Alertmanager directement, jamais par un répartiteur de charge.
  - en: These are the addresses to which Prometheus sends each alert. With only `balancer:9093` here, it sends a single copy.
    fr: Prometheus envoie chaque alerte à ces adresses. S'il n'y a que `balancer:9093`, il envoie une seule copie.
  - en: On separate machines, 127.0.0.1 and localhost lead to Prometheus itself. Use alertmanager-1:9093 and alertmanager-2:9093.
    fr: Sur des machines séparées, 127.0.0.1 et localhost mènent à Prometheus lui-même. Utilisez alertmanager-1:9093 et alertmanager-2:9093.
  - en: "You add a load balancer.\nNow you are paged later."
    fr: "Vous ajoutez un répartiteur.\nVous êtes alerté plus tard."
  - en: Why does it help web servers, but harm Alertmanagers?
    fr: Pourquoi aide-t-il les serveurs web, mais nuit-il aux Alertmanagers ?
  - en: Ask who has one address for all Alertmanagers. Many do not realize that an ordinary Kubernetes service is a load balancer, too.
    fr: Demandez qui a une seule adresse pour tous ses Alertmanagers. Beaucoup ignorent qu’un service Kubernetes ordinaire est aussi un répartiteur de charge.
  - en: A load balancer stands between Prometheus and the two Alertmanagers.
    fr: Un répartiteur de charge se trouve entre Prometheus et les deux Alertmanagers.
  - en: It passes each request to one Alertmanager, and takes turns. This looks safe, because one of them always answers.
    fr: Il transmet chaque requête à un Alertmanager, à tour de rôle. Cela paraît sûr, car l’un des deux répond toujours.
  - en: A test notification does not prove that the setup is right. Check that `/api/v1/alertmanagers` on Prometheus lists every Alertmanager.
    fr: Une notification de test ne prouve pas que le montage est bon. Vérifiez que `/api/v1/alertmanagers` sur Prometheus liste chaque Alertmanager.
  - en: We will stop app-1.
    fr: Nous allons arrêter app-1.
  - en: How many Alertmanagers will have its alert right away?
    fr: Combien d’Alertmanagers auront tout de suite son alerte ?
  - en: Take a show of hands for 1 and 2. Many say 2, because they expect gossip to copy the alert.
    fr: Faites voter pour 1 et 2. Beaucoup disent 2, car ils pensent que le gossip copie l’alerte.
  - en: The alert fires, but only alertmanager-2 has it.
    fr: L’alerte se déclenche, mais seul alertmanager-2 l’a.
  - en: People suspect the gossip link, but it is healthy. It carries silences and log entries, and never alerts.
    fr: On soupçonne le lien de gossip, mais il est sain. Il transporte les silences et les entrées de journal, jamais les alertes.
  - en: alertmanager-2 waits its turn, although alertmanager-1 has nothing to send.
    fr: alertmanager-2 attend son tour, alors que alertmanager-1 n’a rien à envoyer.
  - en: Position 1 always lets position 0 go first. Many think that the two confer, but neither knows which alerts the other has.
    fr: La position 1 laisse toujours la priorité à la position 0. Beaucoup croient qu’ils se concertent, mais aucun ne connaît les alertes de l’autre.
  - en: That wait delays the notification by {{turn}}.
    fr: Cette attente retarde la notification de {{turn}}.
  - en: The notification still arrives, so the mistake often goes unnoticed. People blame a slow balancer, but it passed the alert on at once.
    fr: La notification arrive quand même, donc l’erreur passe souvent inaperçue. On accuse la lenteur du répartiteur, mais il a transmis l’alerte aussitôt.
  - en: We will stop app-2 to raise a second alert.
    fr: Nous allons arrêter app-2 pour déclencher une seconde alerte.
  - en: So far, both Alertmanagers were healthy. People accept the delay, because they believe that the balancer helps in a crash.
    fr: Jusqu’ici, les deux Alertmanagers étaient sains. On accepte le retard, en croyant que le répartiteur aide en cas de plantage.
  - en: Only {{holder}} has the new alert. We will kill it before it notifies.
    fr: Seul {{holder}} a la nouvelle alerte. Nous allons le tuer avant qu’il ne notifie.
  - en: Ask whether the webhook will learn about app-2. Most expect the peer to take over at once.
    fr: Demandez si le webhook saura pour app-2. La plupart pensent que le pair prend aussitôt le relais.
  - en: The alert about app-2 still fires, but no Alertmanager has it.
    fr: L’alerte sur app-2 est toujours active, mais aucun Alertmanager ne l’a.
  - en: The only copy was in memory. People expect a retry from the balancer, but that request had succeeded.
    fr: La seule copie était en mémoire. On attend un nouvel essai du répartiteur, mais cette requête avait réussi.
  - en: The notification comes only when Prometheus sends the alert again.
    fr: La notification n’arrive que lorsque Prometheus renvoie l’alerte.
  - en: The alert is not lost for good, as many fear. Prometheus resends it after at least {{repeated}}. By then it is older than `group_wait`, so that wait is skipped.
    fr: L’alerte n’est pas perdue pour de bon, comme on le craint. Prometheus la renvoie après au moins {{repeated}}. Elle est alors plus vieille que `group_wait`, donc cette attente est sautée.
  - en: We will make Prometheus bypass the balancer.
    fr: Nous allons faire contourner le répartiteur à Prometheus.
  - en: Ask for a repair first. Somebody will suggest health checks on the balancer, but each request would still reach only one Alertmanager.
    fr: Demandez d’abord une réparation. Quelqu’un proposera des contrôles de santé, mais chaque requête n’atteindrait toujours qu’un Alertmanager.
  - en: Both Alertmanagers replace the balancer in the list. We will reload Prometheus.
    fr: Les deux Alertmanagers remplacent le répartiteur dans la liste. Nous allons recharger Prometheus.
  - en: People read this as a failover list, but Prometheus sends every alert to every entry. The port is 9093, not the gossip port.
    fr: On y voit une liste de secours, mais Prometheus envoie chaque alerte à chaque entrée. Le port est 9093, pas celui du gossip.
  - en: To test the repair, we will start {{holder}} and stop app-3.
    fr: Pour tester la réparation, nous allons démarrer {{holder}} et arrêter app-3.
  - en: Ask how many notifications will arrive. Many fear that two copies of an alert mean two notifications.
    fr: Demandez combien de notifications arriveront. Beaucoup craignent que deux copies d’une alerte donnent deux notifications.
  - en: This time, both Alertmanagers have the alert.
    fr: Cette fois, les deux Alertmanagers ont l’alerte.
  - en: The second copy looks like waste, but it is the redundancy. Now either Alertmanager may fail.
    fr: La seconde copie semble du gaspillage, mais c’est la redondance. L’un ou l’autre peut maintenant tomber.
  - en: alertmanager-1 notifies as soon as the group's wait ends.
    fr: alertmanager-1 notifie dès la fin de l’attente du groupe.
  - en: The extra {{turn}} are gone. The feared duplicate does not come, because the log entry keeps alertmanager-2 quiet.
    fr: Les {{turn}} de plus ont disparu. Le doublon redouté ne vient pas, car l’entrée de journal fait taire alertmanager-2.
  - en: May people use a load balancer?
    fr: Et un répartiteur pour les utilisateurs ?
  - en: People want one address for the web pages. After this demo, many reject every load balancer.
    fr: Les utilisateurs veulent une seule adresse pour les pages web. Après cette démo, beaucoup rejettent tout répartiteur.
  - en: "Gossip copies silences.\nIt does not copy alerts."
    fr: "Le gossip copie les silences.\nIl ne copie pas les alertes."
  - en: Recall the first exercise. Some think that only position 0 accepts a silence, but any Alertmanager does.
    fr: Rappelez le premier exercice. Certains pensent que seule la position 0 accepte un silence, mais chaque Alertmanager le fait.
  - en: "prometheus-1 could not deliver its alerts to a running Alertmanager. {{do log prometheus-1}} to find the error."
    fr: "prometheus-1 n'a pas pu livrer ses alertes à un Alertmanager en marche. {{do log prometheus-1}} pour trouver l'erreur."
  - en: "No alert has arrived yet. A relabeling rule can drop alerts, and this step needs none."
    fr: "Aucune alerte n'est encore arrivée. Une règle de relabeling peut supprimer des alertes, et cette étape n'en a pas besoin."
  - en: "The list is right. Wait until prometheus-1 sends its alerts again, which it does about every {{repeated}}."
    fr: "La liste est correcte. Attendez que prometheus-1 renvoie ses alertes, ce qu'il fait environ toutes les {{repeated}}."
  - en: "Survive the crash without a delay"
    fr: "Survivre au plantage sans retard"
  - en: "Make sure that either Alertmanager can crash, and the other one still has every alert.\n\nYou may change the file of Prometheus: {{do edit prometheus-1 prometheus.yml}}. Then {{do reload prometheus-1}}.\n\n{{do play goal}} to send an alert and crash alertmanager-1."
    fr: "Faites en sorte que chaque Alertmanager puisse planter, et que l'autre ait tout de même chaque alerte.\n\nVous pouvez modifier le fichier de Prometheus : {{do edit prometheus-1 prometheus.yml}}. Puis {{do reload prometheus-1}}.\n\n{{do play goal}} pour envoyer une alerte et faire planter alertmanager-1."
  - en: "Play the test"
    fr: "Jouer le test"
  - en: "Both Alertmanagers had the alert"
    fr: "Les deux Alertmanagers avaient l'alerte"
  - en: "Each of them had its own copy before the crash."
    fr: "Chacun avait sa propre copie avant le plantage."
  - en: "The alert did not reach both Alertmanagers before the crash. Where does prometheus-1 send its alerts?"
    fr: "L'alerte n'a pas atteint les deux Alertmanagers avant le plantage. Où prometheus-1 envoie-t-il ses alertes ?"
  - en: "{{from}} notified {{elapsed}} after the crash. It did not have to wait for a resend."
    fr: "{{from}} a notifié {{elapsed}} après le plantage. Il n'a pas eu à attendre un renvoi."
  - en: "No notification arrived in time."
    fr: "Aucune notification n'est arrivée à temps."
  - en: "Below `alerting`, the list `targets` says where alerts go. Prometheus sends each alert to every address in it."
    fr: "Sous `alerting`, la liste `targets` indique où vont les alertes. Prometheus envoie chaque alerte à chaque adresse de cette liste."
  - en: "Replace the balancer by `alertmanager-1:9093` and `alertmanager-2:9093`, one on each line."
    fr: "Remplacez le répartiteur par `alertmanager-1:9093` et `alertmanager-2:9093`, une adresse par ligne."
  - en: "A load balancer in front of Alertmanager leaves each alert with only one copy."
    fr: "Un répartiteur de charge devant Alertmanager ne laisse qu'une copie de chaque alerte."
  - en: "In both runs, an alert fires, and then an Alertmanager crashes."
    fr: "Dans les deux cas, une alerte se déclenche, puis un Alertmanager plante."
  - en: "Before"
    fr: "Avant"
  - en: "After your repair"
    fr: "Après votre réparation"
  - en: "Between the servers, port 9094 is for gossip, and every Alertmanager takes alerts on port 9093. The addresses with 127.0.0.1 are only for your browser."
    fr: "Entre les serveurs, le port 9094 sert au gossip, et chaque Alertmanager reçoit les alertes sur le port 9093. Les adresses en 127.0.0.1 ne servent qu'à votre navigateur."
