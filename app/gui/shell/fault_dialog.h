#pragma once

#include "gui/shell/fault_menu.h"

namespace halab::app {

/// Asks for the one value that a fault takes, and performs the command with it. A wrong one is refused in the dialog.
void askForValue(QWidget* parent, const lab::Fault& fault, const lab::LabCommand& command, const Perform& perform);

} // namespace halab::app
