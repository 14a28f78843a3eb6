#pragma once

// Context menus for nodes, links, machines and zones. They offer the entries of the lab's fault table that currently
// apply.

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
/// Adds the currently applicable faults for the machine or zone `name`; `target` says which of the two it is. Adds none
/// if it does not exist.
void fillMachineOrZoneMenu(QMenu& menu, const lab::Snapshot& snapshot, lab::FaultDefinition::Target target,
    const QString& name, const LabCommandHandler& perform);

} // namespace halab::app
