#pragma once

// What can be done to the machines and zones of a cluster of one's own, as entries of menus.

#include "exercise/redesign.h"
#include "exercise/snapshot.h"

#include <QString>

#include <functional>

class QMenu;

namespace halab::app {

using Redesigner = std::function<void(const lab::Redesign& change)>;

/// "Move to": each other machine and zone.
void addMoveMenu(QMenu& menu, const lab::Snapshot& snapshot, const std::string& node, const Redesigner& redesign);
/// Add a machine or a zone, and a submenu for each that there is.
void fillDesignMenu(QMenu& menu, const lab::Snapshot& snapshot, const Redesigner& redesign);

/// What has happened. `result` is what Session::redesign() has returned.
QString redesignText(const lab::Redesign& change, const QString& result);
/// "3 zones · 6 machines · 6 Prometheus · 3 Alertmanagers · 42 targets"; what it has none of is left out.
QString clusterSummary(const lab::Snapshot& snapshot);

} // namespace halab::app
