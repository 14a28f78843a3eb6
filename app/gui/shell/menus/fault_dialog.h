#pragma once

// The dialog for faults that take a parameter.

#include "gui/shell/menus/fault_menu.h"

namespace halab::app {

/// Opens a dialog for the fault's parameter, then calls `perform` with the completed command. The dialog rejects
/// invalid values.
void promptForFaultValue(QWidget* parent, const lab::FaultDefinition& fault, const lab::LabCommand& command,
    const QString& proposal, const LabCommandHandler& perform);

} // namespace halab::app
