#pragma once

// Builds the menus for adding, moving and removing the machines and zones of a user's cluster.

#include "exercise/site_edit.h"
#include "exercise/snapshot.h"

#include <QString>

#include <functional>

class QMenu;

namespace halab::app {

using RedesignHandler = std::function<void(const lab::SiteEdit& change)>;

/// Adds a "Move to" submenu that lists the other machines and zones for `node`.
void addMoveMenu(QMenu& menu, const lab::Snapshot& snapshot, const std::string& node, const RedesignHandler& redesign);
/// Adds entries to create a machine or zone, and a submenu for each existing one.
void fillDesignMenu(QMenu& menu, const lab::Snapshot& snapshot, const RedesignHandler& redesign);

/// Returns the status message for a completed change to the machines or zones. `result` is the name that the session
/// returned. For an addition, it names the new machine or zone. For a move, it names the destination.
QString redesignText(const lab::SiteEdit& change, const QString& result);
/// Returns a summary such as "3 zones · 6 machines · 6 Prometheus · 3 Alertmanagers · 42 targets". Zero counts are
/// omitted.
QString clusterSummary(const lab::Snapshot& snapshot);

} // namespace halab::app
