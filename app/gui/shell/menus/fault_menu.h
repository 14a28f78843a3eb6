#pragma once

// Context menus for nodes, links, machines and zones. Each menu offers the faults from the lab's fault table that apply
// in the current state.

#include "cluster/nodes/faults.h"
#include "exercise/snapshot.h"

#include <functional>

class QMenu;
class QString;
class QWidget;

namespace halab::app {

/// Callback that executes the command chosen in a menu.
using LabCommandHandler = std::function<void(const lab::LabCommand&)>;

/// Creates a node's context menu, which deletes itself when closed. Returns nullptr if the node is unknown or is an
/// external program that joined the lab's cluster.
QMenu* makeNodeMenu(
    const lab::Snapshot& snapshot, const QString& node, QWidget* parent, const LabCommandHandler& perform);
/// Creates the context menu for the link between two nodes. It deletes itself when closed.
QMenu* makeLinkMenu(const lab::Snapshot& snapshot, const QString& nodeA, const QString& nodeB, QWidget* parent,
    const LabCommandHandler& perform);
/// Adds the currently applicable faults of a machine or zone to `menu`. `target` says whether `name` is a machine or a
/// zone. Adds no actions if `name` does not exist.
void fillMachineOrZoneMenu(QMenu& menu, const lab::Snapshot& snapshot, lab::FaultDefinition::Target target,
    const QString& name, const LabCommandHandler& perform);

} // namespace halab::app
