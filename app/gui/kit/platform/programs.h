#pragma once

// Runs a second instance of the GUI executable as a helper process.

#include <QStringList>

#include <functional>

class QObject;

namespace halab::app {

/// Starts `halab-window` without a display. The process ends when `owner` is destroyed. `onFinished` receives whether
/// it succeeded, and its error message if not. Requires Capability::Programs.
void runHeadlessInstance(const QStringList& arguments, QObject* owner,
    const std::function<void(bool succeeded, const QString& error)>& onFinished);

} // namespace halab::app
