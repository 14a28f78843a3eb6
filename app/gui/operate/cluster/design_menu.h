#pragma once

// Builds the menus for adding, moving and removing the machines and zones of a user's cluster.

#include "exercise/design_edit.h"
#include "exercise/snapshot.h"

#include <QString>

#include <functional>

class QMenu;
class QWidget;

namespace halab::app {

using RedesignHandler = std::function<void(const lab::DesignEdit& change)>;

/// Asks for the new name of the node, machine or zone `name`, or of the cluster if `name` is empty.
void askForNewName(
    QWidget* parent, const std::string& name, const std::string& currentText, const RedesignHandler& redesign);
/// Adds a "Move to" submenu that lists the other machines and zones for `node`.
void addMoveMenu(QMenu& menu, const lab::Snapshot& snapshot, const std::string& node, const RedesignHandler& redesign);
/// Adds entries to create a machine or zone, and a submenu for each existing one.
void fillDesignMenu(QMenu& menu, const lab::Snapshot& snapshot, const RedesignHandler& redesign);

/// Return the texts of the commands that undo and redo the action `name`, which is empty if there is none.
QString undoLabel(const QString& name);
QString redoLabel(const QString& name);
/// Returns a summary such as "3 zones · 6 machines · 6 Prometheus · 3 Alertmanagers · 42 targets". Zero counts are
/// omitted.
QString clusterSummary(const lab::Snapshot& snapshot);

} // namespace halab::app
