#pragma once

// The menus over a node, a link, a machine and a zone: what can be done there now, from the lab's table of faults.

#include "cluster/nodes/faults.h"
#include "exercise/snapshot.h"

#include <functional>

class QMenu;
class QString;
class QWidget;

namespace halab::app {

using Perform = std::function<void(const lab::LabCommand&)>;

/// Null where there is no such node. The menu deletes itself when it closes.
QMenu* makeNodeMenu(const lab::Snapshot& snapshot, const QString& node, QWidget* parent, const Perform& perform);
/// What can be done to what passes between two nodes.
QMenu* makeLinkMenu(
    const lab::Snapshot& snapshot, const QString& one, const QString& other, QWidget* parent, const Perform& perform);
/// Adds what can be done to a machine or a zone now, as `target` says. Nothing where there is no such one.
void fillPlaceMenu(QMenu& menu, const lab::Snapshot& snapshot, lab::Fault::Target target, const QString& place,
    const Perform& perform);

} // namespace halab::app
