#pragma once

#include <QString>

#include <functional>
#include <string>

class QWidget;

namespace halab::app {

/// Asks which alerts `receiver` gets. Unless the user cancels, calls `done` with valid matchers, or with an empty
/// string for all alerts.
void askForReceiverAlerts(
    QWidget* parent, const QString& receiver, const std::function<void(const std::string&)>& done);

} // namespace halab::app
