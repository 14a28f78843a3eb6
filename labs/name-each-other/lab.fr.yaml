language: fr
made_by: model
texts:
  - en: Find each other after a restart
    fr: Se retrouver après un redémarrage
  - en: Write --cluster.peer so that the Alertmanagers find each other after any restart
    fr: Écrire --cluster.peer pour que les Alertmanagers se retrouvent après tout redémarrage
  - en: Compare the restart of one Alertmanager with a power failure
    fr: Comparer le redémarrage d'un Alertmanager à une panne de courant
  - en: the three Alertmanagers see each other and are ready
    fr: les trois Alertmanagers se voient et sont prêts
  - en: prometheus-1 scrapes both apps
    fr: prometheus-1 collecte les métriques des deux apps
  - en: alertmanager-2 and alertmanager-3 already know each other, so they stay in one cluster.
    fr: alertmanager-2 et alertmanager-3 se connaissent déjà et restent donc dans un même cluster.
  - en: alertmanager-3 asks the only address that it was given, alertmanager-1. Nobody answers there.
    fr: alertmanager-3 demande à la seule adresse qu'il connaît, alertmanager-1. Personne n'y répond.
  - en: Remove alertmanager-1
    fr: Retirer alertmanager-1
  - en: 'When **alertmanager-2** and **alertmanager-3** start, they know one address to ask: **alertmanager-1**. Its machine is removed today. {{do stop alertmanager-1}}, and leave it stopped until the end of the exercise.'
    fr: 'Au démarrage, **alertmanager-2** et **alertmanager-3** ne connaissent qu''une adresse : **alertmanager-1**. Sa machine est retirée aujourd''hui. {{do stop alertmanager-1}} et laissez-le arrêté jusqu''à la fin de l''exercice.'
  - en: The other two are still one cluster
    fr: Les deux autres forment toujours un cluster
  - en: Both see 2 members, so they still work as one cluster.
    fr: Les deux voient 2 membres, ils forment donc encore un cluster.
  - en: You stopped the wrong Alertmanager. Start it again, then stop alertmanager-1.
    fr: Vous avez arrêté le mauvais Alertmanager. Redémarrez-le, puis arrêtez alertmanager-1.
  - en: The other two do not see 2 members. Only alertmanager-1 should be stopped.
    fr: Les deux autres ne voient pas 2 membres. Seul alertmanager-1 doit être arrêté.
  - en: Restart one Alertmanager
    fr: Redémarrer un Alertmanager
  - en: 'Is it a problem that nobody answers at the only known address? Test it: {{do restart alertmanager-3}}.'
    fr: 'Est-ce grave que personne ne réponde à la seule adresse connue ? Testez-le : {{do restart alertmanager-3}}.'
  - en: The members that each one sees
    fr: Les membres que chacun voit
  - en: Both see 2 members again, {{elapsed}} after the start. By this test, the configuration is fine.
    fr: Les deux voient de nouveau 2 membres, {{elapsed}} après le démarrage. D'après ce test, la configuration est bonne.
  - en: alertmanager-1 is running again, so the test proves nothing. Stop it, then restart alertmanager-3.
    fr: alertmanager-1 tourne de nouveau, le test ne prouve donc rien. Arrêtez-le, puis redémarrez alertmanager-3.
  - en: alertmanager-2 is stopped as well, so alertmanager-3 is alone. {{do again}}, and restart only alertmanager-3.
    fr: alertmanager-2 est arrêté aussi, alertmanager-3 est donc seul. {{do again}} et redémarrez seulement alertmanager-3.
  - en: You restarted alertmanager-2. Now restart alertmanager-3, too.
    fr: Vous avez redémarré alertmanager-2. Redémarrez maintenant aussi alertmanager-3.
  - en: The two have not found each other.
    fr: Les deux ne se sont pas trouvés.
  - en: What happens after a power failure?
    fr: Que se passe-t-il après une panne de courant ?
  - en: Now the power fails, and both machines go down. Later **alertmanager-2** and **alertmanager-3** start again. Their flags are the same as before.
    fr: Le courant est coupé, et les deux machines s'éteignent. Plus tard, **alertmanager-2** et **alertmanager-3** redémarrent. Leurs options n'ont pas changé.
  - en: Your prediction
    fr: Votre prédiction
  - en: Will the two find each other?
    fr: Les deux vont-ils se retrouver ?
  - en: Yes, at once
    fr: Oui, tout de suite
  - en: Yes, after a while
    fr: Oui, après un moment
  - en: No, each stays alone
    fr: Non, chacun reste seul
  - en: Noted. Let's try it.
    fr: C'est noté. Essayons.
  - en: Switch off the power
    fr: Couper le courant
  - en: "{{do kill alertmanager-2 alertmanager-3}}. Both must be down before you start one of them again."
    fr: "{{do kill alertmanager-2 alertmanager-3}}. Les deux doivent être éteints avant que vous en redémarriez un."
  - en: Both are down
    fr: Les deux sont éteints
  - en: No Alertmanager is running now.
    fr: Plus aucun Alertmanager ne tourne.
  - en: One Alertmanager is still running. Kill it as well.
    fr: Un Alertmanager tourne encore. Tuez-le aussi.
  - en: Both are still running.
    fr: Les deux tournent encore.
  - en: Switch the power on again
    fr: Le courant revient
  - en: "{{do start alertmanager-2 alertmanager-3}}. Leave **alertmanager-1** stopped, because its machine is gone."
    fr: "{{do start alertmanager-2 alertmanager-3}}. Laissez **alertmanager-1** arrêté, car sa machine n'existe plus."
  - en: Both are ready, and each sees only itself. The only address that they know is that of alertmanager-1, and it is gone.
    fr: Les deux sont prêts, et chacun ne voit que lui-même. Ils ne connaissent que l'adresse d'alertmanager-1, et il n'est plus là.
  - en: alertmanager-1 is running, so the other two find each other there. Stop it, kill the other two, and start them again.
    fr: alertmanager-1 tourne, et les deux autres se retrouvent chez lui. Arrêtez-le, tuez les deux autres et redémarrez-les.
  - en: They have found each other. This test needs the old flags, and both down at the same time. Kill both before you start one of them again.
    fr: Ils se sont trouvés. Ce test demande les anciennes options, et que les deux soient arrêtés en même temps. Tuez les deux avant d'en redémarrer un.
  - en: alertmanager-1 must be stopped while the other two start.
    fr: alertmanager-1 doit être arrêté pendant que les deux autres démarrent.
  - en: They found each other, so neither of them is alone.
    fr: Ils se sont retrouvés, donc aucun des deux n'est seul.
  - en: They are not both running yet. Start the other one, too.
    fr: Ils ne tournent pas encore tous les deux. Démarrez l'autre aussi.
  - en: The same, a while later
    fr: La même chose, un peu plus tard
  - en: Both keep asking at the address of alertmanager-1, and nobody answers.
    fr: Les deux continuent à demander à l'adresse d'alertmanager-1, et personne ne répond.
  - en: Break an app
    fr: Une app tombe en panne
  - en: Both Alertmanagers look healthy. {{do stop app-1}}, and count the notifications that the webhook receives.
    fr: Les deux Alertmanagers semblent en bonne santé. {{do stop app-1}} et comptez les notifications que reçoit le webhook.
  - en: What the webhook receives
    fr: Ce que reçoit le webhook
  - en: Two notifications came, {{apart}} apart. Each Alertmanager is at position 0 of its own cluster, so neither waits.
    fr: Deux notifications sont arrivées, à {{apart}} d'intervalle. Chaque Alertmanager est en position 0 de son propre cluster, aucun n'attend donc.
  - en: alertmanager-1 is running, so the other two found each other. {{do again}}, and leave alertmanager-1 stopped.
    fr: alertmanager-1 tourne, les deux autres se sont donc retrouvés. {{do again}} et laissez alertmanager-1 arrêté.
  - en: The two found each other, so one of them did not notify. {{do again}}.
    fr: Les deux se sont retrouvés, l'un n'a donc pas notifié. {{do again}}.
  - en: You stopped app-2. Start it again, then stop app-1.
    fr: Vous avez arrêté app-2. Redémarrez-la, puis arrêtez app-1.
  - en: The webhook received {{count}} notifications about app-1. {{do again}}.
    fr: Le webhook a reçu {{count}} notifications sur app-1. {{do again}}.
  - en: Switch off the power again
    fr: Couper encore le courant
  - en: "{{do kill alertmanager-2 alertmanager-3}} again. You repair their flags in the next step. Both must be down first, because restarting one after the other hides the mistake."
    fr: "{{do kill alertmanager-2 alertmanager-3}} encore une fois. Vous réparerez leurs options à l'étape suivante. Les deux doivent être éteints, car les redémarrer l'un après l'autre cache l'erreur."
  - en: The flags may be right now. To prove it, both must be down at the same time. Kill both.
    fr: Les options sont peut-être bonnes. Pour le prouver, les deux doivent être éteints en même temps. Tuez les deux.
  - en: Give each one all addresses
    fr: Donner toutes les adresses à chacun
  - en: Each one lists its peers
    fr: Chacun liste ses pairs
  - en: Whichever starts first, the other one asks it.
    fr: Quel que soit le premier à démarrer, l'autre lui demande.
  - en: One Alertmanager has its own address as a peer. It needs the address of the other one.
    fr: Un Alertmanager a sa propre adresse comme pair. Il lui faut l'adresse de l'autre.
  - en: The flags are right, but they are not in use yet. Kill both Alertmanagers if they are running, then start both.
    fr: Les options sont bonnes, mais pas encore utilisées. Si les Alertmanagers tournent, tuez les deux. Puis démarrez les deux.
  - en: Only one of them knows the other's address. So the other one is alone after each start, until its peer connects to it. Add the missing address.
    fr: Un seul connaît l'adresse de l'autre. L'autre reste donc seul après chaque démarrage, jusqu'à ce que son pair le contacte. Ajoutez l'adresse qui manque.
  - en: Neither of them knows the other's address yet.
    fr: Aucun ne connaît encore l'adresse de l'autre.
  - en: They are one cluster
    fr: Ils forment un cluster
  - en: Both see 2 members. They need alertmanager-1 no longer.
    fr: Les deux voient 2 membres. Ils n'ont plus besoin d'alertmanager-1.
  - en: alertmanager-1 is running, but its machine should be gone. Stop it.
    fr: alertmanager-1 tourne, mais sa machine ne devrait plus exister. Arrêtez-le.
  - en: They have not found each other. Check their flags, kill both, and start them again.
    fr: Ils ne se sont pas trouvés. Vérifiez leurs options, tuez les deux et redémarrez-les.
  - en: You may add the same flag several times, once for each address.
    fr: La même option peut figurer plusieurs fois, une fois par adresse.
  - en: Break the other app
    fr: L'autre app tombe en panne
  - en: "{{do stop app-2}}, and count the notifications about it. The alert about app-1 may be sent again, because a kill loses the unsaved part of the notification log."
    fr: "{{do stop app-2}} et comptez les notifications à son sujet. L'alerte sur app-1 peut être renvoyée, car un Alertmanager tué perd la partie non enregistrée du journal des notifications."
  - en: One notification came. {{from}} sent it {{elapsed}} after the stop, and the other Alertmanager did not repeat it.
    fr: Une notification est arrivée. {{from}} l'a envoyée {{elapsed}} après l'arrêt, et l'autre Alertmanager ne l'a pas répétée.
  - en: alertmanager-2 is alone again. {{do again}}, and leave both Alertmanagers running.
    fr: alertmanager-2 est de nouveau seul. {{do again}} et laissez tourner les deux Alertmanagers.
  - en: The webhook received {{count}} notifications about app-2. Exactly 1 is right.
    fr: Le webhook a reçu {{count}} notifications sur app-2. Il en faut exactement 1.
  - en: Both Alertmanagers are in the cluster
    fr: Les deux Alertmanagers sont dans le cluster
  - en: Both stayed in the cluster, so either of them could have notified.
    fr: Les deux sont restés dans le cluster, chacun aurait donc pu notifier.
  - en: A single Alertmanager never notifies twice, so this proves nothing. {{do again}}, and leave both running.
    fr: Un Alertmanager seul ne notifie jamais deux fois, cela ne prouve donc rien. {{do again}} et laissez tourner les deux.
  - en: Back to the first test
    fr: Retour au premier test
  - en: At the beginning you restarted **alertmanager-3** while alertmanager-2 was running. It knew only the address of a stopped machine, and still came back into the cluster.
    fr: Au début, vous avez redémarré **alertmanager-3** pendant qu'alertmanager-2 tournait. Il ne connaissait que l'adresse d'une machine arrêtée, et il est pourtant revenu dans le cluster.
  - en: The first restart
    fr: Le premier redémarrage
  - en: How did alertmanager-3 find the cluster?
    fr: Comment alertmanager-3 a-t-il trouvé le cluster ?
  - en: alertmanager-2 remembered its address and connected to it
    fr: alertmanager-2 se souvenait de son adresse et s'est connecté à lui
  - en: alertmanager-3 had saved the addresses to its disk
    fr: alertmanager-3 avait enregistré les adresses sur son disque
  - en: Prometheus sent it the list of Alertmanagers with an alert
    fr: Prometheus lui a envoyé la liste des Alertmanagers avec une alerte
  - en: Alertmanager saves silences and the notification log to its disk. It keeps the addresses of its peers only in memory.
    fr: Alertmanager enregistre les silences et le journal des notifications sur son disque. Il ne garde les adresses de ses pairs qu'en mémoire.
  - en: Prometheus sends alerts to each Alertmanager. It does not tell them about each other.
    fr: Prometheus envoie des alertes à chaque Alertmanager. Il ne leur parle pas des autres.
  - en: Yes. A running Alertmanager keeps trying to reach lost peers. After a power failure, none is running.
    fr: Oui. Un Alertmanager qui tourne essaie toujours de joindre ses pairs perdus. Après une panne de courant, aucun ne tourne.
  - en: You started an Alertmanager with its old flags. Add the addresses, then kill both and start them again.
    fr: Vous avez démarré un Alertmanager avec ses anciennes options. Ajoutez les adresses, puis tuez les deux et redémarrez-les.
  - en: Keep the address alertmanager-1:9094 on both, and give the flag a second time for the new one.
    fr: Gardez l'adresse alertmanager-1:9094 sur les deux, et indiquez l'option une seconde fois pour la nouvelle.
  - en: A copy of your cluster survives failures
    fr: Une copie de votre cluster résiste aux pannes
  - en: Each alert arrived once, whichever Alertmanager was killed.
    fr: Chaque alerte est arrivée une fois, quel que soit l'Alertmanager tué.
  - en: |-
      Each Alertmanager needs one `--cluster.peer` for each of the other two, with port 9094. Keep the address of **alertmanager-1**, because a new machine may replace it.

      1. Add the missing `--cluster.peer`: {{do flag alertmanager-2 cluster.peer=alertmanager-1:9094 cluster.peer=ADDRESS}}.
      2. Do the same for **alertmanager-3**.
      3. {{do start alertmanager-2 alertmanager-3}}.
    fr: |-
      Chaque Alertmanager a besoin d'un `--cluster.peer` pour chacun des deux autres, avec le port 9094. Gardez l'adresse d'**alertmanager-1**, car une nouvelle machine le remplacera peut-être.

      1. Ajoutez le `--cluster.peer` manquant : {{do flag alertmanager-2 cluster.peer=alertmanager-1:9094 cluster.peer=ADDRESS}}.
      2. Faites de même pour **alertmanager-3**.
      3. {{do start alertmanager-2 alertmanager-3}}.
  - en: Under an Alertmanager's host name, port 9093 serves the web UI and the API. Peers gossip on port 9094.
    fr: Sous le nom d'hôte d'un Alertmanager, le port 9093 sert à l'interface web et à l'API. Le gossip passe par le port 9094.
  - en: Once a cluster has formed, it keeps working without its first member.
    fr: Une fois formé, un cluster continue de fonctionner sans son premier membre.
  - en: After a single restart, the two are one cluster again.
    fr: Après un seul redémarrage, les deux forment de nouveau un cluster.
  - en: Unlike a rolling restart, a power failure leaves no Alertmanager running.
    fr: Contrairement aux redémarrages successifs, une panne de courant éteint tous les Alertmanagers.
  - en: With no configured peer running, each Alertmanager forms its own cluster.
    fr: Sans pair configuré en marche, chaque Alertmanager forme son propre cluster.
  - en: Alertmanagers that have not found each other send duplicate notifications.
    fr: Des Alertmanagers qui ne se sont pas trouvés envoient des notifications en double.
  - en: A real test of a peer list begins with all Alertmanagers down.
    fr: Un vrai test d'une liste de pairs commence avec tous les Alertmanagers arrêtés.
  - en: With all peers listed, the Alertmanagers find each other in any start order.
    fr: Si tous les pairs sont listés, les Alertmanagers se trouvent quel que soit l'ordre de démarrage.
  - en: As one cluster, the two deduplicate their notifications again.
    fr: Réunis en un cluster, les deux dédupliquent de nouveau leurs notifications.
  - en: A rolling restart hides a bad peer list, because running peers reconnect.
    fr: Des redémarrages successifs cachent une mauvaise liste de pairs, car les pairs en marche se reconnectent.
  - en: |-
      Give each Alertmanager the addresses of all the others. Then they find each other in whatever order they start. In Kubernetes, one DNS name that resolves to all of them does the same.

      A rolling restart hides a bad peer list, so test yours in staging. Stop all Alertmanagers, start all but the first, and check that they form one cluster. Never do this in production: while all are down, nobody is notified.
    fr: |-
      Donnez à chaque Alertmanager les adresses de tous les autres. Ils se trouvent alors dans n'importe quel ordre de démarrage. Dans Kubernetes, un nom DNS qui mène à tous fait la même chose.

      Des redémarrages successifs cachent une mauvaise liste de pairs, testez donc la vôtre en préproduction. Arrêtez tous les Alertmanagers, démarrez-les tous sauf le premier et vérifiez qu'ils forment un cluster. Ne le faites jamais en production : tant que tous sont éteints, personne n'est notifié.
  - en: "Three Alertmanagers form a cluster, but their flags name only one peer: alertmanager-1."
    fr: "Trois Alertmanagers forment un cluster, mais leurs options ne nomment qu'un pair : alertmanager-1."
  - en: Each Alertmanager needs the addresses of all its peers, or a cold start can split the cluster.
    fr: Chaque Alertmanager a besoin des adresses de tous ses pairs, sinon un démarrage à froid peut scinder le cluster.
  - en: alertmanager-2 and alertmanager-3 will lose power together, and then start again.
    fr: alertmanager-2 et alertmanager-3 vont perdre le courant ensemble, puis redémarrer.
  - en: We gave each of the two the addresses of both other Alertmanagers, and started them.
    fr: Nous avons donné à chacun des deux les adresses des deux autres Alertmanagers, puis les avons démarrés.
  - en: At first, alertmanager-3 knew only the address of a stopped peer, and still came back after its restart.
    fr: Au début, alertmanager-3 ne connaissait que l'adresse d'un pair arrêté, et il est quand même revenu après son redémarrage.
  - en: '`alertmanager_cluster_members 1` means that an Alertmanager sees only itself. `reconnections_failed_total` counts its attempts to reach the only peer that it knows.'
    fr: '`alertmanager_cluster_members 1` signifie qu''un Alertmanager ne voit que lui-même. `reconnections_failed_total` compte ses tentatives de joindre le seul pair qu''il connaît.'
