language: fr
made_by: model
texts:
  - en: Move an Alertmanager to a new address
    fr: Déplacer un Alertmanager vers une nouvelle adresse
  - en: Replace an Alertmanager by one at another address, without a false notification
    fr: Remplacer un Alertmanager par un autre à une autre adresse, sans fausse notification
  - en: Name the three places that must know the new address
    fr: Citer les trois endroits qui doivent connaître la nouvelle adresse
  - en: the two Alertmanagers see each other and are ready
    fr: les deux Alertmanagers se voient et sont prêts
  - en: the webhook was notified that the app is down
    fr: le webhook a été notifié de la panne de l'app
  - en: alertmanager-3 joined the cluster. It received the silences and the notification log from its peers.
    fr: alertmanager-3 a rejoint le cluster. Ses pairs lui ont donné les silences et le journal des notifications.
  - en: The first alert arrives at alertmanager-3. Now it could notify, too.
    fr: La première alerte arrive chez alertmanager-3. Il pourrait maintenant notifier, lui aussi.
  - en: alertmanager-2 left the cluster properly, so its peers know at once.
    fr: alertmanager-2 a quitté le cluster proprement, ses pairs le savent donc tout de suite.
  - en: Create a silence first
    fr: Créer d'abord un silence
  - en: '**alertmanager-2** has to move to a new machine with another address. There it will be called **alertmanager-3**. Nothing may get lost. To test this, create a silence for `alertname="Backup"`: {{do silence alertmanager-2 alertname=Backup}}.'
    fr: '**alertmanager-2** doit passer sur une nouvelle machine, à une autre adresse. Là-bas, il s''appellera **alertmanager-3**. Rien ne doit se perdre. Pour le vérifier, créez un silence pour `alertname="Backup"` : {{do silence alertmanager-2 alertname=Backup}}.'
  - en: Silences are state that a move must not lose.
    fr: Les silences sont un état à ne pas perdre en déménageant.
  - en: alertmanager-2 has the silence
    fr: alertmanager-2 a le silence
  - en: An alert is firing, too. Watch whether the silence and the alert both reach the new machine.
    fr: Une alerte est firing aussi. Regardez si le silence et l'alerte atteignent tous deux la nouvelle machine.
  - en: A silence hides the alert AppDown, and this exercise needs its notifications. Expire that silence.
    fr: Un silence cache l'alerte AppDown, et cet exercice a besoin de ses notifications. Terminez ce silence.
  - en: There is a silence, but not for alertname="Backup". Compare its matcher letter by letter.
    fr: Il y a un silence, mais pas pour alertname="Backup". Comparez son critère lettre par lettre.
  - en: There is no active silence for the alertname Backup, with a capital B.
    fr: Il n'y a pas de silence actif pour l'alertname Backup, avec un B majuscule.
  - en: Start the new Alertmanager
    fr: Démarrer le nouvel Alertmanager
  - en: "{{do start alertmanager-3}}. Its flag `--cluster.peer` has the address of **alertmanager-1**."
    fr: "{{do start alertmanager-3}}. Son option `--cluster.peer` a l'adresse d'**alertmanager-1**."
  - en: A new Alertmanager gets the silences from its peers when it joins.
    fr: Un nouvel Alertmanager reçoit les silences de ses pairs en les rejoignant.
  - en: The cluster has 3 members
    fr: Le cluster a 3 membres
  - en: All three Alertmanagers see each other.
    fr: Les trois Alertmanagers se voient.
  - en: Not all three Alertmanagers see each other. Leave the old ones running until the move is complete.
    fr: Les trois Alertmanagers ne se voient pas tous. Laissez tourner les anciens jusqu'à la fin du déménagement.
  - en: alertmanager-3 has the silence
    fr: alertmanager-3 a le silence
  - en: It was there {{elapsed}} after the start. You did not have to copy any files.
    fr: Il était là {{elapsed}} après le démarrage. Vous n'avez eu aucun fichier à copier.
  - en: The silence is no longer active. Create it again.
    fr: Le silence n'est plus actif. Créez-le de nouveau.
  - en: alertmanager-3 does not have the silence yet.
    fr: alertmanager-3 n'a pas encore le silence.
  - en: Where are the alerts?
    fr: Où sont les alertes ?
  - en: |-
      An alert has been firing all the time, but the new Alertmanager does not have it. Compare:

      1. {{do alerts alertmanager-1}}.
      2. {{do alerts alertmanager-3}}.
    fr: |-
      Une alerte est firing depuis le début, mais le nouvel Alertmanager ne l'a pas. Comparez :

      1. {{do alerts alertmanager-1}}.
      2. {{do alerts alertmanager-3}}.
  - en: Alertmanagers do not share alerts. Prometheus must send them to each one.
    fr: Les Alertmanagers ne partagent pas les alertes. Prometheus doit les envoyer à chacun.
  - en: The missing alert
    fr: L'alerte manquante
  - en: Why does alertmanager-3 have the silence, but not the alert?
    fr: Pourquoi alertmanager-3 a-t-il le silence, mais pas l'alerte ?
  - en: No Prometheus sends alerts to it
    fr: Aucun Prometheus ne lui envoie d'alertes
  - en: Alerts travel more slowly than silences
    fr: Les alertes voyagent plus lentement que les silences
  - en: It accepts no alerts until it settles
    fr: Il n'accepte les alertes qu'une fois prêt
  - en: Alertmanagers never send each other alerts. They exchange only silences and the notification log.
    fr: Les Alertmanagers ne s'envoient jamais d'alertes. Ils n'échangent que les silences et le journal des notifications.
  - en: An Alertmanager that is not ready does not notify, but it already accepts alerts.
    fr: Un Alertmanager qui n'est pas prêt ne notifie pas, mais il accepte déjà les alertes.
  - en: Yes. Prometheus sends alerts only to the addresses in its configuration.
    fr: Oui. Prometheus n'envoie des alertes qu'aux adresses de sa configuration.
  - en: Add the new address
    fr: Ajouter la nouvelle adresse
  - en: |-
      Make both Prometheus servers send their alerts to **alertmanager-3**, too. The old Alertmanagers are still running, so they must keep receiving every alert.

      Each Prometheus has its own files. To change them, {{do edit NODE prometheus.yml}}. Then {{do reload NODE}}.
    fr: |-
      Faites en sorte que les deux serveurs Prometheus envoient aussi leurs alertes à **alertmanager-3**. Les anciens Alertmanagers tournent encore et doivent continuer à recevoir chaque alerte.

      Chaque Prometheus a ses propres fichiers. Pour les modifier, {{do edit NODE prometheus.yml}}. Puis {{do reload NODE}}.
  - en: During a move, Prometheus needs both the old address and the new one.
    fr: Pendant le déménagement, Prometheus a besoin de l'ancienne adresse et de la nouvelle.
  - en: Both send to all three Alertmanagers
    fr: Les deux envoient aux trois Alertmanagers
  - en: alertmanager-3 receives every alert, and alertmanager-2 still does.
    fr: alertmanager-3 reçoit chaque alerte, et alertmanager-2 la reçoit toujours.
  - en: A Prometheus refused its file and keeps the old configuration. Its log names the line with the mistake.
    fr: Un Prometheus a refusé son fichier et garde l'ancienne configuration. Son journal indique la ligne de l'erreur.
  - en: Port 9094 is for gossip between Alertmanagers. Alerts that are sent there are lost. Use port 9093.
    fr: Le port 9094 sert au gossip entre Alertmanagers. Les alertes envoyées là sont perdues. Utilisez le port 9093.
  - en: Check the new address. alertmanager-3 receives alerts on port 9093, like the other two. Use alertmanager-3:9093.
    fr: Vérifiez la nouvelle adresse. alertmanager-3 reçoit les alertes sur le port 9093, comme les deux autres. Utilisez alertmanager-3:9093.
  - en: Both files are right. {{do reload prometheus-1 prometheus-2}}, and wait until both have sent their alerts again.
    fr: Les deux fichiers sont bons. {{do reload prometheus-1 prometheus-2}} et attendez que les deux aient renvoyé leurs alertes.
  - en: Both Prometheus servers use the new file. Wait until both have sent their alerts again.
    fr: Les deux serveurs Prometheus utilisent le nouveau fichier. Attendez que les deux aient renvoyé leurs alertes.
  - en: Only one Prometheus has the new address. Add it to the other one, too.
    fr: Un seul Prometheus a la nouvelle adresse. Ajoutez-la aussi à l'autre.
  - en: No Prometheus has the address of alertmanager-3 yet.
    fr: Aucun Prometheus n'a encore l'adresse d'alertmanager-3.
  - en: alertmanager-3 does not repeat the notification
    fr: alertmanager-3 ne répète pas la notification
  - en: No notification arrives
    fr: Aucune notification n'arrive
  - en: alertmanager-3 found the alert in the notification log, so it did not notify again.
    fr: alertmanager-3 a trouvé l'alerte dans le journal des notifications, il n'a donc pas notifié de nouveau.
  - en: A silence hides the alert AppDown, and this exercise needs its notifications. Expire that silence. Then {{do again}}.
    fr: Un silence cache l'alerte AppDown, et cet exercice a besoin de ses notifications. Terminez ce silence. Puis {{do again}}.
  - en: Change the flag of alertmanager-1
    fr: Changer l'option d'alertmanager-1
  - en: |-
      When **alertmanager-1** starts, it joins the cluster through **alertmanager-2**. That address will soon be gone. Make it join through **alertmanager-3** instead.

      To change its flag, {{do flag alertmanager-1 NAME=VALUE}}. Then {{do restart alertmanager-1}}.
    fr: |-
      Au démarrage, **alertmanager-1** rejoint le cluster par **alertmanager-2**. Cette adresse va bientôt disparaître. Faites-le passer par **alertmanager-3** à la place.

      Pour modifier son option, {{do flag alertmanager-1 NAME=VALUE}}. Puis {{do restart alertmanager-1}}.
  - en: Peer addresses are flags, so a new one needs a restart.
    fr: "Les adresses des pairs sont des options : en changer demande un redémarrage."
  - en: alertmanager-1 has the new address
    fr: alertmanager-1 a la nouvelle adresse
  - en: At its next start, it asks an Alertmanager that is still there.
    fr: Au prochain démarrage, il demandera à un Alertmanager qui existe encore.
  - en: You changed the flag, but alertmanager-1 is still running with the old one. {{do restart alertmanager-1}}.
    fr: Vous avez changé l'option, mais alertmanager-1 tourne encore avec l'ancienne. {{do restart alertmanager-1}}.
  - en: Port 9093 is for the web page and for alerts. Alertmanagers reach each other on port 9094.
    fr: Le port 9093 sert à la page web et aux alertes. Entre eux, les Alertmanagers utilisent le port 9094.
  - en: Check the new address. alertmanager-3 listens for its peers on port 9094.
    fr: Vérifiez la nouvelle adresse. alertmanager-3 attend ses pairs sur le port 9094.
  - en: alertmanager-2 is stopped already, and alertmanager-1 still has its address. It may be alone after its next start. Change the flag.
    fr: alertmanager-2 est déjà arrêté, et alertmanager-1 a encore son adresse. Après son prochain démarrage, il sera peut-être seul. Changez l'option.
  - en: alertmanager-1 still has the address of alertmanager-2.
    fr: alertmanager-1 a encore l'adresse d'alertmanager-2.
  - en: alertmanager-1 is ready again
    fr: alertmanager-1 est de nouveau prêt
  - en: It is allowed to notify again.
    fr: Il peut de nouveau notifier.
  - en: alertmanager-1 and alertmanager-3 must both be running and ready.
    fr: alertmanager-1 et alertmanager-3 doivent tourner et être prêts tous les deux.
  - en: Stop the old Alertmanager
    fr: Arrêter l'ancien Alertmanager
  - en: "{{do stop alertmanager-2}}. The alert is still firing. The step passes if no notification arrives for {{quiet}}."
    fr: "{{do stop alertmanager-2}}. L'alerte est toujours firing, mais aucune notification ne doit arriver dans les {{quiet}} qui suivent."
  - en: An Alertmanager can leave quietly, because its peers have the notification log.
    fr: Un Alertmanager peut partir sans bruit, car ses pairs ont le journal des notifications.
  - en: The cluster has 2 members
    fr: Le cluster a 2 membres
  - en: alertmanager-2 received every alert until it stopped.
    fr: alertmanager-2 a reçu chaque alerte jusqu'à son arrêt.
  - en: A Prometheus dropped the address of alertmanager-2 too early. Put it back on both and reload them. Then start alertmanager-2 and stop it again.
    fr: Un Prometheus a perdu l'adresse d'alertmanager-2 trop tôt. Remettez-la sur les deux et rechargez-les. Démarrez ensuite alertmanager-2 et arrêtez-le de nouveau.
  - en: alertmanager-1 and alertmanager-3 do not see each other. Start both, then start and stop alertmanager-2 again.
    fr: alertmanager-1 et alertmanager-3 ne se voient pas. Démarrez les deux. Puis démarrez et arrêtez encore alertmanager-2.
  - en: The other two have the notification log, so they know that the webhook was notified.
    fr: Les deux autres ont le journal des notifications et savent donc que le webhook a été notifié.
  - en: The webhook received a notification. {{do again}}, and stop only alertmanager-2.
    fr: Le webhook a reçu une notification. {{do again}} et arrêtez seulement alertmanager-2.
  - en: Remove the old address
    fr: Retirer l'ancienne adresse
  - en: "**alertmanager-2** is stopped, but both Prometheus servers still try to send alerts to it. Make them send only to the two Alertmanagers that are left."
    fr: "**alertmanager-2** est arrêté, mais les deux serveurs Prometheus essaient encore de lui envoyer des alertes. Faites en sorte qu'ils n'envoient plus qu'aux deux Alertmanagers restants."
  - en: The old address goes last, after the old Alertmanager has stopped.
    fr: L'ancienne adresse part en dernier, après l'arrêt de l'ancien Alertmanager.
  - en: Both have only the two current addresses
    fr: Les deux n'ont que les deux adresses actuelles
  - en: Both Prometheus servers send alerts to alertmanager-1 and alertmanager-3. Keep the old machine on until then. Since Prometheus 3.10, such a reload first sends the waiting alerts to the old address. If that machine does not answer, new alerts wait, too.
    fr: Les deux serveurs Prometheus envoient les alertes à alertmanager-1 et alertmanager-3. Laissez l'ancienne machine allumée jusque-là. Depuis Prometheus 3.10, un tel rechargement envoie d'abord les alertes en attente à l'ancienne adresse. Si cette machine ne répond pas, les nouvelles alertes attendent aussi.
  - en: A Prometheus still has the address of alertmanager-2. Each alert that it sends there fails.
    fr: Un Prometheus a encore l'adresse d'alertmanager-2. Chaque alerte qu'il y envoie échoue.
  - en: Both need the addresses of alertmanager-1 and alertmanager-3. When both files are right, {{do reload prometheus-1 prometheus-2}}.
    fr: Les deux ont besoin des adresses d'alertmanager-1 et d'alertmanager-3. Quand les deux fichiers sont bons, {{do reload prometheus-1 prometheus-2}}.
  - en: Which peer has failed?
    fr: Quel pair est en panne ?
  - en: On **alertmanager-3**, the metric `alertmanager_cluster_failed_peers` is 1 now. If you have an alert on this metric, it will fire.
    fr: Sur **alertmanager-3**, la métrique `alertmanager_cluster_failed_peers` vaut maintenant 1. Si vous avez une alerte sur cette métrique, elle se déclenchera.
  - en: Even a peer that left on purpose counts as failed for six hours.
    fr: Même un pair arrêté exprès compte comme en panne pendant six heures.
  - en: The failed peer
    fr: Le pair en panne
  - en: Why is it 1?
    fr: Pourquoi vaut-elle 1 ?
  - en: alertmanager-3 still counts alertmanager-2
    fr: alertmanager-3 compte encore alertmanager-2
  - en: alertmanager-3 cannot reach alertmanager-1
    fr: alertmanager-3 ne peut pas joindre alertmanager-1
  - en: alertmanager-3 missed one update in the move
    fr: alertmanager-3 a manqué une mise à jour
  - en: alertmanager-1 and alertmanager-3 see 2 members, so they reach each other.
    fr: alertmanager-1 et alertmanager-3 voient 2 membres, ils se joignent donc.
  - en: The metric counts peers, not data. Which Alertmanager has left the cluster?
    fr: La métrique compte des pairs, pas des données. Quel Alertmanager a quitté le cluster ?
  - en: Yes. The others keep trying to reach it for 6 hours. Silence that alert. Or remove the old address from every --cluster.peer, and restart the Alertmanagers one after the other.
    fr: Oui. Les autres essaient encore de le joindre pendant 6 heures. Mettez cette alerte en silence. Ou retirez l'ancienne adresse de chaque --cluster.peer, et redémarrez les Alertmanagers l'un après l'autre.
  - en: Test alertmanager-3 alone
    fr: Tester alertmanager-3 seul
  - en: Can the new Alertmanager do the work alone? {{do stop alertmanager-1}}. Then {{do start app}}, and wait for the “resolved” notification.
    fr: Le nouvel Alertmanager peut-il faire le travail seul ? {{do stop alertmanager-1}}. Puis {{do start app}} et attendez la notification « resolved ».
  - en: The new Alertmanager can send “resolved” for an alert from before the move.
    fr: Le nouvel Alertmanager peut envoyer « resolved » pour une alerte d'avant le déménagement.
  - en: alertmanager-3 sends “resolved”
    fr: alertmanager-3 envoie « resolved »
  - en: alertmanager-3 sent “resolved” without the help of a peer.
    fr: alertmanager-3 a envoyé « resolved » sans l'aide d'un pair.
  - en: alertmanager-1 is running, so alertmanager-3 was not alone. {{do again}}, and stop alertmanager-1 before you start app.
    fr: alertmanager-1 tourne, alertmanager-3 n'était donc pas seul. {{do again}} et arrêtez alertmanager-1 avant de démarrer app.
  - en: alertmanager-1 was still running and sent “resolved”. {{do again}}, and stop alertmanager-1 before you start app.
    fr: alertmanager-1 tournait encore et a envoyé « resolved ». {{do again}} et arrêtez alertmanager-1 avant de démarrer app.
  - en: alertmanager-3 sent no “resolved” in time. {{do again}}.
    fr: alertmanager-3 n'a pas envoyé « resolved » à temps. {{do again}}.
  - en: Break the app again
    fr: L'app retombe en panne
  - en: "{{do stop app}}. Now alertmanager-3 has to report a new alert."
    fr: "{{do stop app}}. C'est maintenant à alertmanager-3 d'annoncer une nouvelle alerte."
  - en: A move is proven when the new Alertmanager has sent a notification itself.
    fr: Un déménagement est validé quand le nouvel Alertmanager a lui-même notifié.
  - en: One notification from alertmanager-3
    fr: Une notification d'alertmanager-3
  - en: It came {{elapsed}} after the stop. The move is complete.
    fr: Elle est arrivée {{elapsed}} après l'arrêt. Le déménagement est terminé.
  - en: alertmanager-1 is running, so alertmanager-3 was not alone. {{do again}}, and stop alertmanager-1 before you stop app.
    fr: alertmanager-1 tourne, alertmanager-3 n'était donc pas seul. {{do again}} et arrêtez alertmanager-1 avant d'arrêter app.
  - en: The webhook received {{count}} notifications from alertmanager-3. Exactly 1 is right.
    fr: Le webhook a reçu {{count}} notifications d'alertmanager-3. Il en faut exactement 1.
  - en: 'Three places must know the new address: - the cluster: the new Alertmanager joins it when it starts - every Prometheus: it needs both addresses until the old Alertmanager has stopped, or the old one sends a false “resolved” - the flag `--cluster.peer` of the other Alertmanagers A DNS name in that flag is looked up again every 15 seconds, so it can move with the machine.'
    fr: |-
      Trois endroits doivent connaître la nouvelle adresse :

      - le cluster : le nouvel Alertmanager le rejoint à son démarrage
      - chaque Prometheus : il lui faut les deux adresses jusqu'à l'arrêt de l'ancien Alertmanager, sinon celui-ci envoie un faux « resolved »
      - l'option `--cluster.peer` des autres Alertmanagers

      Un nom DNS dans cette option est résolu de nouveau toutes les 15 secondes, il peut donc déménager avec la machine.
  - en: No Alertmanager is running, so nobody can notify. {{do again}}, and stop only alertmanager-2.
    fr: Aucun Alertmanager ne tourne, donc personne ne peut notifier. {{do again}} et n’arrêtez que alertmanager-2.
  - en: No Alertmanager is running, so nobody can notify. {{do again}}.
    fr: Aucun Alertmanager ne tourne, donc personne ne peut notifier. {{do again}}.
  - en: Both Prometheus servers dropped alertmanager-2 too early. {{do again}}, and keep its address.
    fr: Les deux serveurs Prometheus ont retiré alertmanager-2 trop tôt. {{do again}} et gardez son adresse.
  - en: The webhook received a notification, although nothing has changed for the app. {{do again}}.
    fr: Le webhook a reçu une notification, bien que rien n'ait changé pour l'app. {{do again}}.
  - en: alertmanager-1 started without the new address. Change the flag, then restart it once more.
    fr: alertmanager-1 a démarré sans la nouvelle adresse. Changez l'option, puis redémarrez-le encore une fois.
  - en: A Prometheus no longer sends alerts to alertmanager-2, which is still running. alertmanager-2 will soon send a false “resolved” if the other Prometheus does the same. Put its address back and reload.
    fr: Un Prometheus n'envoie plus d'alertes à alertmanager-2, qui tourne encore. alertmanager-2 enverra bientôt un faux « resolved » si l'autre Prometheus fait de même. Remettez son adresse et rechargez.
  - en: A copy of your cluster survives failures
    fr: Une copie de votre cluster résiste aux pannes
  - en: Each alert arrived once, whichever server was killed.
    fr: Chaque alerte est arrivée une fois, quel que soit le serveur tué.
  - en: In `prometheus.yml` of both Prometheus servers, delete the line `- alertmanager-2:9093`. {{do reload prometheus-1 prometheus-2}}.
    fr: Dans `prometheus.yml` des deux serveurs Prometheus, supprimez la ligne `- alertmanager-2:9093`. {{do reload prometheus-1 prometheus-2}}.
  - en: A Prometheus lacks alertmanager-1:9093 or alertmanager-3:9093. Put that line back, and reload.
    fr: Il manque alertmanager-1:9093 ou alertmanager-3:9093 à un Prometheus. Remettez cette ligne et rechargez.
  - en: Each alert arrived, also when only alertmanager-3 was left.
    fr: Chaque alerte est arrivée, même quand il ne restait qu'alertmanager-3.
  - en: In `prometheus.yml`, add the line `- alertmanager-3:9093` under `alerting`, indented like the other two addresses. {{do reload NODE}}, and do the same on the other Prometheus.
    fr: Dans `prometheus.yml`, ajoutez sous `alerting` la ligne `- alertmanager-3:9093`, indentée comme les deux autres adresses. {{do reload NODE}} et faites de même sur l'autre Prometheus.
  - en: The copy ran without alertmanager-2, and each alert arrived once.
    fr: La copie a tourné sans alertmanager-2, et chaque alerte est arrivée une fois.
  - en: "Change `--cluster.peer` to `alertmanager-3:9094`: {{do flag alertmanager-1 cluster.peer=alertmanager-3:9094}}. Then {{do restart alertmanager-1}}."
    fr: "Changez `--cluster.peer` en `alertmanager-3:9094` : {{do flag alertmanager-1 cluster.peer=alertmanager-3:9094}}. Puis {{do restart alertmanager-1}}."
  - en: alertmanager-3 is to replace alertmanager-2, while an alert is firing and nothing may get lost.
    fr: alertmanager-3 doit remplacer alertmanager-2, pendant qu'une alerte est active et que rien ne doit se perdre.
  - en: In a safe move, the new Alertmanager joins and gets alerts before the old one leaves.
    fr: Dans un déménagement sûr, le nouvel Alertmanager rejoint le cluster et reçoit les alertes avant le départ de l'ancien.
  - en: We added alertmanager-3 to the configuration of both Prometheus servers.
    fr: Nous avons ajouté alertmanager-3 à la configuration des deux serveurs Prometheus.
  - en: We restarted alertmanager-1 with alertmanager-3 as its peer.
    fr: Nous avons redémarré alertmanager-1 avec alertmanager-3 comme pair.
  - en: We removed alertmanager-2 from the configuration of both Prometheus servers.
    fr: Nous avons retiré alertmanager-2 de la configuration des deux serveurs Prometheus.
  - en: On alertmanager-3, the metric alertmanager_cluster_failed_peers is 1 now.
    fr: Sur alertmanager-3, la métrique alertmanager_cluster_failed_peers vaut maintenant 1.
  - en: These are the addresses to which prometheus-1 sends its alerts. `alertmanager-3` is missing until you add it, although it is in the cluster.
    fr: Ce sont les adresses auxquelles prometheus-1 envoie ses alertes. `alertmanager-3` manque tant que vous ne l'ajoutez pas, bien qu'il soit dans le cluster.
  - en: "A Prometheus could not deliver an alert after the last reload. Its log names the address and the error."
    fr: "Un Prometheus n'a pas pu livrer une alerte après le dernier rechargement. Son journal indique l'adresse et l'erreur."
  - en: An alert has been firing all the time, but the new Alertmanager does not have it.
    fr: Une alerte est active depuis le début, mais le nouvel Alertmanager ne l’a pas.
  - en: "alertmanager-1 has not found alertmanager-3 since its start. {{do log alertmanager-1}} to see why."
    fr: "alertmanager-1 n'a pas trouvé alertmanager-3 depuis son démarrage. {{do log alertmanager-1}} pour voir pourquoi."
  - en: A silence hides other alerts, too. Expire it, and silence only alertname="Backup".
    fr: Un silence cache aussi d'autres alertes. Terminez-le et ne mettez sous silence que alertname="Backup".
  - en: This silence covers only some Backup alerts. Create one with only the matcher alertname="Backup".
    fr: Ce silence ne couvre que certaines alertes Backup. Créez-en un avec le seul critère alertname="Backup".
