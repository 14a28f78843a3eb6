#pragma once

// Access to the settings that the GUI and the command line share.

#include <QCoreApplication>
#include <QSettings>

namespace halab::app {

/// Returns the GUI's settings. Also works in the command-line program, which sets no organization name.
inline QSettings userSettings()
{
    const auto name = QStringLiteral("halab");
    return QCoreApplication::organizationName().isEmpty() ? QSettings(name, name) : QSettings();
}

} // namespace halab::app
