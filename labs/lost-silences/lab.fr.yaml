language: fr
made_by: model
texts:
  - en: Where Alertmanager keeps its silences
    fr: Où Alertmanager garde ses silences
  - en: Say which failures lose silences, and which do not
    fr: Dire quelles pannes font perdre des silences, et lesquelles non
  - en: Save silences to a file, and import them again
    fr: Enregistrer des silences dans un fichier et les importer de nouveau
  - en: both Alertmanagers see each other and are ready
    fr: les deux Alertmanagers se voient et sont prêts
  - en: the webhook was notified that app-old is down
    fr: le webhook a été notifié de la panne d'app-old
  - en: The disk of alertmanager-2 is empty now. alertmanager-1 still has the silence in memory.
    fr: Le disque d'alertmanager-2 est vide maintenant. alertmanager-1 a encore le silence en mémoire.
  - en: alertmanager-2 starts with an empty disk, and gets all silences from alertmanager-1.
    fr: alertmanager-2 démarre avec un disque vide et reçoit tous les silences d'alertmanager-1.
  - en: A kill is a crash. It does not damage the disk.
    fr: Tuer un processus, c'est le faire planter. Son disque reste intact.
  - en: Silence an old alert
    fr: Mettre une vieille alerte en silence
  - en: Both Alertmanagers have the silence
    fr: Les deux Alertmanagers ont le silence
  - en: The old alert is silenced on both.
    fr: L'ancienne alerte est sous silence sur les deux.
  - en: A silence hides AppDown of other machines, too. Expire it, and silence only instance="app-old:8080".
    fr: Un silence cache aussi AppDown pour d'autres machines. Terminez-le et ne mettez sous silence que instance="app-old:8080".
  - en: The instance label includes the port. Create a silence for app-old:8080.
    fr: Le label instance contient le port. Créez un silence pour app-old:8080.
  - en: This silence does not match the alert about app-old. Create one for instance="app-old:8080".
    fr: Ce silence ne correspond pas à l'alerte sur app-old. Créez-en un pour instance="app-old:8080".
  - en: No Alertmanager has an active silence for the instance app-old:8080.
    fr: Aucun Alertmanager n'a de silence actif pour l'instance app-old:8080.
  - en: Which failure loses the silence?
    fr: Quelle panne fait perdre le silence ?
  - en: Your prediction
    fr: Votre prédiction
  - en: After which of these is the silence lost?
    fr: Après quoi le silence est-il perdu ?
  - en: One Alertmanager loses its disk
    fr: Un Alertmanager perd son disque
  - en: Both are stopped and started again
    fr: Les deux sont arrêtés puis redémarrés
  - en: Both crash at the same time
    fr: Les deux plantent en même temps
  - en: Noted. Let's try it.
    fr: C'est noté. Essayons.
  - en: Lose a disk
    fr: Perdre un disque
  - en: The disk of alertmanager-2 is empty
    fr: Le disque d'alertmanager-2 est vide
  - en: It is like a new machine now.
    fr: Il est maintenant comme une machine neuve.
  - en: You wiped the disk of alertmanager-1. {{do again}}, and use alertmanager-2.
    fr: Vous avez effacé le disque d'alertmanager-1. {{do again}} et utilisez alertmanager-2.
  - en: alertmanager-2 is running again already. Stop it and wipe its disk once more.
    fr: alertmanager-2 tourne déjà de nouveau. Arrêtez-le et effacez encore son disque.
  - en: You can wipe a disk only while the node is stopped.
    fr: Un disque ne s'efface que si le nœud est arrêté.
  - en: Start it with an empty disk
    fr: Le démarrer avec un disque vide
  - en: "{{do start alertmanager-2}}. Then {{do silences alertmanager-2}}."
    fr: "{{do start alertmanager-2}}. Puis {{do silences alertmanager-2}}."
  - en: The silences of alertmanager-2
    fr: Les silences d'alertmanager-2
  - en: The silence is back. alertmanager-2 got it from alertmanager-1 right after the start.
    fr: Le silence est de retour. alertmanager-2 l'a reçu d'alertmanager-1 juste après le démarrage.
  - en: alertmanager-1 is stopped, so alertmanager-2 had nobody to ask. {{do again}}, and leave alertmanager-1 running.
    fr: alertmanager-1 est arrêté, alertmanager-2 n'avait donc personne à qui demander. {{do again}} et laissez tourner alertmanager-1.
  - en: alertmanager-2 did not get the silence in time. {{do again}}.
    fr: alertmanager-2 n'a pas reçu le silence à temps. {{do again}}.
  - en: What the webhook receives
    fr: Ce que reçoit le webhook
  - en: Nothing came. Losing one disk has no effect on your silences.
    fr: Rien n'est arrivé. La perte d'un disque n'a aucun effet sur vos silences.
  - en: Save the silences to a file
    fr: Enregistrer les silences dans un fichier
  - en: You have a copy
    fr: Vous avez une copie
  - en: No crash of an Alertmanager can delete this copy.
    fr: Aucun plantage d'un Alertmanager ne peut effacer cette copie.
  - en: There is no copy yet. This guide cannot see one that you made with amtool. {{do silences.save alertmanager-1}}.
    fr: Il n'y a pas encore de copie. Ce guide ne voit pas une copie faite avec amtool. {{do silences.save alertmanager-1}}.
  - en: Both Alertmanagers have the same silences, so one copy is enough.
    fr: Les deux Alertmanagers ont les mêmes silences, une seule copie suffit donc.
  - en: Crash both Alertmanagers
    fr: Faire planter les deux Alertmanagers
  - en: 'Simulate a power failure: {{do kill alertmanager-1 alertmanager-2}}. Both must be down before you start one of them again. Leave their disks as they are.'
    fr: "Simulez une panne de courant : {{do kill alertmanager-1 alertmanager-2}}. Les deux doivent être éteints avant que vous en redémarriez un. Ne touchez pas à leurs disques."
  - en: One Alertmanager is still running. Kill it as well.
    fr: Un Alertmanager tourne encore. Tuez-le aussi.
  - en: Both Alertmanagers are still running.
    fr: Les deux Alertmanagers tournent encore.
  - en: Start both again
    fr: Redémarrer les deux
  - en: "{{do start alertmanager-1 alertmanager-2}}. Check the silences of each: {{do silences NODE}}. Then watch the webhook."
    fr: "{{do start alertmanager-1 alertmanager-2}}. Vérifiez les silences de chacun : {{do silences NODE}}. Regardez ensuite le webhook."
  - en: The silences of both Alertmanagers
    fr: Les silences des deux Alertmanagers
  - en: Neither has the silence. Both lost their memory at the same time, so neither could get it from its peer.
    fr: Aucun n'a le silence. Les deux ont perdu leur mémoire en même temps, aucun n'a donc pu l'obtenir de son pair.
  - en: Start both Alertmanagers.
    fr: Démarrez les deux Alertmanagers.
  - en: Somebody was notified about a machine that has been off for weeks. The crash had lost the notification log, too.
    fr: Quelqu'un a été notifié pour une machine éteinte depuis des semaines. Le plantage avait aussi fait perdre le journal des notifications.
  - en: prometheus-1 is stopped, so nobody sends the alert. Start it.
    fr: prometheus-1 est arrêté, personne n'envoie donc l'alerte. Démarrez-le.
  - en: The webhook has not received a notification yet.
    fr: Le webhook n'a pas encore reçu de notification.
  - en: Import your copy
    fr: Importer votre copie
  - en: "Import your file into only **one** Alertmanager: {{do silences.import alertmanager-1}}."
    fr: "Importez votre fichier dans **un seul** Alertmanager : {{do silences.import alertmanager-1}}."
  - en: Both have the silence exactly once
    fr: Les deux ont le silence exactement une fois
  - en: The silence has a new id, so old links to it no longer work.
    fr: Le silence a un nouvel identifiant, les anciens liens ne mènent donc plus nulle part.
  - en: "There are several copies now, because each import creates new silences. Expire all but one: {{do expire alertmanager-1}}."
    fr: "Il y en a plusieurs copies, car chaque import crée de nouveaux silences. Terminez-les tous sauf un : {{do expire alertmanager-1}}."
  - en: The silence has expired, and an expired silence cannot be imported. Create a new one.
    fr: Le silence a expiré, et un silence expiré ne s'importe pas. Créez-en un nouveau.
  - en: There is no silence for app-old:8080 yet. If you saved the file after the crash, it is empty. Create the silence again instead.
    fr: Il n'y a pas encore de silence pour app-old:8080. Si vous avez enregistré le fichier après le plantage, il est vide. Recréez alors le silence.
  - en: The alert is silenced
    fr: L'alerte est en silence
  - en: The alert is still firing, but nobody is notified.
    fr: L'alerte est toujours firing, mais personne n'est notifié.
  - en: The alert is not silenced on both Alertmanagers yet.
    fr: L'alerte n'est pas encore en silence sur les deux Alertmanagers.
  - en: The two disks
    fr: Les deux disques
  - en: The missing silence
    fr: Le silence manquant
  - en: Why was the silence on neither disk?
    fr: Pourquoi le silence n'était-il sur aucun des disques ?
  - en: It had not been saved yet
    fr: Il n'avait pas encore été enregistré
  - en: It was deleted at the start
    fr: Il a été supprimé au démarrage
  - en: Silences are never saved
    fr: Les silences ne sont jamais enregistrés
  - en: Alertmanager does save silences to disk, but not at once.
    fr: Alertmanager enregistre bien les silences sur disque, mais pas tout de suite.
  - en: No Alertmanager is running, so nobody can notify. {{do again}}.
    fr: Aucun Alertmanager ne tourne, donc personne ne peut notifier. {{do again}}.
  - en: The webhook received a notification. {{do again}}.
    fr: Le webhook a reçu une notification. {{do again}}.
  - en: Now start the other Alertmanager, too.
    fr: Démarrez maintenant l'autre Alertmanager.
  - en: You stopped or restarted an Alertmanager, in this step or an earlier one. So it wrote a snapshot of its silences. {{do again}}, and only kill both.
    fr: Vous avez arrêté ou redémarré un Alertmanager, à cette étape ou plus tôt. Il a donc écrit un instantané de ses silences. {{do again}} et tuez seulement les deux.
  - en: Both crash without a proper stop
    fr: Les deux plantent sans arrêt propre
  - en: Both lost what they had in memory. A kill does not damage a disk.
    fr: Les deux ont perdu ce qu'ils avaient en mémoire. Tuer un processus n'abîme pas son disque.
  - en: An Alertmanager has the silence, so this run does not show what a crash of both does. {{do again}}.
    fr: Un Alertmanager a le silence, cet essai ne montre donc pas l'effet d'un plantage des deux. {{do again}}.
  - en: The crash damaged neither disk, and the silence was still lost.
    fr: Le plantage n'a abîmé aucun des disques, et le silence était pourtant perdu.
  - en: "**app-old** was switched off weeks ago, and its alert has been firing ever since. {{do alerts alertmanager-1}} to see its labels. Silence this alert, but let the same alert about any other app through. {{do silence alertmanager-1 MATCHER}}."
    fr: "**app-old** a été éteinte il y a des semaines, et son alerte est firing depuis. {{do alerts alertmanager-1}} pour voir ses labels. Mettez cette alerte sous silence, mais laissez passer la même alerte sur toute autre app. {{do silence alertmanager-1 MATCHER}}."
  - en: 'Use the matcher `instance="app-old:8080"`: {{do silence alertmanager-1 instance=app-old:8080}}.'
    fr: 'Utilisez le matcher `instance="app-old:8080"` : {{do silence alertmanager-1 instance=app-old:8080}}.'
  - en: Each Alertmanager has the silence in memory, and writes a snapshot of its silences to disk from time to time. The two also exchange their silences by gossip.
    fr: Chaque Alertmanager a le silence en mémoire et écrit de temps en temps un instantané de ses silences sur disque. Les deux échangent aussi leurs silences par gossip.
  - en: |-
      Let **alertmanager-2** lose its disk.

      1. {{do stop alertmanager-2}}.
      2. {{do wipe alertmanager-2}}.
    fr: |-
      Faites perdre son disque à **alertmanager-2**.

      1. {{do stop alertmanager-2}}.
      2. {{do wipe alertmanager-2}}.
  - en: Before something worse happens, save the silences to a file of your own. {{do silences.save alertmanager-1}}.
    fr: Avant que le pire n'arrive, enregistrez les silences dans un fichier à vous. {{do silences.save alertmanager-1}}.
  - en: Get the silence back from your file. Both Alertmanagers must have it, and each of them exactly once. To import the file into an Alertmanager, {{do silences.import NODE}}.
    fr: Récupérez le silence depuis votre fichier. Les deux Alertmanagers doivent l'avoir, chacun exactement une fois. Pour importer le fichier dans un Alertmanager, {{do silences.import NODE}}.
  - en: A starting Alertmanager loads every silence of its snapshot. When is that snapshot written?
    fr: Au démarrage, Alertmanager charge tous les silences de son instantané. Quand celui-ci est-il écrit ?
  - en: Yes. Alertmanager writes a snapshot when it is stopped properly, and once per --data.maintenance-interval. The default is 15 minutes, and this lab sets 4 hours.
    fr: Oui. Alertmanager écrit un instantané quand on l'arrête proprement, et une fois par --data.maintenance-interval. Celui-ci vaut 15 minutes par défaut, et 4 heures dans ce lab.
  - en: A silence created on one Alertmanager reaches the other by gossip.
    fr: Un silence créé sur un Alertmanager atteint l'autre par gossip.
  - en: Without its disk, a stopped Alertmanager has no silences of its own.
    fr: Sans son disque, un Alertmanager arrêté n'a plus de silences à lui.
  - en: An Alertmanager with an empty disk gets the silences from a running peer.
    fr: Un Alertmanager au disque vide reçoit les silences d'un pair en marche.
  - en: An exported file keeps your silences outside the cluster.
    fr: Un fichier exporté garde vos silences en dehors du cluster.
  - en: After a crash of both, the cluster has only what is on its disks.
    fr: Après un plantage des deux, le cluster n'a plus que ce qui est sur ses disques.
  - en: If all Alertmanagers crash together, silences newer than their snapshots are lost.
    fr: Si tous les Alertmanagers plantent ensemble, les silences plus récents que leurs instantanés sont perdus.
  - en: One import restores a silence. Gossip brings it to the other Alertmanager.
    fr: Un seul import restaure un silence. Le gossip l'apporte à l'autre Alertmanager.
  - en: A new silence reaches the disk only with the next snapshot.
    fr: Un nouveau silence n'arrive sur le disque qu'avec le prochain instantané.
  - en: |-
      A silence survives as long as a running Alertmanager or a snapshot has it.

      - One lost disk, one lost Alertmanager, or a proper restart of all: you lose nothing.
      - All Alertmanagers crash at once: you can lose the silences since the last snapshot. `--data.maintenance-interval` sets how often one is written, by default every 15 minutes.
      - All Alertmanagers are lost together with their disks: you lose every silence.

      Run your Alertmanagers in different places, and keep a copy of long silences in a file.
    fr: |-
      Un silence survit tant qu'un Alertmanager en marche ou un instantané le contient.

      - Un disque perdu, un Alertmanager perdu, ou un redémarrage propre de tous : vous ne perdez rien.
      - Tous les Alertmanagers plantent en même temps : vous pouvez perdre les silences créés depuis le dernier instantané. `--data.maintenance-interval` fixe le rythme des instantanés, par défaut toutes les 15 minutes.
      - Tous les Alertmanagers sont perdus avec leurs disques : vous perdez tous les silences.

      Faites tourner vos Alertmanagers à des endroits différents, et gardez une copie des longs silences dans un fichier.
  - en: A new silence survives a lost disk, but not a crash of all Alertmanagers before their next snapshot.
    fr: Un nouveau silence survit à la perte d'un disque, mais pas au plantage de tous les Alertmanagers avant leur prochain instantané.
  - en: We imported the file on alertmanager-1.
    fr: Nous avons importé le fichier sur alertmanager-1.
  - en: Each line counts the active silences of one Alertmanager. `{state="active"} 0` means that it found none on its disk, and got none from its peer.
    fr: Chaque ligne compte les silences actifs d'un Alertmanager. `{state="active"} 0` signifie qu'il n'en a trouvé aucun sur son disque, ni reçu aucun de son pair.
  - en: app-old was switched off on purpose, but its alert is firing and has reached the webhook.
    fr: app-old a été éteinte exprès, mais son alerte est active et a atteint le webhook.
  - en: The silence is on neither disk. We will export it from alertmanager-1 to a file.
    fr: Le silence n’est sur aucun disque. Nous allons l’exporter de alertmanager-1 vers un fichier.
  - en: The command is `amtool silence query -o json`. Many rely on a backup of the disk, which would lack this silence.
    fr: La commande est `amtool silence query -o json`. Beaucoup comptent sur une sauvegarde du disque, où ce silence manquerait.
  - en: We will start both Alertmanagers again.
    fr: Nous allons relancer les deux Alertmanagers.
  - en: Ask where the silence could come from now. Many say gossip, but no peer has a copy.
    fr: Demandez d’où le silence pourrait venir. Beaucoup répondent le gossip, mais aucun pair n’en a de copie.
  - en: The silence is lost on both, and the webhook is notified again.
    fr: Le silence est perdu sur les deux, et le webhook est de nouveau notifié.
  - en: People assume that a silence is saved at once. By default, Alertmanager writes a snapshot every 15 minutes, and at a normal stop.
    fr: On suppose qu’un silence est enregistré aussitôt. Par défaut, Alertmanager écrit un instantané toutes les 15 minutes, et lors d’un arrêt normal.
  - en: The crash damaged neither disk, but we had to import the silence again.
    fr: Le plantage n’a abîmé aucun disque, mais nous avons dû réimporter le silence.
  - en: We will start alertmanager-2 with its empty disk.
    fr: Nous allons démarrer alertmanager-2 avec son disque vide.
  - en: Ask whether it will notify. Many expect that, because it has lost its silence.
    fr: Demandez s’il va notifier. Beaucoup s’y attendent, car il a perdu son silence.
  - en: Peers exchange their whole state when one joins. No shared disk is needed.
    fr: Les pairs échangent tout leur état quand l’un d’eux arrive. Aucun disque partagé n’est nécessaire.
