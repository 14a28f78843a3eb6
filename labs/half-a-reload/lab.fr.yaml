language: fr
made_by: model
texts:
  - en: Change the configuration of a pair
    fr: Changer la configuration d'une paire
  - en: Change the configuration of two running Alertmanagers, and prove that both use it
    fr: Changer la configuration de deux Alertmanagers en marche et prouver que les deux l'utilisent
  - en: Know what a refused configuration does now, and what it does later at the next restart
    fr: Savoir ce que fait une configuration refusée maintenant, et plus tard au prochain redémarrage
  - en: both Alertmanagers see each other and are ready
    fr: les deux Alertmanagers se voient et sont prêts
  - en: prometheus-1 scrapes the app and both Alertmanagers
    fr: prometheus-1 collecte les métriques de l'app et des deux Alertmanagers
  - en: This exercise needs both Alertmanagers and the link between them. Start any that is stopped, and restore the link if it is cut.
    fr: Cet exercice a besoin des deux Alertmanagers et du lien entre eux. Démarrez ceux qui sont arrêtés, et rétablissez le lien s'il est coupé.
  - en: alertmanager-2 uses the new file. alertmanager-1 does not know about it, because configuration is not gossiped.
    fr: alertmanager-2 utilise le nouveau fichier. alertmanager-1 n'en sait rien, car la configuration ne passe pas par gossip.
  - en: alertmanager-1 uses the new file.
    fr: alertmanager-1 utilise le nouveau fichier.
  - en: alertmanager-1 refused the new file and keeps the configuration that it had.
    fr: alertmanager-1 a refusé le nouveau fichier et garde la configuration qu'il avait.
  - en: Change only one of the two
    fr: Ne changer que l'un des deux
  - en: Only alertmanager-2 groups by job, too
    fr: Seul alertmanager-2 regroupe aussi par job
  - en: prometheus-1 sees two values of alertmanager_config_hash. Neither Alertmanager notices the difference.
    fr: prometheus-1 voit deux valeurs d'alertmanager_config_hash. Aucun des deux Alertmanagers ne remarque la différence.
  - en: alertmanager-2 refused the file and keeps its old configuration. Its log names the line with the mistake.
    fr: alertmanager-2 a refusé le fichier et garde son ancienne configuration. Son journal indique la ligne de l'erreur.
  - en: You changed alertmanager-1. Put its old line back and reload it. Then change alertmanager-2.
    fr: Vous avez changé alertmanager-1. Remettez-y l'ancienne ligne et rechargez-le. Changez ensuite alertmanager-2.
  - en: 'The list has only one label. Write two with a comma between them: [alertname, job].'
    fr: 'La liste n''a qu''un label. Écrivez-en deux avec une virgule entre eux : [alertname, job].'
  - en: "The list has to name exactly two labels: alertname and job. Compare it letter by letter, then {{do reload alertmanager-2}}."
    fr: "La liste doit nommer exactement deux labels : alertname et job. Comparez-la lettre par lettre, puis {{do reload alertmanager-2}}."
  - en: A restart reads the file, too, but the alerts are lost until Prometheus sends them again. {{do reload alertmanager-2}} this time.
    fr: Un redémarrage lit aussi le fichier, mais les alertes sont perdues jusqu'à ce que Prometheus les renvoie. Cette fois, {{do reload alertmanager-2}}.
  - en: alertmanager-2 uses the new file. prometheus-1 sees it at the next scrape.
    fr: alertmanager-2 utilise le nouveau fichier. prometheus-1 le voit à la prochaine collecte.
  - en: You changed the file, but alertmanager-2 has not read it yet. {{do reload alertmanager-2}}.
    fr: Vous avez changé le fichier, mais alertmanager-2 ne l'a pas encore lu. {{do reload alertmanager-2}}.
  - en: Both Alertmanagers have the same configuration. Add job to group_by of alertmanager-2.
    fr: Les deux Alertmanagers ont la même configuration. Ajoutez job à group_by d'alertmanager-2.
  - en: 'The whole line is `group_by: [alertname, job]`, with two spaces before it.'
    fr: 'La ligne entière est `group_by: [alertname, job]`, avec deux espaces devant.'
  - en: What will the webhook receive?
    fr: Que va recevoir le webhook ?
  - en: Both Alertmanagers are running and see each other, and both notify the same webhook. Only `group_by` differs. In a moment the app fails.
    fr: Les deux Alertmanagers tournent, se voient et notifient le même webhook. Seul `group_by` diffère. Dans un instant, l'app tombe en panne.
  - en: Number of notifications
    fr: Nombre de notifications
  - en: How many notifications about this one alert will arrive?
    fr: Combien de notifications vont arriver pour cette seule alerte ?
  - en: Noted. Let's try it.
    fr: C'est noté. Essayons.
  - en: Break the app
    fr: L'app tombe en panne
  - en: What the webhook receives
    fr: Ce que reçoit le webhook
  - en: Two notifications came, {{apart}} apart. The second Alertmanager waited {{turn}} for position 0, found no entry for its own group, and notified.
    fr: Deux notifications sont arrivées, à {{apart}} d'intervalle. Le second Alertmanager a attendu la position 0 pendant {{turn}}, n'a trouvé aucune entrée pour son propre groupe, et a notifié.
  - en: The webhook was stopped, so it missed the notifications. {{do again}}, and stop only app.
    fr: Le webhook était arrêté et a manqué les notifications. {{do again}} et n'arrêtez qu'app.
  - en: No Alertmanager could send a notification while the webhook was stopped.
    fr: Aucun Alertmanager n'a pu envoyer de notification pendant que le webhook était arrêté.
  - en: alertmanager-2 does not group by job. {{do again}}. Correct the file and reload it before you stop app.
    fr: alertmanager-2 ne groupe pas par job. {{do again}}. Corrigez le fichier et rechargez-le avant d'arrêter app.
  - en: Both Alertmanagers have the new file already. {{do again}}, and leave alertmanager-1 as it is.
    fr: Les deux Alertmanagers ont déjà le nouveau fichier. {{do again}} et laissez alertmanager-1 tel quel.
  - en: "Notifications about the app: {{count}}, instead of 2. {{do again}}."
    fr: "Notifications sur l'app : {{count}} au lieu de 2. {{do again}}."
  - en: The two Alertmanagers did not both notify, each for a group of its own. {{do again}}.
    fr: Les deux Alertmanagers n'ont pas notifié chacun pour son propre groupe. {{do again}}.
  - en: Finish the change
    fr: Terminer le changement
  - en: Both use the same configuration
    fr: Les deux utilisent la même configuration
  - en: prometheus-1 sees one value of alertmanager_config_hash. That is your proof.
    fr: prometheus-1 voit une seule valeur d'alertmanager_config_hash. C'est votre preuve.
  - en: alertmanager-1 refused the file and keeps its old configuration. Its log names the line with the mistake.
    fr: alertmanager-1 a refusé le fichier et garde son ancienne configuration. Son journal indique la ligne de l'erreur.
  - en: Both group by job. If the hashes still differ after the next scrape, compare the files. Even a space or a comment counts.
    fr: Les deux groupent par job. Si les hashes diffèrent encore après la prochaine collecte, comparez les fichiers. Même un espace ou un commentaire compte.
  - en: You changed the file, but alertmanager-1 has not read it yet. {{do reload alertmanager-1}}.
    fr: Vous avez changé le fichier, mais alertmanager-1 ne l'a pas encore lu. {{do reload alertmanager-1}}.
  - en: You took job out of alertmanager-2. Put it back, and add it to alertmanager-1, too.
    fr: Vous avez retiré job d'alertmanager-2. Remettez-le, et ajoutez-le aussi à alertmanager-1.
  - en: The configurations still differ. Change alertmanager-1 and reload it.
    fr: Les configurations diffèrent encore. Changez alertmanager-1 et rechargez-le.
  - en: No notification arrives
    fr: Aucune notification n'arrive
  - en: Make a mistake in the file
    fr: Faire une erreur dans le fichier
  - en: The reload is refused
    fr: Le rechargement est refusé
  - en: The metric alertmanager_config_last_reload_successful is 0. Alert on it in production.
    fr: La métrique alertmanager_config_last_reload_successful vaut 0. En production, créez une alerte dessus.
  - en: The last reload of alertmanager-1 was successful.
    fr: Le dernier rechargement d'alertmanager-1 a réussi.
  - en: alertmanager-1 still has its alerts
    fr: alertmanager-1 a encore ses alertes
  - en: It keeps running with the configuration from before.
    fr: Il continue avec la configuration d'avant.
  - en: The app is running again, so there is no alert. Stop app, wait for the alert, and {{do reload alertmanager-1}} again.
    fr: L'app tourne de nouveau, il n'y a donc pas d'alerte. Arrêtez app, attendez l'alerte et {{do reload alertmanager-1}}.
  - en: alertmanager-1 has no alert. {{do again}}.
    fr: alertmanager-1 n'a pas d'alerte. {{do again}}.
  - en: What will alertmanager-1 do after the restart?
    fr: Que fera alertmanager-1 après le redémarrage ?
  - en: It will exit with an error about its configuration
    fr: Il s'arrêtera sur une erreur de configuration
  - en: It will start with the last good configuration
    fr: Il démarrera avec la dernière bonne configuration
  - en: It will get the configuration from its peer
    fr: Il demandera la configuration à son pair
  - en: The last good configuration was only in its memory. The disk has the broken file.
    fr: La dernière bonne configuration n'était qu'en mémoire. Le disque a le fichier cassé.
  - en: Alertmanagers gossip silences and sent notifications, but not their configuration.
    fr: Par gossip, les Alertmanagers partagent les silences et les notifications envoyées, mais pas leur configuration.
  - en: Yes. A refused reload becomes an outage at the next restart.
    fr: Oui. Un rechargement refusé devient une panne au prochain redémarrage.
  - en: A longer time for group_wait
    fr: Une durée plus longue pour group_wait
  - en: A new name for the receiver
    fr: Un nouveau nom pour le destinataire
  - en: One more label in group_by
    fr: Un label de plus dans group_by
  - en: Two Alertmanagers with different routes or receivers look healthy, but can send a notification twice. Check a new file with `amtool check-config`, copy it to all Alertmanagers, and reload all of them. Then compare `alertmanager_config_hash`.
    fr: |-
      Deux Alertmanagers avec des routes ou des destinataires différents semblent en bonne santé, mais peuvent notifier deux fois.

      Vérifiez un nouveau fichier avec `amtool check-config`, copiez-le sur tous les Alertmanagers et rechargez-les tous. Comparez ensuite `alertmanager_config_hash`.
  - en: No Alertmanager is running, so nobody can notify. {{do again}}.
    fr: Aucun Alertmanager ne tourne, donc personne ne peut notifier. {{do again}}.
  - en: The file of alertmanager-1 does not group by job. Write [alertname, job] there, and reload it.
    fr: Le fichier d'alertmanager-1 ne groupe pas par job. Écrivez-y [alertname, job] et rechargez-le.
  - en: The webhook was notified again. {{do again}}, and only change the file and reload.
    fr: Le webhook a été notifié de nouveau. {{do again}}, modifiez seulement le fichier et rechargez.
  - en: Both files group by job, but an Alertmanager has not read its file yet. {{do reload NODE}}.
    fr: Les deux fichiers groupent par job, mais un Alertmanager n'a pas encore lu le sien. {{do reload NODE}}.
  - en: A copy of your cluster survives failures
    fr: Une copie de votre cluster résiste aux pannes
  - en: Each alert arrived once, whichever Alertmanager was killed.
    fr: Chaque alerte est arrivée une fois, quel que soit l'Alertmanager tué.
  - en: alertmanager-1 accepted the file, so it has no mistake yet. Change only the receiver under route.
    fr: alertmanager-1 a accepté le fichier, qui n'a donc pas encore d'erreur. Changez seulement le destinataire sous route.
  - en: |-
      Alerts should be grouped by job as well.

      1. {{do edit alertmanager-2}}.
      2. Change the second line as shown below.
      3. {{do reload alertmanager-2}}.

      ```yaml
      route:
        group_by: [alertname, job]
      ```

      Then imagine that somebody interrupts you: leave **alertmanager-1** as it is.
    fr: |-
      Les alertes doivent aussi être groupées par job.

      1. {{do edit alertmanager-2}}.
      2. Changez la deuxième ligne comme ci-dessous.
      3. {{do reload alertmanager-2}}.

      ```yaml
      route:
        group_by: [alertname, job]
      ```

      Imaginez ensuite qu'on vous interrompe : laissez **alertmanager-1** tel quel.
  - en: The group keys
    fr: Les clés de groupe
  - en: The notification log has one entry for each group key. Only the key of alertmanager-2 contains job="app", so neither could use the entry of the other.
    fr: Le journal des notifications a une entrée par clé de groupe. Seule la clé d'alertmanager-2 contient job="app", aucun n'a donc pu utiliser l'entrée de l'autre.
  - en: Both Alertmanagers use the same group key, because alertmanager-2 does not group by job.
    fr: Les deux Alertmanagers ont la même clé de groupe, car alertmanager-2 ne groupe pas par job.
  - en: |-
      Give both Alertmanagers the same file.

      1. {{do edit alertmanager-1}}.
      2. Make the same change to `group_by`.
      3. {{do reload alertmanager-1}}.

      The two files must be identical, and no notification may arrive for {{quiet}}.
    fr: |-
      Donnez le même fichier aux deux Alertmanagers.

      1. {{do edit alertmanager-1}}.
      2. Faites le même changement dans `group_by`.
      3. {{do reload alertmanager-1}}.

      Les deux fichiers doivent être identiques. Aucune notification ne doit arriver dans les {{quiet}} qui suivent.
  - en: alertmanager-1 uses the new group key now. In the notification log it found the entry of alertmanager-2.
    fr: alertmanager-1 utilise maintenant la nouvelle clé de groupe. Dans le journal des notifications, il a trouvé l'entrée d'alertmanager-2.
  - en: |-
      Name a receiver that does not exist.

      1. {{do edit alertmanager-1}}.
      2. Change `receiver: webhook` to `receiver: pager`.
      3. {{do reload alertmanager-1}}.
    fr: |-
      Nommez un destinataire qui n'existe pas.

      1. {{do edit alertmanager-1}}.
      2. Changez `receiver: webhook` en `receiver: pager`.
      3. {{do reload alertmanager-1}}.
  - en: Two questions about changes
    fr: Deux questions sur les changements
  - en: |-
      The first question is about the broken file. Suppose that it stays on the disk of **alertmanager-1**, and the machine restarts tonight.

      The second is about the duplicate. It came because alertmanager-2 did not find its peer's entry in the notification log. Not every change has this effect.
    fr: |-
      La première question porte sur le fichier cassé. Supposez qu'il reste sur le disque d'**alertmanager-1** et que la machine redémarre cette nuit.

      La seconde porte sur le doublon. Il est arrivé parce qu'alertmanager-2 n'a pas trouvé l'entrée de son pair dans le journal des notifications. Tous les changements n'ont pas cet effet.
  - en: The broken file
    fr: Le fichier cassé
  - en: The duplicate
    fr: Le doublon
  - en: You change only one Alertmanager. After which change does it still find its peer's entries?
    fr: Vous ne modifiez qu'un Alertmanager. Après quel changement trouve-t-il encore les entrées de son pair ?
  - en: The notification log stores entries by group key and receiver. It has none for the new receiver name.
    fr: Le journal des notifications range ses entrées par clé de groupe et destinataire. Il n'en a aucune pour le nouveau nom.
  - en: You have just seen this one. The group key changes, and the log has no entry for the new key.
    fr: Vous venez de le voir. La clé de groupe change, et le journal n'a pas d'entrée pour la nouvelle clé.
  - en: Yes. group_wait changes neither the group key nor the receiver. It can still cause a duplicate, if it makes both send at the same moment.
    fr: Oui. group_wait ne change ni la clé de groupe ni le destinataire. Un doublon reste possible si les deux envoient alors au même moment.
  - en: A reload changes one Alertmanager, not the whole cluster.
    fr: Un rechargement change un seul Alertmanager, pas tout le cluster.
  - en: With different group keys, each Alertmanager sends its own notification.
    fr: Avec des clés de groupe différentes, chaque Alertmanager envoie sa propre notification.
  - en: A change is finished when all Alertmanagers report the same configuration hash.
    fr: Un changement est terminé quand tous les Alertmanagers affichent le même hash de configuration.
  - en: A refused reload does not stop a running Alertmanager.
    fr: Un rechargement refusé n'arrête pas un Alertmanager en marche.
  - en: A broken file prevents the next start. Different group keys cause duplicates.
    fr: Un fichier cassé empêche le prochain démarrage. Des clés de groupe différentes causent des doublons.
  - en: Compare the decisions of the two Alertmanagers. The labels in braces are part of the group key.
    fr: Comparez les décisions des deux Alertmanagers. Les labels entre accolades font partie de la clé de groupe.
  - en: Each Alertmanager of a pair has its own configuration file. What if only one of them is changed?
    fr: Chaque Alertmanager d'une paire a son propre fichier de configuration. Et si un seul est modifié ?
  - en: Gossip does not carry configuration, so a change must be loaded and checked on every Alertmanager.
    fr: "Le gossip ne transporte pas la configuration : une modification doit être chargée et vérifiée sur chaque Alertmanager."
  - en: We changed group_by on alertmanager-2 only, and reloaded it.
    fr: Nous avons changé group_by sur alertmanager-2 seulement, et l'avons rechargé.
  - en: The app is about to fail. The two Alertmanagers differ only in group_by.
    fr: L'application va tomber. Les deux Alertmanagers ne diffèrent que par group_by.
  - en: We made the same change on alertmanager-1.
    fr: Nous avons fait la même modification sur alertmanager-1.
  - en: We named a receiver that does not exist in the file of alertmanager-1, and reloaded it.
    fr: Nous avons nommé un destinataire inexistant dans le fichier de alertmanager-1, et l'avons rechargé.
  - en: The broken file is still on the disk of alertmanager-1.
    fr: Le fichier erroné est toujours sur le disque de alertmanager-1.
  - en: This compares the configurations that the two have loaded. `> - job` is a line that only alertmanager-2 has.
    fr: Cela compare les configurations que les deux ont chargées. `> - job` est une ligne que seul alertmanager-2 possède.
  - en: '`last_reload_successful 0` means that alertmanager-1 has refused the file on its disk.'
    fr: '`last_reload_successful 0` signifie qu''alertmanager-1 a refusé le fichier de son disque.'
  - en: Both use the same file. prometheus-1 sees it at the next scrape.
    fr: Les deux utilisent le même fichier. prometheus-1 le verra à la prochaine collecte.
  - en: |-
      Alertmanager identifies a group by its group key: the route, and the values of the `group_by` labels.

      {{do stop app}}. Watch the webhook, and the group keys of the two Alertmanagers. For details, {{do decisions NODE}}.
    fr: |-
      Alertmanager identifie un groupe par sa clé de groupe : la route et les valeurs des labels de `group_by`.

      {{do stop app}}. Observez le webhook et les clés de groupe des deux Alertmanagers. Pour les détails, {{do decisions NODE}}.
  - en: Number of different configuration hashes
    fr: Nombre d’empreintes de configuration différentes
  - en: Its route names a receiver that does not exist, so the next start would fail.
    fr: Sa route nomme un destinataire qui n’existe pas, donc le prochain démarrage échouerait.
  - en: Many expect a start with the last good configuration, but that exists only in memory. Alert on `alertmanager_config_last_reload_successful`.
    fr: Beaucoup s’attendent à un démarrage avec la dernière bonne configuration, mais elle n’existe qu’en mémoire. Surveillez `alertmanager_config_last_reload_successful`.
