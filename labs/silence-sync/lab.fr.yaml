language: fr
made_by: model
texts:
  - en: One silence for all Alertmanagers
    fr: Un silence pour tous les Alertmanagers
  - en: Create and expire a silence on any Alertmanager of a cluster
    fr: Créer et terminer un silence sur n'importe quel Alertmanager d'un cluster
  - en: See how Alertmanagers share their silences
    fr: Voir comment les Alertmanagers partagent leurs silences
  - en: alertmanager-1 is ready and has found its peer
    fr: alertmanager-1 soit prêt et ait trouvé son pair
  - en: alertmanager-2 is ready and has found its peer
    fr: alertmanager-2 soit prêt et ait trouvé son pair
  - en: The two Alertmanagers cannot reach each other, and this exercise needs both. Start any that is stopped, and restore the link if it is cut.
    fr: Les deux Alertmanagers ne peuvent pas se joindre, et cet exercice a besoin des deux. Démarrez ceux qui sont arrêtés, et rétablissez la liaison si elle est coupée.
  - en: alertmanager-1 has the silence now.
    fr: alertmanager-1 a maintenant le silence.
  - en: alertmanager-2 knows that the silence has expired. alertmanager-1 told it by gossip.
    fr: alertmanager-2 sait que le silence est terminé. Il l'a appris d'alertmanager-1 par gossip.
  - en: alertmanager-1 knows that the silence has expired. alertmanager-2 told it by gossip.
    fr: alertmanager-1 sait que le silence est terminé. Il l'a appris d'alertmanager-2 par gossip.
  - en: Create a silence on alertmanager-2
    fr: Créer un silence sur alertmanager-2
  - en: |-
      An Alertmanager notifies the person on call. If it fails, nobody is notified, so there are two. They keep in touch by gossip.

      You will work on a few servers tonight. Silence their alert `InstanceDown` for two hours:

      1. {{do silence alertmanager-2 alertname=InstanceDown 2h}}.
      2. Watch **alertmanager-1**.
    fr: |-
      Un Alertmanager notifie l'astreinte. S'il tombe en panne, personne n'est notifié. Il y en a donc deux. Ils restent en contact par gossip.

      Cette nuit, vous intervenez sur quelques serveurs. Mettez leur alerte `InstanceDown` sous silence pendant deux heures :

      1. {{do silence alertmanager-2 alertname=InstanceDown 2h}}.
      2. Observez **alertmanager-1**.
  - en: You created the silence on alertmanager-2
    fr: Vous avez créé le silence sur alertmanager-2
  - en: Your request went to no other Alertmanager.
    fr: Votre requête n'est allée à aucun autre Alertmanager.
  - en: You created this silence on alertmanager-1. {{do expire alertmanager-1}}. Then create it on alertmanager-2.
    fr: Vous avez créé ce silence sur alertmanager-1. {{do expire alertmanager-1}}. Créez-le ensuite sur alertmanager-2.
  - en: This silence starts later. Create one that starts now.
    fr: Ce silence commence plus tard. Créez-en un qui commence maintenant.
  - en: 'alertmanager-2 has a silence, but not for alertname="InstanceDown". Check its matcher.'
    fr: 'alertmanager-2 a un silence, mais pas pour alertname="InstanceDown". Vérifiez son critère.'
  - en: 'alertmanager-2 has no active silence for alertname="InstanceDown".'
    fr: 'alertmanager-2 n''a aucun silence actif pour alertname="InstanceDown".'
  - en: Your silence reaches alertmanager-1
    fr: Votre silence atteint alertmanager-1
  - en: alertmanager-1 received the silence. Both copies have the same ID.
    fr: alertmanager-1 a reçu le silence. Les deux copies ont le même ID.
  - en: alertmanager-1 has not received the silence. {{do again}}.
    fr: alertmanager-1 n'a pas reçu le silence. {{do again}}.
  - en: "alertmanager-2 has sent a gossip packet, and the lab has paused to show it. {{do continue}} to go on."
    fr: "alertmanager-2 a envoyé un paquet de gossip, et le lab s'est mis en pause pour le montrer. {{do continue}} pour poursuivre."
  - en: The silence belongs on the second Alertmanager. {{do silence alertmanager-2 alertname=InstanceDown 2h}}.
    fr: Le silence va sur le second Alertmanager. {{do silence alertmanager-2 alertname=InstanceDown 2h}}.
  - en: 'Use one matcher only: `alertname="InstanceDown"`. The silence has to start now.'
    fr: 'Un seul critère suffit : `alertname="InstanceDown"`. Le silence doit commencer maintenant.'
  - en: Find it on alertmanager-1
    fr: Le retrouver sur alertmanager-1
  - en: You found the silence on alertmanager-1
    fr: Vous avez trouvé le silence sur alertmanager-1
  - en: How it got there
    fr: Comment il y est arrivé
  - en: How did alertmanager-1 get the silence?
    fr: Comment alertmanager-1 a-t-il reçu le silence ?
  - en: alertmanager-2 sent it directly
    fr: alertmanager-2 l'a envoyé directement
  - en: A Prometheus server passed it on
    fr: Un serveur Prometheus l'a transmis
  - en: Both Alertmanagers use the same disk
    fr: Les deux Alertmanagers utilisent le même disque
  - en: There is no Prometheus in this exercise. {{do status}}. Which node is linked to alertmanager-1?
    fr: Il n'y a pas de Prometheus dans cet exercice. {{do status}}. À quel nœud alertmanager-1 est-il relié ?
  - en: Yes. An Alertmanager sends every new or changed silence to its peers by gossip.
    fr: Oui. Un Alertmanager envoie par gossip à ses pairs chaque silence nouveau ou modifié.
  - en: Expire it on alertmanager-1
    fr: Le terminer sur alertmanager-1
  - en: |-
      You finish early, so the silence can end. It does not matter that you created it on alertmanager-2.

      {{do expire alertmanager-1}}.
    fr: |-
      Vous avez fini plus tôt que prévu, le silence peut donc prendre fin. Peu importe que vous l'ayez créé sur alertmanager-2.

      {{do expire alertmanager-1}}.
  - en: You expired it on alertmanager-1
    fr: Vous l'avez terminé sur alertmanager-1
  - en: alertmanager-1 ended the silence.
    fr: alertmanager-1 a mis fin au silence.
  - en: You expired it on alertmanager-2. {{do again}} and expire it on alertmanager-1.
    fr: Vous l'avez terminé sur alertmanager-2. {{do again}} et terminez-le sur alertmanager-1.
  - en: 'You expired another silence. Expire the one for alertname="InstanceDown" that you created on alertmanager-2.'
    fr: 'Vous avez terminé un autre silence. Terminez celui pour alertname="InstanceDown" que vous avez créé sur alertmanager-2.'
  - en: No silence is left for InstanceDown
    fr: Il ne reste aucun silence pour InstanceDown
  - en: The silence that you created on alertmanager-2 is still active.
    fr: Le silence que vous avez créé sur alertmanager-2 est encore actif.
  - en: Another silence for InstanceDown is still active. Expire it, too.
    fr: Un autre silence pour InstanceDown est encore actif. Terminez-le aussi.
  - en: The silence is still active on alertmanager-2. {{do again}}.
    fr: Le silence est encore actif sur alertmanager-2. {{do again}}.
  - en: The silence should end now. {{do expire alertmanager-1}}.
    fr: Le silence doit prendre fin tout de suite. {{do expire alertmanager-1}}.
  - en: alertmanager-1 received the alert, but its silence covered it. So it did not notify.
    fr: alertmanager-1 a reçu l'alerte, mais son silence la couvrait. Il n'a donc pas notifié.
  - en: |-
      {{do silences alertmanager-1}}. You created the silence on alertmanager-2, and it is in this list, too.

      Does it work here? {{do play look}}: alertmanager-1 then receives the alert `InstanceDown`. Watch the webhook.
    fr: |-
      {{do silences alertmanager-1}}. Vous avez créé le silence sur alertmanager-2, et il figure aussi dans cette liste.

      Agit-il ici ? {{do play look}} : alertmanager-1 reçoit alors l'alerte `InstanceDown`. Observez le webhook.
  - en: Send a test alert
    fr: Envoyer une alerte test
  - en: Remember the packet of the first step. Where did it start, and where did it go?
    fr: Pensez au paquet de la première étape. D'où est-il parti, et où est-il allé ?
  - en: Test the other Alertmanager
    fr: Tester l'autre Alertmanager
  - en: |-
      The silence came from **alertmanager-2**, and you ended it on the other one. Does it still hold back alerts on alertmanager-2?

      {{do play verify}}: this time only alertmanager-2 receives `InstanceDown`. Watch the webhook.
    fr: |-
      Le silence venait d'**alertmanager-2**, et vous l'avez terminé sur l'autre. Retient-il encore des alertes sur alertmanager-2 ?

      {{do play verify}} : cette fois, seul alertmanager-2 reçoit `InstanceDown`. Observez le webhook.
  - en: What the webhook receives
    fr: Ce que reçoit le webhook
  - en: alertmanager-2 notified the webhook {{elapsed}} after the alert. The silence has ended there, too.
    fr: alertmanager-2 a notifié le webhook {{elapsed}} après l'alerte. Le silence y est terminé aussi.
  - en: A silence for InstanceDown is active again. {{do again}}, and only send the alert.
    fr: Un silence pour InstanceDown est de nouveau actif. {{do again}} et envoyez seulement l'alerte.
  - en: alertmanager-2 sent no notification in time. {{do again}}.
    fr: alertmanager-2 n'a pas notifié à temps. {{do again}}.
  - en: "You created a silence on one Alertmanager and ended it on the other. Gossip carried both changes, so you can use any Alertmanager of a cluster.\n\nWhen the link between them is cut, each side keeps its own list. Once the link is restored, the next full exchange makes them equal again. By default, there is one every 60 seconds."
    fr: "Vous avez créé un silence sur un Alertmanager et l'avez terminé sur l'autre. Le gossip a transmis les deux modifications. Vous pouvez donc utiliser n'importe quel Alertmanager d'un cluster.\n\nSi la liaison entre eux est coupée, chaque côté garde sa propre liste. Une fois la liaison rétablie, le prochain échange complet les rend identiques. Par défaut, il a lieu toutes les 60 secondes."
  - en: "A silence is created on one Alertmanager, and both have it."
    fr: "Un silence est créé sur un Alertmanager, et les deux l'ont."
  - en: "Alertmanagers copy every silence to each other by gossip."
    fr: "Les Alertmanagers se copient chaque silence par gossip."
  - en: "Any Alertmanager can change a silence. The newest change wins."
    fr: "Chaque Alertmanager peut modifier un silence. La dernière modification l'emporte."
  - en: "A silence that ends on one Alertmanager ends on its peers, too."
    fr: "Un silence terminé sur un Alertmanager se termine aussi sur ses pairs."
  - en: This asks alertmanager-1. It lists the silence for `InstanceDown`, although you created it on alertmanager-2.
    fr: Ceci interroge alertmanager-1. Il liste le silence pour `InstanceDown`, bien que vous l'ayez créé sur alertmanager-2.
  - en: This asks alertmanager-1. Its list is empty at first, and then has a silence for `InstanceDown`.
    fr: Ceci interroge alertmanager-1. Sa liste est d'abord vide, puis contient un silence pour `InstanceDown`.
  - en: "Maintenance tonight.\nNobody should be paged."
    fr: "Maintenance cette nuit.\nPersonne ne doit être alerté."
  - en: Which of your two Alertmanagers needs the silence?
    fr: Lequel de vos deux Alertmanagers a besoin du silence ?
  - en: A silence holds back notifications for a set time. Many people create it on each Alertmanager, to be safe.
    fr: Un silence retient les notifications pendant une durée donnée. Par prudence, beaucoup le créent sur chaque Alertmanager.
  - en: One request creates or ends a silence for the whole cluster.
    fr: Une seule requête crée ou termine un silence pour tout le cluster.
  - en: Return to the first question. Either one will do. People expect a guarantee, but while the link is cut, each side keeps its own list.
    fr: Revenez à la première question. L’un ou l’autre suffit. On s’attend à une garantie, mais tant que le lien est coupé, chaque côté garde sa propre liste.
  - en: Neither has a silence. We will create one on alertmanager-2.
    fr: Aucun n’a de silence. Nous allons en créer un sur alertmanager-2.
  - en: The two form a cluster, and the webhook stands for the person on call. People look for a primary that takes the writes, but there is none.
    fr: Les deux forment un cluster, et le webhook représente la personne d’astreinte. On cherche souvent un primaire pour les écritures, mais il n’y en a pas.
  - en: The silence is on its way to the peer. This is called gossip.
    fr: Le silence est en route vers le pair. C’est ce qu’on appelle le gossip.
  - en: Our request has already succeeded. Many assume that it waits for the peer, but the copy follows a moment later.
    fr: Notre requête a déjà réussi. Beaucoup pensent qu’elle attend le pair, mais la copie suit un instant plus tard.
  - en: Both copies have the same ID. The second is no mere reference, so it still works if alertmanager-2 fails.
    fr: Les deux copies ont le même ID. La seconde n’est pas une simple référence, et reste donc valable si alertmanager-2 tombe.
  - en: We will send an alert to alertmanager-1. Will it notify?
    fr: Nous allons envoyer une alerte à alertmanager-1. Va-t-il notifier ?
  - en: The alert is InstanceDown, which the silence matches. Some expect a notification, because they take the copy for a backup.
    fr: L’alerte est InstanceDown, que le silence couvre. Certains attendent une notification, car ils prennent la copie pour une sauvegarde.
  - en: The alert is silenced, so the webhook receives nothing.
    fr: Le silence couvre l’alerte, donc le webhook ne reçoit rien.
  - en: Only the notification is held back. People think that a silence ends the alert, but it keeps firing.
    fr: Seule la notification est retenue. On croit souvent qu’un silence met fin à l’alerte, mais elle reste active.
  - en: Let the room vote. A shared disk is a common guess, but each Alertmanager has its own.
    fr: Faites voter la salle. On pense souvent à un disque partagé, mais chaque Alertmanager a le sien.
  - en: This flag makes alertmanager-1 a peer of alertmanager-2.
    fr: Cette option fait de alertmanager-1 un pair de alertmanager-2.
  - en: Once they have joined, gossip carries silences in both directions. It uses port 9094 with both TCP and UDP, and not the web port, as many assume.
    fr: Une fois le cluster formé, le gossip transporte les silences dans les deux sens. Il utilise le port 9094 en TCP et UDP, et non le port web, comme on le croit souvent.
  - en: We will expire the silence on alertmanager-1.
    fr: Nous allons faire expirer le silence sur alertmanager-1.
  - en: The maintenance has ended early. Many think that only the Alertmanager that created a silence can end it.
    fr: La maintenance a fini en avance. Beaucoup pensent que seul l’Alertmanager qui a créé un silence peut y mettre fin.
  - en: The silence has ended on both Alertmanagers.
    fr: Le silence est terminé sur les deux Alertmanagers.
  - en: Gossip went the other way, and the newest change wins. Expiring is not deleting. By default, the silence stays in the list for five days.
    fr: Le gossip est passé dans l’autre sens, et la dernière modification l’emporte. Expirer n’est pas supprimer. Par défaut, le silence reste cinq jours dans la liste.
  - en: We will test that with an alert to alertmanager-2.
    fr: Nous allons le vérifier avec une alerte pour alertmanager-2.
  - en: We created the silence here and ended it on the peer. Some expect that the original outranks the copy.
    fr: Nous avons créé le silence ici et l’avons terminé sur le pair. Certains pensent que l’original l’emporte sur la copie.
  - en: This time, the webhook is notified.
    fr: Cette fois, le webhook est notifié.
  - en: The silence has ended here, too. People assume that gossip also copies alerts, but alertmanager-1 never received this one.
    fr: Le silence est terminé ici aussi. On suppose souvent que le gossip copie aussi les alertes, mais alertmanager-1 n’a jamais reçu celle-ci.
  - en: "Both Alertmanagers have ended the silence. It stays in the list for five days."
    fr: "Le silence est terminé sur les deux Alertmanagers. Il reste cinq jours dans la liste."
  - en: "Each Alertmanager has its own disk. Remember the packet of the first step. Who sent it?"
    fr: "Chaque Alertmanager a son propre disque. Rappelez-vous le paquet de la première étape. Qui l’a envoyé ?"
  - en: "alertmanager-1 has decided on a test alert"
    fr: "alertmanager-1 a traité une alerte de test"
  - en: A silence hides other alerts, too. {{do expire alertmanager-2}}. Use only the matcher alertname="InstanceDown".
    fr: Un silence cache aussi d'autres alertes. {{do expire alertmanager-2}}. N'utilisez que le critère alertname="InstanceDown".
  - en: This silence covers only some of the servers. {{do expire alertmanager-2}}. Use only the matcher alertname="InstanceDown".
    fr: Ce silence ne couvre que certains serveurs. {{do expire alertmanager-2}}. N'utilisez que le critère alertname="InstanceDown".
  - en: The webhook was notified, because alertmanager-1 had no active silence for the test alert. {{do again}}, and leave the silence as it is.
    fr: Le webhook a été notifié, car alertmanager-1 n'avait pas de silence actif pour l'alerte de test. {{do again}} et laissez le silence tel quel.
  - en: No test alert gets past the silence
    fr: Aucune alerte de test ne passe le silence
  - en: "Or create it in a browser, as in the workshop."
    fr: "Ou créez-le dans un navigateur, comme dans l'atelier."
  - en: "Or look in a browser. If you created the silence there, the lab sends the test alert for you."
    fr: "Ou regardez dans un navigateur. Si vous y avez créé le silence, le lab envoie l'alerte de test pour vous."
  - en: "Or expire it in a browser."
    fr: "Ou faites-le expirer dans un navigateur."
  - en: "If you expired the silence in a browser, the lab sends the test alert for you."
    fr: "Si vous avez fait expirer le silence dans un navigateur, le lab envoie l'alerte de test pour vous."
  - en: "Silence one server"
    fr: "Faire taire un serveur"
  - en: "Tonight you work on the server `db-1`. None of its alerts should notify anybody, whichever Alertmanager receives them. Alerts about other servers must still notify.\n\nAn alert names its server in the label `instance`. You have **one action**: {{do silence alertmanager-1 MATCHER 2h}}. {{do play goal}} to test it."
    fr: "Cette nuit, vous travaillez sur le serveur `db-1`. Aucune de ses alertes ne doit notifier, quel que soit l'Alertmanager qui la reçoit. Les alertes des autres serveurs doivent toujours notifier.\n\nUne alerte nomme son serveur dans le label `instance`. Vous avez **une action** : {{do silence alertmanager-1 MATCHER 2h}}. {{do play goal}} pour la tester."
  - en: "Play the test"
    fr: "Jouer le test"
  - en: "No notification about db-1"
    fr: "Aucune notification sur db-1"
  - en: "One silence held back both alerts about db-1, on both Alertmanagers."
    fr: "Un seul silence a retenu les deux alertes sur db-1, sur les deux Alertmanagers."
  - en: "The webhook was notified about db-1. The silence must match the name of that server, whatever the alert is called."
    fr: "Le webhook a été notifié au sujet de db-1. Le silence doit viser le nom de ce serveur, quel que soit le nom de l'alerte."
  - en: "A notification about web-1"
    fr: "Une notification sur web-1"
  - en: "The alert about web-1 still got through."
    fr: "L'alerte sur web-1 est tout de même passée."
  - en: "Your silence also hides the alert about web-1."
    fr: "Votre silence masque aussi l'alerte sur web-1."
  - en: "A silence can match any label, not only `alertname`. {{do silence NODE MATCHER}}."
    fr: "Un silence peut viser n'importe quel label, pas seulement `alertname`. {{do silence NODE MATCHER}}."
  - en: "Each time, the alert went to the Alertmanager that you had not used."
    fr: "Chaque fois, l'alerte est allée à l'Alertmanager que vous n'aviez pas utilisé."
  - en: "With your silence"
    fr: "Avec votre silence"
  - en: "After you ended it"
    fr: "Après sa fin"
