#pragma once

// The F1 context help. It describes the current situation in text, for users who cannot see the topology view or who
// have lost track.

#include "exercise/snapshot.h"

#include <QDialog>
#include <QString>

#include <functional>

namespace halab::app {

/// The texts of the four sections of the F1 dialog.
struct ContextHelp {
    QString overview, availableActions, currentActivity, nextSteps;
};

/// Builds the context help for a lab. `selectedNode` is the node that the inspector shows.
ContextHelp contextHelpForLab(const lab::Snapshot& snapshot, const QString& selectedNode);

/// Opens a dialog with `help` as plain text that can be read line by line. The lab keeps running. `showShortcuts` opens
/// the list of keyboard shortcuts.
void showContextHelp(QWidget* parent, const ContextHelp& help, const std::function<void()>& showShortcuts);

} // namespace halab::app
