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
  - en: This exercise needs both Alertmanagers and the link between them. Start them, and restore the link.
    fr: Cet exercice a besoin des deux Alertmanagers et du lien entre eux. Démarrez-les et rétablissez le lien.
  - en: alertmanager-2 uses the new file. alertmanager-1 does not know about it, because configuration is not gossiped.
    fr: alertmanager-2 utilise le nouveau fichier. alertmanager-1 n'en sait rien, car la configuration ne passe pas par gossip.
  - en: alertmanager-1 uses the new file.
    fr: alertmanager-1 utilise le nouveau fichier.
  - en: alertmanager-1 refused the new file and keeps the configuration that it had.
    fr: alertmanager-1 a refusé le nouveau fichier et garde la configuration qu'il avait.
  - en: Change only one of the two
    fr: Ne changer que l'un des deux
  - en: |-
      Alerts should be grouped by job as well. Open *Configuration* of **alertmanager-2**, and change the second line:

      ```yaml
      route:
        group_by: [alertname, job]
      ```

      Press **Reload**. Then imagine that somebody interrupts you: leave **alertmanager-1** as it is.
    fr: |-
      Les alertes doivent aussi être groupées par job. Ouvrez *Configuration* d'**alertmanager-2** et changez la deuxième ligne :

      ```yaml
      route:
        group_by: [alertname, job]
      ```

      Appuyez sur **Recharger**. Imaginez ensuite que quelqu'un vous interrompt : laissez **alertmanager-1** tel quel.
  - en: The two configurations differ
    fr: Les deux configurations diffèrent
  - en: prometheus-1 sees two values of alertmanager_config_hash. Neither Alertmanager notices the difference.
    fr: prometheus-1 voit deux valeurs d'alertmanager_config_hash. Aucun des deux Alertmanagers ne remarque la différence.
  - en: alertmanager-2 refused the file and keeps its old configuration. Its log names the line with the mistake.
    fr: alertmanager-2 a refusé le fichier et garde son ancienne configuration. Son journal indique la ligne de l'erreur.
  - en: You changed alertmanager-1. Put its old line back and reload it. Then change alertmanager-2.
    fr: Vous avez changé alertmanager-1. Remettez-y l'ancienne ligne et rechargez-le. Changez ensuite alertmanager-2.
  - en: 'The list has only one label. Write two with a comma between them: [alertname, job].'
    fr: 'La liste n''a qu''un label. Écrivez-en deux avec une virgule entre eux : [alertname, job].'
  - en: "The list has to name exactly two labels: alertname and job. Compare it letter by letter, then press “Reload”."
    fr: "La liste doit nommer exactement deux labels : alertname et job. Comparez-la lettre par lettre, puis cliquez sur « Recharger »."
  - en: A restart reads the file, too, but the alerts are lost until Prometheus sends them again. Press “Reload” this time.
    fr: Un redémarrage lit aussi le fichier, mais les alertes sont perdues jusqu'à ce que Prometheus les renvoie. Cette fois, appuyez sur « Recharger ».
  - en: alertmanager-2 uses the new file. prometheus-1 sees it at the next scrape.
    fr: alertmanager-2 utilise le nouveau fichier. prometheus-1 le voit à la prochaine collecte.
  - en: You changed the file, but alertmanager-2 has not read it yet. Press “Reload”.
    fr: Vous avez changé le fichier, mais alertmanager-2 ne l'a pas encore lu. Appuyez sur « Recharger ».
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
  - en: Stop **app**, and watch the webhook. Then open *Decisions* of both Alertmanagers and compare the names of their groups.
    fr: Arrêtez **app** et observez le webhook. Ouvrez ensuite *Décisions* des deux Alertmanagers et comparez les noms de leurs groupes.
  - en: What the webhook receives
    fr: Ce que reçoit le webhook
  - en: Two notifications came, {{apart}} apart. The second Alertmanager waited {{turn}} for position 0, found no entry for its own group, and notified.
    fr: Deux notifications sont arrivées, à {{apart}} d'intervalle. Le second Alertmanager a attendu la position 0 pendant {{turn}}, n'a trouvé aucune entrée pour son propre groupe, et a notifié.
  - en: The webhook was stopped, so it missed the notifications. Try this step again, and stop only app.
    fr: Le webhook était arrêté et a manqué les notifications. Cliquez sur « Recommencer cette étape » et n'arrêtez qu'app.
  - en: No Alertmanager could send a notification while the webhook was stopped.
    fr: Aucun Alertmanager n'a pu envoyer de notification pendant que le webhook était arrêté.
  - en: alertmanager-2 does not group by job. Try this step again. Correct the file and reload it before you stop app.
    fr: alertmanager-2 ne groupe pas par job. Cliquez sur « Recommencer cette étape ». Corrigez le fichier et rechargez-le avant d'arrêter app.
  - en: Both Alertmanagers have the new file already. Try this step again, and leave alertmanager-1 as it is.
    fr: Les deux Alertmanagers ont déjà le nouveau fichier. Cliquez sur « Recommencer cette étape » et laissez alertmanager-1 tel quel.
  - en: "Notifications about the app: {{count}}, instead of 2. Press “Try this step again”."
    fr: "Notifications sur l'app : {{count}} au lieu de 2. Cliquez sur « Recommencer cette étape »."
  - en: The names of the groups
    fr: Les noms des groupes
  - en: The notification log has an entry for each group name. alertmanager-2 looked for a group with job="app", and found no such entry.
    fr: Le journal des notifications a une entrée par nom de groupe. alertmanager-2 a cherché un groupe avec job="app", et n'a pas trouvé cette entrée.
  - en: Both Alertmanagers use the same group name, because alertmanager-2 does not group by job.
    fr: Les deux Alertmanagers ont le même nom de groupe, car alertmanager-2 ne groupe pas par job.
  - en: The two Alertmanagers did not both notify, each for a group of its own. Press “Try this step again”.
    fr: Les deux Alertmanagers n'ont pas notifié chacun pour son propre groupe. Cliquez sur « Recommencer cette étape ».
  - en: Click one Alertmanager, then the other. The name of a group is the list of labels in braces.
    fr: Cliquez sur un Alertmanager, puis sur l'autre. Le nom d'un groupe est la liste des labels entre accolades.
  - en: Finish the change
    fr: Terminer le changement
  - en: Give both Alertmanagers the same file. Open *Configuration* of **alertmanager-1**, make the same change, and press **Reload**. The step passes if no notification arrives for {{quiet}}.
    fr: Donnez le même fichier aux deux Alertmanagers. Ouvrez *Configuration* d'**alertmanager-1**, faites le même changement et appuyez sur **Recharger**. Aucune notification ne doit arriver dans les {{quiet}} qui suivent.
  - en: Both use the same configuration
    fr: Les deux utilisent la même configuration
  - en: prometheus-1 sees one value of alertmanager_config_hash. That is your proof.
    fr: prometheus-1 voit une seule valeur d'alertmanager_config_hash. C'est votre preuve.
  - en: alertmanager-1 refused the file and keeps its old configuration. Its log names the line with the mistake.
    fr: alertmanager-1 a refusé le fichier et garde son ancienne configuration. Son journal indique la ligne de l'erreur.
  - en: Both group by job. If the hashes still differ after the next scrape, compare the files. Even a space or a comment counts.
    fr: Les deux groupent par job. Si les hashes diffèrent encore après la prochaine collecte, comparez les fichiers. Même un espace ou un commentaire compte.
  - en: You changed the file, but alertmanager-1 has not read it yet. Press “Reload”.
    fr: Vous avez changé le fichier, mais alertmanager-1 ne l'a pas encore lu. Appuyez sur « Recharger ».
  - en: You took job out of alertmanager-2. Put it back, and add it to alertmanager-1, too.
    fr: Vous avez retiré job d'alertmanager-2. Remettez-le, et ajoutez-le aussi à alertmanager-1.
  - en: The configurations still differ. Change alertmanager-1 and reload it.
    fr: Les configurations diffèrent encore. Changez alertmanager-1 et rechargez-le.
  - en: No notification arrives
    fr: Aucune notification n'arrive
  - en: alertmanager-1 has a group with the new name now. In the notification log it found the entry of alertmanager-2.
    fr: alertmanager-1 a maintenant un groupe avec le nouveau nom. Dans le journal des notifications, il a trouvé l'entrée d'alertmanager-2.
  - en: Make a mistake in the file
    fr: Faire une erreur dans le fichier
  - en: 'In the file of **alertmanager-1**, change the line `receiver: webhook` to `receiver: pager`. There is no receiver with this name. Press **Reload**.'
    fr: 'Dans le fichier d''**alertmanager-1**, changez la ligne `receiver: webhook` en `receiver: pager`. Aucun destinataire ne porte ce nom. Appuyez sur **Recharger**.'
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
  - en: The app is running again, so there is no alert. Stop app, wait for the alert, and press “Reload” again.
    fr: L'app tourne de nouveau, il n'y a donc pas d'alerte. Arrêtez app, attendez l'alerte et appuyez encore sur « Recharger ».
  - en: alertmanager-1 has no alert. Press “Try this step again”.
    fr: alertmanager-1 n'a pas d'alerte. Cliquez sur « Recommencer cette étape ».
  - en: What happens at the next restart?
    fr: Que se passe-t-il au prochain redémarrage ?
  - en: "**alertmanager-1** is running well, but the broken file is on its disk. Tonight its machine restarts for an update."
    fr: "**alertmanager-1** tourne bien, mais le fichier cassé est sur son disque. Cette nuit, sa machine redémarre pour une mise à jour."
  - en: After the restart
    fr: Après le redémarrage
  - en: What will alertmanager-1 do after the restart?
    fr: Que fera alertmanager-1 après le redémarrage ?
  - en: It will not start
    fr: Il ne démarrera pas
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
  - en: A harmless difference
    fr: Une différence sans danger
  - en: Suppose that only one Alertmanager gets a change. After which change do both still use the same entries of the notification log?
    fr: Supposez qu'un seul Alertmanager soit modifié. Après quel changement les deux utilisent-ils encore les mêmes entrées du journal des notifications ?
  - en: A longer group_wait
    fr: Un group_wait plus long
  - en: A new name for the receiver
    fr: Un nouveau nom pour le destinataire
  - en: One more label in group_by
    fr: Un label de plus dans group_by
  - en: The notification log has entries by group and receiver. For the new receiver name, there is no entry.
    fr: Le journal des notifications a des entrées par groupe et destinataire. Pour le nouveau nom, il n'y en a pas.
  - en: You have just seen this one. The group gets a new name, and the log has no entry for it.
    fr: Vous venez de le voir. Le groupe prend un nouveau nom, et le journal n'a pas d'entrée pour lui.
  - en: "Yes. The entries of the log do not depend on group_wait. A duplicate is still possible: if position 0 now waits one peer timeout longer, both send at the same moment."
    fr: "Oui. Les entrées du journal ne dépendent pas de group_wait. Un doublon reste possible : si la position 0 attend maintenant un « peer timeout » de plus, les deux envoient au même moment."
  - en: Two Alertmanagers with different routes or receivers look healthy, but can send a notification twice. Check a new file with `amtool check-config`, copy it to all Alertmanagers, and reload all of them. Then compare `alertmanager_config_hash`.
    fr: |-
      Deux Alertmanagers avec des routes ou des destinataires différents semblent en bonne santé, mais peuvent notifier deux fois.

      Vérifiez un nouveau fichier avec `amtool check-config`, copiez-le sur tous les Alertmanagers et rechargez-les tous. Comparez ensuite `alertmanager_config_hash`.
  - en: No Alertmanager is running, so nobody can notify. Press “Try this step again”.
    fr: Aucun Alertmanager ne tourne, donc personne ne peut notifier. Cliquez sur « Recommencer cette étape ».
  - en: The file of alertmanager-1 does not group by job. Write [alertname, job] there, and reload it.
    fr: Le fichier d'alertmanager-1 ne groupe pas par job. Écrivez-y [alertname, job] et rechargez-le.
  - en: The webhook was notified again. Press “Try this step again”, and only change the file and reload.
    fr: Le webhook a été notifié de nouveau. Cliquez sur « Recommencer cette étape », modifiez seulement le fichier et rechargez.
  - en: Both files group by job, but an Alertmanager has not read its file yet. Press “Reload”.
    fr: Les deux fichiers groupent par job, mais un Alertmanager n'a pas encore lu le sien. Cliquez sur « Recharger ».
  - en: A copy of your cluster survives failures
    fr: Une copie de votre cluster résiste aux pannes
  - en: Each alert arrived once, whichever Alertmanager was killed.
    fr: Chaque alerte est arrivée une fois, quel que soit l'Alertmanager tué.
  - en: alertmanager-1 accepted the file, so it has no mistake yet. Change only the receiver under route.
    fr: alertmanager-1 a accepté le fichier, qui n'a donc pas encore d'erreur. Changez seulement le destinataire sous route.
